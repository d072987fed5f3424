// SPDX-License-Identifier: MIT
#pragma once

#include "layout/layout.h"

namespace EtcdRegistry {

/// The layout of the npm package etcd-registry 2.1.1, and the only place that knows it:
///
///   key       services/<namespace>/<slug(name)>/<sha1(name-url), lower-case hex>
///   document  the caller's fields in their order, name, then hostname, host and url where the
///             caller gave none (an empty or false one counts as none, as in JavaScript)
///
/// `services/` and everything after it is UTF-8. It has all keys there: what is none of a client's
/// is a fault that users want to see.
class NativeLayout : public Layout
{
public:
    NativeLayout();

    /// Every UTF-16 unit outside [A-Za-z0-9-] becomes '-'.
    static QString slug(const QString &name);

    /// "services/", "services/shop/eu/", "services/shop/eu/web/".
    QString prefix(const QString &nameSpace, const QString &serviceName = {}) const override;
    bool has(const QString &) const override { return true; }
    bool owns(const Entry &entry) const override; ///< all but elections and locks
    /// Whether the key is below the root and its last segment is as long as a SHA-1.
    static bool isInstanceKey(const QString &key);
    /// Fails if the name is empty, a part of the namespace is . or .., or the document is no JSON
    /// object. The caller's fields keep their order; `port` goes to their end if it is new.
    Result<Record> encode(const Service &service) const override;
    Instance decode(const Entry &entry, Api api,
                    Instance::Clock::time_point observed) const override;
    bool writes(const QString &field) const override;
    QByteArray furtherFields(const Instance &instance) const override
    {
        return instance.isObject() ? instance.document : "{}";
    }
};

const NativeLayout &nativeLayout();

} // namespace EtcdRegistry
