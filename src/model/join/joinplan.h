// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "layout/layout.h"
#include "model/rows/row.h"

#include <QMap>

namespace EtcdRegistry {

/// The contents of the fields of the join dialog, as text.
struct JoinForm
{
    QString name;
    QString nameSpace;
    QString hostname;
    QString port;
    QString protocol;
    QString ttl;
    QString heartbeat;
    QString document; ///< a JSON object, or a field on each line: see Json::typedField()
    int count = 1;
    bool rejoins = true;        ///< registers again when somebody else takes the key
    bool isLeftInPlace = false; ///< written once, without heartbeats; an empty `ttl` means none

    /// Whether the fields that differ from `given` have more than a few words.
    bool isWorthKeeping(const JoinForm &given) const;

    bool operator==(const JoinForm &) const = default;
};

/// The optional inputs that a registry's format has a place for.
struct JoinInputs
{
    bool nameSpace = true;
    bool protocol = true;
    bool fields = true;

    static JoinInputs of(const ConnectionString &connection);
};

/// What follows from a form: the services to join, or what is wrong, field by field. A value.
struct JoinPlan
{
    enum class Field { Name, NameSpace, Hostname, Port, Protocol, Ttl, Heartbeat, Document, Count };
    struct Remark
    {
        bool error = true; ///< false: a warning, which does not prevent joining
        QString text;

        bool operator==(const Remark &) const = default;
    };

    QMap<Field, Remark> remarks;
    std::chrono::milliseconds longestHeartbeat{5000}; ///< half the TTL; an empty field means this
    QList<Service> services;              ///< on consecutive ports; none if there is an error
    std::optional<Layout::Record> record; ///< of the first service; no value: it has no key yet

    /// Warnings depend on the connection: on the namespace that it shows, and on its API.
    static JoinPlan make(const JoinForm &form, const ConnectionString &connection);
    /// The first instance as clients will read it. Precondition: there is a record.
    Instance firstInstance(const ConnectionString &connection) const;
    /// Adds the remarks that depend on the cluster: duplicates, hidden DNS records, and the port
    /// that production requires.
    void review(const ConnectionString &connection, const Rows &registered, bool isProduction);
};

/// The form that gives this service again. Fields of the document that the form has itself, or that
/// follow from it (host, url), are taken out, so that changing the port changes the URL too.
JoinForm formOf(const Service &service);

/// A JSON object with one field on each line, as users type it. Any text that those lines could not
/// express exactly is returned unchanged.
QString asFieldLines(const QString &document, const ConnectionString &connection);

/// The duration in seconds, without a unit: "10" or "2.5".
QString secondsText(std::chrono::milliseconds duration);

} // namespace EtcdRegistry
