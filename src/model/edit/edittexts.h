// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/edit.h"

namespace EtcdRegistry {

struct EditPlan;
struct EditStep;
class RegistryTitles;

// Texts that the window and the command line share, in the user's language. Any thread.

QString actionText(Edit::Action action, int count); ///< "Drain 2 instances"
/// "shop / web at 10.0.0.1:80", "3 instances of shop / web", "3 instances on 10.0.0.1" or
/// "3 instances". A plain line.
QString instancesTitle(const QList<Instance> &instances, const RegistryTitles &titles);
QString actionText(Edit::Action action, const QString &instances); ///< see instancesTitle()
QString doneText(Edit::Action action, int count, int total); ///< "Drained 11 of 15 instances."
QString shareText(int count, int total); ///< "11 of 15 instances", or "15 instances" for all
QString aboutServices(QStringList services, const QString &sentence); ///< "cart, web: SENTENCE"
/// For a drain: "5 instances stay in traffic." Empty: none does.
QString undrainedText(const EditPlan &plan);

/// A row of a confirmation's table: instances that an action spares for one reason.
struct Obstacle
{
    QString instances; ///< "8 in etcd-registry, 4 in go-zero"
    QString reason;    ///< brief
    QString details;   ///< the reasons in full, one on each line
    int count = 0;

    bool operator==(const Obstacle &) const = default;
};
/// Why steps can't be carried out, the most common reason first.
QList<Obstacle> obstaclesOf(const QList<EditStep> &steps, const RegistryTitles &titles);
/// "6 of the 22 instances on 10.0.0.1", or instancesTitle() if the count is that of all.
QString shareTitle(int count, const QList<Instance> &instances, const RegistryTitles &titles);

/// What the command asks for before it changes several instances in production: the name of their
/// service, or `fallback` if there are several or it can't be typed as it is shown.
QString nameToConfirm(const QList<Instance> &instances, const QString &fallback);

QString productionJoinWarning();
QString takenKeyText(const Instance &moved);  ///< why an instance can't move to an existing key
QString noUndoWarning(const QString &reason); ///< `reason`: why the change is not stored

/// That running a copied command would take one of these keys from its owner, or store a mask;
/// empty: it would not.
QString copyWarning(const QList<Instance> &instances);

} // namespace EtcdRegistry
