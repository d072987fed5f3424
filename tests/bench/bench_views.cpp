// SPDX-License-Identifier: MIT
#include "benchwindow.h"
#include "gui/actions/palette.h"
#include "layout/nativelayout.h"
#include "model/facts/places.h"

#include <QPointer>

using namespace EtcdRegistry;
using namespace EtcdRegistry::ViewBench;
using namespace Qt::StringLiterals;

namespace {

constexpr int instances = 100000;

/// As many services in as many namespaces, about 150 bytes of document each.
Rows makeRows(int nameSpaces, int services)
{
    const auto now = Instance::Clock::now();
    QList<Entry> entries;
    for (int i = 0; i < instances; ++i) {
        Service service;
        service.nameSpace = u"region-%1/shop"_s.arg(i % nameSpaces, 2, 10, '0'_L1);
        service.name = u"service-%1"_s.arg(i / nameSpaces % services, 6, 10, '0'_L1);
        service.hostname = u"10.%1.%2.%3"_s.arg(i >> 16).arg(i >> 8 & 255).arg(i & 255);
        service.port = 8080;
        service.document =
            R"({"version":"2.4.1","zone":"eu-)" + QByteArray::number(i % 16) + R"("})";
        const Layout::Record record = nativeLayout().encode(service).value();
        entries.append({.key = record.key, .value = record.value, .hasTtl = true});
    }
    Rows rows;
    for (const Instance &instance : nativeLayout().decodeAll(entries, Api::V3, now)) {
        rows.append(Row{continued({}, instance, now, true)});
        rows.last().state = rows.size() % 100 ? InstanceState::Alive : InstanceState::Late;
    }
    return rows;
}

/// From the last key on; those before it come 30 ms apart.
void filter(Window &window, const Rows &rows)
{
    Bench bench("filter-100k", 150);
    for (const QString &text : {u"10.1.134.159"_s, u"zone:eu-7"_s, u"!eu-7"_s, u"region-05 eu-1"_s,
                                u"nothing like this"_s, u"/^10\\.0\\..*80$/"_s, u"größe"_s}) {
        const auto matching = [&rows](const QString &text) {
            const InstanceFilter parsed = InstanceFilter::parse(text).value();
            return std::ranges::count_if(rows, [&](const Row &row) { return parsed.matches(row); });
        };
        const auto shown = matching(text);
        // What is shown already would not be painted: then it is pasted as a whole.
        const qsizetype last = matching(text.chopped(1)) == shown ? text.size() : 1;
        bench.way(window, text, [&] {
            for (const QChar c : QStringView(text).chopped(last)) {
                type(window.filter(), c);
                window.settle(30);
            }
            const double value = window.measure([&] { type(window.filter(), text.last(last)); },
                                                [&] { return window.model().rowCount() == shown; });
            window.settle();
            window.filter()->clear();
            window.settle();
            return value;
        });
        if (shown == instances)
            continue;
        bench.way(window, u"and all again"_s, [&] {
            window.filter()->setText(text);
            window.settle();
            const double value =
                window.measure([&] { window.filter()->clear(); },
                               [&] { return window.model().rowCount() == instances; });
            window.settle();
            return value;
        });
    }
}

void select(Window &window)
{
    Bench bench("select-100k", 50);
    const QString region = u"region-03/shop"_s;
    const RegistryId registry = nativeLayout().id(Api::V3);
    struct Way
    {
        QString name;
        Scope from;
        Scope to;
    };
    const std::initializer_list<Way> ways{
        {u"a service, from all"_s, {}, {region, u"service-000007"_s, registry}},
        {u"all, from a service"_s, {region, u"service-000007"_s, registry}, {}},
        {u"a namespace, from all"_s, {}, {region, {}, registry}},
        {u"all, from a namespace"_s, {region, {}, registry}, {}},
        {u"a service, from another"_s,
         {region, u"service-000007"_s, registry},
         {region, u"service-000009"_s, registry}},
    };
    const auto choose = [&](Qt::SortOrder order, int column, const QString &sorted) {
        window.table()->sortByColumn(column, order);
        window.settle(200);
        for (const Way &way : ways) {
            bench.way(window, way.name + sorted, [&] {
                window.tree()->setScope(way.from);
                window.settle();
                return window.measure([&] { window.tree()->setScope(way.to); },
                                      [&] { return window.model().scope() == way.to; });
            });
        }
    };
    choose(Qt::AscendingOrder, InstanceModel::Service, {});
    choose(Qt::DescendingOrder, InstanceModel::Host, u", sorted by host"_s);
}

void expand(Window &window, const QString &name, Bench &bench)
{
    ServiceTree *tree = window.tree();
    const QModelIndex first = tree->model()->index(1, 0);
    bench.way(window, name, [&] {
        tree->collapseAll();
        window.settle();
        return window.measure([&] { tree->expandAll(); }, [&] { return tree->isExpanded(first); });
    });
}

/// Each key until the list is painted; the slowest one counts.
void findAnything()
{
    QList<PaletteEntry> entries;
    PaletteEntry entry{.name = {}, .place = {}, .target = PageScope()};
    for (int i = 0; i < instances; ++i) {
        entry.name = u"service %1"_s.arg(i);
        entry.place = u"region-%1"_s.arg(i % 100);
        entries.append(entry);
    }
    QPointer<Palette> palette = new Palette(entries, nullptr);
    palette->show();
    QCoreApplication::processEvents();
    auto *field = palette->findChild<QLineEdit *>();
    double longest = 0;
    for (const QString &text : {u"service 4217"_s, u"srv7"_s, u"zzz"_s, u"region-99 / 5"_s}) {
        field->clear();
        for (const QChar c : text) {
            QCoreApplication::processEvents();
            QElapsedTimer timer;
            timer.start();
            type(field, c);
            QCoreApplication::processEvents();
            longest = std::max(longest, double(timer.nsecsElapsed()) / 1e6);
        }
    }
    delete palette;
    Line(u"palette-100k"_s).value(longest, "ms", u"target"_s, 50).print();
}

/// What Ctrl+K computes in a thread when it opens, if each instance has a host of its own.
void listPlaces(Window &window)
{
    Bench bench("places-100k", 1000);
    bench.way(window, u"10,000 services and 100,000 hosts"_s, [&] {
        QElapsedTimer timer;
        timer.start();
        if (placesOf(*window.session().update(), false).size() < instances)
            qFatal("hosts are missing");
        return double(timer.nsecsElapsed()) / 1e6;
    });
}

} // namespace

/// bench_views [filter-100k|select-100k|expand-100k|palette-100k|places-100k]: from what the user
/// does to the painted result, in a window with 100,000 instances.
int main(int argc, char *argv[])
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication application(argc, argv);
    Theme::apply(application, Theme::Scheme::Light);
    const auto wanted = [&](const QString &bench) {
        return argc < 2 || bench == QString::fromLocal8Bit(argv[1]);
    };
    if (wanted(u"palette-100k"_s))
        findAnything();
    const Rows rows = makeRows(10, 1000);
    Window window;
    window.settle();
    window.stall();
    window.measure([&] { window.show(rows); },
                   [&] { return window.model().rowCount() == instances; });
    window.settle(500);
    const Window::Stall stall = window.stall();
    std::fprintf(stderr, "first fill: longest turn %.1f ms, of that computing %.1f ms\n",
                 stall.longest, stall.cpu);
    if (wanted(u"filter-100k"_s))
        filter(window, rows);
    if (wanted(u"select-100k"_s))
        select(window);
    if (wanted(u"places-100k"_s))
        listPlaces(window);
    if (wanted(u"expand-100k"_s)) {
        Bench bench("expand-100k", 100);
        expand(window, u"10 namespaces of 1,000 services"_s, bench);
        window.show(makeRows(1, instances));
        window.settle();
        expand(window, u"a namespace of 100,000 services"_s, bench);
    }
    return 0;
}
