// SPDX-License-Identifier: MIT
#include "layout/instancepool.h"

#include <algorithm>

namespace EtcdRegistry {

constexpr qsizetype textBlockBytes = 8 * 1024 - 64; // leaves room for Qt's header

/// A part of a text that shares its storage and reference count, where sliced() would copy. The
/// part must be followed by a NUL, as Qt promises for every string.
template <typename Text>
static Text sharedPart(Text text, qsizetype offset, qsizetype size)
{
    auto &data = text.data_ptr();
    data.setBegin(data.data() + offset);
    data.size = size;
    return text;
}

template <typename Text>
Text InstancePool::TextBlock<Text>::add(const Text &text)
{
    using Unit = typename Text::value_type;
    constexpr qsizetype capacity = textBlockBytes / qsizetype(sizeof(Unit));
    if (text.isEmpty() || text.size() > capacity / 8) // a long text would waste the block's rest
        return text;
    if (room <= text.size()) {
        block = Text(capacity, Qt::Uninitialized);
        free = block.data();
        room = capacity;
    }
    // Parts detach before they change, as `block` shares their storage while it is written to.
    const qsizetype offset = capacity - room;
    free = std::copy(text.cbegin(), text.cend(), free);
    *free++ = Unit();
    room -= text.size() + 1;
    return sharedPart(block, offset, text.size());
}

InstancePtr InstancePool::add(const Instance &instance)
{
    if (!m_instances || m_used == m_instances->size()) {
        m_instances = std::make_shared<Instances>();
        m_used = 0;
    }
    // A URL usually ends with the host, and the host with the port.
    const auto endOf = [this](const QString &whole, const QString &text) {
        return !text.isEmpty() && whole.endsWith(text)
                   ? sharedPart(whole, whole.size() - text.size(), text.size())
                   : m_strings.add(text);
    };
    Instance &stored = m_instances->at(m_used++) = instance;
    stored.key = m_strings.add(instance.key);
    stored.hostname = m_strings.add(instance.hostname);
    stored.url = m_strings.add(instance.url);
    stored.host = endOf(stored.url, instance.host);
    stored.port = endOf(stored.host, instance.port);
    stored.document = m_documents.add(instance.document);
    return {m_instances, &stored};
}

} // namespace EtcdRegistry
