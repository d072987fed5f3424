// SPDX-License-Identifier: MIT
#include "cli/output/listtext.h"

#include "cli/output/output.h"
#include "layout/snapshot.h"

#include <algorithm>

namespace EtcdRegistry::Cli {

static bool isBroken(const Instance &instance)
{
    return instance.problem == Instance::Problem::NotAnObject;
}

static bool hasAsciiKey(const Instance &instance)
{
    return std::ranges::all_of(instance.key, [](QChar c) { return c.unicode() < 0x80; });
}

ListText::ListText(Options options, bool keepsKeys)
    : m_options(std::move(options))
    , m_keepsKeys(keepsKeys)
{}

void ListText::clear()
{
    m_services.clear();
    m_broken.clear();
    m_keys.clear();
}

void ListText::add(const QList<Instance> &page)
{
    for (auto next = page.begin(); next != page.end();) {
        const Instance &first = *next;
        const auto end = std::partition_point(next, page.end(), [&](const Instance &each) {
            return each.nameSpace == first.nameSpace && each.service == first.service;
        });
        QList<Instance> instances =
            page.mid(next - page.begin(), end - next); // shares a whole page
        const qsizetype brokenBefore = m_broken.size();
        for (; next != end; ++next) {
            if (isBroken(*next))
                m_broken.append(*next);
            if (m_keepsKeys)
                m_keys.insert(next->key);
        }
        if (m_broken.size() > brokenBefore)
            instances.removeIf(isBroken);
        if (!instances.isEmpty())
            addTo(m_services[{first.nameSpace, first.service}], std::move(instances));
    }
}

void ListText::addTo(ServiceText &service, QList<Instance> instances) const
{
    const qsizetype placed =
        instances.crend() - std::find_if(instances.crbegin(), instances.crend(), hasAsciiKey);
    const QList<Instance> later = instances.sliced(placed);
    if (placed > 0) {
        if (!later.isEmpty())
            instances.resize(placed);
        service.waiting = service.waiting.isEmpty() ? std::move(instances)
                                                    : std::move(service.waiting) + instances;
        format(service);
    }
    service.waiting += later;
}

void ListText::format(ServiceText &service) const
{
    QList<Instance> instances = std::exchange(service.waiting, {});
    if (instances.isEmpty())
        return;
    if (!std::is_sorted(instances.cbegin(), instances.cend(), instanceLess))
        std::ranges::sort(instances, instanceLess);
    service.parts += m_options.output == Options::Output::Json
                         ? jsonElements(instances)
                         : text(instances, m_options, Options::Output::Names);
}

void ListText::writeTo(const std::function<bool(const QByteArray &)> &write)
{
    constexpr qsizetype worthWriting = 1 << 16;
    const bool isArray = m_options.output == Options::Output::Json;
    QByteArray buffer = isArray ? "[" : "";
    bool isFirst = true;
    for (auto &[name, service] : m_services) {
        format(service);
        for (const QByteArray &part : std::as_const(service.parts)) {
            if (isArray && !std::exchange(isFirst, false))
                buffer += ",\n";
            const bool isLong = part.size() >= worthWriting;
            if (!isLong)
                buffer += part;
            if ((isLong || buffer.size() >= worthWriting) && !write(std::exchange(buffer, {})))
                return;
            if (isLong && !write(part))
                return;
        }
    }
    write(isArray ? buffer + "]\n" : buffer);
}

} // namespace EtcdRegistry::Cli
