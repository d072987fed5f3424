// SPDX-License-Identifier: MIT
#include "benchwindow.h"
#include "gui/document/detailspanel.h"
#include "gui/document/documentview.h"
#include "gui/document/inspectdialog.h"
#include "layout/nativelayout.h"
#include "model/session/sessionedits.h"

#include <QListWidget>
#include <QPushButton>

using namespace EtcdRegistry;
using namespace EtcdRegistry::ViewBench;
using namespace Qt::StringLiterals;

namespace {

Rows rowsWith(const QByteArrayList &documents)
{
    QList<Entry> entries;
    for (const QByteArray &document : documents) {
        const qsizetype i = entries.size();
        const Layout::Record record =
            nativeLayout()
                .encode({.name = u"gateway"_s,
                         .document = document,
                         .hostname = u"10.%1.%2.%3"_s.arg(i >> 16).arg(i >> 8 & 255).arg(i & 255),
                         .port = 8080})
                .value();
        entries.append({.key = record.key, .value = record.value, .hasTtl = true});
    }
    const auto now = Instance::Clock::now();
    Rows rows;
    for (const auto all = nativeLayout().decodeAll(entries, Api::V3, now);
         const Instance &each : all)
        rows.append(Row{continued({}, each, now, true)});
    return rows;
}

QByteArray largeDocument()
{
    QByteArray routes;
    for (int i = 0; routes.size() < 1'500'000; ++i)
        routes += R"({"path":"/api/v2/orders/)" + QByteArray::number(i)
                  + R"(","timeoutMs":1500,"note":"Slow on the first day of each month"},)";
    return R"({"routes":[)" + routes.chopped(1) + "]}";
}

/// Until its last line can be scrolled to; then each key of a search.
void showLargeDocument(Window &window)
{
    const QByteArray document = largeDocument();
    const Rows rows = rowsWith({document, "{}"});
    const auto lines = int(document.count('{') - 1) * 5;
    window.show(rows);
    window.settle();
    const auto choose = [&window](bool isLarge) {
        const bool isFirstLarge = window.model().row(0).instance->documentView().size() > 1000;
        window.table()->setCurrentIndex(window.model().index(isFirstLarge == isLarge ? 0 : 1, 0));
    };
    auto *text = window.findChild<QWidget *>(u"details"_s)->findChild<QPlainTextEdit *>();
    {
        Bench bench("document-show", 1000);
        bench.way(window, u"1.5 MB"_s, [&] {
            choose(false);
            window.settle();
            return window.measure([&] { choose(true); },
                                  [&] { return text->blockCount() > lines; });
        });
    }
    QKeyEvent find(QEvent::KeyPress, Qt::Key_F, Qt::ControlModifier);
    QCoreApplication::sendEvent(text, &find);
    auto *field = text->parentWidget()->findChild<QLineEdit *>(u"findField"_s);
    if (!field) // a release without search, for comparison
        return;
    Bench bench("document-search", 100);
    for (const QString &needle : {u"e"_s, u"orders/17000"_s, u"timeout"_s, u"nothing"_s}) {
        bench.way(window, needle, [&] {
            double longest = 0;
            field->clear();
            for (const QChar c : needle) {
                const qsizetype typed = field->text().size();
                longest =
                    std::max(longest, window.measure([&] { type(field, c); },
                                                     [&] { return field->text().size() > typed; }));
            }
            return longest;
        });
    }
}

/// A new version of it, a click on Copy, a key in the editor, and the check that follows a pause.
void changeLargeDocument(Window &window)
{
    const QByteArray document = largeDocument();
    const Rows rows = rowsWith({document});
    window.show(rows);
    window.settle();
    const auto dialog = std::make_unique<InspectDialog>(window.session(), rows);
    dialog->show();
    DocumentEdit &text = dialog->details()->document().edit();
    window.settle(2000);
    const auto perform = [&](const auto &action) {
        return window.measure(
            [&] {
                action();
                text.viewport()->update();
            },
            [] { return true; });
    };
    int count = 0;
    Bench("document-update", 1000).way(window, u"1.5 MB"_s, [&] {
        const QByteArray stamp = "stamp-" + QByteArray::number(++count);
        const Rows next = rowsWith({R"({"a":")" + stamp + "\"," + document.mid(1)});
        return window.measure(
            [&] { window.show(next); },
            [&] {
                return QStringView(text.text().text()).left(100).contains(QLatin1StringView(stamp));
            });
    });
    auto *copy = dialog->findChild<QPushButton *>(u"copyDocument"_s);
    Bench("document-copy", 100).way(window, u"1.5 MB"_s, [&] {
        return perform([&] { copy->click(); });
    });
    const Instance seen = *dialog->details()->row()->instance;
    bool isChecked = false;
    const auto preview = [&](const QByteArray &value) {
        isChecked = true;
        return window.session().edits().preview(seen, value);
    };
    dialog->startEditing(seen.document, {preview});
    text.find(u"stamp"_s);
    window.settle(1000);
    Bench("document-type", 100).way(window, u"1.5 MB"_s, [&] {
        return perform([&] {
            QKeyEvent key(QEvent::KeyPress, 0, {}, u"x"_s);
            QCoreApplication::sendEvent(&text, &key);
        });
    });
    Bench("document-check", 1000).way(window, u"1.5 MB"_s, [&] {
        isChecked = false;
        return window.measure([&] { type(&text, u"x"_s); }, [&] { return isChecked; });
    });
}

/// Until the differences are painted: of all instances, and of every other one after a click.
std::pair<double, double> compare(Window &window, const char *name, int count)
{
    QByteArrayList documents;
    for (int i = 0; i < count; ++i)
        documents += R"({"version":"2.4.)" + QByteArray::number(i % 2) + R"(","zone":"eu-)"
                     + QByteArray::number(i % 3) + R"(","cache":{"entries":9,"policy":"lru"}})";
    window.show(rowsWith(documents));
    window.table()->sortByColumn(InstanceModel::Host, Qt::AscendingOrder);
    window.settle(300);
    auto *list = window.findChild<QListWidget *>(u"differences"_s);
    if (!list)
        return {};
    std::vector<double> all, half;
    const auto once = [&] {
        all.push_back(window.measure([&] { window.table()->selectAll(); },
                                     [&] { return list->count() == 5; }));
        window.settle();
        half.push_back(window.measure([&] { Q_EMIT list->clicked(list->model()->index(0, 0)); },
                                      [&] { return list->count() == 3; }));
        window.settle();
        if (window.findChild<InstancePanel *>()->selectedRows().size() != count / 2)
            qFatal("it has not highlighted every instance with the value");
        return std::max(all.back(), half.back());
    };
    Bench(name, 1000).way(window, u"%1 instances"_s.arg(count), once);
    window.table()->clearSelection();
    return {median(all), median(half)};
}

} // namespace

/// bench_documents [large-document|changing-document|highlight-10k]: from what the user does to the
/// painted result.
int main(int argc, char *argv[])
{
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication application(argc, argv);
    Theme::apply(application, Theme::Scheme::Light);
    const QString wanted = QCoreApplication::arguments().value(1);
    Window window;
    window.settle();
    if (wanted.isEmpty() || wanted == "large-document"_L1)
        showLargeDocument(window);
    if (wanted.isEmpty() || wanted == "changing-document"_L1)
        changeLargeDocument(window);
    if (wanted.isEmpty() || wanted == "highlight-10k"_L1) {
        const auto small = compare(window, "highlight-1k", 1000);
        const auto large = compare(window, "highlight-10k", 10'000);
        Line(u"highlight-growth"_s)
            .value(std::max(large.first / small.first, large.second / small.second), "times",
                   u"target"_s, 12)
            .print();
    }
    return 0;
}
