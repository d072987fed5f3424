// SPDX-License-Identifier: MIT
#pragma once

#include <QDialog>

#include <functional>

class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QScrollArea;

namespace EtcdRegistry {

class Actions;
class InstanceColumns;
template <typename T>
class Setting;
class Settings;

/// Shows the settings, which a search field narrows. Each change but the language applies at once.
class SettingsDialog : public QDialog
{
    Q_OBJECT
public:
    /// `actions`: the main window's, some of which are settings. `columns`: those of the table
    /// of instances; null: there is no connection.
    SettingsDialog(const Actions &actions, Settings &settings, InstanceColumns *columns,
                   QWidget *parent);

    QStringList names() const; ///< the labels of the settings
    void find(const QString &name);

Q_SIGNALS:
    void zoomed(); ///< everything has another size

private:
    struct Row
    {
        int section; ///< index of the row with its title
        QString words;
        QString name = {}; ///< of the setting, if the row has its field
    };

    void addAppearance(const Actions &actions);
    void addColumns(InstanceColumns *columns);
    void addTimes();
    void addLeases();
    void addJournal();
    void addJournalLimits();
    /// Sets a limit if `loss` is empty, or the user agrees to it. Then calls `show` either way.
    void setLimit(Setting<int> &setting, int value, const QStringList &loss,
                  const std::function<void()> &show);
    void addQuestions();
    void addKeyboard(const Actions &actions);
    void addSection(const QString &title);
    void addRow(const QString &label, QWidget *field, const QString &help = {});
    /// A field for a setting that has one of these values.
    template <typename T>
    QComboBox *choice(Setting<T> &setting, const QList<std::pair<QString, T>> &values,
                      const std::function<void()> &apply);
    void addSwitch(const QString &text, Setting<bool> &setting, const std::function<void()> &apply,
                   const QString &help = {});
    void chooseFolder();
    void fit();
    void search(const QString &text);

    Settings &m_settings;
    QLineEdit *m_search;
    QScrollArea *m_scrolled;
    QFormLayout *m_form;
    QLineEdit *m_folder; ///< of the journal
    QLabel *m_nothing;
    QList<Row> m_rows; ///< of the form
    int m_section = 0; ///< the last one that was added
};

} // namespace EtcdRegistry
