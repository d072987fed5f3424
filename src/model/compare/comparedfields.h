// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QHash>
#include <QStringList>

#include <vector>

namespace EtcdRegistry {

struct LayoutDescription;

/// Turns the instances of one layout into flat lists of fields that are equal if they mean the
/// same. The order of fields, white space and escapes do not count, and null and {} are absent. Use
/// an object in one thread at a time.
class ComparedFields
{
public:
    static constexpr auto stateField = "(state)"; ///< only drained and broken instances have it

    struct Value
    {
        int field = 0;   ///< see name()
        QByteArray json; ///< compact
        /// After mask(): the same without addresses and IDs; null if nothing else is left.
        QByteArray masked{};
    };
    using Values = std::vector<Value>; ///< sorted by field

    /// `ignored`: dotted paths that are left out with all below them, as the layout's noise is.
    ComparedFields(RegistryId registry, const QStringList &ignored);

    Values of(const Instance &instance);
    void mask(Values &values, const Instance &instance) const; ///< may run in several threads

    int count() const { return int(m_fields.size()); } ///< of the fields seen so far
    const QString &name(int field) const { return m_fields[size_t(field)].name; }
    bool isVersion(int field) const;
    /// Whether only its name says that a nested field is an address. `db.host` may be a setting.
    bool isNestedAddress(int field) const;
    bool hasSeen(const QString &path) const; ///< a field at or below it, even an ignored one

private:
    enum class Role { Plain, Address, NameSpace, Ignored };
    struct Field
    {
        QString name;
        Role role = Role::Plain;
    };

    Role roleOf(const QString &name) const;
    void add(Values &values, const QByteArray &path, QByteArray json);
    void flatten(Values &values, QByteArray &path, QByteArrayView json, int depth);

    const LayoutDescription *m_about; ///< null: the native layout
    Qt::CaseSensitivity m_sensitivity;
    QStringList m_ignored;
    QStringList m_addresses; ///< the paths that the layout declares as addresses or IDs
    std::vector<Field> m_fields;
    QHash<QByteArray, int> m_indexes; ///< into m_fields, by path
};

} // namespace EtcdRegistry
