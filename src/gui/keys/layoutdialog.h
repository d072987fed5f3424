// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/columnmodel.h"
#include "model/keys/keysample.h"
#include "model/keys/layoutdraft.h"

#include <QDialog>

#include <memory>

class QComboBox;

namespace EtcdRegistry {

namespace Ui {
class LayoutDialog;
}

/// "Show as services": makes a layout file from a sample key. Deletes itself when it closes.
class LayoutDialog : public QDialog
{
    Q_OBJECT
public:
    /// The stores are searched in their order, and must outlive the dialog.
    LayoutDialog(const QList<Keyspace *> &stores, const QString &prefix, QWidget *parent);
    ~LayoutDialog() override;

Q_SIGNALS:
    void saved(EtcdRegistry::RegistryId registry, const QString &path);

private:
    void load();
    void guess();
    void offerSegments();
    void offerSources();
    void offerNoise();
    void showChoices();
    void samplePreview();
    void showPreview();
    void save();

    const std::unique_ptr<Ui::LayoutDialog> m_ui;
    const QList<Keyspace *> m_stores;
    std::unique_ptr<QObject> m_request;
    KeySample m_sample;
    QList<Entry> m_previewed;             ///< from below the root, which can be above the prefix
    QMap<qsizetype, QComboBox *> m_roles; ///< by segment
    LayoutDraft m_draft;
    ColumnModel<Instance> m_rows;
    QPushButton *m_save = nullptr;
};

} // namespace EtcdRegistry
