// SPDX-License-Identifier: MIT
#include "cli/commands/layoutcommands.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "layout/layouts.h"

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

void DetectCommand::start()
{
    auto *detection = new Detection(m_options.connection, this);
    connect(detection, &Detection::failed, this, &DetectCommand::fail);
    connect(detection, &Detection::found, this, &DetectCommand::tell);
    detection->start();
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
                      return Json::object({{u"layout"_s, Json::quoted(each.layout)},
                                           {u"root"_s, Json::quoted(each.root)},
                                           {u"api"_s, Json::quoted(api)},
                                           {u"services"_s, QByteArray::number(each.services)},
                                           {u"instances"_s, QByteArray::number(each.instances)},
                                           {u"keys"_s, QByteArray::number(each.keys)},
                                           {u"confidence"_s, QByteArray::number(each.confidence)}});
                  });
        lines += plainLine(each.toString()) + u'\n';
    }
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
