// SPDX-License-Identifier: MIT
#pragma once

#include "model/facts/instancefacts.h"

#include <QSet>
#include <QWidget>

#include <memory>

class QPushButton;

namespace EtcdRegistry {

class ComparisonView;
class DocumentView;
class LinkButton;
class Session;

namespace Ui {
class DetailsPanel;
}

/// Shows one instance, its document first, or how several differ, and keeps that up to date: beside
/// the table, and in the Inspect dialog. When the instance goes, the panel says so, and keeps
/// showing it until another one is set. The session must outlive it.
class DetailsPanel : public QWidget
{
    Q_OBJECT
public:
    explicit DetailsPanel(Session &session, QWidget *parent = nullptr);
    ~DetailsPanel() override;

    const std::optional<Row> &row() const { return m_row; }
    /// No value: nothing is selected. It may be a paused registration of ours that has expired.
    void setRow(const std::optional<Row> &row);
    Rows rows() const;
    void setRows(const Rows &rows); ///< setRow() for one or none, else their comparison
    void drop();                    ///< the instance is no longer selected; one that has gone stays
    /// Shows an instance that has gone, and of which nothing is known but its names.
    void setGone(const Instance &instance);
    void setKey(const QString &key); ///< shows only this plain line, and the document to edit
    /// Shows the instance at its other address as soon as it is registered there. Does nothing
    /// unless the panel has shown it before, or `isNew`.
    void followMove(const Instance &instance, bool isNew = false);
    QString subject() const; ///< "orders 10.0.0.5:8080" or "5 instances"; empty: no instance

    /// In a window it can't be closed, and has that window's button for editRequested(). `review`
    /// takes the place of the facts while the document is edited.
    void useInWindow(QWidget &review, QPushButton &editButton);
    void setEditing(bool isEditing);
    void listenForSearch(QWidget *area); ///< see SearchBar::listenTo()
    DocumentView &document() const;

Q_SIGNALS:
    void emptyChanged(bool isEmpty);
    void subjectChanged();
    void closeRequested();
    void highlightRequested(const EtcdRegistry::Rows &rows); ///< in the table
    void editRequested(const EtcdRegistry::Instance &instance);
    void keyRequested(EtcdRegistry::Api api, const QString &key);
    void leaseRequested(qint64 id);

protected:
    void focusInEvent(QFocusEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    void setUpLinks();
    void refresh();
    bool assign(const std::optional<Row> &row);
    void findSimilarTexts(const Instance &instance);
    void showState();
    void showFacts();
    void showComparison();
    void showSign(std::optional<InstanceState> sign);
    void showParts();

    Session &m_session;
    std::unique_ptr<Ui::DetailsPanel> m_ui;
    ComparisonView *m_comparison;
    QWidget *m_review = nullptr;
    QPushButton *m_editButton = nullptr;
    LinkButton *m_keyLink = nullptr;
    LinkButton *m_leaseLink = nullptr;
    std::optional<Row> m_row;
    std::optional<Instance> m_movedTo;
    QSet<InstanceId> m_movedFrom;
    SeenTimes m_times;
    std::optional<InstanceState> m_sign;
    bool m_isEmpty = true;
    bool m_isEditing = false;
    bool m_here = false;      ///< whether the instance is still registered
    bool m_canResume = false; ///< it has expired while its heartbeat was paused
};

} // namespace EtcdRegistry
