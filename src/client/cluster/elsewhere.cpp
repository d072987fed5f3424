// SPDX-License-Identifier: MIT
#include "cluster/elsewhere.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "cluster/detection.h"
#include "cluster/servicescan.h"
#include "etcd/gatewayjson.h"
#include "layout/claims.h"
#include "layout/layouts.h"

#include <QLocale>

using namespace std::chrono_literals;

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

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

QFuture<QString> leadingSlashHint(Connection &v3, const ConnectionString &text, const QString &name,
                                  QObject *context)
{
    const QString prefix = u'/' + layoutOf(text).prefix(text.nameSpace, name);
    if (prefix.size() == 1) // a layout without a root; these would be all other programs' keys
        return ready(QString());
    return countStrayKeys(v3, prefix, context)
           | then(context, [prefix](const Result<qint64> &count) {
                 if (!count || *count == 0)
                     return QString();
                 return Elsewhere::tr("Keys under %2 in the v3 store: %1. Registry clients ignore "
                                      "them because of the leading slash.")
                     .arg(QLocale().toString(*count), prefix);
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
    leadingSlashHint(m_v3, m_v3.text(), m_name, this)
        | then(this, [this](const QString &hint) { found(hint); });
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
    scanServices(connection, m_name, this)
        | then(this, [this, &connection](const ServiceScan &scan) {
              const std::optional<Api> store = connection.text().api;
              const QStringList hints =
                  namespaceHints(scan.services, connection.text().nameSpace, m_name,
                                 store == m_api ? std::nullopt : store);
              m_found += hints;
              const LayoutDescription *description = descriptionOf(connection.text());
              const bool hasOneStore = description && description->api;
              if (!hints.isEmpty() || hasOneStore || connection.text().api != m_api)
                  found({});
              else
                  lookInNamespaces(m_api == Api::V2 ? m_v3 : m_v2);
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
