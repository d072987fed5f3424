// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "gui/widgets/noticebar.h"

#include <QTimer>

namespace EtcdRegistry {

class Session;

/// Tells that the cluster's other store, v2 or v3, has instances that the session does not show, as
/// while programs move from one to the other. Looks once the session is live, and then every ten
/// minutes until it has told that.
class OtherStoreNotice : public NoticeBar
{
    Q_OBJECT
public:
    explicit OtherStoreNotice(Session &session);

Q_SIGNALS:
    void storeRequested(EtcdRegistry::Api store); ///< the user wants to see them

private:
    void look();
    void compare();
    void tell(Api store);

    Session &m_session;
    QTimer m_timer;
};

} // namespace EtcdRegistry
