// SPDX-License-Identifier: MIT
#include "cli/commands/layoutcommands.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "cli/options/selection.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "layout/claims.h"
#include "layout/layouts.h"
#include "model/facts/detectionnotes.h"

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
    return factoryOf<DetectCommand>(Request{
        line.isSet(u"print"_s), line.value(u"save"_s), line.isSet(u"writable"_s),
        line.value(u"service-from"_s), line.value(u"host-from"_s), line.value(u"port-from"_s),
        line.value(u"split-at"_s), line.parser.values(u"noise"_s)});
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
    if (prefix.isEmpty() && m_layout.hasCorrections())
        return fail(
            {.code = Error::Code::InvalidArgument,
             .detail =
                 tr("To correct a layout, give the PREFIX of its keys, and --print or --save.")});
    if (!prefix.isEmpty()) {
        QList<Keyspace *> stores{&m_v3, &m_v2};
        stores.removeIf([api = m_options.connection.api](const Keyspace *each) {
            return api && api != each->api();
        });
        sampleKeys(stores, prefix, &m_request)
            | then(this, [this, prefix](const Result<KeySample> &sample) {
                  if (sample)
                      describe(*sample);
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
    if (inferred.size() == 1) {
        const FoundRegistry &only = inferred.constFirst();
        Keyspace *const store = only.api == Api::V2 ? static_cast<Keyspace *>(&m_v2) : &m_v3;
        sampleKeys({store}, layoutOf(only.id()).prefix({}), &m_request)
            | then(this, [this, only](const Result<KeySample> &siblings) {
                  describe({only.api,
                            QList{only.sample} + (siblings ? siblings->entries : QList<Entry>()),
                            only.id()});
              });
        return;
    }
    for (const FoundRegistry &each : std::as_const(inferred))
        complain(each.toString());
    fail({.code = Error::Code::InvalidArgument,
          .detail = tr("%1 registries are inferred. Give the PREFIX of the keys to describe.")
                        .arg(inferred.size())});
}

Result<void> DetectCommand::correct(LayoutDraft &draft) const
{
    using Source = LayoutDraft::Source;
    if (!m_layout.separators.isEmpty())
        draft.splitAt(m_layout.separators);
    const QList<LayoutDraft::Choice> choices = draft.choices();
    const auto unknown = [&draft](const QString &typed, const QStringList &known) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = tr("The sample key %1 has no segment or field %2. Choose from: %3.")
                                   .arg(plainLine(draft.sample.key), plainLine(typed),
                                        plainText(known.join(u", "), 2000))};
    };
    Source service;
    for (const auto &[typed, source] :
         {std::pair(m_layout.service, &service), std::pair(m_layout.host, &draft.host),
          std::pair(m_layout.port, &draft.port)}) {
        const auto found = std::ranges::find_if(choices, [&wanted = typed](const auto &each) {
            return each.name == wanted || each.source.field == wanted;
        });
        if (typed.isEmpty())
            continue;
        if (source == &draft.port && typed == "none"_L1) {
            *source = {.kind = Source::Kind::None};
        } else if (found != choices.end()) {
            *source = found->source;
        } else {
            QStringList known;
            for (const LayoutDraft::Choice &each : choices)
                known += each.source.field.isEmpty() ? u"%1 (%2)"_s.arg(each.name, each.text)
                                                     : each.name;
            return unknown(typed, known);
        }
    }
    if (service != Source())
        draft.setService(service, m_options.arguments.value(0));
    const QStringList fields = draft.noiseChoices();
    for (const QString &path : m_layout.noise) {
        const auto isMeant = [&path](const QString &field) {
            return QString(field + u'.').startsWith(path + u'.');
        };
        if (std::ranges::none_of(fields, isMeant))
            return unknown(path, fields);
        draft.noise += path;
    }
    draft.noise.removeDuplicates();
    return {};
}

void DetectCommand::describe(const KeySample &keys)
{
    const Entry &sample = keys.entries.first();
    LayoutDraft draft = LayoutDraft::guess(sample, keys.api, keys.inferred);
    draft.siblings = keys.entries;
    if (const Result<void> corrected = correct(draft); !corrected)
        return fail(corrected.error());
    const bool saves = !m_layout.savedName.isEmpty();
    if (const std::optional<Claim> claim = saves ? bestClaim(sample, keys.api) : std::nullopt;
        claim && claim->about && !claim->about->isBuiltIn && !m_options.yes
        && claim->about->name != m_layout.savedName)
        return fail({.code = Error::Code::InvalidArgument,
                     .detail = tr("The layout %1 already reads %2. Give a longer PREFIX for other "
                                  "keys, or add --yes to save a second layout.")
                                   .arg(claim->about->name, plainLine(sample.key))});
    draft.name = saves ? m_layout.savedName : draft.name;
    draft.isWritable = m_layout.isWritable;
    const Result<QByteArray> file = draft.file();
    if (!file && draft.preview({sample}).value(0).url.isEmpty())
        complain(tr("To correct the guess, use --service-from, --host-from and --port-from."));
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
    const QList<Instance> read = draft.preview(keys.entries);
    const auto unread = std::ranges::find_if(keys.entries, [&read](const Entry &each) {
        return std::ranges::count(read, each.key, &Instance::key) == 0;
    });
    if (unread != keys.entries.end())
        complain(tr("The layout does not read all keys with this prefix, for example %1.")
                     .arg(plainLine(unread->key)));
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
                  {layoutCell(each.id()), each.root, api, QString::number(each.services),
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
    if (found.refusal)
        complain(unreadStoreText(*found.refusal));
    if (found.isPartial)
        complain(tr("Only keys that this user may read were searched."));
    if (found.hasMoreRegistries)
        complain(detectionNotes({.hasMoreRegistries = true}).constFirst());
    else if (found.hasMore)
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
