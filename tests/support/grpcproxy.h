// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "conditions.h"
#include "etcdcluster.h"
#include "process/freeport.h"
#include "waiting.h"

#include <QProcess>
#include <QTemporaryDir>

namespace EtcdRegistry {

/// `etcd grpc-proxy` in front of a cluster, with plain HTTP/2 for its clients.
class GrpcProxy
{
public:
    /// With a key prefix, it also passes on the members' own addresses.
    explicit GrpcProxy(QString keyPrefix = {})
        : m_keyPrefix(std::move(keyPrefix))
    {}
    ~GrpcProxy() { kill(); }

    void kill()
    {
        m_process.kill();
        m_process.waitForFinished();
    }

    /// program: as in EtcdClusterOptions. Returns when it accepts connections.
    [[nodiscard]] bool start(const EtcdCluster &etcd, const QString &program = {})
    {
        using namespace Qt::StringLiterals;
        const auto cluster = ConnectionString::parse(etcd.connectionString());
        QStringList arguments{u"grpc-proxy"_s,
                              u"start"_s,
                              u"--endpoints"_s,
                              QUrl::toStringList(etcd.endpoints()).join(u','),
                              u"--listen-addr"_s,
                              host(),
                              u"--advertise-client-url"_s,
                              m_keyPrefix.isEmpty() ? host() : QString(),
                              u"--namespace"_s,
                              m_keyPrefix,
                              u"--data-dir"_s,
                              m_folder.path()};
        if (!cluster->caFile.isEmpty())
            arguments += {u"--cacert"_s,     cluster->caFile, u"--cert"_s,
                          cluster->certFile, u"--key"_s,      cluster->keyFile};
        m_process.setStandardErrorFile(QProcess::nullDevice());
        m_process.start(program.isEmpty() ? qEnvironmentVariable("ETCD_BINARY", u"etcd"_s)
                                          : program,
                        arguments);
        return m_process.waitForStarted()
               && eventually([this] { return acceptsConnections(m_port); });
    }

    QString host() const { return QStringLiteral("127.0.0.1:%1").arg(m_port); }

private:
    const QString m_keyPrefix;
    const quint16 m_port = freePort();
    const QTemporaryDir m_folder;
    QProcess m_process;
};

} // namespace EtcdRegistry
