// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/continuation.h"
#include "cluster/cluster.h"
#include "cluster/node.h"
#include "holding/registration.h"
#include "layout/snapshot.h"

#include <QAnyStringView>
#include <QFuture>
#include <QJsonObject>
#include <QObject>
#include <QSet>

#include <concepts>
#include <limits>
#include <memory>

namespace EtcdRegistry {

/// The registry client: registers services and keeps them alive, lists them and looks them up, as
/// the npm package etcd-registry does. Resolver follows one service, and LiveRegistry a whole
/// registry.
///
/// One-shot operations return a future that finishes from this thread's event loop, never inside
/// the call; consume it with `future | then(context, function)` from base/continuation.h. Each
/// operation tries all nodes and ends within the connection's deadline (5 s by default). Only a
/// listing may take longer: up to a minute while a node prepares it, and up to five minutes while
/// it arrives. The client uses no more memory than for a listing of 256 MiB or of a million
/// instances, and no error quotes more than a thousand characters of a response. There is one
/// exception: Qt buffers the head of an HTTP response, and the body of a 401, without a size limit.
/// Only time ends these: the deadline, 30 s for authentication, and a minute for a listing.
///
/// A Service carries its whole namespace, while list() and lookup() look below the connection's. A
/// service of another layout than the connection's is held and written in that one, as if it were
/// of this connection.
///
/// Lives in the thread that made it. In any other, or after moveToThread(), every call logs a
/// warning and does nothing, and a future has an InvalidArgument error at once.
///
/// Its destructor stops all heartbeats at once but deletes no keys: use leaveOnQuit() or
/// shutDown(), or the registrations expire with their TTL. It also cancels pending futures, which
/// skips their continuations. With Qt's own `.then()`, attach only one, let its context outlive the
/// future or the registry, and end the registry from it with deleteLater().
///
/// It may be static, or never destroyed. When the application is destroyed, std::exit() is called
/// or its thread ends, it closes as its destructor would. After that, calls fail as those from
/// another thread do. Call std::exit() only in the main thread.
class Registry : public QObject
{
    Q_OBJECT
public:
    explicit Registry(const ConnectionString &connection, QObject *parent = nullptr);
    /// Parses a connection string, such as "10.0.0.1:2379,10.0.0.2:2379/shop", and logs its
    /// warnings. If it is invalid, every operation fails with the reason. Since 1.3.0.
    template <std::convertible_to<QAnyStringView> Text>
    explicit Registry(const Text &connection, QObject *parent = nullptr)
        : Registry(parent, ConnectionString::parse(QAnyStringView(connection).toString()))
    {}
    ~Registry() override;

    const ConnectionString &connection() const;

    /// A service of this name with the connection's namespace, TTL and heartbeat interval. If the
    /// connection sets no TTL, that is its layout's default. Set the port, then pass it to join().
    Service makeService(const QString &name) const;

    /// Finds out which API the cluster serves (api=auto: v2 if it is served, else v3). Every other
    /// operation does that first by itself; once the API is known it costs nothing.
    QFuture<Result<Cluster>> open();

    /// The client of another registry on the same cluster, with a format or a store of its own.
    /// What it holds counts as held by this one, too. It is made when it is first asked for, and
    /// lives as long as this one. It shares this client's sockets and credentials, and is read-only
    /// if this client's connection string is.
    Registry &beside(const ConnectionString &other);

    /// Registers a service, or fails if that is not possible now. Once registered, it is kept alive
    /// until it is left: a beat that fails is tried again for ever, and a key that has gone is put
    /// again (but see Service::whenTaken). While its key is a permanent entry, the join waits and
    /// logs a warning, and registrationsChanged() reports the cause Permanent: see
    /// Service::whenThere.
    QFuture<Result<Registration>> join(const Service &service);
    /// Registers a service with these fields, such as `{{"port", 8080}}`, and the settings of
    /// makeService(). While etcd is unavailable, it keeps trying at most 2 s apart: it logs a
    /// warning, and registrationsChanged() reports the state Joining with a `lastError`. The future
    /// finishes once the service is registered or left, or with an error that a retry cannot fix,
    /// which is logged too. Since 1.3.0.
    QFuture<Result<Registration>> join(QAnyStringView name, const QJsonObject &fields);

    /// Writes another document of the same name and URL for a registration that we hold. If it
    /// cannot be written now, because of an error or a pause, a later beat writes it.
    QFuture<Result<void>> change(qint64 registration, const QByteArray &document);

    /// Stops the heartbeat of a registration that we hold, and deletes its key or gives it back
    /// (see Service::whenThere). Whether or not that succeeds, it is no longer held. After an
    /// error, or if an earlier write may still be carried out late, it tries again for 30 s. A key
    /// that remains then goes with its lease or TTL.
    QFuture<Result<void>> leave(qint64 registration);
    /// Leaves those of the registrations that we hold. Returns the first error, if any.
    QFuture<Result<void>> leave(const QList<qint64> &registrations);
    /// Leaves all that we hold of this service, in any namespace. Returns the first error, if any.
    QFuture<Result<void>> leave(const QString &name);
    /// Leaves all that we hold. Returns the first error, if any.
    QFuture<Result<void>> leaveAll();

    /// For the end of the program: stops all beats and leaves all registrations at once. Finishes
    /// when that is done or the limit is over, with those that could not be left: they expire.
    static constexpr std::chrono::seconds shutDownLimit{3};
    QFuture<QList<Registration>> shutDown(std::chrono::milliseconds limit = shutDownLimit);
    /// Like shutDown(), but the limit starts again whenever a registration has been left: a cluster
    /// that responds gets the time to delete any number of keys. Like leave(), it also waits up to
    /// 25 s for the heartbeat of an owner that has got its key back.
    QFuture<QList<Registration>> shutDownFully(std::chrono::milliseconds limit = shutDownLimit);

    /// Runs shutDown() when the application quits, and delays its exit until that has finished.
    /// Ctrl+C, SIGTERM, SIGHUP and their Windows equivalents then call QCoreApplication::quit(),
    /// and a second one ends the process at once. On Unix, a signal that the program ignores or
    /// handles stays so. Only for a registry of the main thread. Since 1.3.0.
    void leaveOnQuit();

    /// Deletes this instance, whoever owns it (a living owner will put it back), unless it was
    /// registered anew or changed since it was seen: Conflict. A registration that we hold is left
    /// instead. Returns false if there was no such key, unless a try
    /// without a response may have deleted it. If Instance::registry is set, it decides
    /// on the store and on whether the layout allows the delete.
    QFuture<Result<bool>> remove(const Instance &seen);

    /// Replaces the value of this instance, whoever owns it, with one compare-and-swap that keeps
    /// its lease (v2: its remaining TTL). It is applied at most once, and never recreates a key.
    /// InvalidArgument: the layout's clients would reject the value. After a Timeout or Unreachable
    /// the value may have been written.
    struct Replaced
    {
        enum class Outcome {
            Done,
            Conflict, ///< the key was written since it was seen; v2: with another value
            Gone,     ///< the key has expired or was deleted
        };
        Outcome outcome = Outcome::Done;
        InstancePtr current; ///< after a Conflict; else null
    };
    QFuture<Result<Replaced>> replace(const Instance &seen, const QByteArray &value);

    /// Writes the service once and does not hold it: it expires with its TTL, unless it
    /// isPermanent. An entry that must stay (see Service::whenThere) is `skipped` if it has the
    /// same document, and otherwise Error::Code::Taken.
    struct WrittenOnce
    {
        QString key;
        InstancePtr replaced;      ///< somebody else's, with another document; null: none was there
        InstancePtr skipped{};     ///< what is at the key if nothing was written
        qint64 takenLease = 0;     ///< see Registration
        qint64 createRevision = 0; ///< see Registration. Since 2.0.0.
    };
    QFuture<Result<WrittenOnce>> write(const Service &service);

    /// Stops or restarts the heartbeat of a registration that we hold. A registration that is still
    /// joining is paused as soon as its key is written, unless it is resumed before that.
    void pause(qint64 registration);
    void resume(qint64 registration);

    /// Lists every instance below the connection's namespace, or only those of one service; sorted.
    /// The name of a namespace does not select the services in it.
    QFuture<Result<Snapshot>> list(const QString &name = {});
    /// The same with the TTLs of leases, which v3 listings leave out: each lease takes one request.
    /// Where there are more than `mostLeases`, none is asked for.
    QFuture<Result<Snapshot>>
    listWithTtls(const QString &name = {},
                 qsizetype mostLeases = std::numeric_limits<qsizetype>::max());
    /// Returns one instance of this service, chosen uniformly at random, or none. Instances whose
    /// document is not a JSON object don't count, nor do drained ones.
    QFuture<Result<std::optional<Instance>>> lookup(const QString &name);

    /// The cluster's other store, v2 or v3, if it has keys of the same namespace, or of one service
    /// in it, that are not among these: while programs move from one store to the other, some are
    /// in each. Of v3 it looks at the first 5,000 keys. No value: there is nothing more, or that
    /// store can't be read. Nobody is asked for a password.
    QFuture<std::optional<Api>> otherStore(const QSet<QString> &known, const QString &name = {});

    /// For a caller that has found nothing: where else this name is registered, but for the other
    /// store. Asks each place once; returns whole sentences.
    QFuture<QStringList> elsewhere(const QString &name = {});

    QList<Registration> registrations() const; ///< in the order of joining
    const QList<Node> &nodes() const;          ///< as last queried: see setNodesInterval()
    /// Asks all members of the cluster, and hosts of the connection that are no members, once for
    /// their state. Fails if no node tells who is a member.
    QFuture<Result<QList<Node>>> members();
    /// Returns the error, or a better one that tells what is there instead of etcd's client port.
    QFuture<Error> explained(const Error &error);
    /// Asks the nodes for their state now and at this interval; zero (the default) stops that.
    void setNodesInterval(std::chrono::milliseconds interval);

Q_SIGNALS:
    /// New or changed registrations, including those that were just left or have failed.
    void registrationsChanged(const QList<EtcdRegistry::Registration> &registrations);
    void registrationRemoved(qint64 registration); ///< after it was left or failed
    /// A late write brought back the key of a registration that was left; it was deleted again.
    void leftAgain(const EtcdRegistry::Registration &registration);
    void nodesChanged(); ///< see nodes()
    /// All nodes that answer belong to another cluster now: it was rebuilt. All registrations that
    /// we hold are put there at once.
    void clusterReplaced();
    /// A node belongs to another cluster, and is not used. Emitted once for each such node.
    void strangerFound(const EtcdRegistry::Error &error);
    /// No node that answers has a leader, so a listing shows what one of them has.
    void noLeader(const EtcdRegistry::Error &error);
    /// Progress of listWithTtls(): so many of its leases have been queried.
    void leasesQueried(qsizetype done, qsizetype total);
    void listedPartially(); ///< see Snapshot::isPartial
    /// With api=auto: every voting member has turned off v2. This client now uses v3, and writes
    /// its registrations there. Since 1.5.0.
    void movedToV3();
    /// With api=auto: v2 is served again, within an hour of being found off. This client now uses
    /// it, and moves its registrations there. Since 2.0.0.
    void movedToV2();

private:
    friend struct RegistryAccess;

    Registry(const ConnectionString &connection, Registry &first);
    Registry(QObject *parent, const Result<ConnectionString> &parsed);

    /// Logs and returns an error if this object is closed, or the caller is in another thread.
    std::optional<Error> threadError() const;
    void closeAtExit();

    class Private;
    std::unique_ptr<Private> d; ///< null after closeAtExit()
    std::optional<ConnectionString> m_closedConnection;
};

} // namespace EtcdRegistry
