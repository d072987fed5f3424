// SPDX-License-Identifier: MIT
#pragma once

#include <QWidget>

namespace EtcdRegistry {

class Session;

/// Returns a notice for `page` that offers the PreviousRegistrations below `folder`. Both end with
/// `owner`, which must not outlive the session.
QWidget *makePreviousNotice(Session &session, const QString &folder, QObject *owner, QWidget *page);

} // namespace EtcdRegistry
