// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <array>

namespace EtcdRegistry {

/// Stores instances and their texts in shared blocks of a few kilobytes, which takes a quarter less
/// memory than seven allocations each. The results are ordinary values that may outlive the pool:
/// a block is freed with its last user. Use it for instances that arrive together, as one survivor
/// keeps its blocks alive. One thread at a time.
class InstancePool
{
    Q_DISABLE_COPY_MOVE(InstancePool)
public:
    InstancePool() = default;

    InstancePtr add(const Instance &instance); ///< returns an equal instance

private:
    template <typename Text>
    struct TextBlock
    {
        Text block;
        typename Text::value_type *free = nullptr;
        qsizetype room = 0;

        Text add(const Text &text);
    };

    /// Just below 12 KiB, which is a size class of jemalloc.
    using Instances = std::array<Instance, (12 * 1024 - 64) / sizeof(Instance)>;

    TextBlock<QString> m_strings;
    TextBlock<QByteArray> m_documents;
    std::shared_ptr<Instances> m_instances;
    size_t m_used = 0; ///< of m_instances
};

} // namespace EtcdRegistry
