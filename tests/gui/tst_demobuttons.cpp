// SPDX-License-Identifier: MIT
#include "await.h"
#include "demowindow.h"
#include "layout/editrules.h"
#include "model/session/session.h"
#include "model/session/sessionedits.h"
#include "seededrandom.h"
#include "testmain.h"
#include "waiting.h"

#include <QPushButton>
#include <QRegularExpression>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DemoButtonsTests {

using Light = DemoPanel::Light;

/// Every button of a demo session, on three real nodes.
class TestDemoButtons : public QObject
{
    Q_OBJECT

    std::unique_ptr<DemoWindow> m_demo;
    DemoWindow::Registered m_first;

    bool showsAll(QMap<DemoWindow::Place, QString> expected) const
    {
        const bool hasShown = eventually([&] { // each at its time
            expected.removeIf([this](const auto &each) {
                return m_demo->text(each.key()).contains(QRegularExpression(each.value()));
            });
            return expected.isEmpty();
        });
        for (auto each = expected.cbegin(); each != expected.cend(); ++each)
            qWarning() << "No" << *each << "in" << m_demo->text(each.key());
        return hasShown;
    }

private Q_SLOTS:
    void initTestCase()
    {
        m_demo = std::make_unique<DemoWindow>();
        QVERIFY(m_demo->start({.api = Api::V3}));
        m_demo->window().session()->model().join(
            {{.name = u"held here"_s, .hostname = u"127.0.0.1"_s, .port = 80}});
        QTRY_VERIFY(m_demo->text(DemoWindow::Tree).contains(u"held here"_s));
        m_first = m_demo->registered();
    }

    void cleanupTestCase() { m_demo.reset(); }

    void showsWhatItPromises_data()
    {
        using enum DemoWindow::Place;
        using Expected = QMap<DemoWindow::Place, QString>;
        QTest::addColumn<QStringList>("before");
        QTest::addColumn<Expected>("expected");
        const auto row = [](const char *effect, const Expected &expected,
                            const QStringList &before = {}) {
            QTest::newRow(effect) << before << expected;
        };
        row("crash", {{Tree, u"payments: 3 instances · 1 late"_s},
                      {Journal, u"payments .* (expired|left or expired)"_s}});
        row("kill-host", {{Tree, u"recommendations: Down for .*, was 1"_s},
                          {Banner, u"All 5 instances on 127.0.2.12 "_s}});
        row("leave", {{Tree, u"cart: 2 instances"_s}, {Journal, u"cart .* left"_s}});
        row("scale", {{Tree, u"catalog: 20 instances"_s}});
        row("roll-out", {{Journal, u"orders .*version.*2\\.15\\.0\\b"_s}});
        row("crash-loop", {{Banner, u"gateway is restarting"_s}});
        row("put-back", {{Journal, u"auth .* joined(.*\n)+.*auth .* left"_s}});
        row("bad-entries",
            {{Tree,
              u"(?s)^(?=.*promotions: 1 instance · 1 without TTL)(?=.*search: 3 instances · 1 broken)"_s}});
        row("kill-node", {{Nodes, u"Unreachable"_s}, {Journal, u"is unreachable"_s}});
        row("hang-node", {{Nodes, u"Unreachable"_s}, {Journal, u"is unreachable"_s}});

        row("kill-leader", {{Journal, u"elected leader"_s}, {Nodes, u"Unreachable"_s}});
        row("no-majority", {{Banner, u"Quorum lost"_s}});
        row("restart-node", {{Journal, u"(?s)^(?=.*is reachable again).*quorum restored"_s}},
            {u"no-majority"_s});
        row("full", {{Banner, u"Storage quota exceeded"_s}, {Nodes, u"NOSPACE"_s}});
    }

    void showsWhatItPromises()
    {
        using Expected = QMap<DemoWindow::Place, QString>;
        QFETCH(QStringList, before);
        QFETCH(Expected, expected);
        const QString effect = QString::fromLatin1(QTest::currentDataTag());
        for (const QString &each : before) {
            m_demo->press(each);
            QTRY_COMPARE(m_demo->panel().light(each), Light::Seen);
        }
        m_demo->press(effect);
        QVERIFY(showsAll(expected));
        QTRY_COMPARE(m_demo->panel().light(effect), Light::Seen);

        QCOMPARE(m_demo->putRight(), u"The demo has been reset."_s);
        QCOMPARE(m_demo->panel().light(effect), Light::Off);
        QTRY_COMPARE(m_demo->registered(), m_first);
        QTRY_VERIFY(
            !m_demo->text(DemoWindow::Tree).contains(QRegularExpression(u"Down|lost|: 0 inst"_s)));
        QTRY_VERIFY2(m_demo->troubles().isEmpty(), qPrintable(m_demo->troubles().join(u'\n')));
    }

    void allFit()
    {
        const auto buttons = m_demo->panel().findChildren<QPushButton *>();
        QVERIFY(!buttons.isEmpty());
        for (const QPushButton *button : buttons) {
            QTRY_COMPARE(button->visibleRegion().boundingRect(), button->rect());
            QVERIFY(button->width() >= button->sizeHint().width());
            QVERIFY(m_demo->panel().height() < 2 * button->height());
        }
    }

    void ownersBehaveAsTheirFrameworks()
    {
        Session &session = *m_demo->window().session();
        const QList<Instance> all = instancesOf(session.rows());
        QVERIFY(
            2
                * std::ranges::count_if(
                    all, [](const Instance &each) { return drainRefusal(each.registry).isEmpty(); })
            > all.size());
        const Instance kratos = *std::ranges::find(all, u"checkout"_s, &Instance::service);
        session.model().leave({kratos, *std::ranges::find(all, u"user.rpc"_s, &Instance::service)});
        QVERIFY(showsAll({{DemoWindow::Journal, u"user.rpc .*re-registered by its owner"_s}}));
        // This is planned only after a heartbeat that has not brought the key back.
        const EditRequest undo = session.edits().undoRequest(session.edits().lastEdit().value());
        QTRY_COMPARE(await(session.edits().editor().plan(undo)).value().steps.at(0).status,
                     EditStep::Status::Planned);
        QCOMPARE(m_demo->putRight(), u"The demo has been reset."_s);
        QTRY_COMPARE(m_demo->registered(), m_first);
    }

    void surviveInAnyOrder()
    {
        QRandomGenerator random = seededRandom();
        QList<DemoEffect> effects = demoEffects(3, Api::V3);
        effects.removeIf([](const DemoEffect &each) { return each.title.isEmpty(); });
        for (int step = 0; step < 100; ++step) {
            m_demo->press(effects.at(random.bounded(effects.size())).id);
            QTest::qWait(random.bounded(longestDemoPause()));
        }
        QCOMPARE(m_demo->putRight(), u"The demo has been reset."_s);
        QTRY_COMPARE(m_demo->registered(), m_first);
    }
};

QTEST_MAIN(TestDemoButtons)

} // namespace DemoButtonsTests

#include "tst_demobuttons.moc"
