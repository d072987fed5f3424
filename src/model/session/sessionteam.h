// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/writeguard.h"
#include "model/rows/row.h"

#include <QFuture>

namespace EtcdRegistry {

class AnswerWriter;
class Session;
class SharedReader;
class TestMarker;
struct AnswerChange;
struct Entry;

/// A session's part in a team: it reads the shared history and answers, gives answers for everyone,
/// and marks its tests. Lives in the session's thread; the session must outlive it.
class SessionTeam : public QObject
{
    Q_OBJECT
public:
    /// What one action of the user changes for everyone.
    struct Request
    {
        /// The departures to accept. See departuresToAccept().
        std::map<ServiceId, QList<Lifetime>> departures{};
        KeysByService permanentKeys{};

        /// The services whose accepted departures and keys count again.
        QList<ServiceId> withdrawn{};

        /// The services that get `setting`, which replaces their local one. The default removes it.
        QList<ServiceId> configured{};
        Expectation setting{};

        QString comment{}; ///< at most Attribution::maxComment long
        Consent consent = Consent::Ordinary;
    };

    explicit SessionTeam(Session &session);
    ~SessionTeam() override;

    /// Call it before the registries start, if the history is recording.
    void prepare();
    /// Call it when the registries or the history have changed. `cacheFolder`: see SegmentCache;
    /// empty until the cluster is identified.
    void advance(const QString &cacheFolder);
    void forgetEventsWhileWatching()
    {
        m_forgetsEvents = true;
    } ///< see SharedReader; call it first

    void readNow(); ///< what is shared, instead of at the next poll

    bool hasSharedHistory() const; ///< that is not abandoned
    QString author() const;        ///< user@host
    QString refusal() const; ///< why nothing can be shared, in a sentence; empty: it may be tried

    /// Writes the answers to etcd, and adds one action to the undo stack for those that it wrote.
    /// Its error is in whole sentences. After an error, the answers for some services may stand.
    QFuture<Result<void>> share(const Request &request);

    QList<Entry> outdatedTestMarks() const; ///< for a recorder to delete; without values
    TestMarker &testMarker() { return *m_testMarker; }

private:
    using Changes = QList<AnswerChange>;

    AnswerWriter &writer();
    QString formerMarkProblem(const Request &request) const;
    void conclude(const Request &request, const Changes &changes);
    QFuture<Result<void>> revert(const Changes &changes);

    Session &m_session;
    std::unique_ptr<SharedReader> m_reader; ///< null unless the history is recording
    std::unique_ptr<AnswerWriter> m_writer;
    const std::unique_ptr<TestMarker> m_testMarker;
    QString m_cacheFolder;
    bool m_forgetsEvents = false;
};

/// What accepting the state of a service covers in the update that the user saw: all its
/// departures, or while it is registered `only` these, if there are any. Pure; any thread.
QList<Lifetime> departuresToAccept(const RowsUpdate &seen, const ServiceId &service,
                                   const QList<Lifetime> &only = {});

} // namespace EtcdRegistry
