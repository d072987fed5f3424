// SPDX-License-Identifier: MIT
#include "cli.h"
#include "comparisonclusters.h"
#include "comparisoncommands.h"
#include "files.h"
#include "released.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>
#include <QTemporaryDir>

#include <cstdio>

using namespace EtcdRegistry;
using namespace EtcdRegistry::Comparison;
using namespace Qt::StringLiterals;

namespace {

struct Scenario
{
    QString name;
    Kind kind = Kind::NativeV3;
    bool isDead = false;
    bool isRecorded = false; ///< the previous release has a history, and has saved the layout
};

/// One program's own cluster and home folder. Any failure to set them up ends the comparison.
class Side
{
public:
    Side(const Scenario &scenario, const QString &previous)
        : m_cluster(scenario.kind)
    {
        require(m_home.isValid() && m_cluster.start(), "start etcd");
        write(u"config/etcd-registry-browser/connections.json"_s,
              R"({"version":3,"profiles":[{"name":"Shop","quiet":true,"connection":")"
                  + m_cluster.connection().toUtf8() + R"("}]})");
        write(u"scenario.json"_s,
              R"({"registrations":[{"name":"job","count":2,"port":80,"hostname":"127.72.9.3"}]})");
        if (scenario.isRecorded) {
            if (scenario.kind == Kind::HomeMade)
                require(execute(previous, "detect --save acme --writable").status == 0,
                        "save a layout");
            require(execute(previous, "watch --record --for 2").status == 0, "record");
        }
        write(u"before.jsonl"_s, execute(previous, "export --layout all").output);
        write(u"expected.json"_s, execute(previous, "expect --print").output);
        require(!scenario.isDead || m_cluster.killPaymentAndDb(), "delete keys");
    }

    /// What a script may rely on: the exit status, JSON and metrics.
    QJsonObject observe(const QString &program, const Command &command)
    {
        const Run run = execute(program, command.words);
        QJsonObject result{{u"status"_s, run.status},
                           {u"output"_s, parsed(run.output, command.output)}};
        if (QByteArrayView(command.words).contains("--metrics")) {
            result[u"metrics"] =
                parsed(bytesInFile(m_home.filePath(u"metrics.prom"_s)), Output::Metrics);
            result[u"targets"] =
                parsed(bytesInFile(m_home.filePath(u"targets.json"_s)), Output::Json);
        }
        return result;
    }

private:
    struct Run
    {
        int status = 0;
        QByteArray output;
    };

    static void require(bool isDone, const char *step)
    {
        if (!isDone)
            qFatal("The comparison could not %s.", step);
    }

    void write(const QString &name, const QByteArray &content)
    {
        QFile file(m_home.filePath(name));
        require(QDir().mkpath(QFileInfo(file).path()) && file.open(QFile::WriteOnly)
                    && file.write(content) == content.size(),
                "write a file");
    }

    Run execute(const QString &program, const char *words)
    {
        QProcessEnvironment environment;
        environment.insert(u"LC_ALL"_s, u"C.UTF-8"_s);
        environment.insert(u"XDG_CONFIG_HOME"_s, m_home.filePath(u"config"_s));
        environment.insert(u"XDG_DATA_HOME"_s, m_home.filePath(u"data"_s));
        environment.insert(u"ETCD_REGISTRY"_s, m_cluster.connection() + "?ttl=9000000"_L1);
        Cli cli(QString::fromLatin1(words)
                    .replace("CLOSED"_L1, QString::number(closedPort()))
                    .split(u' '));
        cli.setProgram(program);
        cli.setProcessEnvironment(environment);
        cli.setWorkingDirectory(m_home.path());
        cli.run();
        require(cli.QProcess::error() != QProcess::FailedToStart, "run a program");
        return {cli.status(), cli.output};
    }

    /// Keeps only the type of what differs from run to run, or is a message for people.
    static QJsonValue stable(const QJsonValue &value)
    {
        static const QStringList varying =
            u"advice cluster earliest id latency latest message ms time title ttl what"_s.split(
                u' ');
        if (value.isArray()) {
            QJsonArray elements;
            for (const QJsonArray all = value.toArray(); const auto &each : all)
                elements += stable(each);
            return elements;
        }
        if (!value.isObject())
            return value;
        QJsonObject object = value.toObject();
        for (auto field = object.begin(); field != object.end(); ++field) {
            if (varying.contains(field.key()))
                field.value() = int(field->type());
            else if (field.key() != "document"_L1)
                field.value() = stable(field.value());
        }
        return object;
    }

    QJsonValue parsed(QByteArray text, Output output) const
    {
        text.replace(m_cluster.address().toLatin1(), "ETCD");
        if (output == Output::ForPeople)
            return {};
        if (output == Output::Metrics) {
            const QStringList lines = QString::fromUtf8(text).split(u'\n', Qt::SkipEmptyParts);
            QJsonObject series;
            for (const QString &line : lines) {
                if (!line.startsWith(u'#'))
                    series[line.section(u' ', 0, -2)] =
                        line.contains("_seconds"_L1) ? QString() : line.section(u' ', -1);
            }
            return series;
        }
        return stable(Released::values(text));
    }

    QTemporaryDir m_home;
    SampleCluster m_cluster;
};

QList<Scenario> scenarios()
{
    QList<Scenario> all;
    for (const auto &[name, kind] :
         {std::pair(u"native-v2"_s, Kind::NativeV2), std::pair(u"native-v3"_s, Kind::NativeV3),
          std::pair(u"mixed"_s, Kind::Mixed), std::pair(u"home-made"_s, Kind::HomeMade)}) {
        all += {name + " healthy"_L1, kind, false, true};
        all += {name + " dead"_L1, kind, true, false};
        all += {name + " dead, recorded"_L1, kind, true, true};
    }
    return all;
}

/// A line for each part of a result that is not kept.
QStringList differences(const QJsonObject &before, const QJsonObject &now, Output output)
{
    QStringList found;
    for (auto part = before.begin(); part != before.end(); ++part) {
        QJsonValue released = part.value();
        if (output == Output::MoreJson && part.key() == "output"_L1)
            released = QJsonArray() << (released[0].toArray() << u"<more>"_s);
        const QString lost = Released::loss(released, now[part.key()], part.key());
        if (!lost.isEmpty() && part.key() == "status"_L1)
            found += u"status %1 became %2"_s.arg(released.toInt()).arg(now[part.key()].toInt());
        else if (!lost.isEmpty())
            found += lost;
    }
    return found;
}

QString outputOf(const QString &program, const QString &argument)
{
    Cli cli({argument});
    cli.setProgram(program);
    return QString::fromUtf8(cli.run().output);
}

QStringList uncoveredCommands(const QString &program)
{
    static const QRegularExpression row(uR"(^  ([a-z-]+) )"_s, QRegularExpression::MultilineOption);
    const QString table =
        outputOf(program, u"help"_s).section("Commands:"_L1, 1).section("\n\n"_L1, 0, 0);
    QStringList names;
    for (const auto &match : row.globalMatch(table))
        names += match.captured(1);
    if (names.isEmpty())
        qFatal("%s lists no commands.", qPrintable(program));
    for (const Command &command : commands)
        names.removeAll(QString::fromLatin1(command.words).section(u' ', 0, 0));
    return names;
}

} // namespace

/// Runs two releases of the command on equal clusters: see tests/comparerelease.sh.
int main(int argc, char *argv[])
{
    const QCoreApplication application(argc, argv);
    const QStringList arguments = QCoreApplication::arguments();
    if (arguments.size() != 3) {
        std::fputs("usage: compare-release PREVIOUS_PROGRAM NEW_PROGRAM\n", stderr);
        return 2;
    }
    const QString previous = QFileInfo(arguments[1]).absoluteFilePath();
    const QString current = QFileInfo(arguments[2]).absoluteFilePath();
    const QString release = outputOf(previous, u"--version"_s).trimmed().section(u' ', -1);
    int failures = 0;
    const auto report = [&failures](const QString &text) {
        std::printf("FAILED: %s\n", qPrintable(text));
        ++failures;
    };
    for (const QStringList names = uncoveredCommands(previous); const QString &name : names)
        report(name + " is missing from comparisoncommands.h"_L1);

    QMap<QString, int> uses; // of each correction
    for (const Correction &correction : corrections) {
        if (release == QLatin1StringView(correction.release))
            uses[QString::fromLatin1(correction.difference)] = 0;
    }
    const auto isCorrected = [&uses](const QString &line) {
        for (auto use = uses.begin(); use != uses.end(); ++use) {
            if (const QRegularExpression pattern(u'^' + use.key()); line.contains(pattern)) {
                ++*use;
                return true;
            }
        }
        return false;
    };
    const QList<Scenario> all = scenarios();
    for (const Scenario &scenario : all) {
        Side before(scenario, previous), after(scenario, previous);
        for (const Command &command : commands) {
            const QJsonObject old = before.observe(previous, command);
            const QJsonObject now = after.observe(current, command);
            for (const QStringList found = differences(old, now, command.output);
                 const QString &difference : found) {
                const QString line = u"%1: %2: %3"_s.arg(
                    scenario.name, QLatin1StringView(command.words), difference);
                if (isCorrected(line)) {
                    std::printf("corrected: %s\n", qPrintable(line));
                    continue;
                }
                report(line);
                static const QRegularExpression separator(u"\\W"_s);
                if (const QString part = difference.section(separator, 0, 0); part != "status"_L1)
                    for (const QJsonObject &result : {old, now})
                        std::printf("    %s\n", QJsonDocument(QJsonArray{result[part]})
                                                    .toJson(QJsonDocument::Compact)
                                                    .constData());
            }
        }
        std::fflush(stdout);
    }
    for (const QStringList unused = uses.keys(0); const QString &pattern : unused)
        report("no difference fits the correction "_L1 + pattern);
    std::printf("Compared %lld commands on %lld clusters with release %s: %d failures.\n",
                qint64(commands.size()), qint64(all.size()), qPrintable(release), failures);
    return failures == 0 ? 0 : 1;
}
