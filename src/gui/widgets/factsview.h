// SPDX-License-Identifier: MIT
#pragma once

#include "model/facts/instancefacts.h"

#include <QTextEdit>

class QTextTable;

namespace EtcdRegistry {

/// Shows facts as a table of two columns, a dim label and its text. Texts wrap, even within a word,
/// so that a whole key can be read. Read-only; a selection stays while other facts change.
class FactsView : public QTextEdit
{
    Q_OBJECT
public:
    explicit FactsView(QWidget *parent = nullptr);

    void setFacts(const QList<Fact> &facts);
    /// The height that the view needs to show a text document of this size without scrolling.
    int heightFor(const QSizeF &document) const;

protected:
    void changeEvent(QEvent *event) override;

private:
    int labelWidth() const;
    void build();

    QList<Fact> m_facts;
    QTextTable *m_table = nullptr; ///< in the text document; null: no facts
    QFont m_builtFont;
    bool m_isBuiltDark = false;
};

} // namespace EtcdRegistry
