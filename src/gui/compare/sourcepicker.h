// SPDX-License-Identifier: MIT
#pragma once

#include "model/compare/sources.h"
#include "model/history/store/moment.h"

#include <QPointer>
#include <QWidget>

class QComboBox;
class QLineEdit;
class QPushButton;

namespace EtcdRegistry {

class FieldMessage;

/// A cluster that is open in a tab.
struct CompareTab
{
    QString name;
    QPointer<Session> session;
};

/// Lets the user choose one side of a comparison, and shows why that side can't be read.
class SourcePicker : public QWidget
{
    Q_OBJECT
public:
    enum class Kind { File, Live, Past };
    struct Choice
    {
        Kind kind = Kind::File;
        CompareTab tab{}; ///< unless it is a file
        QString text{};   ///< the path of a file, or a moment as it is typed
        CompareScope scope{};
        Moment moment{}; ///< what `text` stands for, more exactly; null: parse `text`
    };

    SourcePicker(const QString &letter, QWidget *parent);

    /// Returns false if the chosen tab is not among them; no source is chosen then.
    bool setTabs(const QList<CompareTab> &tabs);
    const Choice &choice() const { return m_choice; }
    void setChoice(const Choice &choice); ///< does not emit changed()
    QWidget *firstField() const;

    CompareSource source() const;                   ///< null: the choice is not complete
    void showRead(const Result<CompareSide> &side); ///< its error, or the scopes that it offers

Q_SIGNALS:
    void changed();

private:
    void showChoice();
    void showScopes();
    void chooseSource(int index);
    void chooseText(const QString &text);
    void browse();

    QList<CompareTab> m_tabs;
    Choice m_choice;
    QList<Choice> m_sources;      ///< the items of m_source
    QList<CompareScope> m_scopes; ///< the items of m_scope
    QComboBox *m_source;
    QLineEdit *m_text;
    QPushButton *m_browse;
    QComboBox *m_scope;
    FieldMessage *m_message;
};

} // namespace EtcdRegistry
