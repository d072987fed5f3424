// SPDX-License-Identifier: MIT
#include "cli/output/eventoutput.h"

#include "cli/output/output.h"
#include "etcd/leaseid.h"
#include "layout/failuremark.h"
#include "model/base/documentdifference.h"
#include "model/history/store/historyevent.h"
#include "model/rows/registrytitles.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

static bool namesLayout(const Instance &instance, const Options &options)
{
    return instance.registry.layout() != options.connection.layout
           || (options.coversAll() && options.namesLayout);
}

static bool isDeletion(const QString &event)
{
    return event == "left"_L1 || event == "expired"_L1 || event == "gone"_L1;
}

static bool isMoveToV2(const QString &event, const Instance &instance)
{
    return isDeletion(event) && markOf(instance.lease).isHandedOver;
}

static QString failureOf(const QString &event, const Instance &instance)
{
    return isDeletion(event) ? QString::fromLatin1(failureWord(instance.failure)) : QString();
}

QByteArray timeJson(const QDateTime &time)
{
    return time.isValid() ? Json::quoted(isoTimeText(time)) : "null"_ba;
}

QString eventWord(Change::Kind kind)
{
    switch (kind) {
    case Change::Kind::Joined:
        return u"joined"_s;
    case Change::Kind::Changed:
        return u"changed"_s;
    case Change::Kind::Left:
        return u"left"_s;
    case Change::Kind::Expired:
        return u"expired"_s;
    case Change::Kind::Gone:
        return u"gone"_s;
    case Change::Kind::Renewed:
    case Change::Kind::DeadlineRead:
    case Change::Kind::Forgotten:
        break;
    }
    return {};
}

Json::Fields eventFields(const QString &event, const Instance &instance, const Instance *before,
                         OwnChange ownChange, const Options &options)
{
    Json::Fields fields{{u"event"_s, Json::quoted(event)},
                        {u"namespace"_s, Json::quoted(instance.nameSpace)},
                        {u"name"_s, Json::quoted(instance.service)},
                        {u"url"_s, Json::quoted(instance.url)},
                        {u"key"_s, Json::quoted(instance.key)},
                        {u"document"_s, documentJson(instance)}};
    if (namesLayout(instance, options))
        fields.insert(1, {u"layout"_s, Json::quoted(instance.registry.layout())});
    if (before)
        fields.append({u"before"_s, documentJson(*before)});
    if (ownChange != OwnChange::None)
        fields.append({u"action"_s, Json::quoted(ownChangeWord(ownChange))});
    if (isMoveToV2(event, instance))
        fields.append({u"movedTo"_s, Json::quoted(u"v2"_s)});
    if (const QString failure = failureOf(event, instance); !failure.isEmpty())
        fields.append({u"failed"_s, Json::quoted(failure)});
    return isDeletion(event) ? fields : fields + permanenceFields(instance);
}

QStringList eventColumns(const QString &event, const Instance &instance, const Instance *before,
                         OwnChange ownChange, const Options &options)
{
    const QString path =
        servicePath({namesLayout(instance, options) ? instance.registry : RegistryId(),
                     instance.nameSpace, instance.service});
    QStringList columns{event.leftJustified(7), path, instance.url};
    if (const QString unshared = unsharedChangeText(before, instance); !unshared.isEmpty())
        columns += unshared;
    else if (before)
        columns += differenceText(instanceDifference(*before, instance));
    if (ownChange != OwnChange::None)
        columns += u"(%1 by this app)"_s.arg(ownChangeWord(ownChange));
    if (isMoveToV2(event, instance))
        columns += u"(moved to v2)"_s;
    if (const QString failure = failureOf(event, instance); !failure.isEmpty())
        columns += u"(its %1 failed)"_s.arg(failure);
    return columns;
}

} // namespace EtcdRegistry::Cli
