// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/pagereader.h"
#include "layout/layout.h"

#include <functional>

namespace EtcdRegistry {

/// The instances in a listing, sorted by instanceLess(); with a name, only those of that service.
QList<Instance> instancesIn(const Listing &listing, const Layout &layout, Api api,
                            const QString &nameSpace, const QString &name);

/// Passes on instancesIn() each page of a listing, and keeps none. The layout has to outlive it.
class DecodedPages : public PageReader
{
public:
    /// `isFirst`: earlier pages are void.
    using Take = std::function<void(const QList<Instance> &page, bool isFirst)>;
    using Inspect = std::function<void(const QList<Entry> &page)>; ///< before it is decoded

    DecodedPages(const Layout &layout, QString nameSpace, QString name, Take take,
                 Inspect inspect = {});

    void restart() override { m_isFirst = true; }
    void read(const Listing &page, qint64 total) override;
    void add(const QList<Instance> &page) { m_take(page, std::exchange(m_isFirst, false)); }

private:
    const Layout &m_layout;
    const QString m_nameSpace;
    const QString m_name;
    const Take m_take;
    const Inspect m_inspect;
    bool m_isFirst = true;
};

} // namespace EtcdRegistry
