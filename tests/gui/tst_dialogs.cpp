// SPDX-License-Identifier: MIT
#include "etcdcluster.h"
#include "gui/browser/leavedialog.h"
#include "gui/connections/profiledialog.h"
#include "gui/document/detailspanel.h"
#include "gui/document/documentview.h"
#include "gui/document/inspectdialog.h"
#include "gui/edit/instancelist.h"
#include "gui/page/closedialog.h"
#include "gui/scenario/scenariodialog.h"
#include "gui/style/theme.h"
#include "gui/widgets/factsview.h"
#include "gui/widgets/fieldmessage.h"
#include "gui/widgets/writeguards.h"
#include "layout/nativelayout.h"
#include "model/connections/typedsecrets.h"
#include "model/join/joinlike.h"
#include "model/session/session.h"
#include "process/freeport.h"
#include "testclock.h"
#include "testmain.h"
#include "waiting.h"
#include "widgets.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QDialogButtonBox>
#include <QPointer>
#include <QScopeGuard>
#include <QScrollArea>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace DialogsTests {

namespace {

Instance instanceOf(const QString &name, int port, bool hasTtl = true)
{
    Service service;
    service.name = name;
    service.nameSpace = u"shop"_s;
    service.hostname = u"10.0.3.18"_s;
    service.port = port;
    const auto record = nativeLayout().encode(service).value();
    Entry entry;
    entry.key = record.key;
    entry.value = record.value;
    entry.createRevision = 1042;
    entry.modRevision = 8831;
    entry.lease = 7587848943213480448;
    entry.hasTtl = hasTtl;
    if (hasTtl)
        entry.timeLeft = 10s;
    return nativeLayout().decode(entry, Api::V3, Instance::Clock::now());
}

Row rowOf(const Instance &instance)
{
    const auto now = Instance::Clock::now();
    Row row{continued({}, instance, now)};
    row.state = stateOf(row, now, now);
    return row;
}

} // namespace

class TestDialogs : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { Theme::apply(*qApp, Theme::Scheme::Light); }

    void cancelIsOnOneSide_data()
    {
        QTest::addColumn<int>("desktop");
        QTest::newRow("Windows") << int(QDialogButtonBox::WinLayout);
        QTest::newRow("macOS") << int(QDialogButtonBox::MacLayout);
        QTest::newRow("KDE") << int(QDialogButtonBox::KdeLayout);
        QTest::newRow("GNOME") << int(QDialogButtonBox::GnomeLayout);
    }
    void cancelIsOnOneSide()
    {
        QFETCH(const int, desktop);
        QWidget parent;
        const QString sheet = qApp->styleSheet();
        const auto restore = qScopeGuard([&sheet] { qApp->setStyleSheet(sheet); });
        qApp->setStyleSheet(sheet + u"QDialogButtonBox { button-layout: %1 }"_s.arg(desktop));
        const auto isLeft = [](QDialog *made, const QString &cancel, const QString &confirm) {
            const std::unique_ptr<QDialog> dialog(made);
            dialog->show();
            drainEvents();
            const auto x = [&](const QString &text) {
                return button(*dialog, text)->mapTo(dialog.get(), QPoint()).x();
            };
            return x(cancel) < x(confirm);
        };
        const ConnectionString connection = connectionTo(u"127.0.0.1:1"_s);
        Session unstarted(connection);
        const bool inLeave = isLeft(new LeaveDialog(unstarted, {instanceOf(u"web"_s, 80)}, &parent),
                                    u"Cancel"_s, u"Leave"_s);
        QCOMPARE(inLeave, desktop == QDialogButtonBox::MacLayout
                              || desktop == QDialogButtonBox::GnomeLayout);
        const QTemporaryDir folder;
        const Profiles saved(folder.filePath(u"connections.json"_s));
        QCOMPARE(isLeft(new ProfileDialog({}, saved, std::make_shared<TypedSecrets>(), &parent),
                        u"Cancel"_s, u"Connect"_s),
                 inLeave);
        QCOMPARE(
            isLeft(new ScenarioDialog(connection, &parent), u"Close"_s, u"Run on 127.0.0.1:1"_s),
            inLeave);
        QCOMPARE(isLeft(confirmLoss(&parent, {u"Delete it?"_s, u"Delete"_s, u"Cancel"_s}, [] {}),
                        u"Cancel"_s, u"Delete"_s),
                 inLeave);
    }

    void leave_data()
    {
        QTest::addColumn<int>("ours");
        QTest::addColumn<int>("others");
        QTest::addColumn<int>("orphans");
        QTest::addColumn<QString>("buttonText");
        QTest::addColumn<QStringList>("notes");
        const QString ours = u"This app will stop sending heartbeats."_s;
        const QString others =
            u"A process that still runs will join again at its next heartbeat."_s;
        const QString orphans = u"An instance without a heartbeat will not join again by itself."_s;
        QTest::newRow("ours") << 1 << 0 << 0 << u"Leave"_s << QStringList{ours};
        QTest::newRow("somebody's") << 0 << 1 << 0 << u"Leave"_s << QStringList{others};
        QTest::newRow("nobody's") << 0 << 0 << 1 << u"Leave"_s << QStringList{orphans};
        QTest::newRow("three") << 1 << 1 << 1 << u"Leave (3 instances)"_s
                               << QStringList{"web: "_L1 + others, "web: "_L1 + orphans,
                                              "web: "_L1 + ours};
        QTest::newRow("two of somebody")
            << 0 << 2 << 0 << u"Leave (2 instances)"_s << QStringList{others};
    }
    void leave()
    {
        QFETCH(int, ours);
        QFETCH(int, others);
        QFETCH(int, orphans);
        QFETCH(QString, buttonText);
        QFETCH(QStringList, notes);

        QList<Instance> instances;
        QSet<InstanceId> ourKeys;
        QStringList keys;
        for (int i = 0; i < ours + others + orphans; ++i) {
            instances.append(instanceOf(u"web"_s, 8080 + i, i < ours + others));
            keys.append(instances.last().key);
            if (i < ours)
                ourKeys.insert(instances.last().id());
        }
        const EditPlan plan = planLeave({.instances = instances, .ours = ourKeys}, {});
        QCOMPARE(plan.warnings + plan.notes, notes);
        Session unstarted(connectionTo(u"127.0.0.1:1"_s));
        unstarted.writeGuard().setNames({}, u"R&D"_s);
        auto *dialog = new LeaveDialog(unstarted, instances);
        child<QAbstractButton>(*dialog, u"details"_s)->click();
        dialog->open();
        QStringList shown;
        for (const auto *note : dialog->findChild<QScrollArea *>()->findChildren<FieldMessage *>())
            shown.append(note->text());
        if (others == 2)
            notes.prepend(u"Leaving: %1, %2."_s.arg(instances[0].host, instances[1].host));
        if (ours == 0) // this session has no registrations
            QCOMPARE(shown, notes);
        const auto *list = dialog->findChild<InstanceList *>();
        QCOMPARE(list->topLevelItemCount(), keys.size());
        QCOMPARE(list->topLevelItem(0)->text(2), keys.first());
        QCOMPARE(list->topLevelItem(0)->text(0), u"shop / web"_s);
        QVERIFY(dialog->findChild<QLabel *>()->text().endsWith(u"from R&D?"));
        QVERIFY(button(*dialog, buttonText)->isDefault());

        QSignalSpy requested(dialog, &QDialog::accepted);
        button(*dialog, buttonText)->click();
        QCOMPARE(requested.size(), 1);
        QVERIFY(!dialog->isVisible());
    }

    void close()
    {
        const auto answers = [](const QString &text) {
            auto *dialog = new CloseDialog(3, u"demo cluster"_s, true);
            dialog->open();
            QSignalSpy left(dialog, &CloseDialog::leaveChosen);
            QSignalSpy expired(dialog, &CloseDialog::expireChosen);
            if (text.isEmpty())
                QTest::keyClick(dialog, Qt::Key_Return);
            else
                button(*dialog, text)->click();
            return std::pair(int(left.size()), int(expired.size()));
        };
        QCOMPARE(answers(u"Leave and quit"_s), std::pair(1, 0));
        QCOMPARE(answers(u"Let them expire"_s), std::pair(0, 1));
        QCOMPARE(answers(u"Cancel"_s), std::pair(0, 0));
        QCOMPARE(answers({}), std::pair(1, 0)); // the default
    }

    void inspect()
    {
        Instance instance = instanceOf(u"web"_s, 8081);
        Session unstarted(connectionTo(u"127.0.0.1:1"_s));
        QPointer<InspectDialog> dialog = new InspectDialog(unstarted, {rowOf(instance)});
        dialog->show();
        child<QAbstractButton>(*dialog, u"more"_s)->click();
        const auto *facts = child<FactsView>(*dialog, u"facts"_s);
        const auto *state = child<QLabel>(*dialog, u"state"_s);
        for (const QString &fact :
             {u"http://10.0.3.18:8081"_s, u"v3"_s, u"created 1042, changed 8831"_s,
              u"7587848943213480448 (694d746965900a00 in etcdctl)"_s})
            QVERIFY2(facts->toPlainText().contains(fact), qPrintable(fact));
        const auto hasLine = [&dialog](const QString &text) {
            return std::ranges::count(dialog->findChildren<QLabel *>(), text, &QLabel::text) > 0;
        };
        QVERIFY(hasLine(u"shop / web"_s));
        QCOMPARE(child<QPushButton>(*dialog, u"keyLink"_s)->text(), instance.key);
        QCOMPARE(child<QPushButton>(*dialog, u"leaseLink"_s)->text(),
                 u"694d746965900a00, TTL 10 s"_s);
        QVERIFY(state->text().contains(u"Healthy"));

        button(*dialog, u"Copy"_s)->click();
        QCOMPARE(QGuiApplication::clipboard()->text().toUtf8(), instance.document);
        button(*dialog, u"Copy key"_s)->click();
        QCOMPARE(QGuiApplication::clipboard()->text(), instance.key);
        button(*dialog, u"Copy URL"_s)->click();
        QCOMPARE(QGuiApplication::clipboard()->text(), instance.url);

        instance.modRevision = 9000;
        instance.document.replace("8081", "8082");
        instance.problem = Instance::Problem::KeyMismatch;
        dialog->details()->setRow(rowOf(instance));
        QVERIFY(facts->toPlainText().contains(u"changed 9000"));
        QVERIFY(hasLine(instanceOf(u"web"_s, 8082).key)); // the expected one
        QVERIFY(child<DocumentView>(*dialog, u"document"_s)->toPlainText().contains(u"8082"));
        QVERIFY(state->text().contains(u"Broken"));

        Q_EMIT unstarted.ticked(); // the session does not have it
        QVERIFY(state->text().endsWith(u"Showing last known value."));
        QVERIFY(facts->toPlainText().contains(u"changed 9000"));
        QVERIFY(child<DocumentView>(*dialog, u"document"_s)->toPlainText().contains(u"8082"));
        dialog->close();
        QTRY_VERIFY(!dialog);
    }

    void inspectCountsDown()
    {
        EtcdCluster etcd({.v2 = false});
        QVERIFY2(etcd.start(), qPrintable(etcd.error()));
        const Instance instance = instanceOf(u"web"_s, 8081);
        QVERIFY(etcd.put(Api::V3, instance.key, instance.document, 59)); // shown in seconds
        Session session(connectionTo(etcd.connectionString(u"?api=v3"_s)));
        session.start();
        QTRY_COMPARE(session.rows().size(), 1);
        InspectDialog dialog(session, {session.rows().at(0)});
        dialog.setAttribute(Qt::WA_DeleteOnClose, false);
        dialog.show();
        child<QAbstractButton>(dialog, u"more"_s)->click();
        const auto secondsLeft = [facts = child<FactsView>(dialog, u"facts"_s)] {
            static const QRegularExpression fact(u"Expires in\n([\\d.]+) s"_s);
            return fact.match(facts->toPlainText()).captured(1).toDouble(); // 0: no countdown
        };
        double first = 0;
        QTRY_VERIFY((first = secondsLeft()) > 0);
        // Without updates from etcd, only the passing of time can change the text.
        QVERIFY(disconnect(&session.model(), &RegistryModel::updated, dialog.details(), nullptr));
        QTRY_VERIFY(secondsLeft() > 0 && secondsLeft() < first);

        QVERIFY(etcd.remove(Api::V3, instance.key));
        QTRY_VERIFY(
            child<QLabel>(dialog, u"state"_s)->text().endsWith(u"Showing last known value."));
        const double last = secondsLeft();
        advanceBootClock(2s);
        Q_EMIT session.ticked();
        QCOMPARE(secondsLeft(), last);
    }

    void closeAsksBeforeDisconnecting()
    {
        auto *dialog = new CloseDialog(1, u"demo cluster"_s, false);
        dialog->open();
        QCOMPARE(dialog->windowTitle(), u"Disconnect"_s);
        QSignalSpy chosen(dialog, &CloseDialog::expireChosen);
        button(*dialog, u"Let it expire"_s)->click();
        QCOMPARE(chosen.size(), 1);
        dialog = new CloseDialog(2, u"demo cluster"_s, false);
        dialog->open();
        QVERIFY(button(*dialog, u"Leave and disconnect"_s));
        dialog->reject();
    }

    /// Enter presses the button that has the keyboard, not the default one.
    void entersPressTheFocusedButton()
    {
        Session unstarted(connectionTo(u"127.0.0.1:1"_s));
        auto *dialog = new LeaveDialog(unstarted, {instanceOf(u"web"_s, 80)});
        dialog->open();
        QSignalSpy requested(dialog, &QDialog::accepted);
        auto *leave = button(*dialog, u"Leave"_s);
        leave->setFocus();
        QTest::keyClick(leave, Qt::Key_Return);
        QCOMPARE(requested.size(), 1);

        InspectDialog inspector(unstarted, {rowOf(instanceOf(u"web"_s, 8081))});
        inspector.setAttribute(Qt::WA_DeleteOnClose, false);
        inspector.show();
        child<QAbstractButton>(inspector, u"more"_s)->click();
        auto *copy = button(inspector, u"Copy key"_s);
        copy->setFocus();
        QGuiApplication::clipboard()->clear();
        QTest::keyClick(copy, Qt::Key_Space);
        QCOMPARE(QGuiApplication::clipboard()->text(), instanceOf(u"web"_s, 8081).key);
        QVERIFY(inspector.isVisible());
    }

    void proposesAFreePort()
    {
        const auto row = [](int port) { return rowOf(instanceOf(u"web"_s, port)); };
        const Rows rows{row(8080), row(8081), rowOf(instanceOf(u"other"_s, 8082)), row(8090)};
        QCOMPARE(freePortLike(*rows[0].instance, rows, &isPortTaken), 8083);
        QCOMPARE(freePortLike(*rows[3].instance, rows, &isPortTaken), 8091);
        QCOMPARE(freePortLike(instanceOf(u"web"_s, 65535), rows, &isPortTaken), 0);
        QCOMPARE(freePortLike(instanceOf(u"web"_s, 0), rows, &isPortTaken), 0);

        QTcpServer server; // on this machine somebody may listen without having joined
        QVERIFY(server.listen(QHostAddress::Any));
        Instance here = instanceOf(u"web"_s, server.serverPort() - 1);
        here.hostname = u"127.0.0.1"_s;
        QVERIFY(freePortLike(here, {}, &isPortTaken) > server.serverPort());
    }
};

QTEST_MAIN(TestDialogs)

} // namespace DialogsTests

#include "tst_dialogs.moc"
