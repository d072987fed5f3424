// SPDX-License-Identifier: MIT
#include "cluster/connection.h"

#include "cluster/sharedconnection.h"
#include "etcd/readonlystore.h"
#include "etcd/storev3.h"
#include "layout/layouts.h"

#include <tuple>

namespace EtcdRegistry {

static auto accessOf(const ConnectionString &text)
{
    return std::tie(text.endpoints, text.discovery, text.user, text.wire, text.refresh, text.caFile,
                    text.certFile, text.keyFile, text.serverName, text.pin, text.proxy, text.tunnel,
                    text.timeout, text.deadline, text.hasTimeout, text.hasDeadline, text.path,
                    text.portlessHosts, text.kubeContext, text.kubeNamespace, text.kubeTarget,
                    text.namedHostsOnly, text.isDirect);
}

static ConnectionString forWholeStore(ConnectionString text, Api api)
{
    text.api = api;
    text.layout = ConnectionString().layout;
    text.root.clear();
    text.nameSpace.clear();
    text.readOnly = true;
    return text;
}

/// The keys that can be written even if the connection's layout is otherwise read-only.
static QStringList trafficKeysOf(const ConnectionString &text)
{
    const LayoutDescription *about = descriptionOf(text);
    return about && !text.readOnly ? about->trafficKeys() : QStringList();
}

static bool isNativeV2(const ConnectionString &text, Api api)
{
    return api == Api::V2 && !descriptionOf(text);
}

Connection::Connection(const ConnectionString &text, StoreChoice::Need need)
    : Connection(text, nullptr)
{
    storeChoice().setNeed(need);
}

Connection::Connection(const ConnectionString &text, Connection &first)
    : Connection(text, &first)
{}

Connection::Connection(Api api, Connection &first)
    : Connection(forWholeStore(first.m_text, api), &first)
{}

Connection::Connection(const ConnectionString &text, Connection *first)
    : m_text(withLayout(text))
    , m_shared(first && accessOf(text) == accessOf(first->m_text) ? first->m_shared : nullptr)
{
    if (!m_shared) {
        m_owned = std::make_unique<SharedConnection>(m_text);
        m_shared = m_owned.get();
        if (first)
            storeChoice().setNeed(first->storeChoice().need());
    }
    m_text.readOnly |= first && first->m_text.readOnly;
    if (checkWritable(m_text) || !trafficKeysOf(m_text).isEmpty())
        transport().allowWrites();
    connect(m_shared, &SharedConnection::hostPassedOver, this, &Connection::hostPassedOver);
    connect(m_shared, &SharedConnection::apiChanged, this, [this](Api api) {
        if (m_store && !m_text.api)
            use(api);
        Q_EMIT apiChanged(api);
    });
    connect(&storeChoice(), &StoreChoice::settled, this, [this] {
        if (m_store)
            use(m_api);
    });
}

Connection::~Connection() = default;

void Connection::setEditCheck(const EditCheck &check)
{
    m_shared->setEditCheck(check);
}

void Connection::setFault(const Error &error)
{
    m_shared->setFault(error);
}

QFuture<Result<Cluster>> Connection::open()
{
    if (m_store)
        return transport().later(Result<Cluster>(cluster()));
    if (const Result<void> known = checkLayout(m_text); !known)
        return transport().later(Result<Cluster>(known.error()));
    const auto take = [this](const Result<Cluster> &opened) {
        if (opened && !m_store)
            use(opened->api);
        return opened;
    };
    return m_shared->open(m_text.api) | then(this, [this, take](const Result<Cluster> &opened) {
               if (!opened || !isNativeV2(m_text, opened->api) || storeChoice().isSettled())
                   return ready(take(opened));
               return storeChoice().check() | then(this, [=, this](const Result<void> &checked) {
                          const bool isRefused =
                              storeChoice().isMissing() && !m_text.api
                              && storeChoice().need() == StoreChoice::Need::Always;
                          return take(!checked    ? checked.error()
                                      : isRefused ? StoreChoice::refusal()
                                                  : opened);
                      });
           });
}

void Connection::use(Api api)
{
    m_api = api;
    m_store = m_shared->store(api);
    if (!m_text.api)
        storeChoice().keep(api);
    Result<void> writable = checkWritable(m_text);
    if (writable && isNativeV2(m_text, api) && storeChoice().isMissing())
        writable = StoreChoice::refusal();
    if (m_store && !writable) {
        m_store = new ReadOnlyStore(transport(), *m_store, writable.error(), trafficKeysOf(m_text));
        m_readOnlyStores.emplace_back(m_store);
    }
}

QFuture<void> Connection::moveTo(Api api)
{
    return m_shared->moveTo(api);
}

std::optional<BootClock::time_point> Connection::v2OffSince() const
{
    return m_shared->v2OffSince();
}

QFuture<Result<void>> Connection::reach()
{
    return m_shared->reach();
}

QFuture<Result<void>> Connection::choosePorts()
{
    return m_shared->choosePorts();
}

QFuture<bool> Connection::isBehindGrpcProxy()
{
    return m_shared->isBehindGrpcProxy();
}

void Connection::close()
{
    m_store = nullptr;
    m_readOnlyStores.clear();
    if (m_owned)
        m_owned->close();
}

Transport &Connection::transport()
{
    return m_shared->transport();
}

StoreChoice &Connection::storeChoice()
{
    return m_shared->storeChoice();
}

Cluster Connection::cluster() const
{
    return {m_api, m_shared->version()};
}

StoreV3 *Connection::storeV3() const
{
    return m_store && m_api == Api::V3 ? m_shared->storeV3() : nullptr;
}

CallsV3 *Connection::calls() const
{
    StoreV3 *store = storeV3();
    return store ? &store->calls() : nullptr;
}

PastBudget &Connection::pastBudget() const
{
    return *m_shared->pastBudget();
}

} // namespace EtcdRegistry
