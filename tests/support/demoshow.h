// SPDX-License-Identifier: MIT
#pragma once

#include "await.h"
#include "demo/demosession.h"
#include "seen.h"
#include "waiting.h"

#include <QSignalSpy>

namespace EtcdRegistry {

/// A demo session, and somebody else who looks at it.
struct DemoShow
{
    explicit DemoShow(Api api)
        : demo({.api = api})
        , readies(&demo, &DemoSession::ready)
        , failures(&demo, &DemoSession::failed)
        , notes(&demo, &DemoSession::noted)
        , rights(&demo, &DemoSession::righted)
    {}

    bool begin()
    {
        demo.start();
        if (!readies.wait(hangLimit))
            return false;
        const QString connection = readies[0][0].toString();
        registry = std::make_unique<Registry>(*ConnectionString::parse(connection));
        seen = std::make_unique<Seen>(connection);
        if (!seen->start())
            return false;
        first = listing();
        return true;
    }

    /// Documents by keys, and whether they expire, as the store has them.
    QMap<QString, std::pair<QByteArray, bool>> listing()
    {
        QMap<QString, std::pair<QByteArray, bool>> all;
        const Result<Snapshot> listed = await(registry->list());
        if (listed) {
            for (const Instance &each : listed->instances)
                all.insert(each.key, {each.document, each.hasTtl});
        }
        return all;
    }

    /// Of this service, as a window shows them.
    QList<Instance> instances(const QString &service) const
    {
        QList<Instance> list;
        for (const auto &[key, live] : seen->now) {
            if (live.instance->nameSpace + u'/' + live.instance->service == service)
                list += *live.instance;
        }
        return list;
    }

    qsizetype with(const QString &service, const QByteArray &text) const
    {
        const QList<Instance> all = instances(service);
        return std::ranges::count_if(
            all, [&](const Instance &each) { return each.document.contains(text); });
    }

    /// Number of nodes that are so.
    qsizetype nodes(const std::function<bool(const Node &)> &are)
    {
        const Result<QList<Node>> members = await(registry->members());
        return members ? std::ranges::count_if(*members, are) : -1;
    }
    qsizetype answering()
    {
        return nodes([](const Node &node) { return node.reachable; });
    }
    QString leader()
    {
        QString name;
        nodes([&name](const Node &node) {
            if (node.leader)
                name = node.name;
            return node.leader;
        });
        return name;
    }

    /// Registers an instance that lives a little longer without heartbeats than those of the demo.
    bool joinControl()
    {
        const auto joined = await(registry->join({.name = QStringLiteral("control"),
                                                  .ttl = std::chrono::seconds(11),
                                                  .heartbeat = std::chrono::seconds(1),
                                                  .ownLease = true}));
        return joined && eventually([&] { return seen->now.contains(joined->key); });
    }

    /// Lets that instance expire. Any other instance that is not renewed has expired by then.
    bool expireControl()
    {
        const Registration control = registry->registrations().constFirst();
        registry->pause(control.id);
        return eventually([&] { return !seen->now.contains(control.key); })
               && await(registry->leaveAll());
    }

    DemoSession demo;
    QSignalSpy readies;
    QSignalSpy failures;
    QSignalSpy notes;
    QSignalSpy rights;
    std::unique_ptr<Registry> registry;
    std::unique_ptr<Seen> seen;
    QMap<QString, std::pair<QByteArray, bool>> first;
};

/// Runs each test function on a v2 and a v3 demo, then checks that a reset restores the demo.
class DemoShowTest : public QObject
{
    Q_OBJECT

protected Q_SLOTS:
    void initTestCase_data();
    void init();
    void cleanup();
    void cleanupTestCase();

protected:
    bool nothingHasGone() const; ///< except for what the test itself has registered

    std::map<Api, std::unique_ptr<DemoShow>> m_shows; ///< two at once, which must not meet
    DemoShow *m_show = nullptr;
};

} // namespace EtcdRegistry
