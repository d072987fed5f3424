// SPDX-License-Identifier: MIT
#include "base/keyvalues.h"
#include "cli.h"
#include "doccommands.h"
#include "docpage.h"
#include "layout/layouts.h"
#include "layout/nativelayout.h"
#include "model/rows/fieldtext.h"
#include "model/rows/instancefilter.h"
#include "model/session/settings.h"
#include "testmain.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>
#include <QStandardPaths>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace DocsTests {

/// Compares the documentation with the code, and runs the commands that it shows.
class TestDocs : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void linksResolve();
    void indexListsEveryPage();
    void libraryExampleIsRealCode();
    void sourceFolders();
    void builtInLayouts();
    void layoutFields();
    void scenarioFields();
    void expectationFields();
    void filterFields();
    void filterExamples();
    void settingsKeys();
    void settingsDefaults();
    void connectionOptions();
    void browserFlags();
    void benchmarks();
    void inlineCommandsExist();
    void exemptionsAreUsed();
    void commandsRun_data();
    void commandsRun();

private:
    std::optional<DocCommands> m_commands;
};

/// Empty if both lists have the same names, and at least one.
static QString mismatch(const QStringList &documented, const QStringList &actual)
{
    const QSet<QString> docs(documented.begin(), documented.end());
    const QSet<QString> code(actual.begin(), actual.end());
    if (docs == code && !code.isEmpty())
        return {};
    return u"Not documented: [%1]. Not in the code: [%2]."_s.arg((code - docs).values().join(u' '),
                                                                 (docs - code).values().join(u' '));
}

static QJsonObject jsonFile(const QString &path)
{
    return QJsonDocument::fromJson(sourceText(path).toUtf8()).object();
}

static QStringList propertiesOf(const QJsonValue &schema)
{
    return schema["properties"_L1].toObject().keys();
}

static QString unquoted(QString cell)
{
    return cell.remove(u'`');
}

void TestDocs::linksResolve()
{
    const QDir root(sourcePath(""));
    QStringList broken;
    for (const auto pages = DocPage::all(); const DocPage &page : pages) {
        broken += page.brokenLinks();
        const QStringList paths =
            capturesOf(page.codeSpans().join(u'\n') + u'\n' + page.code.value(u"sh"_s),
                       u"(?:^| |\\./)((?:src|tests|installer|resources|ui|\\.ci)/[\\w./-]+)"_s);
        for (const QString &path : paths) {
            if (!root.exists(path))
                broken += page.path + ": "_L1 + path;
        }
    }
    QVERIFY2(broken.isEmpty(), qPrintable(broken.join(u'\n')));
}

/// So every page is at most two links away from either README.
void TestDocs::indexListsEveryPage()
{
    const DocPage index(u"docs/README.md"_s);
    const QStringList listed = index.links() + QStringList(index.path);
    for (const auto pages = DocPage::all(); const DocPage &page : pages) {
        if (page.path.startsWith("README"_L1))
            QVERIFY2(page.links().contains(index.path), qPrintable(page.path));
        else
            QVERIFY2(listed.contains(page.path), qPrintable(page.path));
    }
}

/// tst_installed compiles each block as it is printed, and runs the examples against etcd.
void TestDocs::libraryExampleIsRealCode()
{
    const auto shows = [](const QString &page, const QString &example) {
        const QString program = sourceText(u"examples/%1/main.cpp"_s.arg(example));
        return DocPage(page).code.value(u"cpp"_s).simplified().contains(
            program.sliced(program.indexOf("#include"_L1)).simplified());
    };
    const QString manual = u"docs/development/library.md"_s;
    for (const QString &page : {u"README.md"_s, u"README.zh-CN.md"_s, manual})
        QVERIFY2(shows(page, u"service"_s), qPrintable(page));
    QVERIFY(shows(manual, u"consumer"_s));
}

void TestDocs::sourceFolders()
{
    QStringList folders = DocPage(u"docs/development/architecture.md"_s).names(u"Source folders"_s);
    QCOMPARE(mismatch(folders.replaceInStrings(u"client/"_s, QString()),
                      capturesOf(sourceText(u"tests/layers.cmake"_s), u"^room\\(([\\w/]+)"_s)),
             QString());
}

void TestDocs::builtInLayouts()
{
    const DocPage page(u"docs/reference/built-in-layouts.md"_s);
    const QStringList documented = page.names(u"Frameworks"_s);
    QStringList names;
    for (const LayoutDescription &layout : describedLayouts())
        names += layout.name;
    QCOMPARE(mismatch(documented, names), QString());

    const QList<QStringList> rows = page.rows(u"Frameworks"_s);
    const QList<QStringList> readme = DocPage(u"README.md"_s).rows(u"Supported frameworks"_s);
    for (const LayoutDescription &layout : describedLayouts()) {
        const QJsonObject file = jsonFile(u"resources/layouts/%1.json"_s.arg(layout.name));
        const bool isReadOnly = layout.written.isEmpty();
        const QStringList expected{layout.name,
                                   layout.title,
                                   file["api"_L1].toString(u"v2, v3"_s),
                                   layout.root.isEmpty()
                                       ? (layout.isRootFixed ? u"none"_s : u"any"_s)
                                       : layout.usualRoots().join(", "_L1),
                                   file["key"_L1].toString(),
                                   isReadOnly ? u"read-only"_s : u"%1 s"_s.arg(layout.ttl.count())};
        QCOMPARE(unquoted(rows[documented.indexOf(layout.name)].join(u'|')), expected.join(u'|'));
        const QString framework = capturesOf(layout.title, u"^([\\w-]+)"_s).value(0);
        QVERIFY2(readme.value(isReadOnly).value(1).contains(framework), qPrintable(layout.title));
    }
}

// tst_layouts and tst_scenario check the two schemas.

void TestDocs::layoutFields()
{
    QCOMPARE(mismatch(DocPage(u"docs/reference/layouts.md"_s).names(u"Layout fields"_s),
                      propertiesOf(jsonFile(u"resources/layouts/layout.schema.json"_s))),
             QString());
}

void TestDocs::scenarioFields()
{
    const DocPage page(u"docs/reference/scenarios.md"_s);
    const QJsonObject schema = jsonFile(u"resources/scenario.schema.json"_s);
    QCOMPARE(mismatch(page.names(u"File"_s), propertiesOf(schema)), QString());
    for (const QString &heading : {u"Registration"_s, u"Behaviour"_s, u"Mark"_s}) {
        const QJsonValue object = schema["$defs"_L1][heading.toLower()];
        QStringList fields;
        for (const auto names = propertiesOf(object); const QString &name : names) {
            const QStringList nested = propertiesOf(object["properties"_L1][name]);
            if (nested.isEmpty())
                fields += name;
            for (const QString &inner : nested)
                fields += name + u'.' + inner;
        }
        QCOMPARE(mismatch(page.names(heading), fields), QString());
    }
}

void TestDocs::expectationFields()
{
    const QJsonObject schema = jsonFile(u"resources/expectations.schema.json"_s);
    const QStringList fields = propertiesOf(schema["$defs"_L1]["service"_L1]);
    QCOMPARE(mismatch(DocPage(u"docs/reference/files.md"_s).names(u"Expected services"_s), fields),
             QString());
    QCOMPARE(mismatch(fields + propertiesOf(schema),
                      capturesOf(sourceText(u"src/model/session/expectationsfile.cpp"_s),
                                 u"\\{\"([$\\w]+)\","_s)),
             QString());
}

void TestDocs::filterFields()
{
    QCOMPARE(mismatch(DocPage(u"docs/reference/filters.md"_s).names(u"Fields"_s), builtInFields()),
             QString());
    QStringList states;
    for (const InstanceState state : statesBySeverity)
        states += stateWord(state);
    QCOMPARE(mismatch(DocPage(u"docs/reference/service-states.md"_s).names(u"Instances"_s), states),
             QString());
}

void TestDocs::filterExamples()
{
    const auto rowOf = [](const QString &name, const QByteArray &document) {
        const auto record = nativeLayout().encode({.name = name, .document = document});
        Row row;
        row.instance = PackedInstancePtr(
            nativeLayout().decode({.key = record->key, .value = record->value}, Api::V3, {}));
        return row;
    };
    const Row wanted = rowOf(
        u"orders"_s, R"({"version":"2.14.1","owner":"Blue Team","metadata":{"zone":"eu-1a"}})");
    const Row other = rowOf(u"canary"_s, R"({"owner":"team blue","zone":"eu-1a"})");
    const QStringList examples = DocPage(u"docs/reference/filters.md"_s).names(u"Syntax"_s);
    QVERIFY(!examples.isEmpty());
    for (const QString &example : examples) {
        const auto filter = InstanceFilter::parse(example);
        QVERIFY2(filter && filter->matches(wanted) && !filter->matches(other), qPrintable(example));
    }
}

void TestDocs::settingsKeys()
{
    const QStringList documented = DocPage(u"docs/reference/files.md"_s).names(u"Settings"_s);
    QStringList keys = capturesOf(sourceText(u"src/model/session/settings.cpp"_s),
                                  u"(?:m_store,|Key =|m_store\\.set\\(|return)\\s*\"([\\w/]+)\""_s);
    for (QString &key : keys) {
        const QString group = key.section(u'/', 0, 0) + u'/' + u'*';
        if (!documented.contains(key) && documented.contains(group))
            key = group;
    }
    QCOMPARE(mismatch(documented, keys), QString());
}

void TestDocs::settingsDefaults()
{
    const QTemporaryDir folder;
    Settings settings(folder.filePath(u"settings.conf"_s));
    const auto storeDefaults = [](auto &...setting) { (setting.set(setting.value()), ...); };
    storeDefaults(settings.scheme, settings.language, settings.zoom, settings.compact, settings.utc,
                  settings.worstFirst, settings.flash, settings.motion, settings.masked,
                  settings.journalIsKept, settings.journalSize, settings.journalDays,
                  settings.leaseBudget, settings.confirmLeaving, settings.confirmClosing,
                  settings.demoNodes, settings.demoApi);
    QStringList documented, actual;
    const QList<QStringList> rows = DocPage(u"docs/reference/files.md"_s).rows(u"Settings"_s);
    for (const QStringList &row : rows) {
        if (row[1].startsWith(u'`'))
            documented += unquoted(row[0] + u'=' + row[1]);
    }
    const auto values = settings.store().values();
    for (const auto &[key, value] : keyValues(values))
        actual += key + u'=' + value.toString();
    QCOMPARE(mismatch(documented, actual), QString());
}

void TestDocs::connectionOptions()
{
    const DocPage page(u"docs/reference/connections.md"_s);
    QCOMPARE(mismatch(page.names(u"Options"_s),
                      capturesOf(sourceText(u"src/client/base/connectionoptions.cpp"_s),
                                 u"\\b(?:take|add|pair)\\(u\"(\\w+)\""_s)),
             QString());
    for (const auto rows = page.rows(u"Options"_s); const QStringList &row : rows) {
        if (!row[2].startsWith(u'`'))
            continue;
        const QString option = unquoted(row[0]) + u'=' + row[2].section(u'`', 1, 1);
        const auto connection = ConnectionString::parse("host?"_L1 + option);
        QVERIFY2(connection && *connection == *ConnectionString::parse(u"host"_s),
                 qPrintable(option + " is not the default"_L1));
    }
}

void TestDocs::browserFlags()
{
    const QStringList flags = capturesOf(sourceText(u"src/gui/app/commandline.cpp"_s),
                                         u"QCommandLineOption \\w+\\(\\s*u\"([\\w-]+)\""_s);
    const QString manual = sourceText(u"installer/etcd-registry-browser.1"_s).remove(u'\\');
    QCOMPARE(mismatch(capturesOf(manual, u"^\\.BI? --([\\w-]+)"_s),
                      flags + QStringList({u"help"_s, u"version"_s})),
             QString());
}

/// Not every benchmark has a figure, but every figure has a benchmark.
void TestDocs::benchmarks()
{
    const QString script = sourceText(u"tests/bench.sh"_s);
    const QStringList lists =
        capturesOf(script, u"names=\\(\\n([^)]+)"_s) + capturesOf(script, u"^ +([\\w |-]+)\\)$"_s);
    const QStringList known = capturesOf(lists.join(u' '), u"([\\w-]+)"_s);
    const QStringList named =
        capturesOf(DocPage(u"docs/internals/performance.md"_s).prose, u"^\\| `([^`]+)`"_s);
    QVERIFY(!named.isEmpty());
    for (const QString &name : named)
        QVERIFY2(known.contains(name), qPrintable(name));
}

/// A command in a sentence is often incomplete, so this only checks its name and its flags.
void TestDocs::inlineCommandsExist()
{
    const QString browserManual = sourceText(u"installer/etcd-registry-browser.1"_s).remove(u'\\');
    int checked = 0;
    for (const auto pages = DocPage::all(); const DocPage &page : pages) {
        const QStringList mentions =
            capturesOf(page.codeSpans().join(u'\n'), u"^(etcd-registry(?:-browser)? .*)"_s);
        for (const QString &mention : mentions) {
            if (DocCommands::shownIn(page).contains(mention))
                continue;
            ++checked;
            QString help = browserManual;
            if (mention.startsWith("etcd-registry "_L1)) {
                Cli cli(QStringList(u"help"_s) + capturesOf(mention, u"^\\S+ ([a-z][a-z-]+)"_s));
                QVERIFY2(cli.run().status() == 0, qPrintable(mention));
                help = QString::fromUtf8(cli.output + Cli({u"help"_s}).run().output);
            }
            const QString flag = u"(--[a-z][a-z-]+)"_s;
            for (const auto flags = capturesOf(mention, flag); const QString &each : flags)
                QVERIFY2(capturesOf(help, flag).contains(each), qPrintable(mention));
        }
    }
    QCOMPARE_GT(checked, 0);
}

static QString exemptionOf(const QString &command)
{
    for (const auto prefixes = DocCommands::exemptions().keys(); const QString &prefix : prefixes) {
        if (command.startsWith(prefix))
            return prefix;
    }
    return {};
}

void TestDocs::exemptionsAreUsed()
{
    // Any other language, such as "bash", would hide its commands from commandsRun().
    const QStringList languages = u"sh text json jsonc cmake cpp c++ yaml"_s.split(u' ');
    // tst_maintenance and tst_servingguide run their scripts.
    const QStringList scriptPages{u"docs/guides/editing.md"_s, u"docs/guides/serving.md"_s};
    QStringList used;
    for (const auto pages = DocPage::all(); const DocPage &page : pages) {
        for (auto block = page.code.cbegin(); block != page.code.cend(); ++block)
            QVERIFY2(languages.contains(block.key())
                         || (block.key() == "shell"_L1 && scriptPages.contains(page.path)),
                     qPrintable(page.path + u' ' + block.key()));
        for (const auto commands = DocCommands::shownIn(page); const QString &command : commands)
            used += exemptionOf(command);
    }
    used.removeAll(QString());
    QCOMPARE(mismatch(used, DocCommands::exemptions().keys()), QString());
}

void TestDocs::commandsRun_data()
{
    QTest::addColumn<QString>("command");
    QStringList commands;
    for (const auto pages = DocPage::all(); const DocPage &page : pages)
        commands += DocCommands::shownIn(page);
    commands.removeDuplicates();
    for (const QString &command : std::as_const(commands)) {
        if (exemptionOf(command).isEmpty())
            QTest::newRow(qPrintable(command)) << command;
    }
}

void TestDocs::commandsRun()
{
    QFETCH(QString, command);
    if (command.contains("etcd-registry-browser"_L1)
        && !QFile::exists(programPath("etcd-registry-browser")))
        QSKIP("This build has no window");
    if (command.startsWith("promtool"_L1)
        && QStandardPaths::findExecutable(u"promtool"_s).isEmpty())
        QSKIP("Prometheus is not installed");
    if (!m_commands) {
        if (const QString error = m_commands.emplace().start(); !error.isEmpty()) {
            m_commands.reset();
            QFAIL(qPrintable(error));
        }
    }
    const QString error = m_commands->run(command);
    QVERIFY2(error.isEmpty(), qPrintable(error));
}

QTEST_GUILESS_MAIN(TestDocs)

} // namespace DocsTests

#include "tst_docs.moc"
