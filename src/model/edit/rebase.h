// SPDX-License-Identifier: MIT
#pragma once

#include "layout/instance.h"

#include <QStringList>

namespace EtcdRegistry {

// Some owners rewrite their document with every heartbeat. These functions decide whether a change
// that was made for an earlier value still applies, and apply it to the newest. Pure; any thread.

/// What an owner may have changed meanwhile without causing a conflict.
enum class Tolerance {
    Noise,       ///< only the fields that the layout declares as noise
    OtherFields, ///< in v3, any field that the change leaves alone; in v2, as Noise
};

/// Whether the key has the same address and, in v3, the same lease and create revision.
bool isSameRegistration(const Instance &seen, const Instance &current);
/// Whether it is the same registration, and its value differs no more than this allows.
bool isTolerated(const Instance &seen, const Instance &current, Tolerance tolerance);

struct Rebased
{
    std::optional<QByteArray> value{}; ///< no value: there is a conflict
    QStringList conflicts{}; ///< dotted paths that both changed; empty if the value has no fields
    std::optional<QByteArray> overriding{}; ///< with `conflicts`: the merge in which the edit wins
};

/// Applies the difference between `seen` and `edited` to `current`, field by field; the rest of
/// `current` keeps its bytes. An array is one field. It does not check isTolerated().
Rebased rebasedValue(const Instance &seen, const QByteArray &edited, const QByteArray &current);

/// What to write instead, for a change to `edited` or, without a value, a deletion.
struct RebasedChange
{
    QString conflict{}; ///< why the change no longer applies, for the user; empty: it does
    std::optional<QByteArray> value{};
};
RebasedChange rebasedChange(const Instance &seen, const std::optional<QByteArray> &edited,
                            const Instance &current, Tolerance tolerance);

QString successorText(); ///< the conflict if it is not the same registration

} // namespace EtcdRegistry
