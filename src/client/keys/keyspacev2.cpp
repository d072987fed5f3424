// SPDX-License-Identifier: MIT
#include "keys/keyspacev2.h"

#include "cluster/keysurvey.h"
#include "etcd/etcderror.h"
#include "etcd/gatewayjson.h"
#include "etcd/keysapi.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct KeyspaceV2Text
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::KeyspaceV2)
};

constexpr int v2DirectoryNotEmpty = 108;
constexpr int v2Unauthorized = 110;

/// etcd resolves such segments as in a file path.
bool hasRelativeSegment(const QString &path)
{
    const QStringList segments = path.split(u'/');
    return segments.contains(QString()) || segments.contains("."_L1) || segments.contains(".."_L1);
}

/// The keys and directories in the response to a GET whose names have the prefix, sorted.
Result<KeyPage> keyItemsIn(const Result<HttpReply> &reply, const QString &prefix)
{
    if (!reply)
        return reply.error();
    KeyPage page{.isLast = true, .revision = Json::integer(reply->etcdIndex)};
    if (reply->status != 200) {
        constexpr int notADirectory = 104;
        const Error error = errorFromReply(*reply);
        const bool isAbsent =
            error.etcdCode == KeysApi::keyNotFound || error.etcdCode == notADirectory;
        return isAbsent ? Result<KeyPage>(page) : error;
    }
    const auto now = KeysApi::systemNow();
    const Result<void> read = Json::forEachObject(reply->body, [&](const Json::Views &fields) {
        bool isDirectory = false;
        std::optional<Entry> entry = KeysApi::nodeOf(fields, now, &isDirectory);
        if (!entry || page.items.size() > Listing::mostEntries)
            return;
        entry->granted.reset(); // the "ttl" of a GET is what is left
        if (isDirectory)
            entry->key += u'/';
        if (entry->key.startsWith(prefix))
            page.items.append({*std::move(entry), isDirectory});
    });
    if (!read)
        return Error{.endpoint = reply->endpoint.toString(), .detail = read.error().detail};
    if (page.items.size() > Listing::mostEntries)
        return Listing{.endpoint = reply->endpoint.toString()}.tooMuch();
    std::ranges::sort(
        page.items, {}, [](const KeyItem &item) -> auto & { return item.entry.key; });
    return page;
}

} // namespace

/// Reads everything at once, and returns it in portions.
class KeyspaceV2::Pager : public KeyPager
{
public:
    Pager(KeyspaceV2 &keyspace, const QString &prefix, Mode mode)
        : m_keyspace(keyspace)
        , m_prefix(prefix)
        , m_mode(mode)
    {}

    QFuture<Result<KeyPage>> next() override
    {
        if (m_all)
            return m_keyspace.m_connection.transport().later(portion());
        return m_keyspace.read(m_prefix, m_mode != Mode::Children)
               | then(this, [this](const Result<KeyPage> &all) {
                     if (!all)
                         return all;
                     m_all = *all;
                     m_all->items.removeIf([this](const KeyItem &item) {
                         return item.isDirectory
                                && (m_mode != Mode::Children || item.entry.key == m_prefix);
                     });
                     m_all->total = m_all->items.size();
                     return portion();
                 });
    }

private:
    Result<KeyPage> portion()
    {
        constexpr qsizetype itemsPerPage = 500;
        KeyPage page = *m_all;
        page.items = m_all->items.mid(m_returned, itemsPerPage);
        m_returned += page.items.size();
        page.isLast = m_returned == m_all->items.size();
        return page;
    }

    KeyspaceV2 &m_keyspace;
    const QString m_prefix;
    const Mode m_mode;
    std::optional<KeyPage> m_all;
    qsizetype m_returned = 0;
};

KeyspaceV2::KeyspaceV2(Connection &first)
    : Keyspace(Api::V2, first)
{}

std::unique_ptr<KeyPager> KeyspaceV2::list(const QString &prefix, KeyPager::Mode mode)
{
    return std::make_unique<Pager>(*this, prefix, mode);
}

QFuture<Result<KeyPage>> KeyspaceV2::read(const QString &prefix, bool isRecursive)
{
    const QString directory = directoryOf(prefix);
    if (!directory.isEmpty() && hasRelativeSegment(directory.chopped(1)))
        return m_connection.transport().later(Result<KeyPage>(KeyPage{.isLast = true}));
    const HttpRequest request{.path = KeysApi::keyPath(directory)
                                      + (isRecursive ? "?recursive=true" : ""),
                              .effect = Effect::Read,
                              .large = true};
    const auto decode = [this, prefix](const Result<HttpReply> &reply) {
        return m_decoders.run([reply, prefix] { return keyItemsIn(reply, prefix); });
    };
    return m_connection.withStore<HttpReply>([this, request] {
        return m_connection.transport().send(request);
    }) | then(this, decode)
           | then(this, [this, prefix, isRecursive](const Result<KeyPage> &page) {
                 return page || page.error().etcdCode != v2Unauthorized
                            ? ready(page)
                            : readKnown(prefix, isRecursive, page.error());
             });
}

/// v2 does not report a user's permissions, so the known prefixes stand in for a denied directory.
QFuture<Result<KeyPage>> KeyspaceV2::readKnown(const QString &prefix, bool isRecursive,
                                               const Error &denial)
{
    QStringList children;
    for (const QString &known : knownPrefixes()) {
        if (known.startsWith(prefix))
            children.append(childDirectory(prefix, known));
    }
    children.removeAll(QString());
    children.removeDuplicates();
    children.sort();
    if (children.isEmpty())
        return ready(Result<KeyPage>(denial));
    KeyPage page{.isLast = true, .isRestricted = true};
    QList<QFuture<Result<KeyPage>>> parts;
    for (const QString &child : std::as_const(children)) {
        if (isRecursive)
            parts.append(read(child, true));
        else
            page.items.append({.entry = {.key = child}, .isDirectory = true});
    }
    return whenAll(parts, this) | then(this, [page](const QList<Result<KeyPage>> &done) {
               KeyPage all = page;
               for (const Result<KeyPage> &part : done) {
                   if (part)
                       all.items += part->items;
                   else if (part.error().etcdCode != v2Unauthorized)
                       return part;
               }
               return Result<KeyPage>(all);
           });
}

QFuture<Result<std::optional<Entry>>> KeyspaceV2::get(const QString &key, qint64 revision)
{
    using Found = Result<std::optional<Entry>>;
    if (revision != 0)
        return m_connection.transport().later(Found(std::nullopt));
    const HttpRequest request{.path = KeysApi::keyPath(key), .effect = Effect::Read, .large = true};
    const auto find = [key](const Result<HttpReply> &reply) -> Found {
        const Result<KeyPage> page = keyItemsIn(reply, key);
        if (!page)
            return page.error();
        const bool isThere = !page->items.isEmpty() && !page->items.first().isDirectory
                             && page->items.first().entry.key == key;
        return isThere ? Found(page->items.first().entry) : Found(std::nullopt);
    };
    return m_connection.withStore<HttpReply>([this, request] {
        return m_connection.transport().send(request);
    }) | then(this, [this, find](const Result<HttpReply> &reply) {
               return m_decoders.run([find, reply] { return find(reply); });
           });
}

Result<void> KeyspaceV2::checkStorable(const QString &key, const QByteArray &value)
{
    const auto refusal = [](const QString &why) {
        return Error{.code = Error::Code::InvalidArgument, .detail = why};
    };
    if (hasRelativeSegment(key))
        return refusal(KeyspaceV2Text::tr("A v2 key can't begin or end with a slash, or have an "
                                          "empty, \".\" or \"..\" segment."));
    if (GatewayJson::bytesOf(key) != key.toUtf8() || !QByteArrayView(value).isValidUtf8())
        return refusal(KeyspaceV2Text::tr("v2 stores only UTF-8 text. Use v3 for binary data."));
    return {};
}

QFuture<Result<QStringList>> KeyspaceV2::directories(const QString &prefix)
{
    return read(prefix, true) | then(this, [](const Result<KeyPage> &page) -> Result<QStringList> {
               if (!page)
                   return page.error();
               QStringList found;
               for (const KeyItem &item : page->items) {
                   if (item.isDirectory)
                       found.prepend(item.entry.key);
               }
               return found;
           });
}

QFuture<Result<bool>> KeyspaceV2::removeDirectory(const QString &directory)
{
    const HttpRequest request{
        .method = "DELETE", .path = KeysApi::keyPath(directory) + "?dir=true", .onlyHere = true};
    const auto send = [this, request] {
        Transport &transport = m_connection.transport();
        return m_connection.storeChoice().isMissing()
                   ? transport.later(Result<HttpReply>(StoreChoice::refusal()))
                   : transport.send(request);
    };
    return write<HttpReply>(send) | then(this, [](const Result<HttpReply> &reply) -> Result<bool> {
               if (reply && reply->status < 300)
                   return true;
               const Error error = reply ? errorFromReply(*reply) : reply.error();
               if (error.etcdCode == KeysApi::keyNotFound)
                   return true;
               return error.etcdCode == v2DirectoryNotEmpty ? Result<bool>(false) : error;
           });
}

} // namespace EtcdRegistry
