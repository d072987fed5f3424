// SPDX-License-Identifier: MIT
#include "cluster/detection.h"

#include "base/continuation.h"
#include "etcd/gatewayjson.h"
#include "layout/layouts.h"

#include <QSet>

#include <algorithm>
#include <set>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// Each subtree takes this part of what may still be read, so that something is left for the last.
constexpr int share = 16;

/// What etcd takes for the end of all keys, and for the first one.
static QByteArray endOfAll()
{
    return QByteArray(1, '\0');
}

Detection::Detection(const ConnectionString &connection, QObject *parent)
    : QObject(parent)
    , m_connection([&] {
        ConnectionString text = connection;
        text.api = Api::V3;
        text.layout = u"native"_s;
        text.root.clear();
        return text;
    }())
    , m_v2(connection)
    , m_next(endOfAll())
{}

Detection::~Detection()
{
    m_connection.close();
}

void Detection::start()
{
    m_foundInV2 = m_v2.look();
    m_connection.open() | then(this, [this](const Result<Cluster> &cluster) {
        cluster ? nextSubtree() : finish(cluster.error());
    });
}

QFuture<Result<Listing>> Detection::keysIn(const KeyRange &range, int most)
{
    return m_connection.store().peek(range.begin, range.end,
                                     std::clamp(most, 1, std::max(1, m_keysLeft)), false);
}

/// All keys that begin like this, or this one alone if it has no slash at its end.
static KeyRange below(const QByteArray &prefix)
{
    QByteArray end = prefix;
    if (prefix.endsWith('/'))
        ++end.back();
    else
        end += '\0';
    return {prefix, end};
}

/// Everything up to the second slash, or the first that is not the first character.
static KeyRange subtreeOf(const QString &key)
{
    const auto slash = key.indexOf(u'/', 1);
    return below(GatewayJson::bytesOf(slash < 0 ? key : key.first(slash + 1)));
}

void Detection::nextSubtree()
{
    if (m_found.isPartial)
        return m_permitted.isEmpty() ? count() : lookAt(m_permitted.takeFirst());
    if (m_keysLeft <= 0 || m_valuesLeft <= 0) {
        m_found.hasMore = true;
        return count();
    }
    keysIn({m_next, endOfAll()}, 1) | then(this, [this](const Result<Listing> &first) {
        if (!first && first.error().code == Error::Code::PermissionDenied)
            return findPermitted();
        if (!first)
            return finish(first.error());
        if (first->entries.isEmpty())
            return count();
        --m_keysLeft;
        KeyRange subtree = subtreeOf(first->entries.first().key);
        subtree.begin = std::max(subtree.begin, m_next); // a part of it may have been looked at
        m_next = subtree.end;
        lookAt(subtree);
    });
}

/// Goes on with what the user may read or, where etcd does not tell it, with each place where a
/// registry usually is.
void Detection::findPermitted()
{
    m_found.isPartial = true;
    m_connection.store().readable() | then(this, [this](const Result<QList<KeyRange>> &readable) {
        if (readable && !readable->isEmpty()) {
            for (const KeyRange &range : *readable)
                m_permitted.append(
                    {range.begin, range.end.isEmpty() ? range.begin + '\0' : range.end});
            return nextSubtree();
        }
        QStringList places{u"services"_s};
        for (const LayoutDescription &each : describedLayouts()) {
            if (each.api != Api::V2)
                places += each.usualRoots();
        }
        places.removeDuplicates();
        for (const QString &place : std::as_const(places))
            m_permitted.append(below(place.toUtf8() + '/'));
        nextSubtree();
    });
}

void Detection::lookAt(const KeyRange &subtree)
{
    const QString text = QString::fromUtf8(subtree.begin);
    for (const auto &[program, prefix] : knownPrefixes().asKeyValueRange()) {
        if (!text.startsWith(prefix))
            continue;
        const KeyRange all = m_found.isPartial ? subtree : below(prefix.toUtf8());
        keysIn(all, 1) | then(this, [this, name = program](const Result<Listing> &keys) {
            if (keys && keys->count > 0)
                m_found.others.append({name, keys->count});
            nextSubtree();
        });
        return;
    }
    keysIn(subtree, m_keysLeft / share) | then(this, [this, subtree](const Result<Listing> &keys) {
        if (!keys || keys->entries.isEmpty())
            return nextSubtree();
        m_keysLeft -= int(keys->entries.size());
        sample(subtree, *keys);
    });
}

/// Which of the keys to look at: some that have different places, and some from all over the list.
static std::set<qsizetype> samplesOf(const QList<Entry> &keys, qsizetype wanted)
{
    std::set<qsizetype> samples;
    QSet<QString> places; // where there may be a registry: above service and instance
    const bool isAll = wanted >= keys.size();
    for (qsizetype i = 0; i < keys.size() && (isAll || qsizetype(samples.size()) < wanted / 2);
         ++i) {
        const QString place = keys[i].key.section(u'/', 0, -3);
        if (isAll || !places.contains(place))
            samples.insert(i);
        places.insert(place);
    }
    const auto left = wanted - qsizetype(samples.size());
    for (qsizetype i = 0; i < left; ++i)
        samples.insert(i * keys.size() / left);
    return samples;
}

/// The first key behind the directory, below a subtree's own, that has this one.
static QByteArray behindDirectoryOf(const QString &key)
{
    const QByteArray bytes = GatewayJson::bytesOf(key);
    const auto slash = bytes.indexOf('/', subtreeOf(key).begin.size());
    return below(slash < 0 ? bytes : bytes.first(slash + 1)).end;
}

/// Reads the values of some of the keys.
void Detection::sample(const KeyRange &subtree, const Listing &listing)
{
    const QList<Entry> &keys = listing.entries;
    // Some frameworks have no root: each service is a subtree like the one before.
    const bool isLikeOthers = std::ranges::any_of(m_won, [&](const CandidatePtr &won) {
        return won->found.root.size() <= 1 && won->layout->has(keys.first().key);
    });
    const qsizetype wanted =
        isLikeOthers ? 1 : std::min<qsizetype>(std::max(1, m_valuesLeft / share), keys.size());
    QList<QFuture<Result<Listing>>> values;
    for (const qsizetype i : samplesOf(keys, wanted)) {
        const QByteArray key = GatewayJson::bytesOf(keys[i].key);
        values.append(m_connection.store().peek(key, key + '\0', 1, true));
    }
    m_valuesLeft -= int(values.size());
    const QByteArray further =
        listing.count > keys.size() ? behindDirectoryOf(keys.last().key) : QByteArray();
    whenAll(values, this) | then(this, [=, this](const QList<Result<Listing>> &done) {
        QList<Entry> samples;
        for (const auto &each : done) {
            if (const Result<Listing> &value = each)
                samples += value->entries;
        }
        // Something else may be behind thousands of keys that are nobody's.
        if (!judge(subtree, samples) && !further.isEmpty() && !m_found.isPartial
            && --m_looksLeft >= 0)
            m_next = std::min(further, subtree.end);
        nextSubtree();
    });
}

/// Takes over what the samples of a subtree speak for; whether they are all of some registry.
bool Detection::judge(const KeyRange &subtree, const QList<Entry> &samples)
{
    const QList<CandidatePtr> candidates = candidatesFor(samples, Api::V3);
    int votes = 0;
    for (const CandidatePtr &each : candidates) {
        votes += each->votes;
        const auto known = std::ranges::find_if(
            m_won, [&](const CandidatePtr &won) { return won->layout == each->layout; });
        const bool isNew = known == m_won.end();
        const QByteArray prefix = each->layout->prefix({}).toUtf8();
        // Other keys may be between these, or may not be read.
        const bool isPart = m_found.isPartial || prefix.isEmpty() || prefix == "/";
        if (isNew || isPart)
            m_uncounted.append({isPart ? subtree : below(prefix), isNew ? each : *known});
        if (isNew)
            m_won.append(each);
    }
    return votes == samples.size();
}

void Detection::count()
{
    if (m_uncounted.isEmpty())
        return finish();
    const auto [range, whose] = m_uncounted.takeFirst();
    keysIn(range, m_keysLeft / int(m_uncounted.size() + 1))
        | then(this, [this, whose = whose](const Result<Listing> &keys) {
              if (!keys)
                  return count();
              m_keysLeft -= int(keys->entries.size());
              qint64 instances = 0;
              for (const Entry &key : keys->entries) {
                  if (!whose->layout->has(key.key))
                      continue;
                  const Instance instance = whose->layout->decode(key, Api::V3, {});
                  whose->services.insert(instance.nameSpace + u'/' + instance.service);
                  ++instances;
              }
              const qint64 read = std::max<qint64>(keys->entries.size(), 1);
              whose->found.hasMoreServices |= read < keys->count;
              whose->found.keys += keys->count;
              whose->found.instances +=
                  read < keys->count ? keys->count * instances / read : instances;
              count();
          });
}

/// error: why the v3 store could not be looked at. It counts where v2 has no registry either.
void Detection::finish(const std::optional<Error> &error)
{
    if (error)
        m_won.clear(); // they were not counted
    for (const auto &each : std::as_const(m_won)) {
        each->found.services = each->services.size();
        m_found.registries.append(each->found);
    }
    m_foundInV2 | then(this, [this, error](const QList<FoundRegistry> &inV2) {
        m_found.registries += inV2;
        std::ranges::sort(m_found.registries, std::greater(), &FoundRegistry::instances);
        if (error && m_found.registries.isEmpty())
            Q_EMIT failed(*error);
        else
            Q_EMIT found(m_found);
        deleteLater();
    });
}

} // namespace EtcdRegistry
