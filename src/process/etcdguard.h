// SPDX-License-Identifier: MIT
#pragma once

#include <QProcess>

namespace EtcdRegistry {

/// Runs an etcd process for LocalEtcd, any number of times, with its output in etcd.log in a new
/// private folder. The process and the folder end with this object, whose destructor waits for
/// that. If this program is killed the process ends too; only on Windows the folder then stays.
class EtcdGuard : public QObject
{
    Q_OBJECT
public:
    enum class Signal { Kill, Suspend, Resume };

    EtcdGuard(const QString &program, const QStringList &arguments,
              const QProcessEnvironment &environment, const QString &folder);
    ~EtcdGuard() override;

    void launch();
    void send(Signal signal); ///< only between started() and ended()

Q_SIGNALS:
    void started(qint64 pid);
    void ended();
    void folderFailed();                                        ///< the folder can't be created
    void failed(const QString &program, const QString &reason); ///< that program can't be run

private:
    QProcess m_process; ///< a shell that supervises etcd; on Windows etcd itself
    QString m_folder;
    qint64 m_pid = 0;
};

} // namespace EtcdRegistry
