// SPDX-License-Identifier: MIT
#include "base/audience.h"
#include "doctor/healthfindings.h"
#include "model/rows/servicestate.h"
#include "paths.h"
#include "testmain.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace AdviceTests {

// The patterns are not raw strings, whose quotes and parentheses moc misreads.

/// Whether it names one of our commands or flags. Those of etcd and etcdctl do not count.
static bool namesACommand(const QString &text)
{
    static const QRegularExpression command(
        u"\\bdoctor\\b|\\((dismiss|expect|leave|drain|undrain)\\b|^import reads"
        u"|\\b(etcd-registry|[Rr]un) (detect|dismiss|expect|history|join|list|members|status)\\b"
        u"|--(?!listen-|advertise-|quota-|force-new-|enable-|max-request-"
        u"|auto-compaction-|cluster|endpoints|limit)[a-z]"_s);
    return text.contains(command);
}

/// The texts that a source file translates, except for the command line's side of forAudience().
static QStringList windowTextsIn(const QString &source)
{
    static const QRegularExpression call(u"(forAudience\\(\\s*)?(?:\\w+::)?(?:\\btr\\(|QT_TR_"
                                         u"NOOP\\(|QT_TRANSLATE_NOOP\\(\\s*\"[^\"]*\",)"
                                         u"\\s*((?:\"(?:[^\"\\\\]|\\\\.)*\"\\s*)+)"_s);
    static const QRegularExpression quotes(u"\"\\s*\"|^\"|\"\\s*$"_s);
    QStringList texts;
    for (const QRegularExpressionMatch &match : call.globalMatch(source)) {
        if (!match.hasCaptured(1))
            texts += match.captured(2).remove(quotes);
    }
    return texts;
}

class TestAdvice : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { setAudience(Audience::CommandLine); }

    void followsTheAudience()
    {
        ServiceCounts service{.counts = {.downServices = 1}, .reasons = Reason::Lost};
        QCOMPARE(serviceFinding(service)->advice,
                 u"Check its processes and hosts. If it was retired: Accept as normal (dismiss). "
                 "If it is a job: Comes and goes (expect --optional)."_s);
        setAudience(Audience::Window);
        QVERIFY(serviceFinding(service)->advice.endsWith(u"use \"Comes and goes\"."));
        for (int bit = 1; bit <= int(Reason::PartlyUsable); bit *= 2) {
            for (int variant = 0; variant < 4; ++variant) {
                service.reasons = Reason(bit);
                service.counts.downServices = variant % 2;
                service.expectation.minimum = variant / 2;
                const Finding finding = serviceFinding(service).value_or(Finding());
                const QString text = finding.what + finding.advice + evidenceText(service);
                QVERIFY2(!namesACommand(text), qPrintable(text));
            }
        }
    }

    void noWindowTextNamesACommand()
    {
        const QStringList exceptions{
            u"doctor"_s,                           // a search word that finds Problems
            u"The document or name is too long"_s, // the window has no action for this
            u"Nobody was watching"_s,              // only the command records for a team
            u"Clients of etcd-registry use"_s,     // only the command checks namespaces
            u"The pattern %2 makes"_s,             // only the command sets and removes patterns
        };
        const auto isException = [&](const QString &text) {
            return std::ranges::any_of(exceptions,
                                       [&](const QString &each) { return text.startsWith(each); });
        };
        QStringList all;
        for (QDirIterator files(sourcePath("src"), {u"*.cpp"_s, u"*.h"_s}, QDir::Files,
                                QDirIterator::Subdirectories);
             files.hasNext();) {
            QFile file(files.next());
            // These two folders word command lines.
            if (file.fileName().contains(u"/src/cli/")
                || file.fileName().contains(u"/src/gui/app/"))
                continue;
            QVERIFY(file.open(QFile::ReadOnly));
            all += windowTextsIn(QString::fromUtf8(file.readAll()));
        }
        QVERIFY(all.contains(uR"(Start more instances, or lower the minimum with \"Must run\".)"));
        all.removeIf(
            [&](const QString &text) { return !namesACommand(text) || isException(text); });
        QVERIFY2(all.isEmpty(), qPrintable(all.join(u'\n')));
    }
};

QTEST_GUILESS_MAIN(TestAdvice)

} // namespace AdviceTests

#include "tst_advice.moc"
