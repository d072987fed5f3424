// SPDX-License-Identifier: MIT
#include "live/firstlisting.h"

#include "base/parallel.h"
#include "layout/siblingkeys.h"

#include <algorithm>

namespace EtcdRegistry {

static bool isLiveBefore(const PackedLiveInstance &a, const PackedLiveInstance &b)
{
    return isListedBefore(*a.instance, *b.instance);
}

FirstListing::FirstListing(const Layout &layout, Api api, Report report)
    : m_layout(layout)
    , m_api(api)
    , m_report(std::move(report))
{}

void FirstListing::restart()
{
    m_observed.reset();
    m_instances = {};
    m_isSorted = true;
    m_others.clear();
    m_preview.clear();
}

void FirstListing::read(const Listing &page, qint64 total)
{
    const auto observed = *(m_observed = m_observed.value_or(page.observed));
    const SiblingKeys siblings(m_layout.id(m_api), page.entries);
    const QList<Entry> own = m_layout.ownOf(page.entries, &m_others);
    const qsizetype before = m_instances.size();
    if (before == 0)
        m_instances.reserve(total);
    m_instances.resize(before + own.size());
    inParallel(own.size(), [&, to = m_instances.data() + before](qsizetype i) {
        to[i] = continued({}, siblings.attachedTo(m_layout.decode(own[i], m_api, observed)),
                          observed, true);
    });
    m_isSorted = m_isSorted
                 && std::is_sorted(m_instances.cbegin() + std::max<qsizetype>(before - 1, 0),
                                   m_instances.cend(), isLiveBefore);
}

void FirstListing::progressed(qint64 received, qint64 total)
{
    while (m_preview.size() < std::min(m_instances.size(), LoadProgress::maxPreview))
        m_preview.append(m_instances.at(m_preview.size()).instance);
    if (m_report)
        m_report({received, total, m_preview});
}

QList<PackedLiveInstance> FirstListing::takeInstances()
{
    m_preview.clear();
    if (!m_isSorted) // a merge sort, as most of them are in order
        std::ranges::stable_sort(m_instances, isLiveBefore);
    if (m_instances.capacity() > 2 * m_instances.size()) // most keys were somebody else's
        m_instances.squeeze();
    return std::exchange(m_instances, {});
}

} // namespace EtcdRegistry
