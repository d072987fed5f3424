// SPDX-License-Identifier: MIT
#include "await.h"
#include "crowdedcluster.h"
#include "gui/browser/browser.h"
#include "gui/document/detailspanel.h"
#include "gui/document/inspectdialog.h"
#include "gui/history/historyview.h"
#include "gui/history/servicelabels.h"
#include "gui/history/timelineview.h"
#include "gui/problems/titleline.h"
#include "gui/style/fonts.h"
#include "gui/style/measures.h"
#include "gui/style/painting.h"
#include "gui/widgets/shortenedlabel.h"
#include "gui/widgets/tableview.h"
#include "gui/window/signsdialog.h"
#include "model/history/history.h"
#include "model/keys/leasemodel.h"
#include "testmain.h"
#include "testwindow.h"

#include <QCheckBox>
#include <QPlainTextEdit>
#include <QScrollBar>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CrowdedViewsTests {

static QStringList labelsIn(const QWidget &widget)
{
    QStringList texts;
    for (const auto labels = widget.findChildren<QLabel *>(); const QLabel *label : labels)
        texts += label->text();
    return texts;
}

static QStringList offeredCopies(const QWidget &widget)
{
    QStringList texts;
    for (const auto actions = widget.actions(); const QAction *action : actions) {
        if (action->isEnabled() && action->text().startsWith("Copy"_L1))
            texts += action->text();
    }
    return texts;
}

/// The details and the views beside Services, on the crowded cluster.
class TestCrowdedViews : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY2(m_cluster.start(), qPrintable(m_cluster.error()));
        m_window = std::make_unique<TestWindow>();
        (*m_window)->resize(1280, 800);
        QVERIFY(m_window->open(m_cluster.connectionString()));
        QTRY_COMPARE(session().rows().size(), m_cluster.instances().size());
    }

    void cleanupTestCase() { m_window.reset(); }

    void offersNoCopyWithoutASelection()
    {
        browser().setPage(Browser::Page::Keys);
        QCOMPARE(offeredCopies(*child<QWidget>(browser(), u"keyMatches"_s)), QStringList());
        browser().setPage(Browser::Page::Leases);
        auto *leases = child<TableView>(browser(), u"leases"_s);
        QTRY_VERIFY(leases->model()->rowCount() > 0);
        QCOMPARE(offeredCopies(*leases), QStringList());
        leases->setCurrentIndex(leases->model()->index(0, 0));
        QCOMPARE(offeredCopies(*leases).size(), 2);
    }

    void hasALargeTitleInEveryView()
    {
        using enum Browser::Page;
        QTRY_VERIFY(session().history().isSettled());
        for (const Browser::Page page : {Problems, History, Keys, Leases, Nodes}) {
            browser().setPage(page);
            auto lines = browser().findChildren<TitleLine *>();
            lines.removeIf([](const TitleLine *line) { return !line->isVisible(); });
            const auto *title = lines.at(0)->findChild<QLabel *>();
            QCOMPARE(title->font().pointSizeF(),
                     Theme::titleFont(QApplication::font()).pointSizeF());
            QTRY_COMPARE(title->x(), Measures::dialogMargin());
            const auto *summary = child<QLabel>(*lines.at(0), u"pageSummary"_s);
            // Without any row, Problems and History say so in place of their rows, and not twice.
            const auto saysItIsEmpty = [&] {
                const QWidget &view = *lines.at(0)->parentWidget();
                if (page == History) {
                    const auto *list = child<TableView>(view, u"historyIncidents"_s);
                    const QString notice = list->model()->index(0, 3).data().toString();
                    return notice.startsWith("No incident"_L1);
                }
                return page == Problems && labelsIn(view).contains(u"No problems found"_s);
            };
            QTRY_VERIFY(!summary->text().isEmpty() || saysItIsEmpty());
        }
    }

    void linksTheKeyAndTheLease()
    {
        const Row row = rowOf(u"ledger"_s, u"shop/eu"_s);
        const DetailsPanel &details = showDetails(row);
        QVERIFY(labelsIn(details).contains(u"etcd-registry (v3) / shop / eu / ledger"_s));
        auto *key = child<QPushButton>(details, u"keyLink"_s);
        QCOMPARE(key->toolTip(), row.instance->key());
        key->click();
        QCOMPARE(browser().page(), Browser::Page::Keys);
        const auto *facts = child<QPushButton>(browser(), u"showInstanceButton"_s);
        QTRY_VERIFY(facts->text().contains(u"shop / eu / ledger"_s));

        showDetails(row);
        m_window->trigger("inspect");
        auto *inspect = (*m_window)->findChild<InspectDialog *>();
        QVERIFY(inspect);
        auto *lease = child<QPushButton>(*inspect, u"leaseLink"_s);
        QTRY_VERIFY(
            lease->text().startsWith(u"%1, TTL "_s.arg(quint64(row.instance->lease), 0, 16)));
        lease->click();
        inspect->close();
        QCOMPARE(browser().page(), Browser::Page::Leases);
        const QAbstractItemModel *leases = child<TableView>(browser(), u"leases"_s)->model();
        QTRY_COMPARE(leases->rowCount(), 1);
        const QModelIndex owner = leases->index(0, LeaseModel::UsedBy);
        QCOMPARE(owner.data(TableModel::ShownRole), u"ledger"_s);
        QCOMPARE(owner.data(TableModel::PlaceRole), u"etcd-registry (v3) / shop / eu"_s);
        QCOMPARE(owner.data(), u"shop/eu/ledger"_s); // for exports
    }

    void fitsTheDetails()
    {
        DetailsPanel details(session());
        details.resize(Measures::units(340), Measures::units(700));
        details.setRow(rowOf(u"gateway"_s, u"platform"_s));
        details.show();
        const auto *document = child<QPlainTextEdit>(details, u"documentText"_s);
        QTRY_VERIFY(document->document()->lineCount() > document->blockCount()); // lines wrap
        QTRY_COMPARE(document->verticalScrollBar()->maximum(), 0);
        QVERIFY(child<QPushButton>(details, u"keyLink"_s)->width() > details.width() * 2 / 3);
        const auto *title = child<ShortenedLabel>(details, u"title"_s);
        QVERIFY(title->shownText() != title->text());
        QVERIFY2(title->shownText().endsWith(":8010"_L1), qPrintable(title->shownText()));
    }

    void spellsPlacesInTheHistory()
    {
        browser().setPage(Browser::Page::History);
        HistoryView &view = browser().historyView();
        const auto *timeline = view.findChild<TimelineView *>();
        auto *search = child(*m_window->operator->(), u"historySearch"_s);
        for (const auto &[text, count] : {std::pair(u"shop / eu / "_s, 4),
                                          {u"shop/us/"_s, 2},
                                          {u"/acme/discovery / blue / fraud"_s, 1}}) {
            search->setText(text);
            QTRY_COMPARE(timeline->timeline().series.size(), count);
        }
        QCOMPARE(child<QTreeView>(view, u"pastInstances"_s)->model()->columnCount(), 2);
        search->clear();
    }

    void keepsHistoryLabelsDistinct()
    {
        QList<ServiceId> services;
        for (const ServiceCounts &each : session().services())
            services += each.id();
        const ServiceLabels labels(services, RegistryTitles(session().services()));
        QStringList texts;
        for (const ServiceId &each : std::as_const(services)) {
            const auto label = labels.label(each, QApplication::font(), Measures::units(190));
            texts += label.name + u' ' + label.place;
        }
        QCOMPARE(texts.removeDuplicates(), 0);
    }

    void spellsPlacesInTheJournal()
    {
        const Row row = rowOf(u"ledger"_s, u"shop/eu"_s);
        session().journal().append({{.time = QDateTime::currentDateTimeUtc(),
                                     .service = u"account"_s,
                                     .key = u"k"_s,
                                     .registry = rowOf(u"account"_s).instance->registry}});
        QVERIFY(
            child<QLabel>(browser(), u"latestEvent"_s)->text().contains(u"Kratos / account: "_s));
        browser().setScope({u"shop/eu"_s, {}, row.instance->registry});
        QCOMPARE(child<QCheckBox>(browser(), u"journalScope"_s)->text(), u"Only shop / eu"_s);

        // Both stores have this service.
        browser().setScope({});
        JournalModel &journal = session().journal();
        for (const ServiceCounts &each : session().services()) {
            if (each.nameSpace != "shop"_L1 || each.service != "cart"_L1)
                continue;
            journal.append({{.time = QDateTime::currentDateTimeUtc(),
                             .nameSpace = each.nameSpace,
                             .service = each.service,
                             .key = u"k"_s,
                             .registry = each.registry}});
            const QModelIndex cell = journal.index(0, JournalModel::Subject);
            QCOMPARE(cell.data(TableModel::PlaceRole),
                     RegistryTitles(session().services()).place(each.id()));
        }
    }

    void explainsEveryStateWord()
    {
        const QStringList words = labelsIn(SignsDialog(nullptr));
        for (const QString &word : {u"Healthy"_s, u"Restarting"_s, u"Gone"_s, u"yours"_s})
            QVERIFY2(words.contains(word), qPrintable(word));
    }

    void offersToResumeWhatExpiredWhilePaused()
    {
        QVERIFY(CrowdedCluster::joinAndPause(session()));
        Row paused;
        QTRY_VERIFY(std::ranges::any_of(session().rows(), [&](const Row &row) {
            paused = row;
            return row.ours && row.state == InstanceState::Paused;
        }));
        QTRY_VERIFY(!session().model().row(*paused.instance));
        DetailsPanel details(session());
        details.show();
        details.setRow(paused);
        const auto *state = child<QLabel>(details, u"state"_s);
        QVERIFY2(state->text().startsWith("Paused, expired"_L1), qPrintable(state->text()));
        Q_EMIT session().ticked();
        QVERIFY(state->text().startsWith("Paused, expired"_L1));
        QVERIFY(!child<QPushButton>(details, u"keyLink"_s)->isEnabled());
        button(details, u"Resume heartbeat"_s)->click();
        QTRY_VERIFY(state->text().startsWith("Healthy"_L1));
    }

    void spellsSummariesForTheWindowAndForFiles()
    {
        QVERIFY(m_cluster.causeQuestion());
        const auto mentions = [](const HistorySpan &span, const QString &name) {
            return std::ranges::any_of(span.summaries, [&](const HistorySummary &each) {
                return each.text.contains(name);
            });
        };
        History &history = session().history();
        QTRY_VERIFY(mentions(await(history.span({.titles = history.titles()})).value(),
                             u"warehouse / returns"_s));
        QVERIFY(mentions(await(history.span({})).value(), u"warehouse/returns"_s));
    }

private:
    Session &session() const { return *(*m_window)->session(); }
    Browser &browser() const { return *m_window->page().browser(); }

    Row rowOf(const QString &service, const QString &nameSpace = {}) const
    {
        for (const Row &row : session().rows()) {
            if (row.instance->service == service && row.instance->nameSpace == nameSpace)
                return row;
        }
        qFatal("no %s", qPrintable(service));
    }

    const DetailsPanel &showDetails(const Row &row) const
    {
        browser().setScope(Scope::of(ServiceId::of(*row.instance)));
        browser().instances()->select(row.instance->id());
        const auto *details = browser().findChild<DetailsPanel *>();
        if (!eventually([&] {
                return details->row() && details->row()->instance->id() == row.instance->id();
            }))
            qFatal("no details");
        return *details;
    }

    CrowdedCluster m_cluster;
    std::unique_ptr<TestWindow> m_window;
};

QTEST_MAIN(TestCrowdedViews)

} // namespace CrowdedViewsTests

#include "tst_crowdedviews.moc"
