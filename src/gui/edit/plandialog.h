// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/editplan.h"

#include <QDialog>
#include <QTimer>

class QLineEdit;
class QPushButton;

namespace EtcdRegistry {

class FieldMessage;
class InstanceList;
class Session;

/// Shows what setting a weight, draining, undraining or undoing would do to each instance, and does
/// it once confirmed. It stays open if something fails. Show it with open(); it deletes itself when
/// it closes. The session must outlive it.
class PlanDialog : public QDialog
{
    Q_OBJECT
public:
    PlanDialog(Session &session, EditRequest request, const QString &clusterName,
               QWidget *parent = nullptr);

    void reject() override; ///< not while it writes

Q_SIGNALS:
    void applied(const EtcdRegistry::EditPlan &result);

protected:
    bool event(QEvent *event) override;

private:
    enum class Stage { Reading, Ready, Writing };

    void read(bool isConfirmed);
    void replan();
    void checkOwners();
    void showPlan();
    void showButton();
    void write();

    Session &m_session;
    EditRequest m_request;
    const bool m_isProduction;
    QString m_name; ///< to be typed in m_nameField
    std::optional<EditSurvey> m_survey;
    QTimer m_ownerTimer;
    EditPlan m_plan;
    Stage m_stage = Stage::Reading;
    QLineEdit *m_weight = nullptr;
    QLineEdit *m_nameField = nullptr;
    InstanceList *m_list;
    FieldMessage *m_notes;
    FieldMessage *m_warnings;
    FieldMessage *m_outcome;
    QPushButton *m_apply = nullptr;
};

} // namespace EtcdRegistry
