// SPDX-License-Identifier: MIT
#include "model/sharing/testmarker.h"

#include "layout/layouts.h"
#include "registryaccess.h"

using namespace std::chrono_literals;

namespace EtcdRegistry {

TestMarker::TestMarker(Registry &client)
    : m_client(client)
{
    connect(&client, &Registry::registrationsChanged, this, &TestMarker::follow);
    connect(&m_timer, &QTimer::timeout, this, &TestMarker::renew);
}

AnswerWriter &TestMarker::writer()
{
    if (!m_writer)
        m_writer = std::make_unique<AnswerWriter>(RegistryAccess::connectionTo(m_client, {}));
    return *m_writer;
}

std::shared_ptr<TestMarker::Test> TestMarker::testOf(const Service &service, const QString &key,
                                                     qint64 createRevision) const
{
    const Attribution by{answerAuthor(m_client.connection()), QDateTime::currentMSecsSinceEpoch()};
    return std::make_shared<Test>(
        Test{layoutOf(connectionFor(service, m_client.connection())).id(Api::V2),
             {key, createRevision, by}});
}

QFuture<void> TestMarker::markWritten(const Service &service, const Registry::WrittenOnce &written)
{
    const bool needsMark = service.isTest && written.createRevision != 0;
    return mark(needsMark ? Tests{testOf(service, written.key, written.createRevision)} : Tests());
}

QFuture<void> TestMarker::settled()
{
    return whenAll(m_writes, this);
}

void TestMarker::follow(const QList<Registration> &changed)
{
    Tests added;
    for (const Registration &each : changed) {
        if (!each.service.isTest || each.lease != 0 || each.createRevision == 0)
            continue;
        const std::shared_ptr<Test> known = m_held.take(each.id);
        // An owner that only renews the key leaves its index as it is.
        if (known && !each.isHeld() && each.cause == Registration::Cause::KeyGone && each.found
            && each.found->createRevision == each.createRevision) {
            m_writes +=
                settled()
                | then(this,
                       [this, known] {
                           return known->mark.renewedAt == 0
                                      ? ready(Result<void>())
                                      : writer().setMark(known->registry, known->mark, false);
                       })
                | then(this, [](const Result<void> &) {});
        }
        if (!each.isHeld())
            continue;
        const bool isKnown = known && known->mark.createRevision == each.createRevision;
        m_held.insert(each.id, isKnown ? known
                                       : added.emplaceBack(
                                           testOf(each.service, each.key, each.createRevision)));
    }
    if (added.isEmpty())
        return;
    mark(added);
    if (!m_timer.isActive())
        m_timer.start(1min);
}

/// Also those that had no shared history, or whose write failed.
void TestMarker::renew()
{
    Tests due = m_held.values();
    due.removeIf([now = QDateTime::currentMSecsSinceEpoch()](const std::shared_ptr<Test> &each) {
        return now - each->mark.renewedAt < inMs(1h);
    });
    mark(due);
    if (m_held.isEmpty())
        m_timer.stop();
}

QFuture<void> TestMarker::mark(const Tests &tests)
{
    if (tests.isEmpty())
        return ready(true) | then(this, [](bool) {});
    QList<RegistryId> registries;
    for (const std::shared_ptr<Test> &each : tests) {
        if (!registries.contains(each->registry))
            registries += each->registry;
    }
    const auto writeIfShared = [this, tests](const Result<SharedListing> &listed) {
        if (!listed && listed.error().code != Error::Code::NotServed)
            warn(tr("If a history is shared here, colleagues will see an outage when this test "
                    "ends. That could not be read. %1")
                     .arg(listed.error().message()),
                 false);
        Tests shared = tests;
        shared.removeIf([&listed](const std::shared_ptr<Test> &each) {
            return !listed || !listed->hasHistoryOf(each->registry);
        });
        if (shared.size() < tests.size()
            && (listed || listed.error().code == Error::Code::NotServed))
            warn(
                tr("In v2, a test can be marked only where a history is shared. Colleagues who are "
                   "watching will see an outage when this one ends."),
                false);
        const bool knowsClock = shared.isEmpty() || hasClock(m_client.nodes());
        return (knowsClock ? ready(Result<QList<Node>>(m_client.nodes())) : m_client.members())
               | then(this, [this, shared](const Result<QList<Node>> &nodes) {
                     return write(shared, nodes ? clockAheadOf(*nodes, 0) : 0);
                 });
    };
    m_writes.removeIf([](const QFuture<void> &each) { return each.isFinished(); });
    m_writes += writer().keys().list(registries) | then(this, writeIfShared);
    return settled();
}

QFuture<void> TestMarker::write(const Tests &tests, qint64 clockAhead)
{
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    QList<QFuture<void>> writes;
    for (const std::shared_ptr<Test> &each : tests) {
        TestMark mark = each->mark;
        mark.by.time += clockAhead;
        mark.renewedAt = now + clockAhead;
        writes += writer().setMark(each->registry, mark, true)
                  | then(this, [this, each, now](const Result<void> &written) {
                        if (written)
                            each->mark.renewedAt = now;
                        else
                            warn(tr("Colleagues will see an outage when this test ends, because it "
                                    "could not be marked as a test. %1")
                                     .arg(written.error().message()),
                                 true);
                    });
    }
    return whenAll(writes, this);
}

void TestMarker::warn(const QString &warning, bool isShared)
{
    if (!m_warnings.contains(warning))
        Q_EMIT failed(*m_warnings.insert(warning), isShared);
}

} // namespace EtcdRegistry
