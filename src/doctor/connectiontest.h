// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/connection.h"
#include "cluster/foundregistry.h"
#include "cluster/members.h"
#include "etcd/watch.h"

#include <QElapsedTimer>
#include <QObject>

#include <memory>

namespace EtcdRegistry {

/// Goes through what a connection needs, one step after the other, until one fails: its error says
/// which file, address or right is at fault. It changes nothing in the cluster. Lives in the thread
/// that made it; destroying it ends the test.
class ConnectionTest : public QObject
{
    Q_OBJECT
public:
    enum class Step {
        Name,    ///< the hosts' addresses are known
        Port,    ///< a host accepts connections
        Tls,     ///< it and we accept each other's certificates
        Api,     ///< it is etcd, and serves an API that we speak
        Read,    ///< the login is accepted, and the user may read the registry
        Cluster, ///< the answers say to which cluster they belong
        Nodes,   ///< each of several nodes responds; one that does not only gives a warning
        Watch,
        Write,
    };
    static QString nameOf(Step step); ///< for users, in their language

    struct Outcome
    {
        Step step;
        std::chrono::milliseconds took;
        QString told;               ///< what was found
        std::optional<Error> error; ///< why the test ends with this step
        QList<Error> warnings;      ///< faults that the connection survives
    };

    explicit ConnectionTest(const ConnectionString &connection, QObject *parent = nullptr);
    ~ConnectionTest() override;

    void start(Step last = Step::Write); ///< with which it ends
    /// Measures the current step from now, so that a prompt's time does not count.
    void restartTimer() { m_timer.start(); }
    QString summary() const; ///< of what it has found, such as "etcd 3.5.30, 52 instances"

Q_SIGNALS:
    void began(EtcdRegistry::ConnectionTest::Step step);
    void stepped(const EtcdRegistry::ConnectionTest::Outcome &outcome);
    void finished(bool works);

private:
    void begin(Step step);
    void pass(const QString &told, const QList<Error> &warnings = {});
    void fail(const Error &error);
    void explain(const Error &error);
    // These end the step with the answer. told: makes the text that says what was found.
    template <typename T, typename Told>
    void take(QFuture<Result<T>> answer, Told told);
    void take(QFuture<Result<void>> answer);

    void lookUp();
    void reachPort();
    void greet();
    void detect(const Result<Listing> &own);
    void reportRegistries(const Result<Listing> &own, const QList<FoundRegistry> &found);
    void checkNodes();
    void tryToWatch();

    Connection m_connection;
    Members m_members;
    QUrl m_endpoint;  ///< the first that is asked
    QString m_prefix; ///< of the registry whose permissions are tested
    std::unique_ptr<Watch> m_watch;
    QStringList m_summary;
    Step m_step = Step::Name;
    Step m_last = Step::Write;
    QElapsedTimer m_timer;
};

} // namespace EtcdRegistry
