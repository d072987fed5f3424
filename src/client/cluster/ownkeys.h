// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/keysurvey.h"
#include "cluster/valuesampler.h"
#include "layout/layout.h"

#include <set>

namespace EtcdRegistry {

/// Finds where a layout without a root has its v3 keys, among those of other programs. The
/// connection must be open; it and the layout must outlive this object.
class OwnKeys : public QObject
{
public:
    OwnKeys(Connection &connection, const Layout &layout);

    /// Searches readable ranges at a revision (0: the current one). One call at a time.
    QFuture<Result<void>> search(const QList<KeyRange> &readable, qint64 revision = 0);
    const KeySurvey::Overview &overview() const { return m_survey->overview(); } ///< after search()

    /// The readable directories in which any search has found instances, or add() has noted one.
    QList<KeyRange> directories() const;
    void add(const QString &key)
    {
        m_prefixes.insert(directoryOf(key).isEmpty() ? key : directoryOf(key));
    }
    void add(const OwnKeys &other)
    {
        m_prefixes.insert(other.m_prefixes.begin(), other.m_prefixes.end());
    }
    /// Whether the ranges have every instance that the last search saw.
    bool isWithin(const QList<KeyRange> &ranges) const;

    /// A few ranges with all directories() and without the subtrees of other programs; at least
    /// one. They include unused key space, where a new service would appear, unless `isTight`.
    QList<KeyRange> ranges(bool isTight) const;

private:
    bool isOwn(const QString &key) const;
    bool hasOwnBelow(const QString &prefix) const;
    QList<KeyRange> foreignRanges() const;
    QList<KeyRange> joined(QList<KeyRange> ranges) const;

    Connection &m_connection;
    const Layout &m_layout;
    std::unique_ptr<KeySurvey> m_survey;
    ValueSampler m_sampler;
    std::set<QString> m_prefixes;
};

} // namespace EtcdRegistry
