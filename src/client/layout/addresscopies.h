// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QRegularExpression>

namespace EtcdRegistry {

/// One place where an entry states its address, or a part of it: a field, the whole value or a part
/// of the key. A value; any thread.
struct AddressCopy
{
    enum class Form {
        Part,    ///< the protocol, the host or the port alone
        Address, ///< "host:port" or a URL
        Mention, ///< a text that repeats the address, such as an ID, and may be changed to any
                 ///< other
    };

    QString path;           ///< dotted; empty: the whole value, or the key
    qsizetype keyPart = -1; ///< see KeyPattern::indexOf()
    Form form = Form::Part;
    QRegularExpression pattern{}; ///< with any of the groups `protocol`, `host` and `port`

    /// Its text in the instance; no value: the field is missing or null.
    std::optional<QString> textIn(const Instance &instance) const;
    /// The instance with this text in its key or document. Nothing else is updated.
    Instance withText(Instance instance, const QString &text) const;
};

/// The places that must agree in this instance, as its layout declares them. Empty if no part of
/// its address is stated twice. The native key is a hash, and not among them. Pure; any thread.
QList<AddressCopy> addressCopiesOf(const Instance &instance);

} // namespace EtcdRegistry
