// SPDX-License-Identifier: MIT
#pragma once

#include "model/facts/instancefacts.h"

#include <QWidget>

#include <memory>

namespace EtcdRegistry {

class LinkButton;
class Session;

namespace Ui {
class DetailsPanel;
}

/// Shows one instance, its document first, and keeps it up to date: beside the table, and in the
/// Inspect dialog. When the instance goes, the panel says so, and keeps showing it until another
/// one is set. The session must outlive it.
class DetailsPanel : public QWidget
{
    Q_OBJECT
public:
    explicit DetailsPanel(Session &session, QWidget *parent = nullptr);
    ~DetailsPanel() override;

    const std::optional<Row> &row() const { return m_row; }
    /// No value: nothing is selected. It may be a paused registration of ours that has expired.
    void setRow(const std::optional<Row> &row);
    void drop(); ///< the instance is no longer selected; one that has gone stays
    /// Shows an instance that has gone, and of which nothing is known but its names.
    void setGone(const Instance &instance);
    void hideCloseButton();

Q_SIGNALS:
    void emptyChanged(bool isEmpty);
    void closeRequested();
    void editRequested(const EtcdRegistry::Instance &instance);
    void keyRequested(EtcdRegistry::Api api, const QString &key);
    void leaseRequested(qint64 id);

protected:
    void focusInEvent(QFocusEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void setUpLinks();
    void refresh();
    void assign(const std::optional<Row> &row);
    void findSimilarTexts(const Instance &instance);
    void showState();
    void showFacts();
    void fitDocument();

    Session &m_session;
    std::unique_ptr<Ui::DetailsPanel> m_ui;
    LinkButton *m_keyLink = nullptr;
    LinkButton *m_leaseLink = nullptr;
    std::optional<Row> m_row;
    SeenTimes m_times;
    std::optional<InstanceState> m_sign;
    bool m_here = false;      ///< whether the instance is still registered
    bool m_canResume = false; ///< it has expired while its heartbeat was paused
};

} // namespace EtcdRegistry
