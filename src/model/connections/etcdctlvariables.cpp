// SPDX-License-Identifier: MIT
#include "model/connections/etcdctlvariables.h"

#include "base/pastedconnection.h"

#include <QCoreApplication>
#include <QProcessEnvironment>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static const auto endpoints = u"ETCDCTL_ENDPOINTS"_s;
static const auto caCert = u"ETCDCTL_CACERT"_s;
static const auto cert = u"ETCDCTL_CERT"_s;
static const auto key = u"ETCDCTL_KEY"_s;

EtcdctlVariables EtcdctlVariables::ofEnvironment()
{
    EtcdctlVariables variables;
    const auto environment = QProcessEnvironment::systemEnvironment();
    for (const QString &name : environment.keys()) {
        if (name.startsWith("ETCDCTL_"_L1) && !environment.value(name).isEmpty())
            variables.m_left.insert(name, environment.value(name));
    }
    variables.m_endpoints = variables.m_left.take(endpoints);
    if (const QString api = variables.m_left.take(u"ETCDCTL_API"_s); !api.isEmpty())
        variables.m_api = api == u"2" ? Api::V2 : Api::V3;
    return variables;
}

Result<ConnectionString> EtcdctlVariables::connection()
{
    EtcdctlVariables variables = ofEnvironment();
    const QString hosts = variables.takeHosts();
    if (hosts.isEmpty()) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = QCoreApplication::translate("EtcdRegistry::EtcdctlVariables",
                                                           "ETCDCTL_ENDPOINTS is not set.")};
    }
    Result<ConnectionString> parsed = variables.parse(hosts);
    if (!parsed)
        return parsed;
    ConnectionString connection = *parsed;
    if (connection.isPlain() && std::ranges::any_of(variables.left(), &isCertificate)) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = QCoreApplication::translate(
                         "EtcdRegistry::EtcdctlVariables",
                         "ETCDCTL_ENDPOINTS uses http://, but certificates are set. Use https://, "
                         "or unset ETCDCTL_CACERT, ETCDCTL_CERT and ETCDCTL_KEY.")};
    }
    variables.complete(connection);
    if (!connection.api)
        connection.api = variables.m_api;
    return connection;
}

QString EtcdctlVariables::takeHosts()
{
    if (!m_endpoints.isEmpty())
        return m_endpoints;
    const QString domain = m_left.take(u"ETCDCTL_DISCOVERY_SRV"_s);
    return domain.isEmpty() ? domain : "srv://"_L1 + domain;
}

bool EtcdctlVariables::isCertificate(const QString &name)
{
    return name == caCert || name == cert || name == key;
}

Result<ConnectionString> EtcdctlVariables::parse(const QString &text) const
{
    const Result<UnwrappedConnection> unwrapped = unwrapConnection(text);
    if (!unwrapped)
        return unwrapped.error();
    const QString &hosts = unwrapped->text;
    const bool hasCertificates = std::ranges::any_of(left(), &isCertificate);
    const bool saysProtocol = hosts.section(u'?', 0, 0).contains("://"_L1);
    if (!hasCertificates || saysProtocol || hosts.isEmpty())
        return ConnectionString::parse(text);
    const auto secure = ConnectionString::parse("https://"_L1 + hosts);
    if (!secure)
        return secure;
    ConnectionString connection = *secure;
    connection.warnings += unwrapped->warnings;
    return connection;
}

void EtcdctlVariables::complete(ConnectionString &connection)
{
    const bool mayBeTls = !connection.isPlain();
    if (mayBeTls && connection.caFile.isEmpty())
        connection.caFile = m_left.take(caCert);
    if (mayBeTls && connection.certFile.isEmpty()) {
        connection.certFile = m_left.take(cert);
        connection.keyFile = m_left.take(key);
    }
    if (!connection.user.isEmpty())
        return;
    const QString login = m_left.take(u"ETCDCTL_USER"_s);
    const auto colon = login.indexOf(u':');
    connection.user = login.first(colon < 0 ? login.size() : colon);
    if (colon >= 0)
        m_passwordOfLogin = login.sliced(colon + 1);
}

QString EtcdctlVariables::takePassword()
{
    const QString password = m_left.take(u"ETCDCTL_PASSWORD"_s);
    return password.isNull() ? m_passwordOfLogin : password;
}

} // namespace EtcdRegistry
