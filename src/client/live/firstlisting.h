// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/pagereader.h"
#include "layout/layout.h"
#include "live/loadprogress.h"
#include "live/packedliveinstance.h"

#include <functional>

namespace EtcdRegistry {

/// Decodes the first listing of a registry into the instances that a LiveTable begins with, whole
/// or page by page. Only the instances are kept, packed. Threads: see PageReader.
class FirstListing : public PageReader
{
public:
    using Report = std::function<void(const LoadProgress &)>;

    /// The layout has to outlive this object.
    FirstListing(const Layout &layout, Api api, Report report = {});

    void restart() override;
    void read(const Listing &page, qint64 total) override;
    void progressed(qint64 received, qint64 total) override;

    QList<PackedLiveInstance> takeInstances(); ///< sorted by instanceLess()
    QSet<QString> takeOtherKeys() { return std::exchange(m_others, {}); }

private:
    const Layout &m_layout;
    const Api m_api;
    const Report m_report;
    std::optional<Instance::Clock::time_point>
        m_observed; ///< of the first page, as the revision is
    QList<PackedLiveInstance> m_instances;
    bool m_isSorted = true;
    QSet<QString> m_others;
    QList<InstancePtr> m_preview;
};

} // namespace EtcdRegistry
