// SPDX-License-Identifier: MIT
#include "layout/packedinstance.h"

#include <QVarLengthArray>

#include <algorithm>
#include <string_view>

namespace EtcdRegistry {

/// Collects the bytes that follow a PackedInstance.
class PackedInstance::Packer
{
public:
    QByteArrayView bytes() const { return {m_bytes.constData(), m_bytes.size()}; }

    Span addBytes(QByteArrayView bytes)
    {
        const qsizetype offset = m_bytes.size();
        m_bytes.append(bytes.data(), bytes.size());
        return spanOf(offset, bytes.size(), bytes.isNull());
    }

    /// `likelyIn`: where to begin the search for the same bytes.
    Span addText(QStringView text, Span likelyIn = {})
    {
        const qsizetype end = m_bytes.size();
        m_bytes.resize(end + text.size());
        char16_t allBits = 0;
        std::transform(text.utf16(), text.utf16() + text.size(), m_bytes.data() + end,
                       [&allBits](char16_t unit) {
                           allBits |= unit;
                           return char(unit);
                       });
        if (allBits >= 0x80) {
            m_bytes.resize(end + end % 2); // aligns it
            Span span = addBytes({reinterpret_cast<const char *>(text.data()), 2 * text.size()});
            span.isUtf16 = 1;
            return span;
        }
        // The search for a long text could take quadratic time.
        constexpr qsizetype maxSearched = 256;
        const std::string_view all(m_bytes.constData(), size_t(m_bytes.size()));
        const qsizetype offset =
            text.size() > maxSearched
                ? end
                : qsizetype(all.find(all.substr(size_t(end)), likelyIn.offset));
        m_bytes.resize(std::max(end, offset + text.size()));
        return spanOf(offset, text.size(), text.isNull());
    }

private:
    static Span spanOf(qsizetype offset, qsizetype size, bool isNull)
    {
        if (offset + size > std::numeric_limits<qint32>::max())
            qBadAlloc();
        return {.offset = quint32(offset), .isNull = isNull, .size = quint32(size), .isUtf16 = 0};
    }

    QVarLengthArray<char, 1024> m_bytes;
};

const PackedInstance *PackedInstance::pack(const Instance &instance)
{
    Packer packer;
    Spans spans{.document = packer.addBytes(instance.document),
                .siblings = packer.addBytes(instance.siblings),
                .undrainedDocument = packer.addBytes(instance.undrainedDocument),
                .texts = {}};
    auto &texts = spans.texts;
    texts[Key] = packer.addText(instance.key);
    texts[Url] = packer.addText(instance.url);
    texts[Host] = packer.addText(instance.host, texts[Url]);
    texts[Hostname] = packer.addText(instance.hostname, texts[Host]);
    texts[Port] = packer.addText(instance.port, texts[Host]);
    return new (packer.bytes()) PackedInstance(instance, spans);
}

void *PackedInstance::operator new(size_t size, QByteArrayView bytes)
{
    void *memory = ::operator new(size + size_t(bytes.size()));
    std::copy(bytes.begin(), bytes.end(), static_cast<char *>(memory) + size);
    return memory;
}

PackedInstance::PackedInstance(const Instance &instance, const Spans &spans)
    : problem(instance.problem)
    , api(instance.api)
    , isText(instance.isText)
    , hasTtl(instance.hasTtl)
    , ttlTold(instance.ttlTold)
    , isDrained(instance.isDrained)
    , mayBePermanent(instance.mayBePermanent)
    , isStripped(instance.isStripped)
    , failure(instance.failure)
    , heartbeatPercent(instance.heartbeatPercent)
    , registry(instance.registry)
    , nameSpace(instance.nameSpace)
    , service(instance.service)
    , createRevision(instance.createRevision)
    , modRevision(instance.modRevision)
    , lease(instance.lease)
    , ttl(instance.ttl)
    , expires(instance.expires)
    , cutShort(instance.cutShort)
    , observed(instance.observed)
    , m_spans(spans)
{}

PackedInstance::operator Instance() const
{
    return {.nameSpace = nameSpace,
            .service = service,
            .key = key(),
            .hostname = hostname(),
            .host = host(),
            .port = port(),
            .url = url(),
            .document = document(),
            .problem = problem,
            .isText = isText,
            .api = api,
            .createRevision = createRevision,
            .modRevision = modRevision,
            .lease = lease,
            .hasTtl = hasTtl,
            .ttl = ttl,
            .ttlTold = ttlTold,
            .expires = expires,
            .cutShort = cutShort,
            .observed = observed,
            .registry = registry,
            .heartbeatPercent = heartbeatPercent,
            .isDrained = isDrained,
            .mayBePermanent = mayBePermanent,
            .siblings = siblingsView().toByteArray(),
            .isStripped = isStripped,
            .undrainedDocument = undrainedDocumentView().toByteArray(),
            .failure = failure};
}

namespace {

/// Lets an InstancePtr remember what it was unpacked from.
struct UnpackedDeleter
{
    PackedInstancePtr origin;
    void operator()(const Instance *instance) const { delete instance; }
};

} // namespace

PackedInstancePtr::PackedInstancePtr(const Instance &instance)
    : d(PackedInstance::pack(instance))
{}

PackedInstancePtr::PackedInstancePtr(const InstancePtr &instance)
{
    if (const auto *deleter = std::get_deleter<UnpackedDeleter>(instance))
        d = deleter->origin.d;
    else if (instance)
        d.reset(PackedInstance::pack(*instance));
}

PackedInstancePtr::operator InstancePtr() const
{
    return d ? InstancePtr(new Instance(*d), UnpackedDeleter{*this}) : nullptr;
}

} // namespace EtcdRegistry
