// SPDX-License-Identifier: MIT
#include "base/connectionoptions.h"
#include "base/keyvalues.h"
#include "cli/options/nodescript.h"
#include "cli/usage/help.h"
#include "cli/usage/invocation.h"
#include "paths.h"
#include "testmain.h"

#include <QDir>
#include <QFile>
#include <QProcess>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

using namespace EtcdRegistry;
using namespace Qt::StringLiterals;

namespace CommandTableTests {

using namespace EtcdRegistry::Cli;

class TestCommandTable : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void acceptsAliases();
    void offlineCommandsRefuseWrongOptions();
    void takesTheScriptsOfNpm();
    void helpBeginsWithExamples();
    void suggestsACommand_data();
    void suggestsACommand();
    void documentsEveryConnectionOption();
    void referenceIsCurrent();
};

static std::variant<Invocation, Cli::Message> parsed(const QString &line)
{
    return parseCommandLine(QProcess::splitCommand(u"etcd-registry "_s + line));
}

/// Empty if the line would run a command.
static QString messageOf(const QString &line)
{
    const auto result = parsed(line);
    const auto *message = std::get_if<Cli::Message>(&result);
    return message ? message->text : QString();
}

void TestCommandTable::acceptsAliases()
{
    QCOMPARE(messageOf(u"register web -p 80"_s), QString());
    QVERIFY(std::get<Invocation>(parsed(u"deregister web --yes"_s)).options.scope.changesInstances);
    QVERIFY(messageOf(u"deregister --yes"_s).contains(u"NAME, --url or --where"));
    QVERIFY(messageOf(u"register -- true"_s).contains(u"register needs NAME"));
    QCOMPARE(messageOf(u"help deregister"_s), helpText(findCommand(u"leave"_s)));
    QVERIFY(helpText().contains(u"(alias: register)"));
    QVERIFY(manualPage().contains(u"Alias: deregister."));
    QVERIFY(completionScript(u"zsh"_s).contains(u" deregister)\n"));
}

void TestCommandTable::offlineCommandsRefuseWrongOptions()
{
    for (const QString &line : {u"manual"_s, u"completion zsh"_s}) {
        QVERIFY(messageOf(line + u" --json"_s).contains(u"has no option json"));
        QVERIFY(messageOf(line + u" --color x"_s).contains(u"--color must be one of"));
        QVERIFY(messageOf(line + u" -- true"_s).contains(u"does not run a command"));
        QVERIFY(messageOf(line + u" --"_s).contains(u"missing after --"));
    }
    QVERIFY(messageOf(u"manual --nothing"_s).contains(u"Unknown option"));
    QVERIFY(messageOf(u"manual web"_s).contains(u"Unexpected argument"));
}

void TestCommandTable::takesTheScriptsOfNpm()
{
    const QTemporaryDir folder;
    const auto restore = qScopeGuard([before = QDir::currentPath()] { QDir::setCurrent(before); });
    QVERIFY(QDir::setCurrent(folder.path()));
    for (const QString &name : {u"app"_s, u"bin"_s})
        QVERIFY(QDir().mkdir(name));
    const QHash<QString, QByteArray> files{{u"server.js"_s, ""},
                                           {u"s.cjs"_s, ""},
                                           {u"inspect.js"_s, ""},
                                           {u"package.json"_s, "{}"},
                                           {u"app/index.js"_s, ""},
                                           {u"bin/www"_s, "#!/usr/bin/env node\n"},
                                           {u"bin/plain"_s, "require('../app')"}};
    for (const auto &[name, content] : keyValues(files)) {
        QFile file(name);
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(content) == content.size());
    }
    for (const QString &word : {u"server"_s, u"."_s, u"app"_s, u"s.cjs"_s, u"inspect"_s,
                                u"/s.cjs"_s, u"bin/www"_s, u"bin/plain"_s})
        QCOMPARE(nodeScript(word), "./"_L1 + word);
    for (const QString &word : {u"missing"_s, u"missing.js"_s, u"8080"_s})
        QVERIFY2(messageOf("join web "_L1 + word).contains(u"Put a command after --"),
                 qPrintable(word));
    QVERIFY(messageOf(u"join my service"_s).startsWith("Unexpected argument service."_L1));
}

void TestCommandTable::helpBeginsWithExamples()
{
    const QStringList first = helpText().section(u"\n\n"_s, 0, 0).split(u'\n');
    QCOMPARE(first.size(), 4);
    for (const QString &example : first.sliced(1))
        QVERIFY2(std::holds_alternative<Invocation>(parsed(example.trimmed().section(u' ', 1))),
                 qPrintable(example));
}

void TestCommandTable::suggestsACommand_data()
{
    QTest::addColumn<QString>("start");
    const auto row = [](const char *line, const char *word, const char *meant) {
        QTest::newRow(line) << u"Unknown command \"%1\". Did you mean \"%2\"?"_s.arg(
            QLatin1StringView(word), QLatin1StringView(meant));
    };
    row("get /config", "get", "lookup");
    row("del --prefix /config", "del", "deregister");
    row("help lsit web", "lsit", "list");
    row("member list", "member", "members");
    row("regster web", "regster", "register");
    row("STATUS", "STATUS", "status");
    QTest::newRow("x y") << u"Unknown command \"x\". See"_s;
    QTest::newRow("ops:secret@host list") << u"Expected a command."_s;
    QTest::newRow("list http://ops:secret@host") << u"Unexpected URL argument."_s;
    for (const char *line : {"join web http://ops:secret@host", "join web host:80 --write-only"})
        QTest::newRow(line) << u"Unexpected address. Pass the instance's address with -h"_s;
    QTest::newRow("join web --host h") << u"Unknown option 'host'. Did you mean --hostname?"_s;
    QTest::newRow("join web --prot 1") << u"Unknown option 'prot'. Did you mean --port?"_s;
    QTest::newRow("join web --ttl 5")
        << u"Unknown option 'ttl'. Put it in the connection string, as in HOST:PORT?ttl="_s;
}

void TestCommandTable::suggestsACommand()
{
    QFETCH(QString, start);
    const QString message = messageOf(QString::fromLatin1(QTest::currentDataTag()));
    QVERIFY2(message.startsWith(start) && !message.contains(u"secret"), qPrintable(message));
}

void TestCommandTable::documentsEveryConnectionOption()
{
    const QString help = helpText(), manual = manualPage();
    const QList<ConnectionOption> options = connectionOptions();
    QVERIFY(!options.isEmpty());
    for (const ConnectionOption &each : options) {
        const QString term = each.name + u'=';
        QVERIFY2(help.contains(term) && manual.contains(term), qPrintable(term));
        // The parser rejects this value, stores it, or says which ones it takes.
        const auto connection = ConnectionString::parse(u"https://h?%1-7"_s.arg(term));
        QVERIFY2(!connection || connection->toString().contains(term)
                     || connection->warnings.join(u' ').contains(u"ignored: use "),
                 qPrintable(term));
    }
}

static QString markdownTable(const QString &title, const QList<Definition> &rows)
{
    QString text = u"\n| %1 | Meaning |\n|---|---|\n"_s.arg(title);
    for (Definition row : rows)
        text += u"| `%1` | %2 |\n"_s.arg(row.term.replace(u'|', u"\\|"_s), row.text);
    return rows.isEmpty() ? QString() : text;
}

static QString markdownTable(const QList<OptionInfo> &options)
{
    QList<Definition> rows;
    for (const OptionInfo &each : options) {
        const QString letter = each.letter.isEmpty() ? QString() : u"-%1, "_s.arg(each.letter);
        rows.append({u"%1--%2 %3"_s.arg(letter, each.name, each.value).trimmed(), each.text});
    }
    return markdownTable(u"Option"_s, rows);
}

static QString reference()
{
    QString text = u"\n## Global options\n"_s + markdownTable(optionsOf(nullptr));
    const auto isShared = [](const OptionInfo &option) {
        return std::ranges::count_if(commandTable(),
                                     [&](const CommandInfo &command) {
                                         return std::ranges::count(ownOptions(command), option.text,
                                                                   &OptionInfo::text)
                                                > 0;
                                     })
               > 1;
    };
    QList<OptionInfo> shared = optionTable();
    shared.removeIf(std::not_fn(isShared));
    text += u"\n## Shared options\n\nEach command names those that it accepts.\n"_s
            + markdownTable(shared);
    text += u"\n## Commands\n"_s;
    for (const CommandInfo &command : commandTable()) {
        QStringList paragraphs = command.description().split(u'\n');
        // The page has one table of these for all commands.
        paragraphs.removeIf([](const QString &each) { return each.startsWith("JSON fields"_L1); });
        text += u"\n### %1\n\n`%2`\n\n%3\n"_s.arg(
            command.name, u"etcd-registry %1 %2"_s.arg(command.name, command.arguments).trimmed(),
            paragraphs.join(u"\n\n"));
        QList<OptionInfo> own;
        QStringList names;
        for (const auto options = ownOptions(command); const OptionInfo &each : options) {
            if (isShared(each))
                names += u"`--%1`"_s.arg(each.name);
            else
                own += each;
        }
        text += markdownTable(own);
        if (!names.isEmpty())
            text += u"\n[Shared options](#shared-options): %1\n"_s.arg(names.join(u", "));
    }
    text += u"\n## Environment\n"_s + markdownTable(u"Variable"_s, environmentTable());
    text += u"\n## Exit status\n"_s + markdownTable(u"Status"_s, exitStatusTable());
    return text + u'\n';
}

void TestCommandTable::referenceIsCurrent()
{
    QFile page(sourcePath("docs/reference/cli.md"));
    QVERIFY(page.open(QFile::ReadOnly));
    const QByteArray text = page.readAll();
    const qsizetype begin = text.indexOf("\n## Global options");
    const qsizetype end = text.indexOf("<!-- End of generated text");
    QVERIFY(begin > 0 && end > begin);
    const QByteArray expected = text.first(begin) + reference().toUtf8() + text.sliced(end);
    if (text == expected)
        return;
    QFile updated(buildPath() + u"/cli.md"_s);
    QVERIFY(updated.open(QFile::WriteOnly) && updated.write(expected) == expected.size());
    QFAIL(qPrintable(u"docs/reference/cli.md is out of date: replace it with "_s
                     + updated.fileName()));
}

QTEST_GUILESS_MAIN(TestCommandTable)

} // namespace CommandTableTests

#include "tst_commandtable.moc"
