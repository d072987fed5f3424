// SPDX-License-Identifier: MIT
#include "docpage.h"

#include "files.h"
#include "paths.h"

#include <QDir>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QStringList capturesOf(const QString &text, const QString &pattern)
{
    QStringList captures;
    const QRegularExpression regex(pattern, QRegularExpression::MultilineOption);
    for (auto matches = regex.globalMatch(text); matches.hasNext();)
        captures += matches.next().captured(1);
    return captures;
}

QString sourceText(const QString &path)
{
    return QString::fromUtf8(bytesInFile(sourcePath(qPrintable(path))));
}

DocPage::DocPage(const QString &file)
    : path(file)
{
    QString language; // of the open fence
    const QStringList lines = sourceText(file).split(u'\n');
    for (const QString &line : lines) {
        if (const QString fence = line.trimmed(); fence.startsWith("```"_L1))
            language = !language.isEmpty() ? QString() : fence.size() > 3 ? fence.mid(3) : u"sh"_s;
        else if (!language.isEmpty())
            code[language] += line + u'\n';
        else if (line.startsWith("    "_L1))
            code[u"sh"_s] += line + u'\n';
        else
            prose += line + u'\n';
    }
}

QList<DocPage> DocPage::all()
{
    QList<DocPage> pages;
    for (const char *folder : {"", "docs/"}) {
        const QStringList files = QDir(sourcePath(folder)).entryList({u"*.md"_s});
        for (const QString &file : files)
            pages.emplace_back(QLatin1StringView(folder) + file);
    }
    return pages;
}

QList<QStringList> DocPage::rows(const QString &heading) const
{
    const QString section = prose.section(u"# %1\n"_s.arg(heading), 1, 1).section(u"\n#"_s, 0, 0);
    const QStringList lines = capturesOf(section, uR"(^\|( .*\|)\n(?!\|-))"_s);
    QList<QStringList> rows;
    for (const QString &line : lines)
        rows.append(capturesOf(line, uR"( *(.*?) *\|)"_s));
    return rows;
}

QStringList DocPage::names(const QString &heading) const
{
    QStringList names;
    const QList<QStringList> table = rows(heading);
    for (const QStringList &row : table)
        names += capturesOf(row.first(), u"`([^`]+)`"_s);
    return names;
}

QStringList DocPage::anchors() const
{
    static const QRegularExpression punctuation(uR"([^\w -])"_s);
    QStringList headings = capturesOf(prose, u"^#+ (.*)$"_s);
    for (QString &heading : headings)
        heading = heading.toLower().remove(punctuation).replace(u' ', u'-');
    return headings;
}

QStringList DocPage::codeSpans() const
{
    QStringList spans = capturesOf(prose, u"`([^`]+)`"_s);
    return spans.replaceInStrings(u"\n"_s, u" "_s);
}

} // namespace EtcdRegistry
