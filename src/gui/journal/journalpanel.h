// SPDX-License-Identifier: MIT
#pragma once

#include "base/secrets.h"
#include "base/workers.h"
#include "model/journal/journalmodel.h"

#include <QTimer>
#include <QWidget>

class QCheckBox;
class QLineEdit;
class QPushButton;
class QStackedLayout;
class QToolButton;

namespace EtcdRegistry {

class FieldMessage;
class NewButton;
class TableView;

/// Shows the entries of the journal, the newest first. While the user reads (has scrolled away,
/// selected an entry, or has the pointer over the entries), new ones do not move the others: a
/// button counts them, and leads to them.
class JournalPanel : public QWidget
{
    Q_OBJECT
public:
    /// The model must outlive the panel.
    explicit JournalPanel(JournalModel &model, QWidget *parent = nullptr);

    /// The controls that filter and export the journal. They belong in the corner of the tab bar,
    /// where they take no room from the entries.
    QWidget *tools() const { return m_tools; }
    TableView *table() const { return m_table; }
    void takeTools();  ///< shows them above the entries
    void showNewest(); ///< and follows new entries again
    /// Ignored during chosen(), so that the user can step through the entries of all services.
    void setScope(const Scope &scope);

    /// Writes the entries that pass the filter, in the format that the file's suffix names. Returns
    /// at once; the panel later says whether the file was written.
    void exportTo(const QString &path, Secrets secrets = Secrets::Masked);

Q_SIGNALS:
    /// The user chose an entry about this instance, which may have gone.
    void chosen(const QString &key, const QString &nameSpace, const QString &service,
                EtcdRegistry::RegistryId registry);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void setUpTools();
    void setUpTable();
    void applyFilter();
    void clearFilter();
    bool isReading() const;
    void rememberPlace();
    void restorePlace(const QList<JournalEntry> &added);
    void countNew(int count);
    void updatePage();
    void selectionChanged();
    void tellChosen(const QModelIndex &entry);
    void chooseFile();

    JournalModel &m_model;
    TableView *m_table;
    QStackedLayout *m_stack;
    FieldMessage *m_message;
    NewButton *m_newButton;
    QWidget *m_tools;
    QCheckBox *m_scoped;
    QToolButton *m_kinds;
    QLineEdit *m_text;
    QPushButton *m_export;
    QTimer m_filterTimer;
    Scope m_scope;
    QPersistentModelIndex m_top; ///< the first row, if it must stay at the top of the view
    bool m_isChoosing = false;
    QPersistentModelIndex m_chosen; ///< the entry that chosen() told of last
    bool m_toldByPress = false;     ///< whether the last mouse press led to chosen()
    int m_newCount = 0;
    bool m_atNewest = true; ///< the user has not scrolled away from the newest entry
    bool m_hovered = false;
    bool m_moving = false; ///< the panel itself moves the scroll bar
    Workers m_workers;
};

} // namespace EtcdRegistry
