// SPDX-License-Identifier: MIT
#include "model/transfer/exportlines.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "layout/layouts.h"
#include "model/join/copyas.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct ExportText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Export)
};

bool isExportable(const Instance &instance)
{
    return instance.problem != Instance::Problem::NotAnObject && instance.key.isValidUtf16();
}

QStringList exportNotes(const QList<Instance> &instances, const ConnectionString &connection)
{
    QStringList notes;
    const auto broken =
        std::ranges::count(instances, Instance::Problem::NotAnObject, &Instance::problem);
    const auto badKeys = instances.size() - std::ranges::count_if(instances, isExportable) - broken;
    if (broken > 0) {
        notes += broken == 1 ? ExportText::tr("Skipped 1 invalid value.")
                             : ExportText::tr("Skipped %n invalid values.", {}, int(broken));
    }
    if (badKeys > 0) {
        notes += badKeys == 1 ? ExportText::tr("Skipped 1 key that is not valid UTF-8.")
                              : ExportText::tr("Skipped %n keys that are not valid UTF-8.", {},
                                               int(badKeys));
    }
    if (const QString note = unknownTtlsNote(instances, connection); !note.isEmpty())
        notes += note;
    return notes;
}

} // namespace

QString unknownTtlsNote(const QList<Instance> &instances, const ConnectionString &connection)
{
    const auto isUnknown = [](const Instance &each) { return each.hasTtl && !each.ttl; };
    if (std::ranges::none_of(instances, isUnknown))
        return {};
    return ExportText::tr("TTLs could not be read. Using the connection's TTL, %1 s, instead.")
        .arg(std::chrono::ceil<std::chrono::seconds>(connection.ttl).count());
}

QByteArray documentJson(const Instance &instance)
{
    return instance.isObject() ? Json::compact(instance.document)
                               : Json::quoted(QString::fromUtf8(instance.document));
}

QByteArray toLines(const QList<Instance> &instances, const ConnectionString &connection,
                   std::optional<Api> api)
{
    Json::Fields place; // the native layout goes without saying
    if (descriptionOf(connection))
        place.append({u"layout"_s, Json::quoted(connection.layout)});
    if (!connection.root.isEmpty())
        place.append({u"root"_s, Json::quoted(connection.root)});
    Json::Fields store;
    if (api)
        store.append({u"api"_s, api == Api::V2 ? R"("v2")" : R"("v3")"});
    QByteArray lines;
    for (const Instance &instance : instances) {
        if (!isExportable(instance))
            continue;
        using std::chrono::ceil, std::chrono::seconds;
        const QByteArray ttl =
            instance.ttl ? QByteArray::number(qint64(ceil<seconds>(*instance.ttl).count()))
                         : "null";
        lines += plainJson(Json::object(place
                                        + Json::Fields{{u"key"_s, Json::quoted(instance.key)},
                                                       {u"ttl"_s, ttl},
                                                       {u"document"_s, documentJson(instance)}}
                                        + store))
                 + '\n';
    }
    return lines;
}

QByteArray exportLines(QList<Instance> instances, const ConnectionString &connection,
                       QStringList &notes)
{
    notes += exportNotes(instances, connection);
    for (Instance &instance : instances) {
        if (instance.hasTtl)
            instance.ttl = ttlOf(instance, connection);
    }
    return toLines(instances, connection, instances.value(0).api);
}

} // namespace EtcdRegistry
