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

} // namespace EtcdRegistry
