// SPDX-License-Identifier: MIT
#include "cli/commands/transfer.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "cli/output/output.h"
#include "layout/layouts.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

bool isWhole(const Instance &instance)
{
    return instance.problem != Instance::Problem::NotAnObject && instance.key.isValidUtf16();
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
        if (!isWhole(instance))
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

} // namespace EtcdRegistry::Cli
