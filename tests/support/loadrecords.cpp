// SPDX-License-Identifier: MIT
#include "fill.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QList<Layout::Record> loadRecords(int count, int services)
{
    QList<Layout::Record> records;
    records.reserve(count);
    for (int i = 0; i < count; ++i) {
        Service service;
        service.name = u"service-%1"_s.arg(i % services, 2, 10, '0'_L1);
        service.nameSpace = u"load"_s;
        service.hostname = u"10.%1.%2.%3"_s.arg(i >> 16).arg(i >> 8 & 255).arg(i & 255);
        service.port = 8080;
        service.document = R"({"version":"2.4.1","zone":"eu-1a"})";
        records.append(*nativeLayout().encode(service));
    }
    return records;
}

QList<Layout::Record> foreignRecords(Api api)
{
    const QStringList names{u"cart"_s, u"mail"_s, u"orders"_s, u"pay"_s, u"search"_s};
    const bool isV2 = api == Api::V2;
    QList<Layout::Record> records;
    for (int i = 0; i < 100; ++i) {
        const QString &name = names[i % names.size()];
        const QString id = QString::number(i);
        const QByteArray address = uR"({"host":"10.9.0.%1","port":80})"_s.arg(id).toUtf8();
        const QString kratos = uR"({"id":"%2","name":"%1","endpoints":["grpc://10.9.0.%2:80"]})"_s;
        if (isV2)
            records.append({u"skydns/local/%1/x%2"_s.arg(name, id), address});
        else
            records.append(
                {u"/microservices/%1/%2"_s.arg(name, id), kratos.arg(name, id).toUtf8()});
        records.append({u"/discovery/%1/node%2"_s.arg(name, id).mid(isV2 ? 1 : 0),
                        uR"({"ip":"10.8.0.%1","port":80})"_s.arg(id).toUtf8()});
    }
    return records;
}

} // namespace EtcdRegistry
