// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

namespace EtcdRegistry {

/// The worst last.
enum class ServiceState {
    Finished, ///< see ServiceCounts::isFinished
    Healthy,
    Unknown,  ///< it is a question, not all is checked, or it may be restarting
    Degraded, ///< see Reason
    Down,     ///< no instance is in traffic
};

ServiceState stateOf(const ServiceCounts &service);
/// For scripts, to which a question is down or degraded, but not confirmed.
ServiceState releasedStateOf(const ServiceCounts &service);
bool isQuestion(const ServiceCounts &service);     ///< and no alarm
bool isDeregistered(const ServiceCounts &service); ///< it is down because its last key was deleted
InstanceState signOf(ServiceState state); ///< the instance state whose sign and colour it has
/// The sign of a service, or of a group with these counts. Its most notable instance counts too.
InstanceState summarySignOf(const ServiceCounts &service);
QString stateWord(ServiceState state); ///< for scripts, in every language: "healthy", ...
/// Higher is worse: by state, then by the share of instances affected, then unfinished rollouts.
qint64 urgencyOf(const ServiceCounts &service);

QStringList reasonWords(Reasons reasons); ///< for scripts: "lost", "below-minimum", ...

/// The shared answers on which its verdict depends; see AnswerNote::text().
QStringList answerTexts(const ServiceCounts &service);
/// Whether there is such an answer, or a colleague's test has ended.
bool hasTeamNote(const ServiceCounts &service);
/// That tests are no recovery, as a sentence. Empty: it has no test in traffic, or no loss.
QString testsText(const ServiceCounts &service);

/// None or one, for Expectation::namesakes. It is too long for the cells of the window.
QStringList namesakeNotes(const ServiceCounts &service);
/// Facts that raise no alarm: "8 up, was 9", "Rollout at 3 of 10 for 20 min".
QStringList noteTexts(const ServiceCounts &service,
                      const QDateTime &now = QDateTime::currentDateTimeUtc());

/// What the states of its instances do not show: "Down for 4 min, was 3", "3 up, was 4" or "2 up,
/// minimum 3". Empty: nothing.
QString shortageText(const ServiceCounts &service,
                     const QDateTime &now = QDateTime::currentDateTimeUtc());
/// The same and shorter forms of it, the longest first.
QStringList shortageTexts(const ServiceCounts &service,
                          const QDateTime &now = QDateTime::currentDateTimeUtc());

QStringList stateCountTexts(const ServiceCounts &service); ///< "1 late", "2 stopped"
/// shortageText() and countsText() as one line.
QString serviceSummary(const ServiceCounts &service);

/// "Lost: 10.0.0.1:80.", without the addresses that are registered now. Empty: there are none.
QString lostAddressesText(const ServiceCounts &service);

/// The rule that judged its departures, and the evidence, as sentences. Empty: it has none.
QString evidenceText(const ServiceCounts &service);

/// The questions, then the notes about departures, the latest first.
QList<ServiceCounts> changesOf(const RowsUpdate &update);

SharedAnswer sharedAnswerOf(const RowsUpdate &update, const ServiceId &service); ///< may be empty

/// Whether HealthMonitor::dismiss() has anything to forget.
bool canDismiss(const ServiceCounts &service);

/// Null: there is none. `services` is sorted by ID, as in a RowsUpdate.
const ServiceCounts *findService(const QList<ServiceCounts> &services, const ServiceId &id);

} // namespace EtcdRegistry
