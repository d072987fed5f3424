// SPDX-License-Identifier: MIT
#include "docpage.h"

#include "files.h"

#include <QDir>
#include <QDirIterator>
#include <QRegularExpression>
#include <QUrl>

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

DocPage::DocPage(const QString &file, const QString &folder)
    : root(folder)
    , path(file)
{
    QString language; // of the open fence
    const QStringList lines =
        QString::fromUtf8(bytesInFile(QDir(root).filePath(file))).split(u'\n');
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

QList<DocPage> DocPage::all(const QString &folder)
{
    const QDir top(folder);
    const QStringList markdown{u"*.md"_s};
    QStringList files = top.entryList(markdown);
    QDirIterator manual(top.filePath(u"docs"_s), markdown, QDir::Files,
                        QDirIterator::Subdirectories);
    while (manual.hasNext())
        files += top.relativeFilePath(manual.next());
    files.sort();
    QList<DocPage> pages;
    for (const QString &file : std::as_const(files))
        pages.emplace_back(file, folder);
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

QStringList DocPage::links() const
{
    const QUrl base(u'/' + path);
    QStringList targets = capturesOf(prose, u"\\]\\((?!https?:)([^)]+)\\)"_s);
    for (QString &target : targets)
        target = base.resolved(QUrl(target)).toString().mid(1);
    return targets;
}

QStringList DocPage::brokenLinks() const
{
    QStringList broken;
    for (const auto targets = links(); const QString &target : targets) {
        const QString file = target.section(u'#', 0, 0);
        const QString anchor = target.section(u'#', 1);
        if (!QDir(root).exists(file)
            || (!anchor.isEmpty() && !DocPage(file, root).anchors().contains(anchor)))
            broken += path + ": "_L1 + target;
    }
    return broken;
}

} // namespace EtcdRegistry
