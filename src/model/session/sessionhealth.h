// SPDX-License-Identifier: MIT
#pragma once

#include "model/journal/journalentry.h"
#include "model/rows/row.h"
#include "model/session/expectationsfile.h"
#include "model/session/servicefile.h"

namespace EtcdRegistry {

class HealthMonitor;
class Journal;
class RowKeeper;
class Session;

/// Supplies a session's verdict with the past, the expectations and the user's answers, and knows
/// when it is ready. Lives in the session's thread; `keeper` and `journal` are in others.
class SessionHealth : public QObject
{
    Q_OBJECT
public:
    enum class Readiness : quint8 {
        Loading, ///< a registry, the stored answers or the expectations are still missing
        Present, ///< the present states are complete, but earlier losses may follow
        Ready,   ///< they reflect the past too, as far as it is wanted and could be read
    };

    SessionHealth(Session &session, RowKeeper &keeper, Journal &journal);

    Readiness readiness() const;
    QStringList errors() const; ///< sentences about the answers and expectations
    /// A sentence for each minimum whose layout has gone, if all registries are wanted. These make
    /// the verdict incomplete, but unlike errors() no listing.
    QStringList uncheckedMinimums() const;
    QStringList pastProblems() const; ///< a sentence for each part that could not be read
    QString pastWarning() const;      ///< what those mean for the verdict; empty: there are none

    /// Loads and keeps the answers there. The file is in the journal's thread, and is opened by
    /// the caller, who calls awaitAnswers() before it does so again.
    void useFile(ServiceFile &file);
    void awaitAnswers();
    /// Writes what the answers have changed now. The result is an error in sentences, or empty.
    QFuture<QString> save();
    /// Applies the file, and reads it again when it changes.
    void setExpectations(const ExpectationsFile &file);
    void setDevelopment(std::optional<bool> isDevelopment); ///< see HealthMonitor
    /// Also shows the registries that had keys at a v3 revision; see PastDetection::run().
    QFuture<Result<void>> detectAt(qint64 revision);

    /// Sets the expectation; without one, dismisses. See HealthMonitor. It is journalled.
    void answer(const QList<ServiceId> &services,
                const std::optional<Expectation> &expectation = {},
                const QList<Lifetime> &only = {}, bool keepsMinimum = false);
    /// Runs `edit` in the keeper's thread, without the journal and the undo stack. Returns what
    /// restores the local answers of these services.
    [[nodiscard]] std::function<void()>
    changeAnswers(const QList<ServiceId> &services,
                  const std::function<void(HealthMonitor &)> &edit);
    void journal(const QList<ServiceId> &services, JournalEntry::What what, int minimum = 0);
    void setTeamRecords(const TeamRecords &records); ///< see HealthMonitor

    /// Accepts that these keys have no TTL, if canAcceptPermanent(). It is journalled.
    void acceptPermanent(const QList<InstanceId> &instances);
    void forget(const ServiceId &service); ///< dismisses it without a trace
    /// Forgets all dismissals and accepted keys of a service, also those of other programs.
    void undismiss(const ServiceId &service);

    void advance();                                  ///< call it when the registries have changed
    void noteInstances(const RowsUpdatePtr &update); ///< call it before the update is shown

Q_SIGNALS:
    void changed(); ///< readiness(), errors() or pastProblems() may have

private:
    enum Input { Answers = 1, Expectations = 2, PastRegistries = 4, Past = 8 };

    void change(std::function<void(HealthMonitor &)> change);
    void receive(Input input, std::function<void(HealthMonitor &)> change);
    void restore(ServiceRecords records);
    void keepMonitoring();
    void applyExpectations();
    void loadPast();
    void mergeSharedNews();

    Session &m_session;
    RowKeeper &m_keeper;
    Journal &m_journal;
    ServiceFile *m_file = nullptr;
    QFlags<Input> m_missing{PastRegistries, Past};
    QFlags<Input> m_requested;
    int m_pastReads = 0; ///< changes when a reading of the past is outdated
    QString m_fileError;
    QString m_pastError;
    ExpectationsFile m_expectations;
    std::optional<QList<RegistryId>> m_expectedIn; ///< the readable registries when it was applied
    QTimer m_expectationsTimer;
};

} // namespace EtcdRegistry
