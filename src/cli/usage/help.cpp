// SPDX-License-Identifier: MIT
#include "cli/usage/help.h"

#include "process/terminal.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

struct HelpText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Help)
};

constexpr qsizetype width = 79;

bool isWide(QChar character)
{
    return characterColumns(character.unicode()) == 2;
}

/// The length of what must stay on one line. Text in wide characters has no spaces, and may break
/// anywhere except inside of a Latin word, before closing punctuation and after opening brackets.
qsizetype unbreakableLength(QStringView word)
{
    for (qsizetype i = 1; i < word.size(); ++i) {
        const QChar before = word[i - 1], after = word[i];
        if ((isWide(before) || isWide(after)) && !u"，。、；：？！）”"_s.contains(after)
            && !u"（“"_s.contains(before))
            return i;
    }
    return word.size();
}

/// The text broken into lines, each with this margin but the first, which goes on at `column`.
QString wrapped(const QString &text, qsizetype margin, qsizetype column)
{
    QString result;
    for (const QString &paragraph : text.split(u'\n')) {
        if (!result.isEmpty()) {
            result += u'\n' + QString(margin, u' ');
            column = margin;
        }
        for (const QString &word : paragraph.split(u' ')) {
            qsizetype spaces = column > margin ? 1 : 0;
            for (QStringView rest = word; !rest.isEmpty(); spaces = 0) {
                const QStringView piece = rest.first(unbreakableLength(rest));
                const qsizetype columns = piece.size() + std::ranges::count_if(piece, isWide);
                if (column > margin && column + spaces + columns > width) {
                    result += u'\n' + QString(margin, u' ');
                    column = margin;
                    spaces = 0;
                }
                result += QString(spaces, u' ') + piece.toString();
                column += spaces + columns;
                rest = rest.sliced(piece.size());
            }
        }
    }
    return result;
}

/// A term and what it means, which begins below it where the term is too long.
QString line(const QString &term, const QString &meaning, qsizetype margin)
{
    const QString begin = u"  "_s + term;
    if (begin.size() + 2 > margin)
        return begin + u'\n' + QString(margin, u' ') + wrapped(meaning, margin, margin) + u'\n';
    return begin.leftJustified(margin) + wrapped(meaning, margin, margin) + u'\n';
}

QString term(const OptionInfo &option)
{
    const QString letter = option.letter.isEmpty() ? u"    "_s : u"-%1, "_s.arg(option.letter);
    return letter + u"--"_s + option.name
           + (option.value.isEmpty() ? QString() : u' ' + option.value);
}

QString optionLines(const QList<OptionInfo> &options)
{
    QString result;
    for (const OptionInfo &option : options)
        result += line(term(option), option.text, 27);
    return result;
}

QString definitionLines(const QList<Definition> &definitions, qsizetype margin)
{
    QString result;
    for (const Definition &each : definitions)
        result += line(each.term, each.text, margin);
    return result;
}

} // namespace

QString helpText(const CommandInfo *command)
{
    if (command) {
        const QString text =
            HelpText::tr("Usage: %1").arg(u"etcd-registry [options] "_s + command->name)
            + (command->arguments.isEmpty() ? QString() : u' ' + command->arguments) + u"\n\n"_s
            + wrapped(command->description(), 0, 0) + u'\n';
        return text + u'\n' + HelpText::tr("Options:") + u'\n' + optionLines(optionsOf(command));
    }
    QString text = HelpText::tr("Examples:")
                   + u"\n  etcd-registry -e 10.0.0.1:2379 status"
                     "\n  etcd-registry -e 10.0.0.1:2379 join orders --port 8080"
                     "\n  etcd-registry -e 10.0.0.1:2379 lookup orders\n\n"_s
                   + HelpText::tr("Usage: etcd-registry [options] COMMAND ...") + u"\n\n"_s
                   + wrapped(HelpText::tr("Register, discover and monitor services in etcd."), 0, 0)
                   + u"\n\n"_s + HelpText::tr("Commands:") + u'\n';
    for (const CommandInfo &each : commandTable())
        text += line(each.name,
                     each.alias.isEmpty()
                         ? each.summary
                         : HelpText::tr("%1 (alias: %2)").arg(each.summary, each.alias),
                     14);
    text += u'\n' + HelpText::tr("Service names:") + u"\n  [LAYOUT/][NAMESPACE/]NAME\n  "_s
            + wrapped(HelpText::tr("A plain name such as orders means the service in the "
                                   "connection's namespace, below its layout's usual prefix. For "
                                   "another, write a path such as native/staging/orders. "
                                   "join takes NAME literally."),
                      2, 2)
            + u'\n';
    text += u'\n'
            + HelpText::tr("Global options (for command options, see etcd-registry help COMMAND):")
            + u'\n' + optionLines(optionsOf(nullptr)) + u'\n' + HelpText::tr("Connection string:")
            + u"\n  "_s + connectionSyntax + u"\n  "_s + wrapped(connectionDescription(), 2, 2)
            + u"\n\n"_s + HelpText::tr("Connection options:") + u'\n'
            + definitionLines(connectionOptionTable(), 27) + u'\n' + HelpText::tr("Exit status:")
            + u'\n' + definitionLines(exitStatusTable(), 7);
    return text;
}

} // namespace EtcdRegistry::Cli
