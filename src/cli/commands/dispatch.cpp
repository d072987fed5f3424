// SPDX-License-Identifier: MIT
#include "cli/commands/dispatch.h"

#include "cli/commands/applycommand.h"
#include "cli/commands/diffcommand.h"
#include "cli/commands/doctorcommand.h"
#include "cli/commands/editcommand.h"
#include "cli/commands/expectcommand.h"
#include "cli/commands/exportatcommand.h"
#include "cli/commands/historycommands.h"
#include "cli/commands/importservices.h"
#include "cli/commands/instancecommands.h"
#include "cli/commands/joincommand.h"
#include "cli/commands/layoutcommands.h"
#include "cli/commands/memberscommand.h"
#include "cli/commands/probecommand.h"
#include "cli/commands/profilelist.h"
#include "cli/commands/runcommand.h"
#include "cli/commands/statuscommand.h"
#include "cli/commands/transfercommands.h"
#include "cli/commands/waitcommand.h"
#include "cli/commands/watchcommand.h"
#include "model/session/settings.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

static std::variant<Options, Message> withImported(Options options)
{
    const QString file = options.arguments[0];
    const Result<ImportedServices> imported = importedServices(
        std::exchange(options.importText, {}), options.importPreset, options.connection);
    if (!imported)
        return usageError(file + u": "_s + imported.error().message(), options.command);
    if (imported->services.isEmpty()) {
        Message message =
            usageError(Command::tr("%1 contains no instances.").arg(file), options.command);
        message.warnings = imported->warnings;
        return message;
    }
    options.services = imported->services;
    options.warnings += imported->warnings;
    return options;
}

std::variant<Options, Message> prepareCommand(const QStringList &arguments)
{
    std::variant<Options, Message> parsed = parseCommandLine(arguments);
    auto *options = std::get_if<Options>(&parsed);
    if (!options)
        return parsed;
    if (options->command == "profiles"_L1)
        return listProfiles(*options);
    if (options->command == "layouts"_L1)
        return listLayouts(*options);
    if (options->detectsRegistries() || !options->moment.isNull() || options->coversAll()
        || options->command == "doctor"_L1 || options->command == "diff"_L1)
        options->warnings += Settings().problems();
    if (options->command == "import"_L1)
        return withImported(std::move(*options));
    return parsed;
}

template <typename T>
static std::unique_ptr<Command> makeAs(const Options &options)
{
    return std::make_unique<T>(options);
}

std::unique_ptr<Command> makeCommand(const Options &options)
{
    static const QHash<QString, std::unique_ptr<Command> (*)(const Options &)> makers{
        {u"apply"_s, makeAs<ApplyCommand>},     {u"copy-as"_s, makeAs<CopyAsCommand>},
        {u"detect"_s, makeAs<DetectCommand>},   {u"doctor"_s, makeAs<DoctorCommand>},
        {u"export"_s, makeAs<ExportCommand>},   {u"import"_s, makeAs<JoinCommand>},
        {u"join"_s, makeAs<JoinCommand>},       {u"leave"_s, makeAs<LeaveCommand>},
        {u"list"_s, makeAs<ListCommand>},       {u"lookup"_s, makeAs<LookupCommand>},
        {u"members"_s, makeAs<MembersCommand>}, {u"watch"_s, makeAs<WatchCommand>},
        {u"status"_s, makeAs<StatusCommand>},   {u"edit"_s, makeAs<EditCommand>},
        {u"weight"_s, makeAs<EditCommand>},     {u"drain"_s, makeAs<EditCommand>},
        {u"undrain"_s, makeAs<EditCommand>},    {u"probe"_s, makeAs<ProbeCommand>},
        {u"history"_s, makeAs<HistoryCommand>}, {u"diff"_s, makeAs<DiffCommand>},
        {u"dismiss"_s, makeAs<ExpectCommand>},  {u"expect"_s, makeAs<ExpectCommand>},
        {u"wait"_s, makeAs<WaitCommand>},
    };
    if (options.command == "list"_L1 && !options.moment.isNull())
        return makeAs<ListAtCommand>(options);
    if (options.command == "export"_L1 && !options.moment.isNull())
        return makeAs<ExportAtCommand>(options);
    if (!options.program.isEmpty())
        return makeAs<RunCommand>(options);
    if (options.writeOnly)
        return makeAs<WriteCommand>(options);
    return makers[options.command](options);
}

} // namespace EtcdRegistry::Cli
