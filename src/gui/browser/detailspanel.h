// SPDX-License-Identifier: MIT
#pragma once

#include "model/edit/edit.h"
#include "model/facts/instancefacts.h"

#include <QSplitter>

class QLabel;
class QPushButton;

namespace EtcdRegistry {

class DocumentView;
class FactsView;
class PresenceStrip;
class Session;
class SignLabel;

/// Shows the chosen instance: facts about it and its document, with buttons
/// to pause, resume and leave it if this window holds it. When the instance goes, the panel says
/// so, and keeps showing it until another one is chosen.
class DetailsPanel : public QWidget
{
    Q_OBJECT
public:
    explicit DetailsPanel(Session &session, QWidget *parent = nullptr);

    /// Sets the chosen instance; none: nothing is chosen.
    void setRow(const std::optional<Row> &row);
    void drop(); ///< the chosen instance is chosen no more; one that has gone stays
    /// Shows an instance that has gone, and of which nothing is known but its names.
    void setGone(const Instance &instance);
    QSplitter *splitter() const { return m_splitter; }
    bool isEmpty() const { return !m_row; }

Q_SIGNALS:
    void emptyChanged(bool isEmpty);
    void closeRequested();
    void editRequested(EtcdRegistry::Edit::Action action,
                       const QList<EtcdRegistry::Instance> &instances);
    void leaveRequested(const QList<EtcdRegistry::Instance> &instances);

protected:
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    void refresh();
    void assign(const std::optional<Row> &row);
    void showState();
    void showButtons();
    void showPresence();

    Session &m_session;
    QLabel *m_title;
    QSplitter *m_splitter;
    DocumentView *m_document;
    SignLabel *m_state;
    QPushButton *m_beat;
    QPushButton *m_leave;
    QList<std::pair<Edit::Action, QPushButton *>> m_editButtons;
    FactsView *m_facts;
    QLabel *m_stripLabel;
    PresenceStrip *m_strip;
    std::optional<Row> m_row;
    SeenTimes m_times;
    bool m_here = false; ///< whether the chosen instance is still registered
};

} // namespace EtcdRegistry
