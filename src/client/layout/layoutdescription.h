// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "layout/keypattern.h"

#include <QMap>
#include <QRegularExpression>

#include <chrono>
#include <optional>

namespace EtcdRegistry {

/// What a file of resources/layouts says of a registry: docs/reference/layouts.md explains each
/// field. A value; any thread.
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
        Integer,  ///< 64 bits, without a fraction or an exponent
        Unsigned, ///< the same, from 0 to 2^32 - 1
        Host,     ///< a string: an IP address, a DNS name, or empty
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

        QString dottedPath() const; ///< "metadata.weight"
        QString pointer() const;    ///< "/metadata/weight"
    };
    /// Where something stands: in a part of the key, in a field, in the whole value, anywhere in
    /// the key, or always as it is here.
    struct Source
    {
        qsizetype part = -1;
        qsizetype field = -1;
        bool isValue = false;
        bool isKey = false;
        QString constant;

        bool isSet() const { return part >= 0 || field >= 0 || isValue || isKey; } ///< no constant
    };
    /// Applies to an instance that meets all of its conditions.
    struct Rule
    {
        struct Condition
        {
            qsizetype field = -1;
            QStringList values; ///< the field has one of them; a missing field is empty
            bool isNegated = false;
            Qt::CaseSensitivity sensitivity = Qt::CaseSensitive; ///< of the values
        };
        QList<Condition> conditions; ///< empty only if there is a reason
        QStringList present;         ///< dotted paths of fields that exist in exactly this spelling
        QList<qsizetype> changed;    ///< fields that a write changes in an existing key
        QString reason;              ///< empty: the first condition's field and its value
    };
    /// How traffic to one instance is weighted or stopped.
    struct Control
    {
        QString path;             ///< dotted, of the field that is written; empty: none
        QByteArray value;         ///< drain: what the field is set to, as JSON
        QByteArray restore;       ///< drain: what ends one that we did not begin; empty: unknown
        bool deletes = false;     ///< drain: the key is deleted instead
        bool allowsZero = false;  ///< weight: 0 means no traffic, not the default
        QString note;             ///< a sentence: the effect or, if it is not supported, the reason
        qint64 warnAbove = 0;     ///< weight: higher ones cost clients much memory; 0: no limit
        qint64 defaultWeight = 1; ///< weight: of an instance that has none
        bool needsPositiveSum = false; ///< weight: over a service's instances in traffic
        QString ifAllZero; ///< weight: a sentence about what clients do then; may be empty

        bool isSupported() const { return !path.isEmpty() || deletes; }
    };
    /// For registries whose keys are DNS names.
    struct Dns
    {
        QRegularExpression instanceLabel; ///< last segments that only tell instances apart
        Source strip;         ///< positive if the record says that it has such a segment
        QByteArray ownership; ///< text in a record that only says who manages a name; may be empty
        std::optional<QRegularExpression> recordType; ///< in the name of such a record
    };

    static constexpr int formatVersion = 7; ///< files before 5 state none

    QString name;              ///< as in `layout=NAME`
    QString title;             ///< of the framework
    std::optional<Api> api;    ///< unset: either store, v3 unless the connection says v2
    QString root;              ///< where its keys usually are; empty: anywhere
    QStringList formerRoots;   ///< where other versions or common set-ups have them
    bool isRootFixed = false;  ///< the framework can't have them elsewhere
    bool hasAnyPrefix = false; ///< the framework has no default for what precedes a service's name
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
    Source endpoints; ///< all addresses, where an instance can have several
    Source http;      ///< the URL or port of an HTTP endpoint beside those
    QString defaultProtocol;

    QString savedFrom;       ///< the inferred layout whose shape of keys it keeps to; may be empty
    bool sharesRoot = false; ///< with other data, such as locks; true if it searchesAddress()
    bool isBuiltIn = false;
    bool isInferred = false;   ///< see inference.h
    bool isKeyAnyCase = false; ///< the fixed text of `key` matches in any letter case
    bool isMinimal = false;    ///< the file says nothing about values, so any value is accepted
    bool allowsLeadingSlash = true; ///< clients see v3 keys that start with one
    bool allowsIpv6 = true;
    bool mayBePermanent = false;
    bool needsScalars = false;       ///< an array or object in any field crashes clients
    bool isPerProtocol = false;      ///< a client uses only the endpoints with its own protocol
    bool keepsLastInstances = false; ///< running clients ignore an empty list
    quint8 heartbeatPercent = 0;     ///< see Instance
    qsizetype markerField = -1;      ///< a value without it may have only declared fields
    qsizetype servicesField = -1;    ///< names the services, instead of the key
    QString internalPrefix;          ///< of such names that are ignored
    std::optional<Dns> dns;
    QStringList siblings; ///< keys beside an instance's that count as its fields
    QList<std::pair<QString, Source>> keyFields; ///< parts of the key that count as fields
    QList<Rule> drained;                         ///< includes the next three; see SelfReport
    QList<Rule> failed;
    QList<Rule> busy;
    QList<Rule> stopped;
    QMap<QString, qint64> maxLag;       ///< behind the leader, by dotted path
    QList<Rule> warnings;               ///< about a value that would surprise clients
    QList<Rule> refusals;               ///< values that are never written
    std::optional<QStringList> columns; ///< dotted paths
    QStringList noise;                  ///< dotted paths

    /// What to write: a JSON value or a text, as JSON, with {parts} of the service in it. Empty:
    /// this registry is only read.
    QByteArray written;
    bool hasNumbers = false;       ///< instances have numbers, not UUIDs
    KeyPattern::Values usualParts; ///< of the key, which a service does not tell
    std::chrono::seconds ttl{10};
    QString ifLeft;   ///< a sentence: what follows if a living instance's key is deleted
    QString ifJoined; ///< a warning for every new registration; may be empty
    QString hazard;   ///< a sentence: what a bad value would break; may be empty
    QString ifEdited; ///< a sentence: whether the owner overwrites an edit; may be empty
    QString ifEmpty;  ///< a sentence: what clients do if no instance is in traffic; may be empty
    Control weight;
    Control drain;

    bool needsAddress = true; ///< clients connect to the registered address
    QString addressSetting;   ///< the framework's settings for that address; may be empty
    QString signOfLife;       ///< a key beside an instance's that exists while it runs; empty: none
    QString leader; ///< a key beside the instances' directory that names one of them; empty: none
    bool keepsLease = false; ///< a running client keeps one lease
    bool reregisters = true; ///< a running client registers again after losing its lease

    bool readsOtherKeys() const ///< than an instance's own, to describe it
    {
        return !siblings.isEmpty() || !signOfLife.isEmpty() || !leader.isEmpty();
    }

    bool searchesAddress() const { return address.constant == u"auto"; } ///< see findAddress()
    bool isSaved() const { return sharesRoot && isRootFixed; }           ///< see savedlayout.h
    /// Whether the sources promise a port that an address neither has nor implies by its scheme.
    bool lacksExpectedPort(const QString &address, const QString &itsPort) const
    {
        return (url.isSet() || port.isSet()) && itsPort.isEmpty() && !address.contains(u"://");
    }

    QString usualProtocol() const ///< of a service that tells none
    {
        const QString part = usualParts.value(QStringLiteral("protocol"));
        return !defaultProtocol.isEmpty()     ? defaultProtocol
               : !protocol.constant.isEmpty() ? protocol.constant
               : !part.isEmpty()              ? part
                                              : QStringLiteral("http");
    }
    QStringList usualRoots() const
    {
        return root.isEmpty() ? formerRoots : QStringList{root} + formerRoots;
    }

    Qt::CaseSensitivity sensitivity() const ///< of the names of fields
    {
        return isAnyCase ? Qt::CaseInsensitive : Qt::CaseSensitive;
    }
    /// Those of version, weight, metadata and tags that are among `fields`.
    QStringList commonFields() const;
    /// Those `siblings` that `weight` and `drain` write, even if the layout is otherwise read-only.
    QStringList trafficKeys() const;
    /// A sentence of a layout file in the user's language.
    static QString translated(const QString &sentence);

    /// The message for an attempt to write or delete where `written` is empty.
    QString readOnlyReason() const;

    /// The error says line and column.
    static Result<LayoutDescription> parse(const QByteArray &json);
};

} // namespace EtcdRegistry
