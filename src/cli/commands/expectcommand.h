// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/survey.h"

namespace EtcdRegistry::Cli {

/// The commands `expect NAME` and `dismiss NAME`. They write the services file, and never to etcd.
class ExpectCommand : public SurveyCommand
{
    Q_OBJECT

public:
    explicit ExpectCommand(const Options &options);

private:
    void surveyed() override;
    QList<ServiceId> namedServices() const;
    void printFile();
    void setBaseline();
    bool hasPattern() const;
    void answerPattern();
    Rows rowsWithoutTtl() const;
    void acceptPermanent();
    QString undoneText(const ServiceId &service, const QString &name) const;
    void save(const QMap<ServiceId, QString> &confirmations);
};

} // namespace EtcdRegistry::Cli
