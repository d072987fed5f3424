// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/survey.h"
#include "model/session/sessionteam.h"

namespace EtcdRegistry::Cli {

/// The commands `expect NAME` and `dismiss NAME`. They write the services file, and only with
/// --share to etcd.
class ExpectCommand : public SurveyCommand
{
    Q_OBJECT

public:
    struct Request
    {
        std::optional<Expectation> expectation{}; ///< no value: the command is dismiss
        bool printsFile = false;
        bool setsBaseline = false;
        bool acceptsPermanent = false;
        bool undoes = false;
        bool shares = false;
        QString comment{};
    };

    static CommandFactory parseExpect(CommandLine &line);
    static CommandFactory parseDismiss(CommandLine &line);
    ExpectCommand(const Options &options, const Request &request);

private:
    void surveyed() override;
    QList<ServiceId> namedServices() const;
    QList<ServiceId> absentPlaces(const ServiceId &own) const;
    bool refuseSeveral(const QList<ServiceId> &services);
    void finishUnanswered(const QString &headline, ExitStatus status);
    bool reportUnknownName(const QList<ServiceId> &places);
    void printFile();
    bool hasPattern() const;
    void answerPattern();
    void setPattern();
    void setExpectation(const ServiceId &service, const QString &name);
    QStringList remainingAnswers(const ServiceId &service) const;
    QStringList replacedAnswers(const SessionTeam::Request &request) const;

    // In expectdismissal.cpp:
    void setBaseline();
    Rows rowsWithoutTtl() const;
    void acceptPermanent();
    QList<ServiceId> dismissCandidates() const;
    void dismiss(const QList<ServiceId> &services);
    QString dismissedText(const ServiceId &service, const QString &name) const;
    QString undoneText(const ServiceId &service, const QString &name) const;

    using Confirmations = QMap<ServiceId, QString>;
    void expect(const Confirmations &confirmations, const Expectation &expectation);
    void share(SessionTeam::Request request, const Confirmations &confirmations);
    void save(Confirmations confirmations, QStringList remarks = {});

    const Request m_request;
};

} // namespace EtcdRegistry::Cli
