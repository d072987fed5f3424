// SPDX-License-Identifier: MIT
#pragma once

#include "base/error.h"
#include "layout/registryid.h"
#include "model/base/documentdifference.h"
#include "model/edit/ownchanges.h"
#include "model/rows/instancestate.h"
#include "model/rows/serviceid.h"

#include <QDateTime>
#include <QMetaType>

#include <chrono>
#include <optional>

namespace EtcdRegistry {

/// An entry of the journal: one thing that happened, as facts. text() makes a sentence of them in
/// the user's language when they are shown; files have the facts, whatever the language. A value;
/// any thread.
struct JournalEntry
{
    enum class Kind { Joined, Changed, Left, Expired, Gone, Late, Flapping, Ours, Node, Watch };
    static constexpr int kindCount = 10;

    enum class What {
        None, ///< the kind says it all
        // Kind::Ours, about a registration of this client
        NotJoined, ///< `error` says why
        BeatPaused,
        BeatResumed,
        BeatFailed, ///< `error` says why
        BeatsAgain, ///< beats get through again
        Lost,       ///< it has expired, as no beat got through; `error` says why
        Rejoined,
        BeatOverdue,   ///< no beat was sent in time
        KeyTaken,      ///< somebody else deleted or replaced its key; it is joined again
        LeaseRevoked,  ///< somebody else revoked its lease; it is joined again
        LetGo,         ///< its key or lease was taken, and it is not joined again
        NotLeft,       ///< `error` says why
        LeftAgain,     ///< a delayed write had brought it back
        DirectoryGone, ///< the key's directory expired or was deleted; it is joined again
        TwoOwners,     ///< another program keeps writing another document to its key
        // Kind::Node
        NoAnswer, ///< `error` says why
        Answers,  ///< the node answers again
        Leads,
        // Kind::Watch: see LiveEvent::Kind
        Connected,
        Moved,
        Resynchronised,
        Repaired,
        CutOff,
        Recovered,
        Paced,
        Streaming,
        HeldBack, ///< with `error`
        NoLeader, ///< with `error`
        Led,
        Replaced,
        // Kind::Watch, about the journal itself
        NotWritten, ///< the disk does not take it; `error` says why
        // An instance of somebody else that this window has deleted
        LeftHere, ///< it has gone
        PutBack,  ///< Kind::Joined: its owner has put it back, after `duration`
        // Kind::Ours, about an instance of another client that was changed from this machine
        EditOverwritten,
        DrainEnded,
        // Kind::Ours, the user's answer about a service
        Dismissed,
        MadeOptional,
        MinimumSet, ///< to `count`
        AnswerUndone,
        PermanentAccepted,
        // Kind::Left: see FailureReason
        CheckFailed,
        CommandFailed,
        // Kind::Changed, about keys beside a service's instances, which the history does not store
        LeaderLost,
        LeaderFound,
        SignOfLifeLost,
        SignOfLifeFound,
    };

    QDateTime time; ///< UTC, milliseconds
    Kind kind = Kind::Joined;
    What what = What::None;
    QString nameSpace;
    QString service;
    QString key;       ///< empty: the entry is about no instance
    QString instance;  ///< host or URL; for Node and Watch the node
    bool ours = false; ///< this client holds the key
    /// Joined: the TTL (zero: none). Left, Expired and Gone: how long the instance was registered.
    /// Late: the usual time between its beats. What::Leads: since the former leader was last seen.
    /// No value: not known.
    std::optional<std::chrono::milliseconds> duration;
    int count = 0;         ///< Flapping: how often the instance joined again. Watch: see LiveEvent
    Difference difference; ///< Changed: of the documents
    std::optional<Error> error;
    RegistryId registry; ///< null: the entry is about the cluster, or does not say
    OwnChange ownChange = OwnChange::None;
    QString version{};     ///< Joined, if it was read from the history; never stored
    bool isShared = false; ///< a recorder on another machine noted it; never stored

    static JournalEntry about(const Instance &subject, Kind kind, const QDateTime &time);
    /// A live or recorded change, without its time. `before` may be null.
    static JournalEntry ofChange(Change::Kind change, const Instance &subject,
                                 const Instance *before, OwnChange own);

    std::optional<ServiceId> serviceId() const; ///< no value: it is about the cluster or a registry
    std::optional<InstanceState> sign() const;  ///< shown beside trouble
    QString text() const;                       ///< what happened, in one line
    bool isAboutSiblings() const { return what >= What::LeaderLost; }
    /// Whether the history's events lack it, so that it is listed among them.
    bool isNote() const { return key.isEmpty() || isAboutSiblings(); }
    /// Whether the entry tells of something that is wrong, or was.
    bool isTrouble() const;

    /// With secrets masked, with their exact values, or with both for fromJson().
    enum class Form { Masked, Exact, Stored };
    QByteArray toJson(Form form = Form::Masked) const; ///< one line, without the line break
    /// No value: the line is no entry.
    static std::optional<JournalEntry> fromJson(const QByteArray &line);

    bool operator==(const JournalEntry &) const = default;
};

/// That an edit or a drain of the instance was overwritten, without a final full stop.
QString overwrittenText(const QString &instance, bool wasDrain);

/// "joined", "late", ... in the user's language.
QString kindName(JournalEntry::Kind kind);

/// The word for the kind in files, whatever the language: "joined", "late", ...
QString kindWord(JournalEntry::Kind kind);

/// What the entry is about: a service ("shop/orders") or, if it names none, the "cluster".
QString subjectText(const JournalEntry &entry);

} // namespace EtcdRegistry

Q_DECLARE_TYPEINFO(EtcdRegistry::JournalEntry, Q_RELOCATABLE_TYPE);
Q_DECLARE_METATYPE(EtcdRegistry::JournalEntry)
