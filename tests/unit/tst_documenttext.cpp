// SPDX-License-Identifier: MIT
#include "base/jsonpath.h"
#include "model/base/documentdifference.h"
#include "model/base/linematch.h"
#include "model/document/documentsource.h"
#include "seededrandom.h"
#include "testmain.h"

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DocumentTextTests {

static QString textOf(const DocumentSource &source, bool reveals = false)
{
    return renderDocument(source, reveals).text.text();
}

static QByteArray randomJson(QRandomGenerator &random, int depth)
{
    const QByteArrayList scalars{"1.50",     "null", "\"a, \\\"b\\\": {\"",
                                 "\"\\\\\"", "{}",   R"("订单")"};
    const QByteArrayList names{R"("a")", R"("x.y")", R"("b c")", "\"\\u00fc\"", "\"}:\""};
    const int kind = depth == 0 ? 0 : random.bounded(depth < 4 ? 0 : 2, 4);
    if (kind >= 2)
        return scalars[random.bounded(int(scalars.size()))];
    QByteArrayList parts;
    for (int i = random.bounded(1, 6); i-- > 0;)
        parts += (kind == 0 ? names[i] + ':' : QByteArray()) + randomJson(random, depth + 1);
    return kind == 0 ? '{' + parts.join(',') + '}' : '[' + parts.join(',') + ']';
}

static int commonLength(const QList<QStringView> &before, const QList<QStringView> &after)
{
    std::vector<int> row(size_t(after.size()) + 1);
    for (const QStringView line : before) {
        const std::vector<int> above = row;
        for (size_t j = 1; j < row.size(); ++j)
            row[j] =
                line == after[qsizetype(j) - 1] ? above[j - 1] + 1 : std::max(above[j], row[j - 1]);
    }
    return row.back();
}

class TestDocumentText : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void formatFollowsTheValue()
    {
        using enum DocumentSource::Format;
        QCOMPARE(bestFormat(R"({"a":1})"), Json);
        QCOMPARE(bestFormat("a: 1\r\n"), Text);
        QCOMPARE(bestFormat(""), Text);
        QCOMPARE(bestFormat("k8s\0"_ba), Hex);
        QCOMPARE(bestFormat("\xff"), Hex);
        QCOMPARE(textOf({R"({"a":1})"}), u"{\n  \"a\": 1\n}"_s);
        QCOMPARE(textOf({.value = R"({"a":1})", .format = Text}), uR"({"a":1})"_s);
        QCOMPARE(textOf({"{\r\n"}), u"{\n"_s);
        QCOMPARE(textOf({.value = "k\0"_ba, .format = Hex}).simplified(), u"000000 6b 00 k."_s);
        const DocumentSource second{.value = QByteArray(4097, 'a'), .format = Hex, .hexPart = 1};
        QCOMPARE(renderDocument(second, false).hexParts, 2);
        QCOMPARE(textOf(second).simplified(), u"001000 61 a"_s);
    }

    void masksInEveryFormat()
    {
        using enum DocumentSource::Format;
        const QByteArray before = R"({"token":"MARK1"})", after = R"({"token":"MARK2"})";
        for (const DocumentSource &source :
             {DocumentSource{after},
              {.value = after, .format = Text},
              {.value = "token=MARK", .format = Hex},
              {.value = after, .before = before},
              {.value = "MARK2", .name = u"password"_s},
              {.value = "MARK2", .before = "MARK1", .name = u"password"_s}}) {
            QVERIFY(renderDocument(source, false).hasSecrets);
            QVERIFY2(!textOf(source).contains("MARK"_L1), qPrintable(textOf(source)));
            QVERIFY(textOf(source, true).contains("MARK"_L1));
        }
    }

    /// The path at any position leads `edit --field` to the value that is shown there.
    void pathsLeadToTheirValues()
    {
        QRandomGenerator random = seededRandom();
        for (int round = 0; round < 50; ++round) {
            const QByteArray json = randomJson(random, 0);
            const DocumentText text = renderDocument({json}, false).text;
            const QString &all = text.text();
            for (int at = int(all.indexOf(u'\n')) + 1; at <= all.lastIndexOf(u'\n'); ++at) {
                const JsonOutline::Node *node = text.outline().fieldAt(at);
                QVERIFY2(node, qPrintable(all.first(at)));
                QCOMPARE(Json::valueAt(json, text.outline().pathOf(*node)).toByteArray(),
                         Json::compact(text.outline().valueOf(*node).toUtf8()));
            }
        }
    }

    void aLineHasItsOwnField()
    {
        const DocumentText text = renderDocument({R"({"a":[{"b":1,"c":2}],"d":3})"}, false).text;
        QStringList paths;
        int start = 0;
        for (const QStringList lines = text.text().split(u'\n'); const QString &line : lines) {
            const auto pathAt = [&](int at) {
                const JsonOutline::Node *node = text.outline().fieldAt(at);
                return node ? text.outline().pathOf(*node) : u"-"_s;
            };
            paths += pathAt(start);
            QCOMPARE(pathAt(start + int(line.size())), paths.constLast());
            start += int(line.size()) + 1;
        }
        QCOMPARE(paths.join(u' '), u"- a a.0 a.0.b a.0.c a.0 a d -"_s);
    }

    void outlinesWhateverIsTyped()
    {
        QRandomGenerator random = seededRandom();
        const QString characters = u"{}[],:\\ \na1\x22"_s;
        for (int round = 0; round < 3000; ++round) {
            QString text;
            for (int i = random.bounded(12); i > 0; --i)
                text += characters[random.bounded(int(characters.size()))];
            const JsonOutline outline(text);
            for (int at = 0; at <= text.size(); ++at) {
                if (const JsonOutline::Node *node = outline.fieldAt(at))
                    QVERIFY(node->value.end <= text.size()
                            && outline.pathOf(*node).size() <= text.size() * 2);
                if (const JsonOutline::Node *node = outline.containerAt(at))
                    QVERIFY(outline.valueOf(*node).size() >= 2);
            }
        }
    }

    void breaksLongLinesOnlyForDisplay()
    {
        const QString all = u"x\n"_s + u"a😀"_s.repeated(9000) + u"\ny"_s;
        const DocumentText text(all, DocumentText::Kind::Text);
        const int size = int(all.size());
        const QString display = text.display({0, size});
        QCOMPARE(display.count(u'\n'), 4);
        QVERIFY(QStringView(display).isValidUtf16());
        for (int at = 0; at < size; ++at) {
            QCOMPARE(display[text.toDisplay(at)], all[at]);
            QCOMPARE(text.fromDisplay(text.toDisplay(at)), at);
        }
        for (const int cut : {10'001, 10'002, 10'003})
            QCOMPARE(text.display({0, cut}) + text.display({cut, size}), display);
    }

    void matchesAsManyLinesAsPossible()
    {
        QRandomGenerator random = seededRandom();
        const auto lines = [&random] {
            QList<QStringView> all;
            for (int i = random.bounded(14); i > 0; --i)
                all += QStringView(u"abc").sliced(random.bounded(3), 1);
            return all;
        };
        for (int round = 0; round < 5000; ++round) {
            const QList<QStringView> before = lines(), after = lines();
            const std::vector<int> matches = matchLines(before, after);
            int last = -1, count = 0;
            for (qsizetype i = 0; i < before.size(); ++i) {
                if (const int match = matches[size_t(i)]; match >= 0) {
                    QVERIFY(match > std::exchange(last, match) && before[i] == after.value(match));
                    ++count;
                }
            }
            QCOMPARE(count, commonLength(before, after));
        }
    }

    void followsPositionsThroughAChange()
    {
        const QString before = u"a,\nb: 1,\nc,\ngone,\nd"_s,
                      after = u"new,\na,\nb: 22,\nc,\nd,\ne"_s;
        const TextChange change(before, after);
        for (const QChar line : QStringView(u"abcd"))
            QCOMPARE(change.map(int(before.indexOf(line))), after.indexOf(line));
        QCOMPARE(change.map(int(before.indexOf(u'g'))), after.indexOf(u'd'));
        QStringList changed;
        for (const TextRange range : change.changedLines())
            changed += after.mid(range.start, range.end - range.start).trimmed();
        QCOMPARE(changed, (QStringList{u"new,"_s, u"b: 22,"_s, u"e"_s}));
        QCOMPARE(TextChange(before, {}).map(int(before.size())), 0);
    }

    void copiesValuesAsText()
    {
        QCOMPARE(fieldToCopy(u"\"a \\\"b\\\"\""), uR"(a "b")"_s);
        QCOMPARE(fieldToCopy(u"-5"), u"-5"_s);
        QCOMPARE(fieldToCopy(uR"("=1+cmd")"), u"'=1+cmd"_s);
        QCOMPARE(fieldToCopy(u"\"a\\nb\""), u"\"a\\nb\""_s);
        QCOMPARE(fieldToCopy(u"[\n      1\n    ]"), u"[\n  1\n]"_s);
    }

    void namesEditedFieldsInsideArrays()
    {
        const Difference difference = editedFields(R"({"r":[{"t":1},{"t":2}],"token":"a","l":[1]})",
                                                   R"({"r":[{"t":1},{"t":3}],"token":"b","l":[]})");
        QCOMPARE(differenceText(difference), uR"(r.1.t 2 → 3, token "a" → "b", l [1] → [])"_s);
    }
};

QTEST_APPLESS_MAIN(TestDocumentText)

} // namespace DocumentTextTests

#include "tst_documenttext.moc"
