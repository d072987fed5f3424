// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "fill.h"
#include "gui/browser/browser.h"
#include "gui/connections/startpage.h"
#include "gui/page/loadingview.h"
#include "gui/widgets/signlabel.h"
#include "gui/widgets/tableview.h"
#include "isolatedtest.h"
#include "model/session/alerts.h"
#include "testmain.h"
#include "testwindow.h"

#include <QNetworkProxy>
#include <QProgressBar>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace LoadingTests {

constexpr int firstPage = 256 + 10'000; // of the gateway, with the probe before it
constexpr int keyCount = firstPage + 500;

/// A relay to etcd's gateway that holds back the request for the second page of these records.
class PageGate : public QTcpServer
{
public:
    PageGate(const QUrl &node, QList<Layout::Record> records)
    {
        std::ranges::sort(records, {}, &Layout::Record::key);
        m_marker = QByteArray(records.at(firstPage - 1).key.toUtf8() + '\0').toBase64();
        connect(this, &QTcpServer::newConnection, this, [this, node] {
            while (QTcpSocket *client = nextPendingConnection())
                serve(client, node);
        });
        listen(QHostAddress::LocalHost);
    }

    QString connection(const QString &nameSpace = {}) const
    {
        return u"127.0.0.1:%1/%2?api=v3&wire=gateway&timeout=300000&deadline=600000"_s
            .arg(serverPort())
            .arg(nameSpace);
    }

    void release()
    {
        m_marker.clear();
        for (QTcpSocket *client : clients())
            forward(client);
    }

    void fail()
    {
        close();
        qDeleteAll(clients());
    }

private:
    QList<QTcpSocket *> clients() const
    {
        return findChildren<QTcpSocket *>(Qt::FindDirectChildrenOnly);
    }

    void serve(QTcpSocket *client, const QUrl &url)
    {
        auto *node = new QTcpSocket(client);
        connect(client, &QTcpSocket::disconnected, client, &QObject::deleteLater);
        connect(client, &QTcpSocket::readyRead, node, [this, client] { forward(client); });
        connect(node, &QTcpSocket::readyRead, client, [=] { client->write(node->readAll()); });
        connect(node, &QTcpSocket::errorOccurred, client, &QTcpSocket::disconnectFromHost);
        node->setProxy(QNetworkProxy::NoProxy);
        node->connectToHost(url.host(), quint16(url.port()));
    }

    void forward(QTcpSocket *client) const
    {
        if (m_marker.isEmpty() || !client->peek(client->bytesAvailable()).contains(m_marker))
            client->findChild<QTcpSocket *>()->write(client->readAll());
    }

    QByteArray m_marker;
};

/// The window while the first listing of a large registry is under way.
class TestLoading : public IsolatedTest
{
    Q_OBJECT

    EtcdCluster m_etcd{{.v2 = false}};
    QList<Layout::Record> m_records;

    static LoadingView *loadingView(const TestWindow &window)
    {
        auto *view = window->findChild<LoadingView *>();
        return view && view->isVisible() ? view : nullptr;
    }

    static bool fillWith(const EtcdCluster &etcd, const QList<Layout::Record> &records)
    {
        return fill(connectionTo(etcd.connectionString()), Api::V3, records);
    }

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
        m_records = loadRecords(keyCount);
        QVERIFY(fillWith(m_etcd, m_records));
    }

    void showsTheFirstRowsAndConcludesNothing()
    {
        PageGate gate(m_etcd.endpoints().constFirst(), m_records);
        const TestWindow window;
        const QSignalSpy connected(window.operator->(), &MainWindow::connected);
        window->connectTo(gate.connection(u"load"_s));
        QTRY_VERIFY(loadingView(window));
        const LoadingView *view = loadingView(window);
        const auto *table = child<TableView>(*view, u"preview"_s);
        QVERIFY(table->isVisible());
        QCOMPARE(table->model()->rowCount(), LoadProgress::maxPreview);
        QCOMPARE(table->model()->index(0, 0).data().toString(), u"service-00"_s);
        QCOMPARE(view->findChild<QProgressBar *>()->value(), firstPage);
        QCOMPARE(view->findChild<QProgressBar *>()->maximum(), keyCount);

        const auto *page = window->findChild<SessionPage *>();
        const QSignalSpy alerts(page->alerts(), &Alerts::raised);
        QVERIFY(connected.isEmpty());
        QVERIFY(!page->browser()->isVisible());
        QVERIFY(!page->offers());
        QVERIFY(!page->session()->isComplete());
        QVERIFY(page->session()->services().isEmpty());

        gate.release();
        QTRY_COMPARE(connected.size(), 1);
        QCOMPARE(page->session()->rows().size(), keyCount);
        QCOMPARE(page->session()->counts().downServices, 0);
        QVERIFY(page->browser()->isVisible());
        QVERIFY(!window->findChild<LoadingView *>());
        QVERIFY(alerts.isEmpty());
    }

    void returnsToTheStartPage_data()
    {
        QTest::addColumn<bool>("fails");
        QTest::newRow("cancelled") << false;
        QTest::newRow("failed") << true;
    }

    void returnsToTheStartPage()
    {
        QFETCH(bool, fails);
        PageGate gate(m_etcd.endpoints().constFirst(), m_records);
        const TestWindow window;
        const QSignalSpy failed(window.operator->(), &MainWindow::connectingFailed);
        window->connectTo(gate.connection(u"load"_s));
        QTRY_VERIFY(loadingView(window));
        if (fails)
            gate.fail();
        else
            button(*loadingView(window), u"Cancel"_s)->click();
        QTRY_VERIFY(!window->findChild<SessionPage *>());
        QVERIFY(window->findChild<StartPage *>()->isVisible());
        QCOMPARE(failed.size(), fails ? 1 : 0);
    }

    void refusesToDrainAHostWhileAnotherRegistryLoads()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        QList<Layout::Record> kratos;
        for (int i = 0; i < keyCount; ++i) {
            const QString value =
                uR"({"id":"%1","name":"pay","version":"1","endpoints":["grpc://10.0.0.0:%1"]})"_s;
            kratos.append({u"/microservices/pay/%1"_s.arg(i + 1), value.arg(i + 1).toUtf8()});
        }
        QVERIFY(fillWith(etcd, kratos + loadRecords(1)));
        PageGate gate(etcd.endpoints().constFirst(), kratos);
        const TestWindow window;
        window->connectTo(gate.connection());
        QTRY_VERIFY(window->session() && loadingView(window));
        QCOMPARE(window->session()->rows().size(), 1);
        QVERIFY(window.page().browser()->isVisible());
        QVERIFY(!child<TableView>(*loadingView(window), u"preview"_s)->isVisible());
        QVERIFY(loadingView(window)->findChild<SignLabel *>()->text().contains("not shown"_L1));
        QVERIFY(window.page().health().sign != InstanceState::Alive);
        window.page().browser()->instances()->setMode(InstancePanel::Mode::Hosts);
        QVERIFY(window.page().refusals().drain.contains("still loading"_L1));

        gate.release();
        QTRY_VERIFY(window->session()->isComplete());
        QCOMPARE(window->session()->rows().size(), keyCount + 1);
        QVERIFY(!loadingView(window));
        QCOMPARE(window.page().refusals().drain, QString());
    }
};

QTEST_MAIN(TestLoading)

} // namespace LoadingTests

#include "tst_loading.moc"
