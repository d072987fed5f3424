// SPDX-License-Identifier: MIT
#pragma once

#include "model/history/store/historyevent.h"

#include <QWidget>

class QTreeView;

namespace EtcdRegistry {

class DocumentView;
class NoticeBar;
class PastInstancesModel;
class RegistryTitles;

/// The services, instances and documents of a past moment. It offers no action on them.
class MomentPanel : public QWidget
{
    Q_OBJECT
public:
    explicit MomentPanel(QWidget *parent = nullptr);

    /// `moment` completes "As it was ...". Expanded services and the selection stay.
    void setState(PastState state, const QString &moment, const RegistryTitles &titles);

private:
    void showDocument();

    PastInstancesModel *m_model;
    NoticeBar *m_banner;
    QTreeView *m_tree;
    DocumentView *m_document;
};

} // namespace EtcdRegistry
