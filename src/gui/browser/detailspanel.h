// SPDX-License-Identifier: MIT
#pragma once

#include "model/facts/instancefacts.h"

#include <QWidget>

#include <memory>

namespace EtcdRegistry {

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
    void setRow(const std::optional<Row> &row); ///< no value: nothing is selected
    void drop(); ///< the instance is no longer selected; one that has gone stays
    /// Shows an instance that has gone, and of which nothing is known but its names.
    void setGone(const Instance &instance);
    void hideCloseButton();

Q_SIGNALS:
    void emptyChanged(bool isEmpty);
    void closeRequested();
    void editRequested(const EtcdRegistry::Instance &instance);

protected:
    void focusInEvent(QFocusEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void refresh();
    void assign(const std::optional<Row> &row);
    void showState();
    void showFacts();
    void fitDocument();

    Session &m_session;
    std::unique_ptr<Ui::DetailsPanel> m_ui;
    std::optional<Row> m_row;
    SeenTimes m_times;
    std::optional<InstanceState> m_sign;
    bool m_here = false; ///< whether the instance is still registered
};

} // namespace EtcdRegistry
