// SPDX-License-Identifier: MIT
#pragma once

#include "live/loadprogress.h"
#include "model/items/columnmodel.h"

#include <QMap>
#include <QWidget>

class QProgressBar;
class QPushButton;

namespace EtcdRegistry {

class SignLabel;
class TableView;

/// Shows the progress of registries that are still loading, and their first instances. The rows are
/// not the session's: they have no state, count nowhere, and no action applies to them.
class LoadingView : public QWidget
{
    Q_OBJECT
public:
    explicit LoadingView(QWidget *parent = nullptr);

    void setProgress(RegistryId registry, const LoadProgress &progress);
    void endProgress(RegistryId registry); ///< after the last one, the view stays as it is
    bool isLoading() const { return !m_registries.isEmpty(); }
    void setPreviewVisible(bool isVisible); ///< else only the progress is shown
    void setCancellable(bool isCancellable);

Q_SIGNALS:
    void cancelRequested();

private:
    void refresh();

    QMap<RegistryId, LoadProgress> m_registries;
    ColumnModel<InstancePtr> m_model;
    TableView *m_table;
    SignLabel *m_message;
    QProgressBar *m_progress;
    QPushButton *m_cancel;
};

} // namespace EtcdRegistry
