// SPDX-License-Identifier: MIT
#include "http/http1response.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;

namespace Http1Tests {

class TestHttp1 : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void parsesAnyPieces_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<bool>("keepsConnection");
        const auto row = [](const char *name, const QByteArray &bytes, bool keeps) {
            QTest::newRow(name) << bytes << keeps;
        };
        const QByteArray head = "HTTP/1.1 200 OK\r\nX-Etcd-INDEX:  7 \r\n";
        row("length", head + "Content-Length: 5\r\n\r\nhello", true);
        row("chunks",
            head + "Transfer-Encoding: chunked\r\n\r\n2;a=b\r\nhe\r\n3\r\nllo\r\n0\r\nA: b\r\n\r\n",
            true);
        row("interim", "HTTP/1.1 100 Continue\r\n\r\n" + head + "Content-Length: 5\r\n\r\nhello",
            true);
        row("until close", head + "\r\nhello", false);
        row("close", head + "Connection: Close\r\nContent-Length: 5\r\n\r\nhello", false);
        row("HTTP/1.0", "HTTP/1.0 200\nx-etcd-index: 7\ncontent-length: 5\n\nhello", false);
        row("too much", head + "Content-Length: 5\r\n\r\nhello!", false);
    }
    void parsesAnyPieces()
    {
        QFETCH(QByteArray, bytes);
        QFETCH(bool, keepsConnection);
        for (qsizetype size = 1; size <= bytes.size(); ++size) {
            Http1Response response;
            QByteArray body;
            for (qsizetype at = 0; at < bytes.size(); at += size)
                response.parse(bytes.mid(at, size), body);
            response.endOfInput();
            QVERIFY(response.isComplete());
            QCOMPARE(response.status(), 200);
            QCOMPARE(response.header("x-etcd-index"), "7");
            QCOMPARE(body, "hello");
            QCOMPARE(response.keepsConnection(), keepsConnection);
        }
    }

    void rejects_data()
    {
        QTest::addColumn<QByteArray>("bytes");
        const auto row = [](const char *name, const QByteArray &bytes) {
            QTest::newRow(name) << bytes;
        };
        const QByteArray head = "HTTP/1.1 200 OK\r\n";
        const QByteArray chunked = head + "Transfer-Encoding: chunked\r\n\r\n";
        row("HTTP/2", QByteArray::fromHex("000000040000000000"));
        row("no status", "HTTP/1.1\r\n");
        row("negative length", head + "Content-Length: -1\r\n\r\n");
        row("two lengths", head + "Content-Length: 1\r\nContent-Length: 2\r\n\r\n");
        row("huge chunk", chunked + "ffffffffffffffffff\r\n");
        row("chunk too long", chunked + "1\r\nab\r\n");
        row("endless line", head + QByteArray(Http1Response::maxHeadSize, 'a'));
        row("endless interims", QByteArray("HTTP/1.1 100 Continue\r\n\r\n").repeated(4000));
        row("endless trailers", chunked + "0\r\n" + QByteArray("A: b\r\n").repeated(20000));
    }
    void rejects()
    {
        QFETCH(QByteArray, bytes);
        Http1Response response;
        QByteArray body;
        response.parse(bytes, body);
        QVERIFY(response.isInvalid());
    }
};

QTEST_APPLESS_MAIN(TestHttp1)

} // namespace Http1Tests

#include "tst_http1.moc"
