// SPDX-License-Identifier: MIT
#pragma once

#include "model/document/textrange.h"

#include <QString>

namespace EtcdRegistry {

/// Where the values of a JSON text are. It accepts any text, so that it also works while the user
/// types. Positions are in UTF-16 units. A value; any thread.
class JsonOutline
{
public:
    /// The root, a field or an array element.
    struct Node
    {
        int parent = -1; ///< -1: it is the root
        int index = 0;   ///< among its siblings
        int children = 0;
        TextRange name;  ///< with its quotes; empty and at the value if there is none
        TextRange value; ///< empty: its bracket is never closed
    };

    JsonOutline() = default;
    explicit JsonOutline(QString text);

    // Results live as long as the outline; null: there is none.

    /// The innermost field or element at a cursor, or the first one of its line if the cursor is
    /// in the indentation. Never the root.
    const Node *fieldAt(int position) const;
    const Node *containerAt(int bracket) const; ///< the object or array that opens here

    QString pathOf(const Node &node) const; ///< dotted, as Json::valueAt() takes it
    QStringView valueOf(const Node &node) const;

private:
    qsizetype lastStartingBy(int position) const;

    QString m_text;
    std::vector<Node> m_nodes; ///< in the order of the text
};

} // namespace EtcdRegistry
