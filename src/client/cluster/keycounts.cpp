// SPDX-License-Identifier: MIT
#include "cluster/keycounts.h"

#include "etcd/keyranges.h"
#include "etcd/rangesv3.h"
#include "layout/layouts.h"

namespace EtcdRegistry {

using namespace std::chrono_literals;

constexpr std::chrono::milliseconds countInterval = 1s;
constexpr std::chrono::milliseconds surveyInterval = 1min;
constexpr auto surveyIntervalPerKey = 100ms; ///< about 1 kB a second
constexpr int maxTriggersPerPart = 3;

/// The largest subtrees, and what lies between them, without the keys of well-known programs.
static QList<KeyRange> countedParts(const KeySurvey::Overview &overview)
{
    constexpr qsizetype maxSubtrees = 4;
    QList<KeyRange> rest = overview.ranges;
    for (auto program = overview.programs.keyBegin(); program != overview.programs.keyEnd();
         ++program)
        rest = subtracted(rest, rangeOf(knownPrefixes().value(*program)));
    QMap<QString, qint64> sizes;
    for (const Entry &entry : overview.keys)
        ++sizes[subtreeOf(entry.key)];
    sizes.remove({});
    QStringList subtrees = sizes.keys();
    std::ranges::stable_sort(subtrees, std::greater(),
                             [&](const QString &each) { return sizes.value(each); });
    subtrees.resize(std::min(subtrees.size(), maxSubtrees));
    QList<KeyRange> parts;
    for (const QString &subtree : std::as_const(subtrees)) {
        if (programOf(subtree).isEmpty())
            parts += intersected(rest, rangeOf(subtree));
        rest = subtracted(rest, rangeOf(subtree));
    }
    return parts + rest;
}

KeyCounts::KeyCounts(Connection &connection)
    : m_connection(connection)
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &KeyCounts::poll);
}

void KeyCounts::start(const KeySurvey::Overview &overview, bool hadNews)
{
    stop();
    if (hadNews)
        m_triggers.clear();
    m_futileSurveys = hadNews ? 0 : m_futileSurveys + (m_triggers.isEmpty() ? 0 : 1);
    m_parts = countedParts(overview);
    m_parts.removeIf([this](const KeyRange &part) {
        return m_triggers.value(part.begin) >= maxTriggersPerPart;
    });
    m_counts.clear();
    m_revision = overview.revision;
    m_due = BootClock::now()
            + std::clamp<std::chrono::milliseconds>(surveyIntervalPerKey * overview.keys.size(),
                                                    surveyInterval, 10 * surveyInterval);
    m_timer.start(std::min(countInterval * (1 + m_futileSurveys), surveyInterval));
}

void KeyCounts::stop()
{
    m_timer.stop();
    m_requests = std::make_unique<QObject>();
}

void KeyCounts::poll()
{
    if (BootClock::now() >= m_due) {
        m_futileSurveys /= 2;
        Q_EMIT surveyDue();
        return;
    }
    if (m_parts.isEmpty())
        return m_timer.start(countInterval);
    const auto countIfWritten = [this](const Result<Listing> &probe) {
        if (probe ? probe->revision == m_revision && !m_counts.isEmpty()
                  : probe.error().retryable())
            return m_timer.start(countInterval);
        countParts(m_counts.isEmpty() ? m_revision : 0)
            | then(m_requests.get(),
                   [this](const QList<Result<Listing>> &counted) { compare(counted); });
    };
    const QByteArray &key = m_parts.constFirst().begin;
    countKeys(*m_connection.calls(), {key, key + '\0'}, 0) | then(m_requests.get(), countIfWritten);
}

QFuture<QList<Result<Listing>>> KeyCounts::countParts(qint64 revision)
{
    QList<QFuture<Result<Listing>>> counts;
    for (const KeyRange &part : std::as_const(m_parts))
        counts += countKeys(*m_connection.calls(), part, revision);
    return whenAll(counts, m_requests.get());
}

void KeyCounts::compare(const QList<Result<Listing>> &counted)
{
    if (std::ranges::any_of(
            counted, [](const Result<Listing> &each) { return !each && each.error().retryable(); }))
        return m_timer.start(4 * countInterval);
    const bool isBaseline = m_counts.isEmpty();
    bool hasChanged = false;
    qint64 total = 0;
    for (qsizetype i = 0; i < counted.size(); ++i) {
        if (!counted[i] || (!isBaseline && counted[i]->count != m_counts.at(i))) {
            hasChanged = true;
            ++m_triggers[m_parts.at(i).begin];
        } else if (isBaseline) {
            m_counts += counted[i]->count;
        } else {
            total += counted[i]->count;
            m_revision = i == 0 ? counted[i]->revision : std::min(m_revision, counted[i]->revision);
        }
    }
    constexpr qint64 keysCountedPerMs = 50; // about 1 % of one of etcd's cores
    if (hasChanged)
        Q_EMIT surveyDue();
    else
        m_timer.start(isBaseline ? 0ms : 2 * countInterval + 1ms * int(total / keysCountedPerMs));
}

} // namespace EtcdRegistry
