// SPDX-License-Identifier: MIT
#include "cli/commands/layoutcommands.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "layout/claims.h"
#include "layout/layouts.h"
#include "model/keys/keysample.h"
#include "model/keys/layoutdraft.h"

#include <QFile>
#include <QLocale>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

Message listLayouts(const Options &options)
{
    ResultTable table(options, {u"LAYOUT"_s, u"OF"_s, u"API"_s, u"ROOT"_s, u"CAN"_s});

    const auto add = [&](const QString &name, const QString &title, const QString &api,
                         const QString &root, bool isWritable) {
        table.add(name, {name, title, api, root, isWritable ? u"read, join, leave"_s : u"read"_s},
                  [&] {
                      return Json::object({{u"layout"_s, Json::quoted(name)},
                                           {u"title"_s, Json::quoted(title)},
                                           {u"api"_s, Json::quoted(api)},
                                           {u"root"_s, Json::quoted(root)},
                                           {u"writable"_s, isWritable ? "true" : "false"}});
                  });
    };
    add(u"native"_s, u"etcd-registry"_s, u"v2, v3"_s, u"services"_s, true);
    for (const LayoutDescription &each : describedLayouts()) {
        add(each.name, each.title,
            !each.api              ? u"v2, v3"_s
            : *each.api == Api::V2 ? u"v2"_s
                                   : u"v3"_s,
            each.root, !each.written.isEmpty());
    }
    return {Done, QString::fromUtf8(table.text()), layoutFileErrors()};
}

CommandFactory DetectCommand::parse(CommandLine &line)
{
    line.options.warnings += layoutFileErrors();
    return factoryOf<DetectCommand>(
        Request{line.isSet(u"print"_s), line.value(u"save"_s), line.isSet(u"writable"_s)});
}

DetectCommand::DetectCommand(const Options &options, Request request)
    : Command(options)
    , m_layout(std::move(request))
{}

void DetectCommand::start()
{
    const bool makesLayout = m_layout.prints || !m_layout.savedName.isEmpty();
    const QString prefix = m_options.arguments.value(0);
    if (!makesLayout && (!prefix.isEmpty() || m_layout.isWritable))
        return fail({.code = Error::Code::InvalidArgument,
                     .detail = tr("PREFIX and --writable need --print or --save.")});
    if (!prefix.isEmpty()) {
        QList<Keyspace *> stores{&m_v3, &m_v2};
        stores.removeIf([api = m_options.connection.api](const Keyspace *each) {
            return api && api != each->api();
        });
        sampleKeys(stores, prefix, &m_request)
            | then(this, [this, prefix](const Result<KeySample> &sample) {
                  if (sample)
                      describe(sample->entries.first(), sample->api, sample->inferred);
                  else if (programOf(prefix).isEmpty())
                      fail(sample.error());
                  else // only detection finds the leases there that etcd 3.7 does not list
                      detect(&DetectCommand::describeInferred);
              });
        return;
    }
    detect(makesLayout ? &DetectCommand::describeInferred : &DetectCommand::tell);
}

void DetectCommand::detect(void (DetectCommand::*report)(const Detection::Found &))
{
    auto *detection = new Detection(m_options.connection, this);
    connect(detection, &Detection::failed, this, &DetectCommand::fail);
    connect(detection, &Detection::found, this, report);
    detection->start();
}

void DetectCommand::describeInferred(const Detection::Found &found)
{
    QList<FoundRegistry> inferred = found.registries;
    const QString prefix = m_options.arguments.value(0);
    inferred.removeIf([&](const FoundRegistry &each) {
        return !isInferred(each.id()) || !each.sample.key.startsWith(prefix);
    });
    if (inferred.isEmpty() && !prefix.isEmpty())
        return fail(noSampleError(prefix));
    if (inferred.size() == 1)
        return describe(inferred.constFirst().sample, inferred.constFirst().api,
                        inferred.constFirst().id());
    for (const FoundRegistry &each : std::as_const(inferred))
        complain(each.toString());
    fail({.code = Error::Code::InvalidArgument,
          .detail = tr("%1 registries are inferred. Give the PREFIX of the keys to describe.")
                        .arg(inferred.size())});
}

void DetectCommand::describe(const Entry &sample, Api api, RegistryId inferred)
{
    LayoutDraft draft = LayoutDraft::guess(sample, api, inferred);
    const bool saves = !m_layout.savedName.isEmpty();
    if (const std::optional<Claim> claim = saves ? bestClaim(sample, api) : std::nullopt;
        claim && claim->about && !claim->about->isBuiltIn && !m_options.yes
        && claim->about->name != m_layout.savedName)
        return fail({.code = Error::Code::InvalidArgument,
                     .detail = tr("The layout %1 already reads %2. Give a longer PREFIX for other "
                                  "keys, or add --yes to save a second layout.")
                                   .arg(claim->about->name, plainLine(sample.key))});
    draft.name = saves ? m_layout.savedName : draft.name;
    draft.isWritable = m_layout.isWritable;
    const Result<QByteArray> file = draft.file();
    if (!file)
        return fail(file.error());
    if (saves && !m_options.yes && QFile::exists(draft.path()))
        return fail({.code = Error::Code::InvalidArgument,
                     .detail = tr("%1 exists. Add --yes to replace it.").arg(draft.path())});
    if (saves) {
        if (const Result<RegistryId> saved = draft.save(); !saved)
            return fail(saved.error());
        const Instance example = draft.preview({sample}).value(0);
        complain(tr("Saved %1. It reads %2 as %3 at %4. Select it with --layout %5.")
                     .arg(draft.path(), sample.key, example.service, example.url, draft.name));
    }
    finishWith(m_layout.prints ? plainJson(*file) : QByteArray());
}

void DetectCommand::tell(const Detection::Found &found)
{
    using Output = Options::Output;
    ResultTable table(m_options, {u"LAYOUT"_s, u"ROOT"_s, u"API"_s, u"SERVICES"_s, u"INSTANCES"_s});
    QString lines;
    for (const FoundRegistry &each : found.registries) {
        const QString api = each.api == Api::V2 ? u"v2"_s : u"v3"_s;
        table.add(each.layout,
                  {each.layout, each.root, api, QString::number(each.services),
                   QString::number(each.instances)},
                  [&] {
                      return Json::object(
                          {{u"layout"_s, Json::quoted(each.layout)},
                           {u"root"_s, Json::quoted(each.root)},
                           {u"api"_s, Json::quoted(api)},
                           {u"services"_s, QByteArray::number(each.services)},
                           {u"instances"_s, QByteArray::number(each.instances)},
                           {u"keys"_s, QByteArray::number(each.keys)},
                           {u"confidence"_s, QByteArray::number(each.confidence)},
                           {u"inferred"_s, isInferred(each.id()) ? "true" : "false"}});
                  });
        lines += plainLine(each.toString()) + u'\n';
    }
    if (std::ranges::any_of(found.registries, isInferred, &FoundRegistry::id))
        complain(tr("An inferred registry is read-only until you save its layout with detect "
                    "--save NAME --writable."));
    if (const QString text = found.unrecognisedText(); !text.isEmpty())
        complain(text);
    if (found.isPartial)
        complain(tr("Only keys that this user may read were searched."));
    if (found.hasMore)
        complain(tr("Not all keys were searched: the keyspace is too large."));
    if (m_options.isJson())
        return finishWith(table.text());
    for (const auto &[name, keys] : found.others)
        lines +=
            (keys == 1
                 ? tr("%1: 1 key, not a service registry").arg(name)
                 : tr("%1: %2 keys, not a service registry").arg(name, QLocale().toString(keys)))
            + u'\n';
    if (lines.isEmpty()) {
        complain(tr("No registry was found on %1.").arg(m_options.connection.toString()));
        return finish(NothingFound);
    }
    finishWith(m_options.output == Output::Default ? lines.toUtf8() : table.text());
}

} // namespace EtcdRegistry::Cli
