// SPDX-License-Identifier: MIT
#pragma once

#include "base/json.h"
#include "etcd/values.h"
#include "layout/instance.h"
#include "layout/layoutdescription.h"

namespace EtcdRegistry {

/// The part of the instance's key that the layout's key pattern describes, as a view of that key.
QStringView keyBelowRoot(const LayoutDescription &about, const Instance &instance);

/// Reads one key and its value as the clients of a described layout do. Short-lived: the
/// description and the key must outlive it. Any thread.
class EntryReader
{
public:
    /// `key` is without the registry's root. For `siblings`, see Instance.
    EntryReader(const LayoutDescription &about, QStringView key, const QByteArray &value,
                const QByteArray &siblings = {});
    EntryReader(const LayoutDescription &about, const Instance &instance);

    /// Sets the address, `isText`, `problem` and `isDrained`. Returns whether the entry has the
    /// layout's format, which it can have even if a nonScalarField() makes it broken.
    bool describe(Instance &instance) const;

    bool hasKeyShape() const { return m_hasKeyShape; } ///< the others below require it
    QString service() const;
    QStringView nameSpace() const;
    /// For a readable entry: false if it is an election or a lock, names no service, or lacks the
    /// layout's marker and has foreign fields.
    bool isRegistration(const Entry &entry) const;
    QString text(const LayoutDescription::Source &source) const;
    /// The value as a JSON object, with its siblings and the layout's key fields.
    QByteArray fields() const;
    /// The URLs in the layout's `endpoints`, completed from the described instance.
    QStringList endpoints(const Instance &instance) const;
    /// The reasons of the rules that apply, in the user's language. `before`: the entry that
    /// this one replaces, if any.
    QStringList reasons(const QList<LayoutDescription::Rule> &rules,
                        const EntryReader *before = nullptr) const;
    /// The name, as JSON, of a field that violates the layout's `needsScalars`; empty: none does.
    QByteArrayView nonScalarField() const { return m_nonScalarField; }

    struct Fault
    {
        qsizetype field = -1;
        bool contradictsKey = false; ///< else it is missing or has the wrong type
    };
    std::optional<Fault> fault() const;

private:
    using FieldIndexes = QVarLengthArray<qsizetype, 48>;

    bool hasField(qsizetype field) const;
    void takeField(qsizetype field, QByteArrayView value);
    void readFields(const FieldIndexes &fields, qsizetype depth, QByteArrayView value);
    QString homeMadeAddress() const;
    void describeAddress(Instance &instance) const;

    const LayoutDescription &m_about;
    QStringView m_key;
    QByteArray m_value;
    QByteArray m_json; ///< the fields of the value and the siblings; empty: none
    KeyPattern::Parts m_parts;
    QVarLengthArray<QByteArrayView, 24> m_found; ///< the raw value of each field, in m_json
    QStringList m_services;                      ///< from the layout's servicesField
    QByteArrayView m_nonScalarField;
    qsizetype m_mistyped = -1;
    bool m_hasKeyShape = false;
    bool m_isText = false;
    bool m_isMalformed = false;
    bool m_hasForeignFields = false;
};

} // namespace EtcdRegistry
