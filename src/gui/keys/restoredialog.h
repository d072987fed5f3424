// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/confirmdialog.h"
#include "model/keys/clusterkeys.h"

namespace EtcdRegistry {

class DocumentView;
class FieldMessage;

/// Shows how an earlier revision of a key differs from the present one, and writes its exact bytes
/// if the key is still as shown. It is accepted when that is done. `keys` must outlive it.
class RestoreDialog : public ConfirmDialog
{
    Q_OBJECT
public:
    RestoreDialog(ClusterKeys &keys, Api api, Entry current, Entry earlier, QWidget *parent);

    void reject() override; ///< not while it writes, because a failure has to be shown somewhere

private:
    void showState(const QString &error = {});
    void write();

    ClusterKeys &m_keys;
    const Api m_api;
    std::optional<Entry> m_current; ///< no value: the key has gone
    const Entry m_earlier;
    FieldMessage *m_summary;
    DocumentView *m_changes;
    bool m_isWriting = false;
};

} // namespace EtcdRegistry
