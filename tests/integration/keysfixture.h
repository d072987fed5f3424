// SPDX-License-Identifier: MIT
#pragma once

#include "apitest.h"
#include "await.h"
#include "etcdcluster.h"
#include "model/keys/removal.h"
#include "model/session/session.h"
#include "rawkeys.h"
#include "waiting.h"

namespace EtcdRegistry {

/// A session and its keys, on an etcd of its own for each test function.
class KeysTest : public ApiTest
{
protected:
    /// Rows with the columns "api" and "options"; wiresV3() leaves out v2.
    static void wiresV3()
    {
        QTest::addColumn<Api>("api");
        QTest::addColumn<QString>("options");
        QTest::newRow("grpc") << Api::V3 << QStringLiteral("?api=v3");
        QTest::newRow("gateway") << Api::V3 << QStringLiteral("?api=v3&wire=gateway");
    }
    static void wires()
    {
        wiresV3();
        QTest::newRow("v2") << Api::V2 << QStringLiteral("?api=v2");
    }

    [[nodiscard]] bool startEtcd(const EtcdCluster::Options &options = {})
    {
        m_etcd = std::make_unique<EtcdCluster>(options);
        return m_etcd->start();
    }
    [[nodiscard]] bool open(const QString &connection)
    {
        close();
        m_session = std::make_unique<Session>(ConnectionString::parse(connection).value());
        m_session->start();
        m_keys = std::make_unique<ClusterKeys>(*m_session);
        return eventually([this] { return m_session->isComplete(); });
    }
    [[nodiscard]] bool openRow() ///< with the options of the test's row
    {
        QFETCH(QString, options);
        return open(m_etcd->connectionString(options));
    }
    void close()
    {
        m_keys.reset();
        m_session.reset();
    }

    Entry read(Api api, const QString &key) const
    {
        return await(m_keys->keyspace(api).get(key)).value().value_or(Entry());
    }
    /// Its state once it has stopped working.
    static Removal::State settled(const Removal &removal)
    {
        std::ignore = eventually([&] {
            return removal.state() != Removal::State::Checking
                   && removal.state() != Removal::State::Removing;
        });
        return removal.state();
    }
    static Removal::State committed(Removal &removal, Consent consent = Consent::Ordinary)
    {
        settled(removal);
        removal.commit(consent);
        return settled(removal);
    }

    std::unique_ptr<EtcdCluster> m_etcd;
    std::unique_ptr<Session> m_session;
    std::unique_ptr<ClusterKeys> m_keys;
};

} // namespace EtcdRegistry
