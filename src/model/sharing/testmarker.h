// SPDX-License-Identifier: MIT
#pragma once

#include "model/sharing/answerwriter.h"
#include "registry.h"

#include <QTimer>

namespace EtcdRegistry {

/// Marks a client's v2 registrations that have Service::isTest, where a history is shared. In v3
/// their leases do that. Lives in the thread of the client, which must outlive it.
class TestMarker : public QObject
{
    Q_OBJECT
public:
    explicit TestMarker(Registry &client);

    /// For a key that no heartbeat keeps alive. The future finishes also if that fails.
    QFuture<void> markWritten(const Service &service, const Registry::WrittenOnce &written);
    QFuture<void> settled(); ///< finishes when the writes that have begun have ended

Q_SIGNALS:
    /// In sentences, once for each reason. `isShared`: a history is known to be shared.
    void failed(const QString &warning, bool isShared);

private:
    struct Test
    {
        RegistryId registry{};
        TestMark mark{}; ///< in this machine's time; `renewedAt` is 0 until it is written
    };
    using Tests = QList<std::shared_ptr<Test>>;

    std::shared_ptr<Test> testOf(const Service &service, const QString &key,
                                 qint64 createRevision) const;
    void follow(const QList<Registration> &changed);
    void renew();
    QFuture<void> mark(const Tests &tests);
    QFuture<void> write(const Tests &tests, qint64 clockAhead);
    void warn(const QString &warning, bool isShared);
    AnswerWriter &writer();

    Registry &m_client;
    std::unique_ptr<AnswerWriter> m_writer;
    QHash<qint64, std::shared_ptr<Test>> m_held; ///< by the ID of the registration
    QList<QFuture<void>> m_writes;
    QSet<QString> m_warnings;
    QTimer m_timer;
};

} // namespace EtcdRegistry
