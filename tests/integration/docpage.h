// SPDX-License-Identifier: MIT
#pragma once

#include "paths.h"

#include <QMap>
#include <QStringList>

namespace EtcdRegistry {

/// The first capture group of each match. ^ and $ match at line breaks.
QStringList capturesOf(const QString &text, const QString &pattern);
/// The text of a file in the checkout; empty if it cannot be read.
QString sourceText(const QString &path);

/// A Markdown page in the checkout, or in the installed documentation. Parses only the syntax that
/// the documentation uses.
struct DocPage
{
    explicit DocPage(const QString &file, const QString &folder = sourcePath(""));
    /// The pages directly in the folder, and all those below its "docs".
    static QList<DocPage> all(const QString &folder = sourcePath(""));

    /// The rows of the tables directly under a heading, without their header rows.
    QList<QStringList> rows(const QString &heading) const;
    /// The code spans in the first column of rows().
    QStringList names(const QString &heading) const;
    QStringList anchors() const;
    QStringList codeSpans() const;
    /// The targets of links and pictures, except web addresses: relative to root, with any #anchor.
    QStringList links() const;
    /// Each link whose file or heading does not exist, as "page: target".
    QStringList brokenLinks() const;

    QString root;  ///< the folder that has README.md
    QString path;  ///< relative to root
    QString prose; ///< everything outside code blocks
    /// Code blocks, concatenated by language. Indented and unlabelled blocks count as "sh".
    QMap<QString, QString> code;
};

} // namespace EtcdRegistry
