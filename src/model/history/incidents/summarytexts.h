// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/incidents/changes.h"
#include "model/history/incidents/incidentlog.h"

#include <QCoreApplication>

namespace EtcdRegistry {

/// Words the summaries of a trace, which must outlive it. All results are plain lines in the user's
/// language. Any thread.
class SummaryTexts
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Summaries)
public:
    SummaryTexts(const EventTrace &trace, const SummaryContext &context);

    /// It also says where instances went that are not `isExplained` otherwise.
    QString change(const ServiceChange &change, const std::vector<bool> &isExplained) const;
    QString ownAction(const EventIndexes &events) const;

    QString title(const PastIncident &incident, const QList<ServiceChange> &versions) const;
    /// "pay was down; 16 services were degraded"
    QString effect(const HistorySummary &summary, int missing, bool isBrief = false) const;
    QStringList background(const PastIncident &incident) const;
    QString sentence(const PastIncident &incident, const HistorySummary &summary) const;
    QString currentCause(const Cause &cause) const;
    QString nameOf(const ServiceId &service) const;

private:
    /// Adds "; pay went down", or "; pay went down and came back after 20 s".
    QString withOutages(QString text, const QList<AffectedService> &services) const;
    QString versionText(const ServiceChange &change, const QString &name) const;
    QString conditionText(const PastIncident &incident) const;
    QString namesOf(const QList<ServiceId> &services, qsizetype maxNames) const;
    QString instancesOf(const QList<ServiceId> &oneEach) const;
    QString instancesOf(const EventIndexes &events) const;
    QString lossesOf(const PastIncident &incident) const;
    QString within(const QString &text, const EventIndexes &events) const;
    bool followsDeploy(const PastIncident &loop, const QList<ServiceChange> &versions) const;

    const EventTrace &m_trace;
    const std::optional<RegistryTitles> m_titles;
    const std::optional<ServiceId> m_subject;
    QHash<std::pair<QString, QString>, RegistryId> m_homes; ///< of each path; null: it has several
};

} // namespace EtcdRegistry
