// SPDX-License-Identifier: MIT
#include "model/keys/keysearch.h"

#include "base/kubernetesvalue.h"
#include "etcd/gatewayjson.h"
#include "model/keys/keytext.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QList<KeyListModel::Item> matchesOn(const KeyPage &page, const QString &text, bool inValues,
                                           const KeyOwners &owners, const KeyUsers &users)
{
    const QByteArray bytes = GatewayJson::bytesOf(text);
    const bool isBinary = !QByteArrayView(bytes).isValidUtf8();
    const auto has = [&](const Entry &entry) {
        const QByteArray value =
            inValues && !isKubernetesValue(entry.value) ? entry.value : QByteArray();
        if (isBinary)
            return GatewayJson::bytesOf(entry.key).contains(bytes) || value.contains(bytes);
        return entry.key.contains(text, Qt::CaseInsensitive)
               || QString::fromUtf8(value).contains(text, Qt::CaseInsensitive);
    };
    QList<KeyListModel::Item> found;
    for (const KeyItem &item : page.items) {
        if (const QString &key = item.entry.key; has(item.entry))
            found.append({key, owners.ofPrefix(key).title(), users.ofKey(key)});
    }
    return found;
}

KeySearch::KeySearch(ClusterKeys &keys)
    : m_keys(keys)
{}

void KeySearch::start(Api api, const QString &text, bool inValues, const QString &prefix)
{
    m_api = api;
    m_users.emplace(m_keys, api);
    m_text = keyFromText(text).value_or(text);
    m_inValues = inValues;
    m_searched = m_total = m_matchCount = 0;
    m_isComplete = m_isRestricted = m_skipsValues = false;
    m_error.reset();
    m_matches.setItems({});
    m_pager =
        m_keys.keyspace(api).list(prefix, inValues ? KeyPager::Mode::Values : KeyPager::Mode::Keys);
    readPage();
    Q_EMIT progressed();
}

void KeySearch::stop()
{
    m_pager.reset();
    Q_EMIT progressed();
}

void KeySearch::readPage()
{
    m_pager->next() | then(m_pager.get(), [this](const Result<KeyPage> &page) {
        if (!page) {
            m_error = page.error();
            return stop();
        }
        m_workers.run([page, text = m_text, inValues = m_inValues, owners = m_keys.owners(m_api),
                       users = *m_users] {
            return matchesOn(*page, text, inValues, owners, users);
        }) | then(m_pager.get(), [this, page](const auto &found) { take(*page, found); });
    });
}

void KeySearch::take(const KeyPage &page, const QList<KeyListModel::Item> &found)
{
    m_searched += page.items.size();
    m_total = std::max(page.total, m_searched);
    m_matchCount += found.size();
    m_isRestricted = page.isRestricted;
    m_skipsValues |= m_inValues && std::ranges::any_of(page.items, [](const KeyItem &item) {
                         return isKubernetesValue(item.entry.value);
                     });
    m_isComplete = page.isLast;
    m_matches.append(found.mid(0, maxListed - m_matches.rowCount()));
    if (page.isLast)
        m_pager.reset();
    else
        readPage();
    Q_EMIT progressed();
}

QString KeySearch::summary() const
{
    QStringList parts{m_matchCount == 1 ? tr("1 match") : tr("%L1 matches").arg(m_matchCount)};
    if (m_matchCount > maxListed)
        parts += tr("the first %L1 are listed").arg(maxListed);
    if (m_isComplete)
        parts += tr("%1 searched").arg(keyCountText(m_searched));
    else if (!isRunning())
        parts += tr("stopped after %1").arg(keyCountText(m_searched));
    else if (m_total > 0)
        parts += tr("%L1 of %2 searched").arg(m_searched).arg(keyCountText(m_total));
    else
        parts = QStringList{tr("Searching...")};
    if (m_isRestricted)
        parts += tr("only keys that this user may read");
    if (m_skipsValues)
        parts += tr("without Kubernetes's values");
    return parts.join(u" · "_s);
}

} // namespace EtcdRegistry
