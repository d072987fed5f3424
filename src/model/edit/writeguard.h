// SPDX-License-Identifier: MIT
#pragma once

#include "base/result.h"

#include <QObject>

namespace EtcdRegistry {

/// The protection of an open session. A plain value.
struct Guards
{
    enum class Access {
        Writable,
        Undecided, ///< new writes are refused; existing registrations are kept alive
        ReadOnly,  ///< heartbeats and scenarios stop too
    };

    bool isProduction = false;
    Access access = Access::Writable;

    bool operator==(const Guards &) const = default;
};

/// What the user was asked before a write.
enum class Consent {
    Ordinary,
    Production, ///< the user has confirmed it, knowing that the cluster is in production
};

/// The worst consequence of a change, from the least to the most harmful.
enum class Harm {
    None,
    Deletes, ///< but it can be undone
    EmptiesService,
    Irreversible,
};

/// Decides whether a session may write. Every join, leave, edit, scenario and change of raw keys
/// calls check() right before it starts. Owned by the Session, and used in its thread.
class WriteGuard : public QObject
{
    Q_OBJECT
public:
    explicit WriteGuard(bool isConnectionReadOnly);

    const Guards &guards() const { return m_guards; }
    void setGuards(const Guards &guards);
    bool isReadOnly() const; ///< by the connection or by the guards
    /// The consent that a dialog must obtain if it is shown now.
    Consent requiredConsent() const;

    /// `name`: the connection's, without additions in any language. `title`: as dialogs show it.
    void setNames(const QString &name, const QString &title);
    const QString &title() const { return m_title; }
    /// What the user must type in the window to confirm such a change; empty: nothing.
    QString nameToType(Harm harm) const;

    /// Why a write is not possible, for the user; empty: it is. `ofTarget` is the reason why the
    /// keys themselves are read-only, if they are, such as that of their layout.
    QString refusal(const QString &ofTarget = {}) const;
    void announceWrite() { Q_EMIT aboutToWrite(); } ///< for a write that needs no check()
    /// Emits aboutToWrite(), then fails with ReadOnly if there is a refusal or too little consent.
    Result<void> check(Consent consent, const QString &ofTarget = {});

Q_SIGNALS:
    void aboutToWrite(); ///< the last moment for setGuards()
    void changed();

private:
    const bool m_isConnectionReadOnly;
    Guards m_guards;
    QString m_name;
    QString m_title;
};

} // namespace EtcdRegistry
