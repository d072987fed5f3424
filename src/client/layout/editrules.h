// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"
#include "etcd/values.h"
#include "layout/valuerules.h"

namespace EtcdRegistry {

// How the value of a registered instance may be changed, as its layout declares it. A null or
// unknown RegistryId counts as the native layout. Sentences are in the user's language. Pure
// functions; any thread.

Entry seenEntry(const Instance &instance); ///< as it was seen
/// The instance as its clients would read it with another value.
Instance withValue(const Instance &instance, const QByteArray &value);
/// The instance as a later read of its key has it. It keeps its siblings.
Instance withEntry(const Instance &instance, const Entry &entry);

/// Why clients would reject or misread the instance with this value; no value: they would not.
/// An instance whose modRevision is 0 is a key that does not exist yet.
std::optional<ValueFault> checkEditedValue(const Instance &instance, const QByteArray &value);

/// The instance's value with one field set to raw JSON, or removed; the rest keeps its bytes.
/// InvalidArgument: the value has no fields, or the dotted path can't be followed.
Result<QByteArray> withField(const Instance &instance, const QString &path,
                             const std::optional<QByteArray> &json);
/// withField() for what a user typed as PATH=TEXT, or with `isJson` as PATH:=JSON. The text takes
/// the field's type, or is refused; a new field is a string. `tags[0]` means `tags.0`.
Result<QByteArray> withTypedField(const Instance &instance, QString path, const QString &text,
                                  bool isJson);

/// Why the action is not available in a registry; empty: it is.
QString editRefusal(RegistryId registry);
QString weightRefusal(RegistryId registry);
QString drainRefusal(RegistryId registry);

/// Whether its owner will overwrite an edit. `isOurs`: this app keeps it alive.
QString editConsequence(const Instance &instance, bool isOurs = false);

} // namespace EtcdRegistry
