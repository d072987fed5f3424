// SPDX-License-Identifier: MIT
#pragma once

#include "cli/commands/survey.h"
#include "doctor/doctor.h"

namespace EtcdRegistry::Cli {

/// The command `doctor`: prints what is wrong with the cluster, its registry and the connection.
class DoctorCommand : public SurveyCommand
{
    Q_OBJECT
public:
    static CommandFactory parse(CommandLine &line);
    using SurveyCommand::SurveyCommand;
    void start() override;

private:
    void surveyed() override;
    void surveyFailed(const Error &error) override;
    void examine(const QList<ConnectionString> &registries);
    void reportUnexamined(const FoundRegistry &registry);
    void reportUnrecognised(Detection::Found found);
    bool noteRefusal(const std::optional<Error> &refusal);
    void reportFailedSearch(const Error &error);
    void findUnexamined();
    void reportLeases();
    void reportServices();
    void partDone();
    static QByteArray wellText(bool isSeen,
                               const Findings &gaps); ///< isSeen: each check could tell
    QByteArray text(const Findings &findings) const;
    QByteArray lines(const Findings &findings) const;

    Doctor::Report m_report;
    bool m_hasWrongPassword = false;
    int m_openParts = 2; ///< the doctors and the leases; the search for registries may be added
};

} // namespace EtcdRegistry::Cli
