// SPDX-License-Identifier: MIT
#include "cli/usage/unknowncommand.h"

#include "base/connectionoptions.h"
#include "cli/options/selection.h"
#include "cli/usage/commandtable.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

struct UnknownCommandText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandLine)
};

bool resembles(const QString &word, const QString &name)
{
    return isTypoOf(word, name) || (word.size() > 2 && name.startsWith(word));
}

QString suggestedCommand(const QString &word)
{
    static const QHash<QString, QString> synonyms{
        {u"add"_s, u"register"_s},
        {u"check"_s, u"doctor"_s},
        {u"del"_s, u"deregister"_s},
        {u"delete"_s, u"deregister"_s},
        {u"endpoint"_s, u"members"_s},
        {u"find"_s, u"lookup"_s},
        {u"get"_s, u"lookup"_s},
        {u"health"_s, u"status"_s},
        {u"ls"_s, u"list"_s},
        {u"nodes"_s, u"members"_s},
        {u"put"_s, u"register"_s},
        {u"remove"_s, u"deregister"_s},
        {u"resolve"_s, u"lookup"_s},
        {u"rm"_s, u"deregister"_s},
        {u"services"_s, u"list"_s},
        {u"set"_s, u"register"_s},
        {u"unregister"_s, u"deregister"_s},
        {u"version"_s, u"--version"_s},
    };
    if (synonyms.contains(word))
        return synonyms.value(word);
    for (const CommandInfo &command : commandTable()) {
        const QStringList names = command.names();
        for (const QString &name : names) {
            if (resembles(word, name))
                return name;
        }
    }
    return {};
}

} // namespace

QString unknownCommandText(const QString &word)
{
    if (word.contains(u':'))
        return UnknownCommandText::tr("Expected a command. Pass a connection string with --etcd.");
    const QString suggestion = suggestedCommand(word.toLower());
    return suggestion.isEmpty()
               ? UnknownCommandText::tr("Unknown command \"%1\".").arg(word)
               : UnknownCommandText::tr("Unknown command \"%1\". Did you mean \"%2\"?")
                     .arg(word, suggestion);
}

QString unknownOptionAdvice(const QString &option, const CommandInfo *command)
{
    const QStringList etcdctlFlags{u"endpoints"_s, u"cacert"_s, u"cert"_s,
                                   u"key"_s,       u"user"_s,   u"password"_s};
    if (etcdctlFlags.contains(option))
        return UnknownCommandText::tr(
            "Pass etcdctl's flags as one argument: -e '--endpoints=HOSTS --cacert=FILE'.");
    for (const QList<ConnectionOption> all = connectionOptions(); const auto &each : all) {
        if (each.name == option)
            return UnknownCommandText::tr("Put it in the connection string, as in HOST:PORT?%1=%2.")
                .arg(each.name, each.value);
    }
    for (const QList<OptionInfo> all = optionsOf(command); const OptionInfo &each : all) {
        if (option.size() > 1 && resembles(option, each.name))
            return UnknownCommandText::tr("Did you mean --%1?").arg(each.name);
    }
    return {};
}

} // namespace EtcdRegistry::Cli
