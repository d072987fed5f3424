// SPDX-License-Identifier: MIT
#include "base/sentence.h"
#include "layout/layoutdescription.h"
#include "model/base/translation.h"
#include "model/history/report.h"
#include "model/rows/instancestate.h"
#include "paths.h"
#include "testmain.h"

#include <QRegularExpression>
#include <QScopeGuard>
#include <QTest>
#include <QXmlStreamReader>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace TranslationTests {

namespace {

struct Message
{
    QString context;
    QString source;
    QString comment;
    QString translation;
};

/// The finished messages of the Chinese translation. tests/translations.sh finds the others.
QList<Message> chineseMessages()
{
    QFile file(sourcePath("resources/translations/etcd-registry-browser_zh_CN.ts"));
    if (!file.open(QFile::ReadOnly))
        return {};
    QList<Message> messages;
    Message next;
    bool hasForms = false; // for numbers; Chinese has only one
    QXmlStreamReader xml(&file);
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement)
            continue;
        if (xml.name() == "name"_L1) {
            next.context = xml.readElementText();
        } else if (xml.name() == "message"_L1) {
            hasForms = xml.attributes().hasAttribute("numerus"_L1);
        } else if (xml.name() == "source"_L1) {
            next.source = xml.readElementText();
            next.comment.clear();
        } else if (xml.name() == "comment"_L1) {
            next.comment = xml.readElementText();
        } else if (xml.name() == "translation"_L1 && xml.attributes().isEmpty()) {
            if (hasForms)
                xml.readNextStartElement();
            next.translation = xml.readElementText();
            messages += next;
        }
    }
    return xml.hasError() ? QList<Message>() : messages;
}

/// What a translation must keep: placeholders, mnemonics, markup, line breaks, file patterns,
/// command-line options, and the dots of an action that opens a dialog.
QStringList invariantsOf(const QString &text)
{
    static const QRegularExpression invariant(
        uR"(%L?(\d\d?|n)|&\w|</?(b|p|br)>|\n|\*(\.\w+)?|--[a-z][a-z-]*|\.\.\.$)"_s);
    QStringList found;
    for (const QRegularExpressionMatch &match : invariant.globalMatch(text))
        found += match.captured().startsWith(u'&') ? match.captured().toUpper() : match.captured();
    found.sort();
    return found;
}

} // namespace

class TestTranslations : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void cleanup() { useLanguage(u"en"_s); }
    void seesAWrongPlaceholder_data();
    void seesAWrongPlaceholder();
    void keepsPlaceholders();
    void embedsEveryMessage();
    void followsTheEnvironment_data();
    void followsTheEnvironment();
    void fallsBackToEnglish();
    void translatesLayoutsAndQt();
    void exportsInEnglish();
    void endsSentencesInTheirLanguage();
};

void TestTranslations::seesAWrongPlaceholder_data()
{
    QTest::addColumn<QString>("source");
    QTest::addColumn<QString>("translation");
    QTest::addColumn<bool>("isRight");
    QTest::newRow("reordered") << u"%1 on %2"_s << u"%2 上的 %1"_s << true;
    QTest::newRow("mnemonic") << u"Re&try..."_s << u"重试(&T)..."_s << true;
    QTest::newRow("missing") << u"%1 on %2"_s << u"%1"_s << false;
    QTest::newRow("not localised") << u"%L1 keys"_s << u"%1 个键"_s << false;
    QTest::newRow("no count") << u"%n keys"_s << u"多个键"_s << false;
    QTest::newRow("no mnemonic") << u"Re&try"_s << u"重试"_s << false;
    QTest::newRow("other mnemonic") << u"Re&try"_s << u"重试(&R)"_s << false;
    QTest::newRow("option") << u"Add --yes."_s << u"请添加 --是。"_s << false;
}

void TestTranslations::seesAWrongPlaceholder()
{
    QFETCH(QString, source);
    QFETCH(QString, translation);
    QTEST(invariantsOf(source) == invariantsOf(translation), "isRight");
}

void TestTranslations::keepsPlaceholders()
{
    const QList<Message> messages = chineseMessages();
    QVERIFY(!messages.isEmpty());
    QStringList wrong;
    for (const Message &each : messages) {
        if (each.translation.isEmpty()
            || invariantsOf(each.source) != invariantsOf(each.translation))
            wrong += u"%1: %2 -> %3"_s.arg(each.context, each.source, each.translation);
    }
    QVERIFY2(wrong.isEmpty(), qPrintable(wrong.join(u'\n')));
}

void TestTranslations::embedsEveryMessage()
{
    useLanguage(u"zh_CN"_s);
    const QList<Message> messages = chineseMessages();
    QVERIFY(!messages.isEmpty());
    for (const Message &each : messages) {
        QCOMPARE(QCoreApplication::translate(each.context.toUtf8().constData(),
                                             each.source.toUtf8().constData(),
                                             each.comment.toUtf8().constData()),
                 each.translation);
    }
}

void TestTranslations::followsTheEnvironment_data()
{
    QTest::addColumn<QString>("language");
    const auto add = [](const char *variables, const char *language) {
        QTest::newRow(variables) << QString::fromLatin1(language);
    };
    add("LANG=zh_CN.UTF-8", "zh_CN");
    add("LANG=zh_CN.GB18030", "zh_CN");
    add("LANG=zh_SG.UTF-8", "zh_CN");
    add("LANG=zh_TW.UTF-8", "en");
    add("LANG=fr_FR.UTF-8", "en");
    add("LANG=C.UTF-8", "en");
    add("LANG=en_US.UTF-8 LC_MESSAGES=zh_CN.UTF-8", "zh_CN");
    add("LANG=zh_CN.UTF-8 LC_MESSAGES=en_US.UTF-8", "en");
    add("LC_MESSAGES=en_US.UTF-8 LC_ALL=zh_CN.UTF-8", "zh_CN");
    add("LANGUAGE=zh", "zh_CN");
    add("LANGUAGE=fr:zh_CN:en LANG=C.UTF-8", "zh_CN");
    add("LANGUAGE=en_GB:zh_CN LANG=zh_CN.UTF-8", "en");
    add("LANGUAGE= LANG=zh_CN.UTF-8", "zh_CN");
    add("LANGUAGE=zh_CN LANG=zh_CN.UTF-8 LC_ALL=C", "en");
}

void TestTranslations::followsTheEnvironment()
{
    const QByteArray before = qgetenv("LC_ALL");
    const auto restore = qScopeGuard([&] {
        for (const char *name : {"LANGUAGE", "LC_MESSAGES", "LANG"})
            qunsetenv(name);
        qputenv("LC_ALL", before);
    });
    qunsetenv("LC_ALL");
    const QByteArrayList variables = QByteArray(QTest::currentDataTag()).split(' ');
    for (const QByteArray &variable : variables)
        qputenv(variable.split('=').constFirst().constData(), variable.split('=').constLast());
    useLanguage(u"system"_s);
    QTEST(currentLanguage(), "language");
}

void TestTranslations::fallsBackToEnglish()
{
    const QLocale before;
    useLanguage(u"zh_CN"_s);
    QCOMPARE(QLocale().language(), QLocale::Chinese);
    useLanguage(u"xx"_s);
    QCOMPARE(currentLanguage(), u"en"_s);
    QCOMPARE(stateName(InstanceState::Alive), u"Healthy"_s);
    QCOMPARE(QLocale(), before);
}

void TestTranslations::translatesLayoutsAndQt()
{
    useLanguage(u"zh_CN"_s);
    QCOMPARE(LayoutDescription::translated(u"The default is 100."_s), u"默认值为 100。"_s);
    QCOMPARE(QCoreApplication::translate("QPlatformTheme", "Cancel"), u"取消"_s);
}

void TestTranslations::exportsInEnglish()
{
    const QList<JournalEntry> entries{{.time = QDateTime::currentDateTime(),
                                       .kind = JournalEntry::Kind::Expired,
                                       .service = u"orders"_s,
                                       .instance = u"10.0.0.5:80"_s}};
    const auto exported = [&] {
        return journalAs(u"csv"_s, entries) + journalAs(u"txt"_s, entries)
               + journalAs(u"jsonl"_s, entries);
    };
    const QByteArray english = exported();
    const QString shown = entries.first().text();
    useLanguage(u"zh_CN"_s);
    QCOMPARE(exported(), english);
    QVERIFY(entries.first().text() != shown);
}

void TestTranslations::endsSentencesInTheirLanguage()
{
    QCOMPARE(withFullStop(u"Down"_s), u"Down."_s);
    QCOMPARE(withFullStop(u"Down."_s), u"Down."_s);
    useLanguage(u"zh_CN"_s);
    QCOMPARE(withFullStop(u"宕机"_s), u"宕机。"_s);
    QCOMPARE(withFullStop(u"宕机。"_s), u"宕机。"_s);
    QCOMPARE(withoutFullStop(u"宕机。"_s), u"宕机"_s);
}

QTEST_GUILESS_MAIN(TestTranslations)

} // namespace TranslationTests

#include "tst_translations.moc"
