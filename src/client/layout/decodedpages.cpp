// SPDX-License-Identifier: MIT
#include "layout/decodedpages.h"

#include "layout/servicenames.h"

namespace EtcdRegistry {

QList<Instance> instancesIn(const Listing &listing, const Layout &layout, Api api,
                            const QString &nameSpace, const QString &name)
{
    QList<Instance> instances = layout.decodeAll(listing.entries, api, listing.observed);
    // Not every layout can tell a service by the beginning of its keys.
    if (!name.isEmpty())
        instances.removeIf(
            [&](const Instance &each) { return !isListedAs(each, nameSpace, name); });
    return instances;
}

DecodedPages::DecodedPages(const Layout &layout, QString nameSpace, QString name, Take take,
                           Inspect inspect)
    : m_layout(layout)
    , m_nameSpace(std::move(nameSpace))
    , m_name(std::move(name))
    , m_take(std::move(take))
    , m_inspect(std::move(inspect))
{}

void DecodedPages::read(const Listing &page, qint64)
{
    if (m_inspect)
        m_inspect(page.entries);
    // A whole page of instances would not stay in the processor's cache.
    constexpr qsizetype entriesPerSlice = 2000;
    qsizetype begin = 0;
    do {
        const Listing slice{.entries = page.entries.mid(begin, entriesPerSlice),
                            .observed = page.observed};
        add(instancesIn(slice, m_layout, Api::V3, m_nameSpace, m_name));
        begin += entriesPerSlice;
    } while (begin < page.entries.size());
}

} // namespace EtcdRegistry
