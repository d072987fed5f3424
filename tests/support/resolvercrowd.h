// SPDX-License-Identifier: MIT
#pragma once

#include "base/exithook.h"
#include "resolver.h"
#include "waiting.h"

#include <QTimer>

#include <array>
#include <deque>
#include <list>

namespace EtcdRegistry {

/// The resolvers of a gateway: those of some services stay, while many others come and go, some
/// from their own signal. There are two such groups, with a connection each. One is always large
/// enough to share a watch, and the other keeps crossing that limit in both directions.
class ResolverCrowd : public QObject
{
public:
    ResolverCrowd(const QString &connection, const QStringList &services)
        : ResolverCrowd(*ConnectionString::parse(connection), services)
    {}
    ResolverCrowd(const ConnectionString &connection, const QStringList &services)
        : m_groups{Group{connection, manyServices}, Group{connection, 0}}
    {
        ++m_groups[1].connection.deadline;
        for (Group &group : m_groups) {
            for (const QString &service : services)
                m_staying.emplace_back(group.connection, service);
            while (group.passing.size() < group.minCount)
                add(group);
        }
        connect(&m_timer, &QTimer::timeout, this, [this] {
            for (Group &group : m_groups)
                step(group);
        });
        m_timer.start(std::chrono::milliseconds(20));
    }

    const Resolver &first() const { return m_staying.front(); }
    bool isStale() const { return std::ranges::all_of(m_staying, &Resolver::isStale); }

    /// Waits until all that stay are current, and those of each group have these keys in all.
    [[nodiscard]] bool waitForKeys(const QStringList &keys) const
    {
        return waitFor(keys, &Instance::key);
    }
    [[nodiscard]] bool waitForDocuments(const QByteArrayList &documents) const
    {
        return waitFor(documents, &Instance::document);
    }

private:
    static constexpr size_t manyServices = 40;

    struct Group
    {
        ConnectionString connection;
        size_t minCount;
        std::deque<std::unique_ptr<Resolver>> passing{};
        bool isGrowing = true;
    };

    void add(Group &group)
    {
        auto *added = new Resolver(group.connection, QStringLiteral("passing%1").arg(++m_added));
        group.passing.emplace_back(added);
        if (m_added % 7 != 0 || group.passing.size() <= group.minCount)
            return;
        const auto remove = [&group, added] {
            std::erase_if(group.passing, [added](const auto &each) { return each.get() == added; });
        };
        connect(added, &Resolver::changed, this, remove);
    }

    void step(Group &group)
    {
        if (group.passing.size() <= group.minCount)
            group.isGrowing = true;
        else if (group.passing.size() >= group.minCount + manyServices)
            group.isGrowing = false;
        if (group.isGrowing)
            add(group);
        else
            group.passing.pop_back();
    }

    template <typename Text>
    bool waitFor(const QList<Text> &expected, Text Instance::*field) const
    {
        QList<Text> twice = expected + expected;
        std::ranges::sort(twice);
        QList<Text> found;
        const bool isFound = eventually([&] {
            found.clear();
            for (const Resolver &resolver : m_staying) {
                for (const QList<Instance> all = resolver.instances(); const Instance &each : all)
                    found += each.*field;
            }
            std::ranges::sort(found);
            return found == twice && std::ranges::none_of(m_staying, &Resolver::isStale);
        });
        if (!isFound)
            qWarning() << "The resolvers have" << found;
        return isFound;
    }

    std::array<Group, 2> m_groups;
    std::list<Resolver> m_staying;
    int m_added = 0;
    QTimer m_timer;
    ExitHook m_exitHook{[this] { m_timer.stop(); }};
};

} // namespace EtcdRegistry
