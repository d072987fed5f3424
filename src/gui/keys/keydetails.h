// SPDX-License-Identifier: MIT
#pragma once

#include "layout/registryid.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace EtcdRegistry {

class ClusterKeys;
class FactsView;
class KeyHistory;

/// The selected key: what etcd knows of it, its value, and links to its instance and lease.
class KeyDetails : public QWidget
{
    Q_OBJECT
public:
    KeyDetails(ClusterKeys &keys, KeyHistory &history, QWidget *parent = nullptr);

Q_SIGNALS:
    void restoreRequested(); ///< of the earlier revision that is shown
    void instanceRequested(const EtcdRegistry::InstanceId &id);
    void leaseRequested(qint64 id);

private:
    void follow();

    ClusterKeys &m_keys;
    KeyHistory &m_history;
    FactsView *m_facts;
    QPushButton *m_showInstance;
    QPushButton *m_showLease;
    QPushButton *m_copy;
    QPushButton *m_restore;
    InstanceId m_instance;
};

} // namespace EtcdRegistry
