// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instanceorder.h"
#include "layout/snapshot.h"

#include <QAnyStringView>
#include <QList>
#include <QSharedData>

#include <array>
#include <concepts>

namespace EtcdRegistry {

/// An Instance in one allocation and half the memory, for holding whole registries. It has the
/// document once; other texts point into it where they can, and are decoded on demand. Converting
/// it to an Instance is lossless but copies all texts, so loops over a registry should use the
/// members. Immutable; any thread.
class PackedInstance : public QSharedData
{
    Q_DISABLE_COPY_MOVE(PackedInstance)
public:
    enum Text { Key, Url, Host, Hostname, Port };

    ~PackedInstance() = default;
    static void *operator new(size_t size, QByteArrayView bytes);
    static void operator delete(void *memory, QByteArrayView) { ::operator delete(memory); }
    static void operator delete(void *memory) { ::operator delete(memory); }

    operator Instance() const;

    QString key() const { return view(Key).toString(); }
    QString url() const { return view(Url).toString(); }
    QString host() const { return view(Host).toString(); }
    QString hostname() const { return view(Hostname).toString(); }
    QString port() const { return view(Port).toString(); }
    QByteArray document() const { return documentView().toByteArray(); }
    InstanceId id() const { return {registry, key()}; }
    bool isObject() const { return !isText && problem != Instance::Problem::NotAnObject; }

    // Views are valid as long as this object.
    QAnyStringView view(Text text) const; ///< Latin-1 if it is all ASCII, else UTF-16
    QByteArrayView documentView() const { return bytesAt(m_spans.document); }
    QByteArrayView siblingsView() const { return bytesAt(m_spans.siblings); }
    QByteArrayView undrainedDocumentView() const { return bytesAt(m_spans.undrainedDocument); }

    // As in Instance, but in an order that needs little padding.
    Instance::Problem problem;
    Api api;
    bool isText;
    bool hasTtl;
    bool ttlTold;
    bool isDrained;
    bool mayBePermanent;
    bool isStripped;
    FailureReason failure;
    quint8 heartbeatPercent;
    RegistryId registry;
    QString nameSpace;
    QString service;
    qint64 createRevision;
    qint64 modRevision;
    qint64 lease;
    std::optional<std::chrono::milliseconds> ttl;
    std::optional<Instance::Clock::time_point> expires;
    std::chrono::milliseconds cutShort;
    Instance::Clock::time_point observed;

private:
    friend class PackedInstancePtr;
    class Packer;

    /// A range of the bytes that follow this object.
    struct Span
    {
        quint32 offset : 31;
        quint32 isNull : 1;
        quint32 size : 31;
        quint32 isUtf16 : 1;
    };
    struct Spans
    {
        Span document;
        Span siblings;
        Span undrainedDocument;
        std::array<Span, Port + 1> texts;
    };

    PackedInstance(const Instance &instance, const Spans &spans);
    static const PackedInstance *pack(const Instance &instance);

    QByteArrayView bytesAt(Span span) const
    {
        return {span.isNull ? nullptr : reinterpret_cast<const char *>(this + 1) + span.offset,
                qsizetype(span.size)};
    }

    Spans m_spans;
};

inline QAnyStringView PackedInstance::view(Text text) const
{
    const Span span = m_spans.texts[text];
    const QByteArrayView bytes = bytesAt(span);
    if (span.isUtf16)
        return QStringView(reinterpret_cast<const char16_t *>(bytes.data()), bytes.size() / 2);
    return QLatin1StringView(bytes.data(), bytes.size());
}

/// Shares a PackedInstance. An InstancePtr made from it converts back to the same one, so that an
/// instance is packed once however it travels. Equal if both point to the same. Any thread.
class PackedInstancePtr
{
public:
    PackedInstancePtr() = default;
    explicit PackedInstancePtr(const Instance &instance);
    PackedInstancePtr(const InstancePtr &instance);

    operator InstancePtr() const;
    explicit operator bool() const { return bool(d); }
    const PackedInstance *get() const { return d.data(); }
    const PackedInstance *operator->() const { return get(); }
    const PackedInstance &operator*() const { return *get(); }
    bool operator==(const PackedInstancePtr &other) const { return get() == other.get(); }

private:
    QExplicitlySharedDataPointer<const PackedInstance> d;
};

} // namespace EtcdRegistry

Q_DECLARE_TYPEINFO(EtcdRegistry::PackedInstancePtr, Q_RELOCATABLE_TYPE);

namespace EtcdRegistry {

using PackedInstances = QList<PackedInstancePtr>;

/// For functions that read only what both forms have without decoding.
template <typename T>
concept AnyInstance = std::same_as<T, Instance> || std::same_as<T, PackedInstance>;

inline QAnyStringView keyView(const Instance &instance)
{
    return instance.key;
}

inline QAnyStringView keyView(const PackedInstance &instance)
{
    return instance.view(PackedInstance::Key);
}

/// The order of instanceLess(), for both forms.
bool isListedBefore(const AnyInstance auto &a, const AnyInstance auto &b)
{
    int order = compareShared(a.nameSpace, b.nameSpace);
    if (order == 0)
        order = compareShared(a.service, b.service);
    return (order == 0 ? QAnyStringView::compare(keyView(a), keyView(b)) : order) < 0;
}

} // namespace EtcdRegistry
