// SPDX-License-Identifier: MIT
#pragma once

#include "model/keys/removal.h"

class QWidget;

namespace EtcdRegistry {

/// Opens the dialogs that change keys and leases, as children of `page`.
class KeyCommands : public QObject
{
    Q_OBJECT
public:
    KeyCommands(ClusterKeys &keys, QWidget &page);

    void create(Api api, const QString &prefix);
    /// With a modRevision of 0: a new key. `earlier`: the revision to start from; null: `seen`.
    void edit(Api api, const Entry &seen, const Entry *earlier = nullptr);
    void restore(Api api, const Entry &seen, const Entry &earlier);
    void remove(const Removal::Target &target);

Q_SIGNALS:
    void done(const QString &message);

private:
    ClusterKeys &m_keys;
    QWidget &m_page;
};

} // namespace EtcdRegistry
