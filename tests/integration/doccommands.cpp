// SPDX-License-Identifier: MIT
#include "doccommands.h"

#include "base/connectionstring.h"
#include "docpage.h"
#include "hanglimit.h"
#include "layout/layouts.h"
#include "model/base/savefile.h"
#include "model/connections/profiles.h"
#include "paths.h"

#include <QDir>
#include <QProcess>
#include <QRegularExpression>

#include <algorithm>
#include <csignal>
#include <unistd.h>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static QString withAddressOf(const EtcdCluster &etcd, QString text)
{
    static const QRegularExpression address(uR"((10|127)\.0\.0\.\d+:2379\b)"_s);
    return text.replace(address, etcd.endpoints().constFirst().authority());
}

static bool connectsOnlyTo(const EtcdCluster &etcd, const QString &command)
{
    const QStringList connections = capturesOf(
        command, uR"((?: -e |--etcd[ =]|ETCD_REGISTRY=|-browser (?!-))["']?([^ "']+))"_s);
    return std::ranges::all_of(connections, [&](const QString &text) {
        const auto connection = ConnectionString::parse(text);
        return connection && connection->endpoints == etcd.endpoints()
               && connection->proxy.isEmpty() && connection->tunnel.isEmpty()
               && !connection->usesKubernetes();
    });
}

static bool addExampleServices(EtcdCluster &etcd)
{
    const QList<Service> services{{.name = u"orders"_s},
                                  {.name = u"payment"_s, .document = R"({"version":"2.1.0"})"},
                                  {.name = u"orders"_s, .nameSpace = u"shop"_s},
                                  {.name = u"web"_s, .layout = u"kratos"_s}};
    int port = 9000;
    return std::ranges::all_of(services, [&](Service service) {
        service.hostname = u"192.0.2.1"_s;
        service.port = port++;
        const auto record = layoutOf(connectionFor(service, {})).encode(service);
        return record && etcd.put(Api::V3, record->key, record->value, 3600);
    });
}

QStringList DocCommands::shownIn(const DocPage &page)
{
    const QString lines = page.code.value(u"sh"_s).remove("\\\n"_L1);
    static const QRegularExpression complete(uR"(^etcd-registry\S* .*:2379)"_s);
    return capturesOf(lines, uR"(^ *([^#\s].*?)(?: +# .*)?$)"_s)
           + page.codeSpans().filter(complete);
}

QMap<QString, QString> DocCommands::exemptions()
{
    return {{u"etcdctl --user root "_s, u"asks for a password"_s},
            {u". installer/environment.sh"_s, u"sets up the shell that runs this test"_s},
            {u"./installer/demo.sh"_s, u"installs packages and builds"_s},
            {u"./installer/setup.sh"_s, u"installs packages"_s},
            {u"./tests/bench.sh"_s, u"builds and runs benchmarks"_s},
            {u"./tests/lint.sh --format"_s, u"is a step of .ci/run"_s},
            {u"./tests/pictures.sh --manual"_s, u"overwrites files in the checkout"_s},
            {u"./tests/run.sh"_s, u"runs this test"_s},
            {u"SEED=7 MONKEY_SECONDS=300 ./tests/run.sh "_s, u"runs other tests"_s},
            {u"build/dev/bin/unit_tests "_s, u"runs other tests"_s},
            {u"cmake --build --preset "_s, u"builds"_s},
            {u"cmake --preset "_s, u"configures a build"_s},
            {u"ctest --preset "_s, u"runs this test"_s},
            {u"etcd-registry -e 10.0.0.1:2379 wait \"$SERVICE\""_s, u"tst_gate runs it"_s},
            {u"etcd-registry -e 10.0.0.1:2379 join orders --port 8080 --check-path "_s,
             u"tst_servingguide runs it"_s},
            {u"etcd-registry -e 10.0.0.1:2379 join orders --port 8081 --check-path "_s,
             u"tst_servingguide runs it"_s},
            {u"etcd-registry -e 10.0.0.1:2379 watch orders --targets "_s,
             u"tst_servingguide runs it"_s},
            {u"rsvg-convert "_s, u"overwrites a file in the checkout"_s},
            {u"sudo apt install "_s, u"installs system-wide"_s},
            {u"sudo cmake --install "_s, u"installs system-wide"_s}};
}

QString DocCommands::start()
{
    for (EtcdCluster *etcd : {&m_plain, &m_secure}) {
        if (!etcd->start())
            return etcd->error();
        if (!addExampleServices(*etcd))
            return u"Cannot register the example services"_s;
    }
    if (!m_secure.enableAuth(Api::V3, u"operator"_s, u"secret"_s)
        || !m_secure.permit(EtcdCluster::Access::Read, {}))
        return u"Cannot enable authentication"_s;
    if (!writeFiles())
        return u"Cannot write the example files"_s;
    const QString profiles = DocPage(u"docs/reference/files.md"_s).code.value(u"json"_s);
    return Profiles(Profiles::defaultFile()).import(withAddressOf(m_plain, profiles).toUtf8());
}

bool DocCommands::writeFiles()
{
    for (const QString &file : {u"ca.pem"_s, u"client.pem"_s, u"client.key"_s}) {
        if (!QFile::copy(m_secure.certificates().path(file), m_folder.filePath(file)))
            return false;
    }
    const QString scenario = DocPage(u"docs/reference/scenarios.md"_s).code.value(u"jsonc"_s);
    return saveFile(m_folder.filePath(u"scenario.json"_s), scenario.toUtf8()).isEmpty()
           && saveFile(m_folder.filePath(u"password.txt"_s), "secret\n").isEmpty()
           && saveFile(m_folder.filePath(u"prometheus.yml"_s),
                       DocPage(u"docs/guides/automation.md"_s).code.value(u"yaml"_s).toUtf8())
                  .isEmpty()
           && QFile::copy(sourcePath("resources/monitoring/etcd-registry.rules.yml"),
                          m_folder.filePath(u"etcd-registry.rules.yml"_s))
           && QDir(m_folder.path()).mkdir(u"docs"_s) && QDir(m_folder.path()).mkdir(u"targets"_s);
}

QString DocCommands::run(QString command)
{
    static const QRegularExpression ours(
        uR"(^(\w+=\S+ )*(etcd-registry(-browser)?|promtool check)( |$))"_s);
    static const QRegularExpression staysRegistered(
        u" (join|register|apply|import) (?!.*--(dry-run|write-only))"_s);
    if (!command.contains(ours))
        return u"Unknown command. Add it to exemptions(), or give its code block a language."_s;
    const EtcdCluster &etcd = command.contains("https:"_L1) ? m_secure : m_plain;
    command = withAddressOf(etcd, command);
    if (!connectsOnlyTo(etcd, command))
        return u"The command would connect to another host. Use 10.0.0.1:2379."_s;
    if (command.contains("etcd-registry-browser"_L1) && !command.contains("--screenshot"_L1))
        command += " --screenshot window.png"_L1;

    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"PATH"_s, programPath("") + u':' + environment.value(u"PATH"_s));
    environment.insert(u"XDG_CACHE_HOME"_s, m_folder.filePath(u"cache"_s));
    environment.insert(u"ETCD_REGISTRY"_s, m_plain.connectionString());
    QProcess shell;
    shell.setProcessEnvironment(environment);
    shell.setWorkingDirectory(m_folder.path());
    shell.setStandardInputFile(QProcess::nullDevice());
    shell.setChildProcessModifier([] { setsid(); });
    // The trap lets bash survive a signal to its group, and report the command's exit status.
    shell.start(u"bash"_s, {u"-c"_s, "set -o pipefail; trap : TERM; "_L1 + command});
    if (!shell.waitForStarted(hangLimit))
        return shell.errorString();
    const auto group = pid_t(shell.processId());
    if (command.contains(staysRegistered) && shell.waitForReadyRead(hangLimit))
        killpg(group, SIGTERM);
    if (shell.state() != QProcess::NotRunning && !shell.waitForFinished(hangLimit)) {
        killpg(group, SIGKILL);
        shell.waitForFinished();
    }
    if (shell.exitStatus() == QProcess::NormalExit && shell.exitCode() == 0)
        return {};
    const QByteArray output = shell.readAllStandardError() + shell.readAllStandardOutput();
    return u"Exit status %1: %2"_s.arg(shell.exitCode()).arg(QString::fromUtf8(output));
}

} // namespace EtcdRegistry
