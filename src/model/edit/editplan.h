// SPDX-License-Identifier: MIT
#pragma once

#include "etcd/swap.h"
#include "model/edit/editsurvey.h"
#include "model/edit/rebase.h"
#include "model/edit/writeguard.h"
#include "model/rows/registrytitles.h"
#include "model/rows/row.h"

namespace EtcdRegistry {

QString newActionId(); ///< see Edit::actionId()

/// The last version of a key that had an address, exactly as etcd's past has it.
struct FormerVersion
{
    Instance instance;
    qint64 drainedRevision = 0; ///< it holds while the key has this modRevision
};

/// What the user wants to do to some instances.
struct EditRequest
{
    struct Field
    {
        QString path;
        QString text;
        bool isJson = false; ///< else it takes the type of the field: see withTypedField()
    };

    Edit::Action action = Edit::Action::Edit;
    QList<Instance> instances;
    /// Edit: replaces the document of the instance, unless that has changed beyond `tolerance`.
    std::optional<QByteArray> value{};
    QList<Field> fields{}; ///< Edit without a value: set in whatever the document is now
    qint64 weight = 0;
    QString editId{}; ///< Undo: any edit of the action to take back
    QString actionId = newActionId();
    /// A deleted key is restored only after a heartbeat that is later than this.
    QDateTime time = QDateTime::currentDateTimeUtc();
    bool isPreview = false;     ///< plan as if that heartbeat had come; never apply such a step
    QSet<InstanceId> ours{};    ///< this app keeps them alive, on whichever lease
    QSet<InstanceId> leaving{}; ///< about to be deleted, so they don't count as in traffic
    bool countsTraffic = false; ///< fill in EditPlan::traffic, and omit the warnings that it covers
    QHash<ServiceId, int> minimums{}; ///< with `countsTraffic`: see Expectation
    RegistryTitles titles{}; ///< with `countsTraffic`: they name services with their places
    Tolerance tolerance = Tolerance::Noise;
    QHash<InstanceId, FormerVersion> formerVersions{}; ///< for undraining without a stored drain
};

/// What a request means for one instance, and later how that ended.
struct EditStep
{
    enum class Status {
        Planned,
        Done,
        Unchanged, ///< there is nothing to do
        Refused,
        Conflict,
        Gone,
        Failed,
    };

    Status status = Status::Planned;
    QString message; ///< Planned and Done: the change in a few words; else a sentence that says why
    Edit edit;       ///< its `instance` is always set, and has an address even if it is drained
    Swap swap{};
    std::optional<Instance> result{};      ///< the instance afterwards; no value: deleted
    QStringList closes{};                  ///< the edits that this one takes back
    std::optional<QByteArray> current{};   ///< Conflict: the value in etcd
    std::optional<Error> error{};          ///< Failed
    QStringList warnings{};                ///< Planned: about this instance alone
    bool awaitsOwner = false;              ///< Gone, but only until its owner renews the lease
    std::chrono::milliseconds leaseTtl{0}; ///< with awaitsOwner; 0: unknown
    /// Conflict: the instance that has the key now, if it was read. Base a new attempt on it.
    std::optional<Instance> found{};
    /// A move: the creation of the new key, which is written before `edit` deletes the old one.
    std::optional<Edit> arrival{};
    Tolerance tolerance = Tolerance::Noise; ///< of its request

    Edits records() const { return arrival ? Edits{edit, *arrival} : Edits{edit}; }
};

/// What a change means for one service: a row of the confirmation.
struct TrafficChange
{
    ServiceId service;
    int affected = 0; ///< instances that are changed or deleted
    int before = 0;   ///< in traffic
    int after = 0;
    bool isEmptied = false; ///< it loses its last instance
    int minimum = 0;        ///< that must run; 0: none
    QString place{};        ///< of the service; a plain line
};

struct EditPlan
{
    static constexpr std::chrono::milliseconds retryInterval{700};

    QList<EditStep> steps;
    QStringList warnings;           ///< such as that a service loses its last instance
    QStringList notes;              ///< what clients and owners will do
    QList<TrafficChange> traffic{}; ///< the emptied services first
    Harm harm = Harm::None;
    /// Services whose running clients keep calling an instance of the plan although it is out of
    /// traffic, because they ignore an empty list.
    QList<ServiceId> stillCalled{};

    qsizetype count(EditStep::Status status) const;
    QList<ServiceId> emptied() const; ///< see TrafficChange
    bool awaitsOwner() const;         ///< a step does, so plan again after retryInterval
};

/// Pure, but for the clock and random IDs; any thread.
EditPlan planEdits(const EditRequest &request, const EditSurvey &survey);

/// The consequences of deleting the request's instances, given all instances of their services.
/// The plan has no steps.
EditPlan planLeave(const EditRequest &request, const QHash<InstanceId, Instance> &registered);

/// The consequences of writing this value, given the rows that a session shows; never apply them.
/// The instance has a modRevision of 0 if its key is new.
EditPlan previewEdit(const Instance &instance, const QByteArray &value, const Rows &rows);

/// A record of this write, to be stored before it is sent.
Edit newEdit(Edit::Action action, const Instance &instance,
             const QString &actionId = newActionId());

} // namespace EtcdRegistry
