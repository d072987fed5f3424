// SPDX-License-Identifier: MIT
#pragma once

#include "layout/keyroles.h"
#include "layout/layout.h"

namespace EtcdRegistry {

/// A layout file in the making: what was inferred from one entry, and the user's corrections. A
/// value; any thread.
struct LayoutDraft
{
    Api api = Api::V3;
    Entry sample;
    KeyRoles roles;
    QString name;
    QString addressField; ///< a path such as "/net/host"; empty: see findAddress()
    QString portField;    ///< used only with `addressField`; may be empty
    bool isWritable = false;

    /// `inferred`: the registry that the sample's siblings suggest; may be null.
    static LayoutDraft guess(const Entry &sample, Api api, RegistryId inferred = {});
    QString suggestedName() const; ///< that of the sample's custom layout, or else from the root

    /// Fails, with the next step, if the layout could not read the sample or write one like it.
    Result<QByteArray> file() const;
    /// Those of the entries that the layout would list; none if it is invalid.
    QList<Instance> preview(const QList<Entry> &entries) const;
    QString path() const; ///< of the file
    /// Replaces the file, and applies it to new connections. Waits for the disk.
    Result<RegistryId> save() const;
};

} // namespace EtcdRegistry
