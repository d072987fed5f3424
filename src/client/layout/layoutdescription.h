// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "layout/keypattern.h"

#include <chrono>
#include <optional>

namespace EtcdRegistry {

/// What a file of resources/layouts says of a registry: docs/layouts.md explains each field. A
/// value; any thread.
struct LayoutDescription
{
    enum class Value {
        Json,
        Text,  ///< the address or URL itself
        Query, ///< as behind the ? of a URL
        Any,   ///< it tells nothing
    };
    enum class Type {
        Any,
        String,
        Number,
        Bool,
        Object,
        Array,
        Strings, ///< an array of strings
        Texts,   ///< an object whose values are strings
    };

    /// A field of a JSON value that is read.
    struct Field
    {
        QByteArrayList path; ///< as JSON: names in their quotes, or indices of arrays
        Type type = Type::Any;
        bool isOptional = true;  ///< it may be missing or null
        qsizetype samePart = -1; ///< the part of the key that says the same
    };
    /// Where something stands: in a part of the key, in a field, in the whole value, or always as
    /// it is here.
    struct Source
    {
        qsizetype part = -1;
        qsizetype field = -1;
        bool isValue = false;
        QString constant;
    };

    QString name;             ///< as in `layout=NAME`
    QString title;            ///< of the framework
    std::optional<Api> api;   ///< unset: either store, v3 unless the connection says v2
    QString root;             ///< where its keys usually are; empty: anywhere
    QStringList formerRoots;  ///< where other versions have them
    bool isRootFixed = false; ///< the framework can't have them elsewhere
    KeyPattern key;
    Value value = Value::Json;
    bool mayLackValue = false; ///< an empty value, or null, is as good as an object without fields
    bool isAnyCase = false;    ///< fields are found whatever their case is
    QList<Field> fields;
    Source url;
    Source address; ///< "host:port"
    Source host;    ///< where address and port stand apart
    Source port;
    Source protocol;

    /// What to write: a JSON value or a text, as JSON, with {parts} of the service in it. Empty:
    /// this registry is only read.
    QByteArray written;
    bool hasNumbers = false;       ///< instances have numbers, not UUIDs
    KeyPattern::Values usualParts; ///< of the key, which a service does not tell
    std::chrono::seconds ttl{10};
    QString ifLeft; ///< a sentence: what follows if a living instance's key is deleted
    QString hazard; ///< a sentence: what a bad value would break; may be empty

    QString usualProtocol() const ///< of a service that tells none
    {
        const QString part = usualParts.value(QStringLiteral("protocol"));
        return !protocol.constant.isEmpty() ? protocol.constant
               : !part.isEmpty()            ? part
                                            : QStringLiteral("http");
    }
    QStringList usualRoots() const
    {
        return root.isEmpty() ? formerRoots : QStringList{root} + formerRoots;
    }

    /// The message for an attempt to write or delete where `written` is empty.
    QString readOnlyReason() const;

    /// The error says line and column.
    static Result<LayoutDescription> parse(const QByteArray &json);
};

} // namespace EtcdRegistry
