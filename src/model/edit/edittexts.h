// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/edit.h"

namespace EtcdRegistry {

struct EditPlan;

// Texts that the window and the command line share, in the user's language. Any thread.

QString actionText(Edit::Action action, int count); ///< "Drain 2 instances"
/// "10.0.0.1:80" for one instance, "10.0.0.1" for several on one host, else "3 instances".
QString instancesTitle(const QList<Instance> &instances);
QString actionText(Edit::Action action, const QString &instances); ///< "Drain 10.0.0.1"
QString doneText(Edit::Action action, int count, int total); ///< "Drained 11 of 15 instances."
QString shareText(int count, int total); ///< "11 of 15 instances", or "15 instances" for all
QString aboutServices(QStringList services, const QString &sentence); ///< "cart, web: SENTENCE"
/// Why steps can't be carried out: each reason once, with the services that it applies to.
QStringList obstacleTexts(const EditPlan &plan);

/// What the command asks for before it changes several instances in production: the name of their
/// service, or `fallback` if there are several or it can't be typed as it is shown.
QString nameToConfirm(const QList<Instance> &instances, const QString &fallback);

QString productionJoinWarning();
QString noUndoWarning(const QString &reason); ///< `reason`: why the change is not stored

/// That running a copied command would take one of these keys from its owner; empty: it would not.
QString copyWarning(const QList<Instance> &instances);

} // namespace EtcdRegistry
