// SPDX-License-Identifier: MIT
#include "apitest.h"

#include "base/connectionstring.h"

#include <QProcess>
#include <QTest>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

void ApiTest::stores()
{
    QTest::addColumn<Api>("api");
    QTest::newRow("v2") << Api::V2;
    QTest::newRow("v3") << Api::V3;
}

void ApiTest::onlyV2()
{
    QTest::addColumn<Api>("api");
    QTest::newRow("v2") << Api::V2;
}

void ApiTest::init()
{
    IsolatedTest::init();
    static const bool hasV2 = [] {
        QProcess etcd;
        etcd.setProcessChannelMode(QProcess::MergedChannels);
        etcd.start(qEnvironmentVariable("ETCD_BINARY", u"etcd"_s), {u"--help"_s});
        return etcd.waitForFinished() && etcd.readAll().contains("--enable-v2 ");
    }();
    if (!hasV2 && QByteArrayView(QTest::currentDataTag()).contains("v2"))
        QSKIP("This etcd has no v2 API");
}

} // namespace EtcdRegistry
