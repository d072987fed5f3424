// SPDX-License-Identifier: MIT
#include "cluster/servicescan.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "cluster/elsewhere.h"
#include "etcd/gatewayjson.h"
#include "layout/layouts.h"
#include "layout/servicenames.h"
#include "layout/titledlayout.h"

#include <QMap>
#include <QSet>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

class Scanner : public QObject
{
public:
    Scanner(Connection &connection, const QString &name, QObject *parent)
        : QObject(parent)
        , m_connection(connection)
        , m_layout(layoutOf(connection.text()))
        , m_name(name)
    {}

    QFuture<ServiceScan> run()
    {
        const auto read = [this](const Result<Cluster> &cluster) {
            if (!cluster)
                return ready(false);
            m_unread = {m_layout.prefix({})};
            return cluster->api == Api::V2 ? readDirectories() : readKeys();
        };
        return m_connection.open() | then(this, read) | then(this, [this](bool isComplete) {
                   deleteLater();
                   return ServiceScan{servicesIn(m_keys, m_layout.id(m_connection.cluster().api)),
                                      isComplete};
               });
    }

private:
    static constexpr int maxKeys = 20'000;
    static constexpr qsizetype maxInstances = 1000;
    static constexpr qsizetype maxDirectories = 200;
    static constexpr qsizetype maxGuesses = 500;

    QFuture<bool> readKeys()
    {
        const QString prefix = m_layout.prefix({});
        const auto readRest = [this, prefix](const Result<Listing> &first) {
            const bool isWhole = take(first) && first->count <= first->entries.size();
            if (isWhole || !first || first->entries.isEmpty() || first->count > maxKeys)
                return ready(isWhole);
            return m_connection.store().peek(first->entries.constLast().key.toUtf8(),
                                             GatewayJson::prefixEnd(prefix.toUtf8()), maxKeys,
                                             false)
                   | then(this, [this](const Result<Listing> &rest) { return take(rest); });
        };
        return keysBelow(m_connection, prefix) | then(this, readRest);
    }

    /// A v2 directory does not show whether it is a namespace or a service until it is read.
    QFuture<bool> readDirectories()
    {
        constexpr qsizetype atOnce = 4;
        if (m_unread.isEmpty())
            return ready(!m_hasFailed);
        if (m_keys.size() >= maxInstances || m_directories >= maxDirectories)
            return guessDirectories();
        const qsizetype count = std::min(atOnce, m_unread.size());
        const QStringList batch = m_unread.first(count);
        m_unread.remove(0, count);
        m_directories += count;
        return readAll(batch) | then(this, [this] { return readDirectories(); });
    }

    QFuture<bool> guessDirectories()
    {
        const QString root = m_layout.prefix({});
        QStringList guesses;
        for (const QString &directory : m_unread.mid(0, maxGuesses)) {
            m_keys += {.key = directory + u'-'}; // it may be a service with a similar name
            guesses += m_layout.prefix(directory.sliced(root.size()), m_name);
        }
        guesses.removeDuplicates();
        return readAll(guesses) | then(this, [] { return false; });
    }

    QFuture<void> readAll(const QStringList &directories)
    {
        QList<QFuture<void>> reads;
        for (const QString &directory : directories) {
            reads += m_connection.store().peek(directory.toUtf8(), {}, maxKeys, false)
                     | then(this, [this](const Result<Listing> &listing) {
                           m_hasFailed |=
                               !take(listing) && listing.error().code != Error::Code::NotFound;
                       });
        }
        return whenAll(reads, this);
    }

    bool take(const Result<Listing> &listing)
    {
        if (!listing)
            return false;
        const bool isV2 = m_connection.cluster().api == Api::V2;
        for (const Entry &entry : listing->entries) {
            if (isV2 && entry.key.endsWith(u'/'))
                m_unread += entry.key;
            else
                m_keys += entry;
        }
        return true;
    }

    Connection &m_connection;
    const Layout &m_layout;
    const QString m_name;
    QList<Entry> m_keys;
    QStringList m_unread; ///< v2 directories
    qsizetype m_directories = 0;
    bool m_hasFailed = false;
};

/// A few of the names.
QString someOf(const QSet<QString> &names, const QString &separator)
{
    constexpr qsizetype maxNames = 5;
    QStringList some = names.values();
    some.sort();
    for (QString &each : some)
        each = each.isEmpty() ? Elsewhere::tr("(no namespace)") : plainLine(each);
    if (some.size() > maxNames)
        some = some.first(maxNames) << u"..."_s;
    return some.join(separator);
}

} // namespace

QList<Instance> servicesIn(const QList<Entry> &keys, RegistryId registry)
{
    const Layout &layout = layoutOf(registry);
    const QString root = layout.prefix({});
    const bool hasServiceDirectories = !descriptionOf(registry);
    QMap<std::pair<QString, QString>, Instance> services;
    QString previous;
    for (const Entry &entry : keys) {
        if (!entry.key.startsWith(root) || !layout.has(entry.key))
            continue;
        if (const QString directory = directoryOf(entry.key);
            hasServiceDirectories && std::exchange(previous, directory) == directory)
            continue;
        const Instance instance = layout.decode(entry, registry.api(), {});
        services.insert({instance.nameSpace, instance.service}, instance);
    }
    return services.values();
}

QFuture<ServiceScan> scanServices(Connection &connection, const QString &name, QObject *context)
{
    return (new Scanner(connection, name, context))->run();
}

QStringList namespaceHints(const QList<Instance> &services, const QString &nameSpace,
                           const QString &name, std::optional<Api> otherStore)
{
    const QString path = nameSpace.isEmpty() ? name : nameSpace + u'/' + name;
    QMap<QString, QSet<QString>> inside; // by the namespace that the name is or has
    QSet<QString> others;
    // Other names, such as Chinese ones of one length, share their keys' prefix.
    const bool isAscii = std::ranges::all_of(name, [](QChar c) { return c.unicode() < 128; });
    for (const Instance &each : services) {
        const QString whole = each.nameSpace + u'/' + each.service;
        if (name.indexOf(u'/') > 0 && (whole == name || whole == path))
            inside[each.nameSpace].insert(each.service);
        else if (isBelow(each.nameSpace, path))
            inside[path].insert(each.service);
        if (each.nameSpace != nameSpace && (isAscii ? mayBeNamed(each, name) : hasName(each, name)))
            others.insert(each.nameSpace);
    }
    const QString store = otherStore == Api::V2 ? u"v2"_s : u"v3"_s;
    QStringList hints;
    for (const auto &[namespaceName, names] : keyValues(inside)) {
        const QString plain = plainLine(namespaceName);
        hints +=
            Elsewhere::tr("%1 is a namespace. Write it after the hosts, as in HOST/%2, and use "
                          "the service name %3.")
                .arg(plain, otherStore ? plain + u"?api="_s + store : plain,
                     someOf(names, Elsewhere::tr(" or ")));
    }
    if (!others.isEmpty()) {
        hints += Elsewhere::tr("%1 is registered in other namespaces: %2%3.")
                     .arg(plainLine(name), someOf(others, u", "_s),
                          otherStore ? Elsewhere::tr(" (%1 store: api=%1)").arg(store) : QString());
    }
    return hints;
}

} // namespace EtcdRegistry
