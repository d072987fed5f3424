// SPDX-License-Identifier: MIT
#include "cluster/elsewhere.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "cluster/detection.h"
#include "etcd/gatewayjson.h"
#include "layout/claims.h"
#include "layout/layouts.h"

#include <QLocale>
#include <QMap>
#include <QSet>

using namespace std::chrono_literals;

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

/// A few of the names.
static QString someOf(const QSet<QString> &names, const QString &separator)
{
    constexpr qsizetype most = 5;
    QStringList some = names.values();
    some.sort();
    for (QString &each : some)
        each = each.isEmpty() ? Elsewhere::tr("(no namespace)") : plainLine(each);
    if (some.size() > most)
        some = some.first(most) << u"..."_s;
    return some.join(separator);
}

static ConnectionString with(ConnectionString text, Api api, Api first)
{
    text.api = api;
    if (api == Api::V2 && first != api) // a login would ask for the password, and guests may read
        text.user.clear();
    text.deadline = std::min<std::chrono::milliseconds>(text.deadline, 2s); // the user waits
    return text;
}

QFuture<Result<Listing>> keysBelow(Connection &connection, const QString &prefix)
{
    constexpr int most = 5000;
    return connection.withStore<Listing>([&connection, prefix] {
        Store &store = connection.store();
        const QByteArray begin = prefix.toUtf8();
        return store.api() == Api::V2 ? store.list(prefix)
                                      : store.peek(GatewayJson::prefixBegin(begin),
                                                   GatewayJson::prefixEnd(begin), most, false);
    });
}

QFuture<Result<qint64>> countStrayKeys(Connection &connection, const QString &prefix,
                                       QObject *context)
{
    const auto peek = [&connection, begin = prefix.toUtf8()] {
        return connection.store().peek(begin, GatewayJson::prefixEnd(begin), 4, true);
    };
    return connection.withStore<Listing>(peek)
           | then(context, [](const Result<Listing> &first) -> Result<qint64> {
                 if (!first)
                     return first.error();
                 const auto isClaimed = [](const Entry &each) {
                     return detectedClaim(each, Api::V3).has_value();
                 };
                 return std::ranges::any_of(first->entries, isClaimed) ? 0 : first->count;
             });
}

Elsewhere::Elsewhere(const ConnectionString &text, Api api, const QString &name, QObject *parent)
    : QObject(parent)
    , m_api(api)
    , m_name(name)
    , m_v2(with(text, Api::V2, api))
    , m_v3(with(text, Api::V3, api))
{}

Elsewhere::~Elsewhere()
{
    // While this object, which receives their answers, still exists.
    m_v2.close();
    m_v3.close();
}

QFuture<QStringList> Elsewhere::look()
{
    m_promise.start();
    const QFuture<QStringList> future = m_promise.future();
    lookBehindSlash();
    lookForOthers();
    lookInNamespaces(m_api == Api::V2 ? m_v2 : m_v3);
    return future;
}

void Elsewhere::lookForOthers()
{
    auto *detection = new Detection(m_v3.text(), this);
    connect(detection, &Detection::failed, this, [this] { found({}); });
    connect(detection, &Detection::found, this, [this](const Detection::Found &all) {
        for (const FoundRegistry &each : all.registries) {
            const LayoutDescription *ours = descriptionOf(m_v3.text());
            const QString &root = m_v3.text().root;
            const bool isHere = ours && each.layout == ours->name && each.api == m_api
                                && each.root == (root.isEmpty() ? ours->root : root);
            if (each.layout == "native"_L1 || isHere || each.instances == 0)
                continue;
            const QString sentence = m_name.isEmpty()
                                         ? tr("%1. To see them: %2.")
                                         : tr("Not searched: %1. To search there: %2.");
            m_found.append(sentence.arg(each.toString(), plainLine(each.options())));
        }
        found(m_v3.text().nameSpace.isEmpty() ? all.unrecognisedText() : QString());
    });
    detection->start();
}

/// Looks in the other store, too, where this one knows nothing of the name.
void Elsewhere::lookInNamespaces(Connection &connection)
{
    if (m_name.isEmpty())
        return found({});
    keysBelow(connection, layoutOf(connection.text()).prefix({}))
        | then(this, [this, &connection](const Result<Listing> &listing) {
              const bool isFound = listing && findInNamespaces(listing->entries, connection.text());
              const LayoutDescription *description = descriptionOf(connection.text());
              const bool hasOneStore = description && description->api;
              if (isFound || hasOneStore || connection.text().api != m_api)
                  found({});
              else
                  lookInNamespaces(m_api == Api::V2 ? m_v3 : m_v2);
          });
}

/// Tells in which other namespaces there is a service of the name, and whether the name is a
/// namespace or has one before it, as in "shop/web". False: none of these.
bool Elsewhere::findInNamespaces(const QList<Entry> &entries, const ConnectionString &text)
{
    const Layout &layout = layoutOf(text);
    const QString path = text.nameSpace.isEmpty() ? m_name : text.nameSpace + u'/' + m_name;
    QMap<QString, QSet<QString>> services; // by the namespace that the name is or has
    QSet<QString> others;
    for (const Entry &entry : entries) {
        const Instance each = layout.decode(entry, *text.api, {});
        const QString whole = each.nameSpace + u'/' + each.service;
        if (m_name.indexOf(u'/') > 0 && (whole == m_name || whole == path))
            services[each.nameSpace].insert(each.service);
        else if ((each.nameSpace + u'/').startsWith(path + u'/'))
            services[path].insert(each.service);
        if (each.nameSpace != text.nameSpace && !others.contains(each.nameSpace)
            && entry.key.startsWith(layout.prefix(each.nameSpace, m_name)))
            others.insert(each.nameSpace);
    }
    const QString store = text.api == m_api ? QString() : text.api == Api::V2 ? u"v2"_s : u"v3"_s;
    for (const auto &[nameSpace, names] : services.asKeyValueRange()) {
        const QString plain = plainLine(nameSpace);
        m_found.append(tr("%1 is a namespace. Write it after the hosts, as in HOST/%2, and use the "
                          "service name %3.")
                           .arg(plain, store.isEmpty() ? plain : plain + u"?api="_s + store,
                                someOf(names, tr(" or "))));
    }
    if (!others.isEmpty())
        m_found.append(tr("%1 is registered in other namespaces: %2%3.")
                           .arg(plainLine(m_name), someOf(others, u", "_s),
                                store.isEmpty() ? store : tr(" (%1 store: api=%1)").arg(store)));
    return !services.isEmpty() || !others.isEmpty();
}

void Elsewhere::lookBehindSlash()
{
    const ConnectionString &text = m_v3.text();
    const QString prefix = u'/' + layoutOf(text).prefix(text.nameSpace, m_name);
    if (prefix.size() == 1) // a layout without a root; these would be all other programs' keys
        return found({});
    countStrayKeys(m_v3, prefix, this) | then(this, [this, prefix](const Result<qint64> &stray) {
        const qint64 count = stray ? *stray : 0;
        found(count == 0 ? QString()
                         : tr("Keys under %2 in the v3 store: %1. Registry clients ignore "
                              "them because of the leading slash.")
                               .arg(QLocale().toString(count), prefix));
    });
}

void Elsewhere::found(const QString &sentence)
{
    if (!sentence.isEmpty())
        m_found.append(sentence);
    if (--m_awaited > 0)
        return;
    m_promise.addResult(m_found);
    m_promise.finish();
    deleteLater();
}

} // namespace EtcdRegistry
