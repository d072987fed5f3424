// SPDX-License-Identifier: MIT
#pragma once

#include "gui/edit/confirmdialog.h"
#include "model/edit/editplan.h"

#include <QTimer>

class QLineEdit;

namespace EtcdRegistry {

class InstanceList;
class Session;

/// Shows what setting a weight, draining, undraining or undoing would do to each instance, and does
/// it once confirmed. It stays open if something fails, and until it has seen the heartbeats
/// that deleted instances need. The session must outlive it.
class PlanDialog : public ConfirmDialog
{
    Q_OBJECT
public:
    PlanDialog(Session &session, EditRequest request, const QString &question,
               QWidget *parent = nullptr);

    void reject() override; ///< not while it writes

    const EditPlan &plan() const { return m_plan; } ///< with what has been done so far

Q_SIGNALS:
    void warned(const QString &message); ///< a change could not be stored for undoing

private:
    enum class Stage { Reading, Ready, Writing };

    void read(bool isConfirmed);
    void replan();
    void checkOwners();
    void showPlan();
    void write();

    Session &m_session;
    EditRequest m_request;
    const Consent m_consent;
    const QString m_question;
    QString m_error;
    bool m_isFinishing = false; ///< confirmed, but some steps still await their owners
    std::optional<EditSurvey> m_survey;
    QTimer m_ownerTimer;
    EditPlan m_plan;
    Stage m_stage = Stage::Reading;
    QLineEdit *m_weight = nullptr;
    InstanceList *m_list;
    QAbstractButton *m_showsList = nullptr;
};

} // namespace EtcdRegistry
