// SPDX-License-Identifier: MIT
#pragma once

#include "cli.h"
#include "etcdcluster.h"
#include "waiting.h"

#include <QFile>
#include <QStandardPaths>
#include <QTemporaryDir>

#include <functional>

namespace EtcdRegistry {

/// Another program as a child process, which gets the time to shut down its own children.
class PeerProgram : public Cli
{
    Q_DISABLE_COPY_MOVE(PeerProgram)
public:
    PeerProgram(const QString &program, const QStringList &arguments)
        : Cli(arguments)
    {
        setProgram(program);
    }
    ~PeerProgram() override
    {
        terminate();
        waitForFinished(hangLimit);
    }
};

/// An etcd, a folder for the peer's files, and our command on that etcd.
class PeerFixture
{
protected:
    static bool isInstalled(const char *program)
    {
        return !QStandardPaths::findExecutable(QString::fromLatin1(program)).isEmpty();
    }

    static QStringList sortedSet(QStringList texts)
    {
        texts.removeAll(QString());
        texts.removeDuplicates();
        texts.sort();
        return texts;
    }

    QString etcdAddress() const { return m_etcd.endpoints().constFirst().authority(); }

    /// Returns the file's path; empty on failure.
    QString save(const QString &name, const QString &text) const
    {
        QFile file(m_folder.filePath(name));
        return file.open(QFile::WriteOnly) && file.write(text.toUtf8()) > 0 ? file.fileName()
                                                                            : QString();
    }

    QStringList ours(const QString &line) const
    {
        return QStringList{QStringLiteral("-e"), etcdAddress()} + line.split(u' ');
    }
    QString output(const QString &line) const
    {
        return QString::fromUtf8(Cli(ours(line)).runAside().output);
    }

    /// The URLs that many lookups return, sorted.
    QStringList lookedUp(const QString &layout, const QString &name) const
    {
        QStringList rows =
            output(QStringLiteral("--layout %1 lookup %2 --count 100").arg(layout, name))
                .split(u'\n')
                .mid(1);
        for (QString &row : rows)
            row = row.trimmed().section(u' ', -1);
        return sortedSet(rows);
    }

    /// Everything that `watch` and repeated runs of `doctor` report in two minutes. `load` is
    /// called before each of those runs.
    QByteArray findingsInTwoMinutes(
        const QString &layout, const std::function<void()> &load = [] {}) const
    {
        Cli watch(ours(QStringLiteral("watch --for 2m --layout ") + layout));
        watch.start();
        QByteArray findings;
        do {
            load();
            Cli doctor(ours(QStringLiteral("doctor --layout ") + layout));
            if (doctor.run().status() != 0)
                findings += "doctor: " + doctor.output + doctor.error;
        } while (!watch.waitForFinished(10'000) && watch.state() != QProcess::NotRunning);
        if (watch.end().status() != 0)
            findings += "watch: " + watch.error;
        return findings + watch.output;
    }

    QTemporaryDir m_folder;
    EtcdCluster m_etcd;
};

} // namespace EtcdRegistry
