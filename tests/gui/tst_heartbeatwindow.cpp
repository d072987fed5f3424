// SPDX-License-Identifier: MIT
#include "gui/browser/browser.h"
#include "gui/browser/commands.h"
#include "gui/document/detailspanel.h"
#include "gui/document/documentview.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/confirmdialog.h"
#include "isolatedtest.h"
#include "rawkeys.h"
#include "testmain.h"
#include "testwindow.h"

#include <QJsonDocument>
#include <QNetworkProxy>
#include <QPushButton>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace HeartbeatWindowTests {

/// In production, on Kratos instances whose owners rewrite a time stamp every second. Each
/// confirmation stays open until a heartbeat has changed the document.
class TestHeartbeatWindow : public IsolatedTest
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(m_etcd.start(), qPrintable(m_etcd.error()));
        m_lease = RawKeys::grant(m_etcd, 3600);
        for (int i = 0; i <= tries; ++i) {
            const QString document =
                u"{'id':'n%1','name':'invoice','version':'v1','metadata':"
                "{'beat':'0'},'endpoints':['http://10.0.0.%1:80']}"_s.arg(i + 1)
                    .replace(u'\'', u'"');
            QVERIFY(RawKeys::put(m_etcd, keyOf(i).toUtf8(), document.toUtf8(), m_lease));
        }
        m_network.setAutoDeleteReplies(true);
        m_network.setProxy(QNetworkProxy::NoProxy);
        m_heartbeats.callOnTimeout(this, &TestHeartbeatWindow::sendHeartbeat);
        m_heartbeats.start(1s);
    }
    void init()
    {
        IsolatedTest::init();
        m_window = std::make_unique<TestWindow>();
        QVERIFY(
            m_window->open(m_etcd.connectionString(), {.name = u"prod"_s,
                                                       .environment = Environment::Production,
                                                       .connection = m_etcd.connectionString()}));
        QTRY_VERIFY(session().guards().isProduction && session().accessRefusal().isEmpty());
    }
    void cleanup() { m_window.reset(); }

    void edits()
    {
        for (int i = 0; i < tries; ++i) {
            select(i);
            m_window->trigger("edit");
            const QPointer dialog = child<InspectDialog>(m_window->page(), {});
            DocumentEdit &edit = dialog->details()->document().edit();
            QVERIFY(edit.find(u"v1"_s));
            QTest::keyClicks(&edit, u"v2"_s);
            awaitHeartbeat();
            child<QPushButton>(*dialog, u"saveValue"_s)->click();
            const int beat = confirmAfterAHeartbeat();
            QTRY_VERIFY(!dialog);
            QVERIFY(stored(i).contains(R"("version":"v2")") && beatIn(stored(i)) >= beat);
        }
    }

    void drains()
    {
        for (int i = 0; i < tries; ++i) {
            select(i);
            m_window->trigger("drain");
            const int beat = confirmAfterAHeartbeat();
            QVERIFY(stored(i).contains(R"("endpoints":[])") && beatIn(stored(i)) >= beat);
            QTRY_VERIFY(row(i)->instance->isDrained);
            m_window->trigger("undrain");
            confirmAfterAHeartbeat();
            QVERIFY(stored(i).contains("http://10.0.0."));
        }
    }

    void leaves()
    {
        for (int i = 0; i < tries; ++i) {
            select(i);
            m_window->trigger("leave");
            const int beat = confirmAfterAHeartbeat();
            QVERIFY(m_window->page().commands()->isLeaving()); // the countdown
            QTRY_VERIFY(!row(i));
            QVERIFY(m_beat > beat);
        }
    }

private:
    static constexpr int tries = 10;

    static QString keyOf(int index) { return u"/microservices/invoice/n%1"_s.arg(index + 1); }
    static int beatIn(const QByteArray &document)
    {
        return QJsonDocument::fromJson(document)[u"metadata"][u"beat"].toString().toInt();
    }
    Session &session() const { return *m_window->page().session(); }
    QByteArray stored(int index)
    {
        return RawKeys::get(m_etcd, keyOf(index).toUtf8()).value_or(QByteArray());
    }
    std::optional<Row> row(int index) const
    {
        const Rows rows = session().update()->registered;
        const auto found = std::ranges::find(rows, keyOf(index),
                                             [](const Row &each) { return each.instance->key(); });
        return found == rows.end() ? std::nullopt : std::optional(*found);
    }

    /// The owner changes only its time stamp, as rpcx does, and never recreates its key.
    void sendHeartbeat()
    {
        const std::optional<Row> seen =
            m_window && (*m_window)->session() ? row(m_target) : std::nullopt;
        if (!seen)
            return;
        QByteArray value = seen->instance->document();
        const auto stamp = [](int beat) { return u"\"beat\":\"%1\""_s.arg(beat).toUtf8(); };
        value.replace(stamp(beatIn(value)), stamp(++m_beat));
        const QString key = RawKeys::encoded(keyOf(m_target).toUtf8());
        const QJsonObject isUnchanged{
            {u"key"_s, key},
            {u"target"_s, u"MOD"_s},
            {u"mod_revision"_s, QString::number(seen->instance->modRevision)}};
        const QJsonObject put{{u"key"_s, key},
                              {u"value"_s, RawKeys::encoded(value)},
                              {u"lease"_s, QString::number(m_lease)}};
        QNetworkRequest request(m_etcd.endpoints().constFirst().resolved(QUrl(u"/v3/kv/txn"_s)));
        request.setHeader(QNetworkRequest::ContentTypeHeader, u"application/json"_s);
        m_network.post(request, QJsonDocument({{u"compare"_s, QJsonArray{isUnchanged}},
                                               {u"success"_s,
                                                QJsonArray{QJsonObject{{u"request_put"_s, put}}}}})
                                    .toJson());
    }

    void select(int index)
    {
        m_target = index;
        QTRY_VERIFY(row(index));
        m_window->page().browser()->chooseJoined(*row(index)->instance);
        QTRY_VERIFY(m_window->page().selection().rows.size() == 1
                    && m_window->page().selection().rows.constFirst().instance->key()
                           == keyOf(index));
    }

    int awaitHeartbeat()
    {
        const int next = m_beat + 1;
        const auto hasCome = [&] {
            const std::optional<Row> now = row(m_target);
            return now && beatIn(now->instance->document()) >= next;
        };
        if (!eventually(hasCome))
            QTest::qFail("no heartbeat", __FILE__, __LINE__);
        return next;
    }

    /// Returns the heartbeat that came while the confirmation was open.
    int confirmAfterAHeartbeat()
    {
        QPointer<ConfirmDialog> dialog;
        const auto button = [&dialog] { return child<QPushButton>(*dialog, u"confirmButton"_s); };
        const bool isOpen = eventually([&] {
            dialog = m_window->page().findChild<ConfirmDialog *>();
            return dialog && button()->isEnabled();
        });
        const int beat = awaitHeartbeat();
        if (isOpen)
            button()->click();
        if (!isOpen || !eventually([&] { return !dialog; }))
            QTest::qFail("not confirmed", __FILE__, __LINE__);
        return beat;
    }

    EtcdCluster m_etcd{{.v2 = false}};
    qint64 m_lease = 0;
    int m_target = 0;
    int m_beat = 0;
    QNetworkAccessManager m_network;
    QTimer m_heartbeats;
    std::unique_ptr<TestWindow> m_window;
};

QTEST_MAIN(TestHeartbeatWindow)

} // namespace HeartbeatWindowTests

#include "tst_heartbeatwindow.moc"
