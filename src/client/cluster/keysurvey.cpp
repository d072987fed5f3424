// SPDX-License-Identifier: MIT
#include "cluster/keysurvey.h"

#include "etcd/answer.h"
#include "etcd/callsv3.h"
#include "etcd/gatewayjson.h"
#include "etcd/keyranges.h"
#include "etcd/rangesv3.h"
#include "layout/layouts.h"
#include "layout/lockkeys.h"
#include "layout/nativelayout.h"

#include <algorithm>

#include <QRegularExpression>

namespace EtcdRegistry {

constexpr int maxHops = 40;
constexpr int surveyPageSize = 1000;
constexpr int maxSurveyPages = 30;  ///< then only the usual roots are read, for as many again
constexpr int readWholeUpTo = 5000; ///< keys

/// The fixed text that starts the keys of layouts without a root, such as "registry-seata-".
static const QStringList &flatPrefixes()
{
    static const QStringList prefixes = [] {
        QStringList all;
        for (const LayoutDescription &each : describedLayouts()) {
            if (const QString start = each.key.make({}); each.root.isEmpty() && !start.isEmpty())
                all += start;
        }
        return all;
    }();
    return prefixes;
}

QString subtreeOf(const QString &key)
{
    if (const qsizetype slash = key.indexOf(u'/', 1); slash >= 0)
        return key.first(slash + 1);
    const auto found = std::ranges::find_if(
        flatPrefixes(), [&](const QString &each) { return key.startsWith(each); });
    return found == flatPrefixes().end() ? QString() : *found;
}

/// The parts of the ranges in which frameworks keep their services by default.
static QList<KeyRange> usualRootsIn(const QList<KeyRange> &ranges)
{
    QList<KeyRange> roots = intersected(ranges, rangeOf(nativeLayout().prefix({})));
    for (const LayoutDescription &each : describedLayouts()) {
        const QStringList usual = each.api == Api::V2 ? QStringList() : each.usualRoots();
        for (const QString &root : usual)
            roots += intersected(ranges, rangeOf(root + u'/'));
    }
    for (const QString &prefix : flatPrefixes())
        roots += intersected(ranges, rangeOf(prefix));
    return intersected(roots, rangeOf({}));
}

QFuture<QStringList> leasedAmong(CallsV3 &calls, const QStringList &keys)
{
    constexpr qsizetype maxCompares = 128; // etcd's default for --max-txn-ops
    const auto split = [&calls, keys] {
        const QList halves{leasedAmong(calls, keys.first(keys.size() / 2)),
                           leasedAmong(calls, keys.sliced(keys.size() / 2))};
        return whenAll(halves, &calls)
               | then(&calls, [](const QList<QStringList> &found) { return found[0] + found[1]; });
    };
    if (keys.isEmpty() || keys.size() > maxCompares)
        return keys.isEmpty() ? ready(keys) : split();
    QList<Message> arePermanent;
    for (const QString &key : keys)
        arePermanent += Message{{ApiV3::Compare::key, GatewayJson::bytesOf(key)},
                                {ApiV3::Compare::target, ApiV3::Compare::byLease},
                                {ApiV3::Compare::lease, qint64(0)}};
    HttpRequest request = calls.requestOf(ApiV3::txn, {ApiV3::Txn::compare, arePermanent});
    request.effect = Effect::Read;
    request.hasFallback = true;
    return calls.call(request) | then(&calls, [keys, split](const Result<HttpReply> &reply) {
               const Result<Answer> answer = Answer::of(reply);
               if (!answer || answer->integer(ApiV3::Txn::succeeded) != 0)
                   return ready(QStringList());
               return keys.size() == 1 ? ready(keys) : split();
           });
}

/// From etcd 3.7 on, a listing of keys shows no leases. They matter for flat keys and below a
/// well-known program's prefix, where the values of permanent keys are never read. The newest key
/// stands for those like it.
static QFuture<Result<Listing>> withLeases(CallsV3 &calls, const Result<Listing> &page)
{
    constexpr qsizetype maxChecked = 256;
    static const auto kindOf = [](const Entry &entry) {
        static const QRegularExpression id(QStringLiteral("[0-9].*"));
        if (subtreeOf(entry.key).isEmpty())
            return QString(entry.key).replace(id, QStringLiteral("0"));
        const bool matters = !programOf(entry).isEmpty()
                             && programOf(Entry{.key = entry.key, .hasTtl = true}).isEmpty();
        return matters ? directoryOf(entry.key) : QString();
    };
    if (!page || std::ranges::any_of(page->entries, hasExpiry))
        return ready(page);
    QMap<QString, Entry> newest;
    for (const Entry &entry : page->entries) {
        const QString kind = kindOf(entry);
        if (!kind.isEmpty() && (newest.size() < maxChecked || newest.contains(kind))
            && newest[kind].modRevision <= entry.modRevision)
            newest[kind] = entry;
    }
    QStringList keys;
    for (const Entry &entry : std::as_const(newest))
        keys += entry.key;
    return leasedAmong(calls, keys)
           | then(&calls, [listing = *page, newest](const QStringList &leased) {
                 Listing marked = listing;
                 for (qsizetype i = 0; i < marked.entries.size() && !leased.isEmpty(); ++i)
                     marked.entries[i].hasTtl =
                         leased.contains(newest.value(kindOf(marked.entries[i])).key);
                 return Result<Listing>(marked);
             });
}

KeySurvey::KeySurvey(Connection &connection, qint64 revision)
    : m_connection(connection)
    , m_unread{rangeOf({})}
    , m_revision(revision)
{
    m_overview.ranges = m_unread;
}

KeySurvey::KeySurvey(Connection &connection, const QList<KeyRange> &ranges, qint64 revision)
    : m_connection(connection)
    , m_unread(ranges)
    , m_revision(revision)
    , m_isThorough(true)
{
    m_overview.ranges = m_unread;
}

void KeySurvey::adoptPermissions(const Overview &earlier)
{
    m_unread = m_overview.ranges = earlier.ranges;
    m_overview.isPartial = earlier.isPartial;
}

void KeySurvey::readAhead()
{
    constexpr qsizetype maxRanges = 4;
    for (const QList<KeyRange> ranges = m_unread.mid(0, maxRanges); const KeyRange &range : ranges)
        m_pagesAhead.append({range, readPage(range)});
}

QFuture<Result<Listing>> KeySurvey::readPage(const KeyRange &range)
{
    for (const auto &[requested, page] : std::as_const(m_pagesAhead)) {
        if (requested == range)
            return page;
    }
    return readKeys(*m_connection.calls(), range, surveyPageSize, m_revision)
           | then(this, [this](const Result<Listing> &page) {
                 return m_isThorough ? ready(page) : withLeases(*m_connection.calls(), page);
             });
}

QFuture<Result<void>> KeySurvey::run()
{
    if (!m_excluded.isEmpty())
        m_unread = subtracted(m_unread, rangeOf(m_excluded));
    if (m_unread.isEmpty() || (!m_isThorough && m_fullPages >= 2 * maxSurveyPages))
        return ready(Result<void>());
    if (m_fullPages > Listing::mostEntries / surveyPageSize)
        return ready(Result<void>(
            Listing{.endpoint = m_connection.transport().lastAnswered().toString()}.tooMuch()));
    if (!m_isThorough && m_fullPages >= maxSurveyPages
        && !std::exchange(m_overview.hasMore, true)) {
        m_unread = usualRootsIn(m_unread);
        return run();
    }
    const KeyRange range = m_unread.takeFirst();
    return readPage(range)
           | then(this, [this, range](const Result<Listing> &page) { return take(range, page); });
}

QFuture<Result<void>> KeySurvey::take(const KeyRange &range, const Result<Listing> &page)
{
    if (!page && page.error().code == Error::Code::PermissionDenied && !m_isThorough) {
        m_overview.ranges = subtracted(m_overview.ranges, range);
        return std::exchange(m_overview.isPartial, true) ? run() : findReadable();
    }
    if (!page)
        return ready(Result<void>(page.error()));
    if (m_overview.revision == 0)
        m_overview.revision = page->revision;
    for (const Entry &entry : page->entries) {
        if (const QString program = programOf(entry); !program.isEmpty() && !m_isThorough)
            ++m_overview.programs[program];
        else
            m_overview.keys.insert(entry.key, entry);
    }
    if (page->entries.isEmpty() || page->count <= page->entries.size())
        return run();

    ++m_fullPages;
    const QString &first = page->entries.first().key;
    const QString &last = page->entries.last().key;
    m_unread.prepend({GatewayJson::bytesOf(last) + '\0', range.end});
    if (const QString program = programOf(page->entries.last()); !program.isEmpty())
        return skip(knownPrefixes().value(program), m_isThorough ? QString() : program);
    if (page->count <= readWholeUpTo)
        return run();
    QString common = first.first(std::ranges::mismatch(first, last).in1 - first.begin());
    if (directoryOf(common).size() > 1)
        return skip(widened(directoryOf(common)), {});
    // Numbered keys without a directory, such as "session:1234"
    static const QRegularExpression number(QStringLiteral("[0-9].*"));
    const bool isFlat = subtreeOf(first).isEmpty() && subtreeOf(last).isEmpty();
    return isFlat && common.remove(number).size() > 1 ? skip(common, {}) : run();
}

/// Where etcd does not report the user's permissions, each usual root is tried.
QFuture<Result<void>> KeySurvey::findReadable()
{
    return m_connection.store().readable()
           | then(this, [this](const Result<QList<KeyRange>> &readable) {
                 const KeyRange all = rangeOf({});
                 m_unread = readable && !readable->isEmpty() ? intersected(*readable, all)
                                                             : usualRootsIn({all});
                 m_overview.ranges = m_unread;
                 return run();
             });
}

/// After three large directories with one parent, the rest of the parent is presumed to be alike.
QString KeySurvey::widened(const QString &directory)
{
    const QString parent = directoryOf(directory.chopped(1));
    return parent.size() > 1 && ++m_skips[parent] >= 3 ? widened(parent) : directory;
}

QFuture<Result<void>> KeySurvey::skip(const QString &directory, const QString &program)
{
    const QList<KeyRange> rest = intersected(m_unread.first(1), rangeOf(directory));
    if (rest.isEmpty())
        return run();
    m_unread = subtracted(m_unread, rest.first());
    const auto count = [=, this](const Result<Listing> &head) {
        if (!head)
            return ready(Result<void>(head.error()));
        (program.isEmpty() ? m_overview.skipped[directory] : m_overview.programs[program]) +=
            head->count;
        constexpr qint64 cheapToCount = 200'000; // as etcd does for each hop
        const bool mayHideOthers =
            programOf(directory).isEmpty() && !directory.startsWith(nativeLayout().prefix({}));
        return mayHideOthers && head->count <= cheapToCount ? hop(directory, rest.first(), maxHops)
                                                            : run();
    };
    return countKeys(*m_connection.calls(), rest.first(), m_revision) | then(this, count);
}

/// Reads a few keys for each character that follows a skipped prefix, to find those that differ.
QFuture<Result<void>> KeySurvey::hop(const QString &prefix, const KeyRange &rest, int hopsLeft)
{
    constexpr int keysPerHop = 16;
    const auto add = [=, this](const Result<Listing> &page) {
        if (!page)
            return ready(Result<void>(page.error()));
        for (const Entry &entry : page->entries)
            m_overview.keys.insert(entry.key, entry);
        m_overview.skipped[prefix] -= page->entries.size();
        if (page->entries.size() < keysPerHop || hopsLeft == 1)
            return run();
        const KeyRange alike = rangeOf(page->entries.last().key.left(prefix.size() + 1));
        const QString name = page->entries.last().key.mid(prefix.size());
        if (m_isThorough && name.contains(u'/') && name.front().isLetter() && hopsLeft < maxHops)
            m_unread += intersected({rest}, alike); // a named directory, unlike the keys before it
        const QList<KeyRange> next = subtracted({rest}, {rest.begin, alike.end});
        return next.isEmpty() ? run() : hop(prefix, next.first(), hopsLeft - 1);
    };
    return readKeys(*m_connection.calls(), rest, keysPerHop, m_revision) | then(this, add);
}

} // namespace EtcdRegistry
