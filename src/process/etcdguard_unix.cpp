// SPDX-License-Identifier: MIT
#include "process/etcdguard.h"

#include <csignal>
#include <unistd.h>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

// The guard starts etcd once for each line on stdin. What etcd prints goes through a FIFO to the
// log; the end of the FIFO tells that etcd has ended. The guard opens both ends of it: who opens
// one waits for the other, and for ever if that process was killed. The ended process is not waited
// for, so that no other process gets its pid while we may still signal it. At the end of stdin the
// guard kills etcd and removes the folder, which it has made itself: we might be killed in between.
// It ignores SIGPIPE because its stdout may have no reader any more.
constexpr auto guardScript = R"(
trap '' HUP INT TERM PIPE
folder=$1; shift
mkdir -m 700 "$folder" || exit
mkfifo "$folder/output"
etcd=
while read -r _; do
    exec 3<>"$folder/output" 4<"$folder/output"
    { cat <&4 >>"$folder/etcd.log"; echo ended; } 3>&- &
    "$@" </dev/null >&3 2>&1 3>&- 4<&- &
    etcd=$!
    exec 3>&- 4<&-
    echo "started $etcd"
done
[ -z "$etcd" ] || kill -KILL "$etcd"
wait
rm -rf "$folder"
)";

} // namespace

EtcdGuard::EtcdGuard(const QString &program, const QStringList &arguments,
                     const QProcessEnvironment &environment, const QString &folder)
    : m_folder(folder)
{
    m_process.setProgram(u"/bin/sh"_s);
    m_process.setArguments(
        QStringList{u"-c"_s, QString::fromLatin1(guardScript), u"etcd-guard"_s, m_folder, program}
        + arguments);
    m_process.setProcessEnvironment(environment);
    m_process.setStandardErrorFile(QProcess::nullDevice());
    // The guard has its own process group, so that after Ctrl-C our program can still deregister.
    // Not its own session: Linux would give each etcd as much CPU as all of our session together.
    m_process.setChildProcessModifier([] { ::setpgid(0, 0); });
    connect(&m_process, &QProcess::readyReadStandardOutput, this, [this] {
        while (m_process.canReadLine()) {
            const QByteArray line = m_process.readLine().trimmed();
            if (line.startsWith("started ")) {
                m_pid = line.mid(8).toLongLong();
                Q_EMIT started(m_pid);
            } else if (line == "ended") {
                Q_EMIT ended();
            }
        }
    });
    connect(&m_process, &QProcess::errorOccurred, this,
            [this] { Q_EMIT failed(m_process.program(), m_process.errorString()); });
    connect(&m_process, &QProcess::finished, this, [this](int, QProcess::ExitStatus status) {
        if (status == QProcess::NormalExit)
            Q_EMIT folderFailed();
    });
}

EtcdGuard::~EtcdGuard()
{
    m_process.disconnect(this);
    m_process.closeWriteChannel();
    m_process.waitForFinished();
}

void EtcdGuard::launch()
{
    if (m_process.state() == QProcess::NotRunning)
        m_process.start();
    m_process.write("\n");
}

void EtcdGuard::send(Signal signal)
{
    constexpr int numbers[] = {SIGKILL, SIGSTOP, SIGCONT};
    ::kill(pid_t(m_pid), numbers[int(signal)]);
}

} // namespace EtcdRegistry
