// SPDX-License-Identifier: MIT
#pragma once

#include "base/secrets.h"

#include <QStringList>

namespace EtcdRegistry::Cli {

/// A table for standard output: rows of texts below a header. Characters in them that are not plain
/// (see plaintext.h) are replaced.
class Table
{
public:
    static constexpr int uncut = -2; ///< for `wide`: the terminal wraps long rows instead

    /// `wide`: the column that tells rows apart, such as URLs, stays twice as wide as others.
    explicit Table(const QStringList &header, int wide = -1, Secrets secrets = Secrets::Masked)
        : m_rows{header}
        , m_wide(wide)
        , m_secrets(secrets)
    {}

    void add(const QStringList &row);

    /// The table as text. If standard output is a terminal, the widest columns are cut to fit it.
    QByteArray text(bool color) const;

private:
    QList<qsizetype> widths() const;

    QList<QStringList> m_rows;
    int m_wide;
    Secrets m_secrets;
};

/// How many columns of a terminal the text takes.
qsizetype columnsOf(const QString &text);

/// The text in exactly that many columns: blanks are added, or an ellipsis stands for its middle,
/// as the names of hosts often differ at their ends only. The time that this takes depends on what
/// is shown, not on the length of the text.
QString fitted(const QString &text, qsizetype columns);

} // namespace EtcdRegistry::Cli
