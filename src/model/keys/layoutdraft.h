// SPDX-License-Identifier: MIT
#pragma once

#include "layout/keyroles.h"
#include "layout/layout.h"

namespace EtcdRegistry {

/// A layout file in the making: what was inferred from one entry, and the user's corrections. A
/// value; any thread.
struct LayoutDraft
{
    /// Where the service, the host or the port is read.
    struct Source
    {
        enum class Kind : quint8 { Automatic, None, Segment, Field };
        Kind kind = Kind::Automatic;
        qsizetype segment = -1; ///< in `roles`
        QString field{};        ///< a JSON pointer

        bool operator==(const Source &) const = default;
    };
    struct Choice
    {
        Source source;
        QString name; ///< a segment's number, from 1, or a field's dotted path
        QString text; ///< in the sample, with secrets masked
    };

    Api api = Api::V3;
    Entry sample;
    QList<Entry> siblings{}; ///< other entries from the same prefix
    KeyRoles roles;
    QString separators{}; ///< see splitAt()
    QString name{};
    Source host{};       ///< it may also have a port, or be a URL
    Source port{};       ///< automatic: the host's own, or else as findAddress() finds it
    QStringList noise{}; ///< dotted paths
    bool isWritable = false;

    /// `inferred`: the registry that the sample's siblings suggest; may be null.
    static LayoutDraft guess(const Entry &sample, Api api, RegistryId inferred = {});
    QString suggestedName() const; ///< that of the sample's custom layout, or else from the root

    QList<Choice> choices() const;    ///< the sample's segments, then its fields
    QStringList noiseChoices() const; ///< dotted paths; an array counts as a whole
    QString textOf(const Source &source) const;
    Source service() const; ///< automatic: there is none
    /// `prefix`: of the keys, as the user typed it. It becomes the root, and the segments between
    /// it and the service may have any text.
    void setService(const Source &source, const QString &prefix);
    void setRole(qsizetype segment, KeyRoles::Role role);
    /// Divides the segments below the root further, at each of these characters instead of the
    /// earlier ones.
    void splitAt(const QString &characters);

    // In layoutfile.cpp:

    /// Fails, with the next step, if the layout could not read the sample or write one like it.
    Result<QByteArray> file() const;
    /// Those of the entries that the layout would list; none if it is invalid.
    QList<Instance> preview(const QList<Entry> &entries) const;
    QString path() const; ///< of the file
    /// Replaces the file, and applies it to new connections. Waits for the disk.
    Result<RegistryId> save() const;
};

bool isReservedLayoutName(const QString &name);

} // namespace EtcdRegistry
