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
    void reportGap(const QString &text, bool isError = false);
    bool hasWrongPassword() const { return isWrongPassword(m_refusal, m_options); }
    void findUnexamined();
    void reportLeases();
    void reportServices();
    void partDone();
    static QByteArray wellText(bool isSeen,
                               const Findings &gaps); ///< isSeen: each check could tell
    QByteArray text(const Findings &findings) const;
    QByteArray lines(const Findings &findings) const;

    Doctor::Report m_report;
    std::optional<Error> m_refusal; ///< by v3
    bool m_isLockedOut = false;     ///< of every store
    int m_openParts = 2; ///< the doctors and the leases; the search for registries may be added
};

} // namespace EtcdRegistry::Cli
