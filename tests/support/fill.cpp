// SPDX-License-Identifier: MIT
#include "fill.h"

#include "base/connectionstring.h"
#include "layout/nativelayout.h"
#include "plainhttp.h"

#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static QList<PlainHttp::Request> fillRequests(const QUrl &endpoint, Api api,
                                              const QList<Layout::Record> &records, int ttl,
                                              qsizetype perTransaction)
{
    const QByteArray seconds = QByteArray::number(ttl);
    QList<PlainHttp::Request> requests;
    if (api == Api::V2) {
        const QByteArray form =
            "noValueOnSuccess=true" + (ttl ? "&ttl=" + seconds : QByteArray()) + "&value=";
        for (const Layout::Record &record : records)
            requests.append({"PUT", "/v2/keys/" + record.key.toUtf8(),
                             form + record.value.toPercentEncoding()});
        return requests;
    }
    PlainHttp http(endpoint);
    for (qsizetype i = 0; i < records.size(); i += perTransaction) {
        QByteArray lease;
        if (ttl) {
            const auto reply = http.ask({"POST", "/v3/lease/grant", R"({"TTL":)" + seconds + '}'});
            lease = R"(,"lease":")"
                    + QJsonDocument::fromJson(reply.body)["ID"_L1].toString().toLatin1() + '"';
        }
        QByteArrayList puts;
        for (const Layout::Record &record : records.mid(i, perTransaction))
            puts.append(R"({"request_put":{"key":")" + record.key.toUtf8().toBase64()
                        + R"(","value":")" + record.value.toBase64() + '"' + lease + "}}");
        requests.append({"POST", "/v3/kv/txn", R"({"success":[)" + puts.join(',') + "]}"});
    }
    return requests;
}

bool fill(const ConnectionString &connection, Api api, const QList<Layout::Record> &records,
          int ttl, qsizetype perTransaction)
{
    const QUrl endpoint = connection.endpoints.first();
    // A few large requests keep etcd busy. More would queue, and time out on a busy machine.
    constexpr qsizetype largeValue = 100'000;
    const bool isLarge = (api == Api::V3 && perTransaction > 1)
                         || (!records.isEmpty() && records.first().value.size() >= largeValue);
    return PlainHttp::sendAll(endpoint, fillRequests(endpoint, api, records, ttl, perTransaction),
                              isLarge ? 4 : 64);
}

} // namespace EtcdRegistry
