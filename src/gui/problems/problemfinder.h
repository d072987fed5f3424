// SPDX-License-Identifier: MIT
#pragma once

#include "doctor/registrychecks.h"
#include "model/rows/row.h"

#include <QCoreApplication>

#include <array>
#include <optional>
#include <vector>

namespace EtcdRegistry {

/// A line of the Problems view: a finding, or the heading of a group of them. A value; any thread.
struct Problem
{
    enum class Section : quint8 { Findings, Questions, Notes };

    Finding finding;
    QString subject{};                  ///< the service or node; of a heading: the title
    QString registry{};                 ///< and namespace, of a service
    std::optional<ServiceId> service{}; ///< if it is about a service as a whole
    int groupSize = 0;                  ///< only headings have one
    QString identity{};                 ///< unique in its group, and stable while the problem lasts

    Section section = Section::Findings;
    QList<ServiceId> answered{}; ///< the services that an answer applies to
    QList<Lifetime> losses{};    ///< of a cause: the departures that it applies to
    QString place{};             ///< of a service, as the window spells it
    QString evidence{};          ///< the rule that judged the service
    bool isCounted = true;       ///< false: another finding has the reason
    bool followsRebuild = false; ///< a question about what a rebuilt cluster lacks
    bool isProbed = false;       ///< it is about the failed checks of its instances
    std::array<int, size_t(Finding::Severity::Error) + 1> counts{}; ///< of a heading, by severity

    bool isHeading() const { return groupSize > 0; }
    bool isAboutNodes() const;
    QList<InstanceId> instanceIds() const;
    int group() const;                          ///< the worst has the lowest number
    bool operator<(const Problem &other) const; ///< by group, then identity; a heading first
};

/// Applies the doctor's rules to a session's rows. Too slow for the GUI thread; one thread at a
/// time.
class ProblemFinder
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ProblemFinder)
public:
    static constexpr int maxPerGroup = 500; ///< further findings are only counted

    struct Input
    {
        ConnectionString connection;
        RowsUpdatePtr rows{}; ///< null: unchanged since the last call
        Findings cluster{};
        QStringList teamNotes{}; ///< see SharedStatus::notes()
        QList<InstanceId> contested{};
        QHash<RegistryId, EpochMs> rebuilds{}; ///< see Session
    };

    std::vector<Problem> find(const Input &input); ///< sorted, with headings

private:
    void checkInstances(const RowsUpdate &update, const ConnectionString &connection);
    void checkServices(const RowsUpdate &update);
    void addProbes(const RowsUpdate &update);
    void addChanges(const RowsUpdate &update);
    void explainByRebuilds(const Input &input);

    QHash<RegistryId, AddressCheck> m_addressChecks;
    std::vector<Problem> m_inRows;
};

} // namespace EtcdRegistry
