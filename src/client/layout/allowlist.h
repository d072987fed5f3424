// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QStringList>

namespace EtcdRegistry {

struct LayoutDescription;

/// Chooses what may leave a registry for other readers, such as a shared history or Prometheus.
/// That is only single values: those that the layout reads or shows as columns, the version, and
/// locations. Addresses lose their credentials and query, and secrets are masked. A value; any
/// thread.
class AllowList
{
public:
    /// `further`: dotted paths of fields that the user allows too.
    explicit AllowList(RegistryId registry, const QStringList &further = {});

    QByteArray fields(const Instance &instance) const; ///< of fieldsOf(), as a JSON object
    /// The stripped document, in its layout's format. Empty if it has no fields and no address.
    QByteArray value(const Instance &instance) const;

private:
    struct Rule
    {
        QStringList path; ///< * stands for any index
        bool isAddress = false;
        Qt::CaseSensitivity sensitivity = Qt::CaseSensitive;
    };

    void allow(const QString &path, bool isAddress, Qt::CaseSensitivity sensitivity);
    void allowFieldsOf(const LayoutDescription &about);
    QByteArray keptOf(const Instance &instance, const QByteArray &object) const;
    QByteArray kept(QByteArrayView json, const QStringList &path, int depth, bool isInList) const;

    const LayoutDescription *m_about;
    bool m_searchesAddress;
    QList<Rule> m_rules;
};

/// The narrowest first; -1: a field of this name, in lower case, is not a location.
qsizetype locationRank(const QString &name);
bool isSingleValue(QByteArrayView json); ///< no object or array, nor a string that contains one

/// A URL, `host:port` or a list of them, without credentials, query and whatever else follows.
QString publicAddress(const QString &address);

/// The key without the query and the login of a URL in it. In v3 the revision that created the key
/// takes their place, so that keys stay distinct.
QString publicKey(const QString &key, Api api, qint64 createRevision);

} // namespace EtcdRegistry
