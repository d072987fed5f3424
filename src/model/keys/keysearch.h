// SPDX-License-Identifier: MIT
#pragma once

#include "model/keys/clusterkeys.h"
#include "model/keys/keylistmodel.h"
#include "model/keys/keyusers.h"

namespace EtcdRegistry {

/// Searches all readable keys of a store for a text, in any letter case. It keeps only the matches.
class KeySearch : public QObject
{
    Q_OBJECT
public:
    static constexpr qsizetype maxListed = 10'000; ///< further matches are only counted

    explicit KeySearch(ClusterKeys &keys);

    /// `text` may have the escapes of keyText(). Only keys with the prefix are searched.
    void start(Api api, const QString &text, bool inValues, const QString &prefix = {});
    void stop(); ///< the matches so far stay

    KeyListModel &matches() { return m_matches; }
    const KeyListModel &matches() const { return m_matches; }
    bool isRunning() const { return m_pager != nullptr; }
    bool foundNothing() const { return m_isComplete && m_matchCount == 0; }
    qint64 searched() const { return m_searched; }
    qint64 total() const { return m_total; } ///< 0 while it is unknown
    const std::optional<Error> &error() const { return m_error; }
    QString summary() const;

Q_SIGNALS:
    void progressed();

private:
    void readPage();
    void take(const KeyPage &page, const QList<KeyListModel::Item> &found);

    ClusterKeys &m_keys;
    KeyListModel m_matches;
    std::unique_ptr<KeyPager> m_pager;
    std::optional<KeyUsers> m_users;
    Api m_api = Api::V3;
    QString m_text;
    bool m_inValues = false;
    qint64 m_searched = 0;
    qint64 m_total = 0;
    qint64 m_matchCount = 0;
    bool m_isComplete = false;
    bool m_isRestricted = false;
    bool m_skipsValues = false;
    std::optional<Error> m_error;
    Workers m_workers{1};
};

} // namespace EtcdRegistry
