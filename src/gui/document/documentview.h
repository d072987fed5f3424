// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "gui/document/documentedit.h"
#include "model/document/documentsource.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace EtcdRegistry {

class ElidedLabel;
class SearchBar;

/// Shows every document of the window: a value from etcd, or how it differs from an earlier one.
/// It has a search bar, a button for masked secrets, and the path of the cursor's field. Searching
/// and copying see only what is shown. A large value appears a moment later.
class DocumentView : public QWidget
{
    Q_OBJECT
public:
    explicit DocumentView(QWidget *parent = nullptr);

    /// Another document, from its top and with its secrets masked again. The search stays.
    void setDocument(const DocumentSource &source);
    /// Another version of the document that is shown. Position, folds and revealed secrets stay.
    void updateDocument(const DocumentSource &source,
                        DocumentEdit::Marks marks = DocumentEdit::Marks::ChangedLines);
    /// The same document in another format, from its top. Revealed secrets stay.
    void setPresentation(const DocumentSource &source);
    void setPlaceholder(const QString &text); ///< for an empty value
    void setStripped(bool isStripped);        ///< whether it says so; see Instance
    void fitToDocument(); ///< from now on it is a card that is no higher than its text

    /// Lets the user change this text instead, and marks where it differs from `original`. The
    /// document is shown again after stopEditing().
    void startEditing(const DocumentText &text, const QString &original);
    void stopEditing();

    DocumentEdit &edit() const { return *m_edit; }
    SearchBar &searchBar() const { return *m_search; }
    QString toPlainText() const { return m_edit->text().text(); }
    bool hidesSecrets() const;
    /// Copies `exact`, or while secrets are hidden `masked`, and says so at the button.
    void copy(QWidget &button, const QString &exact, const QString &masked) const;
    /// The same for a whole value. A binary one is hexadecimal digits, except for our own editor.
    void copyValue(QWidget &button, const QByteArray &exact, const QByteArray &masked) const;

Q_SIGNALS:
    void rendered(int hexParts);

protected:
    void showEvent(QShowEvent *event) override;

private:
    /// What has happened since the text was last rendered; a later one includes the earlier ones.
    enum class Change : quint8 { None, Presentation, Version, Document };

    void setUpPathLine();
    void request(Change change);
    void display(const RenderedDocument &document, Change change);
    const JsonOutline::Node *currentField() const;
    void showPath();
    void showMenu(QPoint position);
    void fitHeight();

    DocumentEdit *m_edit;
    SearchBar *m_search;
    QLabel *m_stripped;
    QPushButton *m_reveal;
    QWidget *m_pathLine;
    ElidedLabel *m_path = nullptr;
    QPushButton *m_copyValue = nullptr;
    QPushButton *m_copyPath = nullptr;
    DocumentSource m_source;
    QString m_placeholder;
    Change m_pending = Change::None;
    Change m_awaited = Change::None; ///< what the worker's result stands for; None: it is outdated
    bool m_isRendering = false;
    bool m_isFitted = false;
    Workers m_workers{1};
};

} // namespace EtcdRegistry
