// SPDX-License-Identifier: MIT
#pragma once

#include "gui/widgets/emptystate.h"

namespace EtcdRegistry {

class Session;

/// Takes the place of the table while a cluster shows no services. It says why, and offers the one
/// step that is most likely to help. The session must outlive it.
class NoServices : public EmptyState
{
    Q_OBJECT
public:
    explicit NoServices(Session &session);

    void refresh();

Q_SIGNALS:
    void joinRequested();
    void registriesRequested();
    void layoutRequested();

private:
    void offer(QPushButton *button);

    Session &m_session;
    QPushButton *m_join;
    QPushButton *m_registries;
    QPushButton *m_layout;
};

} // namespace EtcdRegistry
