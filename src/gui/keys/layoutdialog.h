// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/columnmodel.h"
#include "model/keys/keysample.h"
#include "model/keys/layoutdraft.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QGridLayout;
class QLineEdit;

namespace EtcdRegistry {

class FieldMessage;

/// "Show as services": makes a layout file from a sample key. Deletes itself when it closes.
class LayoutDialog : public QDialog
{
    Q_OBJECT
public:
    /// The stores are searched in their order, and must outlive the dialog.
    LayoutDialog(const QList<Keyspace *> &stores, const QString &prefix, QWidget *parent);

Q_SIGNALS:
    void saved(EtcdRegistry::RegistryId registry, const QString &path);

private:
    void load();
    void guess();
    void setRole(int segment, KeyRoles::Role role);
    void samplePreview();
    void showPreview();
    void save();

    const QList<Keyspace *> m_stores;
    std::unique_ptr<QObject> m_request;
    KeySample m_sample;
    QList<Entry> m_previewed;       ///< from below the root, which can be above the prefix
    QMap<int, QComboBox *> m_roles; ///< by segment
    LayoutDraft m_draft;
    ColumnModel<Instance> m_rows;
    QLineEdit *m_prefix;
    QComboBox *m_keys;
    QGridLayout *m_segments;
    QComboBox *m_address;
    QComboBox *m_port;
    QLineEdit *m_name;
    QCheckBox *m_writes;
    FieldMessage *m_message;
    QPushButton *m_save = nullptr;
};

} // namespace EtcdRegistry
