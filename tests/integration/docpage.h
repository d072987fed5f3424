// SPDX-License-Identifier: MIT
#pragma once

#include <QMap>
#include <QStringList>

namespace EtcdRegistry {

/// The first capture group of each match. ^ and $ match at line breaks.
QStringList capturesOf(const QString &text, const QString &pattern);
/// The text of a file in the checkout; empty if it cannot be read.
QString sourceText(const QString &path);

/// A Markdown page in the checkout. Parses only the syntax that the documentation uses.
struct DocPage
{
    explicit DocPage(const QString &file);
    static QList<DocPage> all();

    /// The rows of the tables directly under a heading, without their header rows.
    QList<QStringList> rows(const QString &heading) const;
    /// The code spans in the first column of rows().
    QStringList names(const QString &heading) const;
    QStringList anchors() const;
    QStringList codeSpans() const;

    QString path;  ///< relative to the checkout
    QString prose; ///< everything outside code blocks
    /// Code blocks, concatenated by language. Indented and unlabelled blocks count as "sh".
    QMap<QString, QString> code;
};

} // namespace EtcdRegistry
