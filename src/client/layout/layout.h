// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "etcd/values.h"
#include "layout/instance.h"
#include "layout/service.h"

#include <QSet>

namespace EtcdRegistry {

/// How a registry keeps services in etcd: converts between services and etcd's entries. Each
/// framework has its own; layoutOf() finds that of a connection. Immutable; any thread.
class Layout
{
    Q_DISABLE_COPY_MOVE(Layout)
public:
    struct Record
    {
        QString key;
        QByteArray value;

        bool operator==(const Record &) const = default;
    };

    virtual ~Layout() = default;

    RegistryId id(Api api) const { return api == Api::V2 ? m_idInV2 : m_idInV3; }

    /// The beginning of all keys of a namespace, or of one service in it, as far as the service
    /// alone tells it. The namespace may have any number of slashes around it.
    virtual QString prefix(const QString &nameSpace, const QString &serviceName = {}) const = 0;

    /// Whether a key below the prefix has the shape of an instance's. Others are somebody else's.
    virtual bool has(const QString &key) const = 0;
    /// Whether an entry below the prefix is an instance's, be it broken.
    virtual bool owns(const Entry &entry) const { return has(entry.key); }
    /// Whether an entry that owns() rejects is a broken instance's if its directory has instances.
    virtual bool ownsAmongInstances(const Entry &) const { return false; }

    /// The key and the value to write. The same service always has the same key. Fails where the
    /// registry's clients could not read what would be written.
    virtual Result<Record> encode(const Service &service) const = 0;

    /// The instance in an entry. Never fails: an entry that can't be read gives an instance with a
    /// `problem`. `ttl` and `expires` of v3 entries stay empty, as only their lease tells them.
    virtual Instance decode(const Entry &entry, Api api,
                            Instance::Clock::time_point observed) const = 0;

    /// The part of an instance's document that does not follow from name, address and protocol:
    /// what encode() takes as the document for one more like it.
    virtual QByteArray furtherFields(const Instance &instance) const = 0;

    /// Whether encode() makes this field of a document from name, address and protocol.
    virtual bool writes(const QString &field) const = 0;

    /// Decodes the entries of a listing that the layout owns, and sorts them by instanceLess().
    /// Blocks until it is done; a large listing is shared out among the processor's cores.
    QList<Instance> decodeAll(const QList<Entry> &entries, Api api,
                              Instance::Clock::time_point observed) const;

    /// Those of the entries that the layout owns; adds the keys of the others to `others`.
    QList<Entry> ownOf(const QList<Entry> &entries, QSet<QString> *others = nullptr) const;

    /// "host:port", with brackets around an IPv6 address that has none.
    static QString addressOf(const QString &hostname, const QString &port);

protected:
    Layout(RegistryId inV2, RegistryId inV3)
        : m_idInV2(inV2)
        , m_idInV3(inV3)
    {}

    /// All that etcd tells of an entry, before anything is read from key and value.
    Instance instanceOf(const Entry &entry, Api api, Instance::Clock::time_point observed) const;
    /// Neighbours in a listing share the strings of their namespace and service, which saves memory
    /// and comparisons.
    static void setPlace(Instance &instance, QStringView service, QStringView nameSpace);

private:
    const RegistryId m_idInV2;
    const RegistryId m_idInV3;
};

QString directoryOf(const QString &key); ///< up to and including the last slash

} // namespace EtcdRegistry
