// SPDX-License-Identifier: MIT
// The arithmetic behind tables: shortening texts, and sharing the width between columns.
#include "gui/widgets/columnwidths.h"
#include "model/base/shortener.h"
#include "seededrandom.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace FittingTests {

class TestFitting : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void shortensWhatIsShared();
    void keepsRandomTextsDistinct();
    void sharesTheWidth();
};

static QStringList shortened(const QStringList &texts, qsizetype length)
{
    const Shortener shortener(texts);
    QStringList forms;
    for (const QString &text : texts)
        forms +=
            shortener.shortened(text, [=](const QString &form) { return form.size() <= length; });
    return forms;
}

void TestFitting::shortensWhatIsShared()
{
    QCOMPARE(shortened({u"vat-invoice-worker-primary"_s, u"vat-invoice-worker-standby"_s}, 11),
             (QStringList{u"vat…primary"_s, u"vat…standby"_s}));
    QCOMPARE(
        shortened({u"loyalty.rewards.europe.service"_s, u"loyalty.rewards.africa.service"_s}, 11),
        (QStringList{u"loy…europe…"_s, u"loy…africa…"_s}));
    QCOMPARE(shortened({u"worker.eu-west-1.example:8080"_s}, 9), QStringList{u"wor…:8080"_s});
    QCOMPARE(shortened({u"http://worker.example:8080/health"_s}, 1), QStringList{u"…:8080…"_s});
    QVERIFY(shortened({u"😀😁😂😃😄😅😆"_s}, 6).constFirst().isValidUtf16());
}

void TestFitting::keepsRandomTextsDistinct()
{
    QRandomGenerator random = seededRandom();
    for (int round = 0; round < 500; ++round) {
        QStringList texts{u"customer.loyalty.rewards.europe.calculation.service"_s};
        for (int i = 0; i < 12; ++i) {
            QString text = texts.at(random.bounded(texts.size()));
            const qsizetype position = random.bounded(text.size());
            const QChar digit(u'0' + random.bounded(3));
            texts += random.bounded(4) == 0 ? text + digit : text.replace(position, 1, digit);
        }
        texts.removeDuplicates();
        QStringList forms = shortened(texts, 12 + random.bounded(30));
        const QString all = forms.join(u'\n');
        QVERIFY2(forms.removeDuplicates() == 0, qPrintable(all));
    }
}

void TestFitting::sharesTheWidth()
{
    QRandomGenerator random = seededRandom();
    for (int round = 0; round < 2000; ++round) {
        std::vector<ColumnDemand> columns(size_t(1 + random.bounded(8)));
        int floors = 0;
        for (ColumnDemand &each : columns) {
            each.floor = 20 + random.bounded(60);
            each.minimum = each.floor + random.bounded(100);
            each.needed = each.minimum + random.bounded(300);
            each.preferred = each.needed + random.bounded(100);
            each.dropOrder = &each == columns.data() ? 0 : random.bounded(3);
            floors += each.dropOrder == 0 ? each.floor : 0;
        }
        const int available = 100 + random.bounded(2000);
        const std::vector<int> widths = shareWidth(columns, available);
        QCOMPARE(std::reduce(widths.begin(), widths.end()), std::max(available, floors));
        int missing = 0;
        int spare = 0;
        for (size_t i = 0; i < columns.size(); ++i) {
            QVERIFY(widths[i] >= columns[i].floor || (widths[i] == 0 && columns[i].dropOrder > 0));
            if (widths[i] > 0)
                (widths[i] < columns[i].needed ? missing : spare) +=
                    std::abs(widths[i] - columns[i].needed);
        }
        QVERIFY(missing == 0 || spare < int(columns.size())); // which is left by rounding
    }
}

QTEST_MAIN(TestFitting)

} // namespace FittingTests

#include "tst_fitting.moc"
