// SPDX-License-Identifier: MIT
#include "crowdedwindow.h"
#include "gui/browser/commands.h"
#include "gui/edit/confirmdialog.h"
#include "gui/edit/editcommands.h"
#include "gui/edit/instancelist.h"
#include "isolatedtest.h"
#include "layout/layouts.h"
#include "model/rows/registrytitles.h"
#include "testmain.h"
#include "testwindow.h"

#include <QLabel>
#include <QScrollBar>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CrowdedDialogsTests {

/// Confirmations for namesakes, long names and long addresses.
class TestCrowdedDialogs : public IsolatedTest
{
    Q_OBJECT

    CrowdedCluster m_cluster;
    std::unique_ptr<TestWindow> m_window;

    Commands &commands() const { return *m_window->page().commands(); }
    QList<Instance> instancesWhere(const std::function<bool(const Instance &)> &isWanted) const
    {
        QList<Instance> instances = instancesOf(m_window->page().session()->rows());
        instances.removeIf(std::not_fn(isWanted));
        return instances;
    }
    QList<Instance> instancesNamed(const QString &pattern) const
    {
        const QRegularExpression name(pattern);
        return instancesWhere([&](const Instance &each) { return each.service.contains(name); });
    }
    static QStringList textsIn(const QWidget &dialog)
    {
        QStringList texts;
        for (const auto labels = dialog.findChildren<QLabel *>(); const QLabel *label : labels) {
            if (label->isVisible())
                texts += label->text();
        }
        return texts;
    }
    static QStringList shownColumn(DialogTable &table, int column)
    {
        QStringList texts;
        for (int row = 0; row < table.topLevelItemCount(); ++row)
            texts += paintedCell(table, row, column);
        return texts;
    }

private Q_SLOTS:
    void initTestCase() { QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error())); }
    void init()
    {
        IsolatedTest::init();
        m_window = std::make_unique<TestWindow>();
        QVERIFY(m_window->open(m_cluster.connectionString(), {.name = u"staging"_s}));
        QTRY_COMPARE(m_window->page().session()->rows().size(), m_cluster.instances().size());
    }
    void cleanup() { m_window.reset(); }

    void namesWhatLeaves()
    {
        commands().leave(instancesWhere(
            [](const Instance &each) { return each.hostname == CrowdedCluster::doomedHost; }));
        const auto *dialog = child<ConfirmDialog>(m_window->page(), {});
        const QStringList texts = textsIn(*dialog);
        QCOMPARE(texts.value(0), u"Deregister 3 instances on 10.4.9.9 from staging?"_s);
        QVERIFY2(texts.contains(u"You can undo this with Ctrl+Z."), qPrintable(texts.join(u'|')));
        QCOMPARE(consequencesIn(*dialog).section(u'\n', 0, 0),
                 u"etcd-registry (v3) / shop / search, 1, 1 → 0, Last instance"_s);
    }

    void showsAWholeHostWithOneWarning()
    {
        QList<Instance> host;
        QSet<ServiceId> services;
        QHash<RegistryId, int> counts;
        const auto isNew = [&](const Instance &each) {
            if (isInferred(each.registry) || !each.hasTtl || services.contains(ServiceId::of(each)))
                return false;
            services += ServiceId::of(each);
            return ++counts[each.registry] <= 3;
        };
        for (const auto all = instancesOf(m_window->page().session()->rows());
             const Instance &each : all) {
            if (isNew(each))
                host += each;
        }
        QCOMPARE_GT(host.size(), 8);
        commands().leave(host);
        const auto *dialog = child<ConfirmDialog>(m_window->page(), {});
        drainEvents();
        const auto *table = child<DialogTable>(*dialog, u"traffic"_s);
        QCOMPARE(table->topLevelItemCount(), host.size());
        QCOMPARE(table->verticalScrollBar()->maximum(), 0);
        QCOMPARE(textsIn(*dialog).filter(u"re-register"_s).size(), 1);
        QCOMPARE(textsIn(*dialog).filter(u"join again"_s), QStringList());
        child<QAbstractButton>(*dialog, u"details"_s)->click();
        drainEvents();
        QCOMPARE(textsIn(*dialog).filter(u"re-register"_s).size(), 3); // Kratos and go-zero
    }

    void rowsDifferAtAnyWidth()
    {
        QList<Instance> instances =
            instancesNamed(u"^(vat-|customer|cart|orders|ledger|inventory)"_s);
        instances.removeIf([](const Instance &each) { return isInferred(each.registry); });
        commands().leave(instances);
        auto *dialog = child<ConfirmDialog>(m_window->page(), {});
        child<QAbstractButton>(*dialog, u"details"_s)->click();
        for (const int width : {900, 620, 460}) {
            dialog->resize(width, dialog->height());
            drainEvents();
            QStringList services = shownColumn(*child<DialogTable>(*dialog, u"traffic"_s), 0);
            QCOMPARE(services.size(), 11);
            QVERIFY2(services.removeDuplicates() == 0, qPrintable(services.join(u'\n')));

            auto *list = child<InstanceList>(*dialog, {});
            QStringList rows = shownColumn(*list, 0);
            const QStringList addresses = shownColumn(*list, 1);
            for (qsizetype i = 0; i < instances.size(); ++i) {
                QVERIFY2(addresses.at(i).endsWith(u':' + instances.at(i).port),
                         qPrintable(addresses.at(i)));
                rows[i] += addresses.at(i);
            }
            QVERIFY2(rows.removeDuplicates() == 0, qPrintable(rows.join(u'\n')));
        }
    }

    void keysDistinguishTwins()
    {
        QList<Instance> twins(2, instancesNamed(u"^checkout$"_s).constFirst());
        twins.last().key += u'2';
        const InstanceList list({}, twins, RegistryTitles());
        QVERIFY(list.topLevelItem(0)->text(0) != list.topLevelItem(1)->text(0));
    }

    void saysHowManyStay()
    {
        const QList<Instance> some = instancesNamed(u"^checkout$"_s).mid(0, 2);
        const auto takeNotes = [this] {
            const std::unique_ptr<ConfirmDialog> dialog(child<ConfirmDialog>(m_window->page(), {}));
            drainEvents();
            return textsIn(*dialog).filter(u"other instance"_s);
        };
        commands().leave(some);
        QCOMPARE(takeNotes(), QStringList());
        commands().leave(some, {}, 1);
        QCOMPARE(takeNotes(),
                 QStringList{u"1 other instance is not shown in this view, and stays as it is."_s});
        for (const auto action :
             {Edit::Action::Drain, Edit::Action::Undrain, Edit::Action::Weight}) {
            commands().edits()->run(action, some, {}, 4);
            QCOMPARE(takeNotes(),
                     QStringList{
                         u"4 other instances are not shown in this view, and stay as they are."_s});
        }
    }
};

QTEST_MAIN(TestCrowdedDialogs)

} // namespace CrowdedDialogsTests

#include "tst_crowdeddialogs.moc"
