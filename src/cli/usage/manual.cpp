// SPDX-License-Identifier: MIT
#include "cli/usage/help.h"

#include "base/version.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

struct ManualText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Manual)
};

/// A line of text for troff, in which a minus is written \-, and which must not begin with a dot or
/// an apostrophe.
QString escaped(const QString &text)
{
    QString result = text;
    result.replace(u'\\', u"\\e"_s).replace(u'-', u"\\-"_s);
    return result.startsWith(u'.') || result.startsWith(u'\'') ? u"\\&"_s + result : result;
}

QString paragraphs(const QString &text)
{
    QStringList result;
    for (const QString &paragraph : text.split(u'\n'))
        result += escaped(paragraph);
    return result.join(u"\n.PP\n"_s) + u'\n';
}

QString optionList(const QList<OptionInfo> &options)
{
    QString result;
    for (const OptionInfo &option : options) {
        QString term = u"\\fB\\-\\-"_s + escaped(option.name) + u"\\fR"_s;
        if (!option.letter.isEmpty())
            term = u"\\fB\\-"_s + option.letter + u"\\fR, "_s + term;
        if (!option.value.isEmpty())
            term += u" \\fI"_s + escaped(option.value) + u"\\fR"_s;
        result += u".TP\n"_s + term + u'\n' + escaped(option.text) + u'\n';
    }
    return result;
}

QString definitionList(const QList<Definition> &definitions)
{
    QString result;
    for (const Definition &each : definitions)
        result += u".TP\n\\fB%1\\fR\n%2\n"_s.arg(escaped(each.term), escaped(each.text));
    return result;
}

} // namespace

QString manualPage()
{
    QString text =
        u".\\\" SPDX-License-Identifier: MIT\n"
        ".TH ETCD-REGISTRY 1 \"\" \"etcd-registry-browser %1\" "
        "\"User Commands\"\n.SH NAME\netcd-registry \\- "_s.arg(QLatin1StringView(productVersion))
        + ManualText::tr("register, discover and monitor services in etcd")
        + u"\n.SH SYNOPSIS\n.B etcd-registry\n.RI [ OPTIONS ]\n.I COMMAND\n.RI [ ARGUMENTS ]\n"
          ".SH DESCRIPTION\n"_s
        + paragraphs(ManualText::tr(
            "A registry is a set of etcd keys in which service instances publish their addresses. "
            "Each instance keeps its key alive with heartbeats; the key expires when they stop. "
            "The native layout is that of the npm package etcd-registry 2.1.1. Use --layout for "
            "the registries of other frameworks."))
        + u".SH COMMANDS\n"_s;
    for (const CommandInfo &command : commandTable()) {
        text += u".SS "_s + escaped(command.name) + u' ' + escaped(command.arguments) + u'\n'
                + paragraphs(command.description());
        text += optionList(ownOptions(command));
    }
    return text + u".SH GLOBAL OPTIONS\n"_s + optionList(optionsOf(nullptr))
           + u".SH CONNECTION STRING\n.nf\n"_s + escaped(connectionSyntax) + u"\n.fi\n.PP\n"_s
           + paragraphs(connectionDescription()) + definitionList(connectionOptionTable())
           + u".SH ENVIRONMENT\n"_s + definitionList(environmentTable()) + u".SH EXIT STATUS\n"_s
           + definitionList(exitStatusTable()) + u".SH EXAMPLES\n.nf\n"_s
           + escaped(
               u"etcd-registry -e 10.0.0.1:2379,10.0.0.2:2379/shop list\n"
               "etcd-registry -e 10.0.0.1:2379/shop join orders -- node server.js\n"
               "etcd-registry -e 10.0.0.1:2379/shop join orders --port 8080 --field version=2.1\n"
               "etcd-registry -e 10.0.0.1:2379/shop watch orders --until joined --for 30s\n"
               "etcd-registry -e 10.0.0.1:2379/shop apply scenario.json --dry-run\n"
               "etcd-registry -e \"https://10.0.0.1:2379/shop?ca=ca.pem\" lookup orders --json\n"_s)
           + u".fi\n.SH SEE ALSO\n.BR etcd-registry-browser (1),\n.BR etcd (1)\n"_s;
}

} // namespace EtcdRegistry::Cli
