// SPDX-License-Identifier: MIT
#include "model/connections/connectionform.h"

#include "base/address.h"
#include "base/userfile.h"

#include <QCoreApplication>
#include <QFileInfo>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct ConnectionFormText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ConnectionForm)
};

constexpr std::pair<QString ConnectionString::*, ConnectionForm::Part> formOptions[]{
    {&ConnectionString::user, ConnectionForm::Part::Address},
    {&ConnectionString::caFile, ConnectionForm::Part::Tls},
    {&ConnectionString::certFile, ConnectionForm::Part::Tls},
    {&ConnectionString::keyFile, ConnectionForm::Part::Tls},
    {&ConnectionString::serverName, ConnectionForm::Part::Tls},
    {&ConnectionString::proxy, ConnectionForm::Part::Route},
    {&ConnectionString::tunnel, ConnectionForm::Part::Route},
    {&ConnectionString::kubeContext, ConnectionForm::Part::Route},
    {&ConnectionString::kubeNamespace, ConnectionForm::Part::Route},
    {&ConnectionString::kubeTarget, ConnectionForm::Part::Route},
};

ConnectionForm normalizedForm(ConnectionForm form)
{
    form.normalize();
    return form;
}

QString joinedValues(QStringList values)
{
    values.removeAll(QString());
    return values.join(ConnectionFormText::tr(", "));
}

} // namespace

void ConnectionForm::normalize()
{
    const Result<ConnectionString> typed = ConnectionString::parse(address);
    if (!typed)
        return;
    ConnectionString rest = *typed;
    for (const auto &[option, part] : formOptions) {
        if (!(rest.*option).isEmpty())
            options.*option = std::exchange(rest.*option, {});
    }
    options.readOnly |= std::exchange(rest.readOnly, false);
    if (const auto credentials = std::exchange(rest.credentials, {}))
        password = *credentials->ask(Credentials::Secret::Password).result();
    for (QUrl &endpoint : rest.endpoints) {
        if (options.requiresTls())
            endpoint.setScheme(isUnixSocket(endpoint) ? u"unixs"_s : u"https"_s);
    }
    if (rest != *typed)
        address = rest.toString();
}

Result<ConnectionString> ConnectionForm::connection(Part last) const
{
    const ConnectionForm form = normalizedForm(*this);
    Result<ConnectionString> parsed = ConnectionString::parse(form.address);
    if (!parsed)
        return parsed;
    ConnectionString whole = *parsed;
    whole.readOnly = form.options.readOnly;
    for (const auto &[option, part] : formOptions) {
        if (part <= last)
            whole.*option = form.options.*option;
    }
    parsed = ConnectionString::parse(withAbsolutePaths(whole, saved).toString());
    if (!parsed || (form.password.isEmpty() && passphrase.isEmpty()))
        return parsed;
    const auto known = [](const QString &text) { return text.isEmpty() ? QString() : text; };
    whole = *parsed;
    whole.credentials = std::make_shared<KnownSecrets>(known(form.password), known(passphrase));
    return whole;
}

QString ConnectionForm::signInText(const Result<bool> &keychain) const
{
    const ConnectionForm form = normalizedForm(*this);
    const QString &user = form.options.user;
    if (user.isEmpty())
        return ConnectionFormText::tr("None");
    if (!form.password.isEmpty())
        return keychain
                   ? ConnectionFormText::tr("%1, password will be saved in the keychain").arg(user)
                   : ConnectionFormText::tr("%1, password will not be saved").arg(user);
    return keychain && *keychain ? ConnectionFormText::tr("%1, password in the keychain").arg(user)
                                 : ConnectionFormText::tr("%1, no saved password").arg(user);
}

QString ConnectionForm::tlsText() const
{
    const ConnectionForm form = normalizedForm(*this);
    const ConnectionString &tls = form.options;
    if (tls.requiresTls())
        return joinedValues({QFileInfo(tls.caFile).fileName(), QFileInfo(tls.certFile).fileName(),
                             QFileInfo(tls.keyFile).fileName(), tls.serverName});
    const Result<ConnectionString> parsed = ConnectionString::parse(form.address);
    if (!parsed || parsed->endpoints.isEmpty())
        return ConnectionFormText::tr("No certificates");
    if (parsed->isPlain())
        return ConnectionFormText::tr("Off");
    return parsed->pin.isEmpty() ? ConnectionFormText::tr("The system's CAs")
                                 : ConnectionFormText::tr("Pinned certificate");
}

QString ConnectionForm::routeText() const
{
    const ConnectionString route = normalizedForm(*this).options;
    QStringList values;
    if (!route.proxy.isEmpty())
        values += ConnectionFormText::tr("Proxy %1").arg(route.proxy);
    if (!route.tunnel.isEmpty())
        values += ConnectionFormText::tr("SSH tunnel %1").arg(route.tunnel);
    if (route.usesKubernetes())
        values += ConnectionFormText::tr("Kubernetes %1").arg(route.kubeName());
    return values.isEmpty() ? ConnectionFormText::tr("Direct") : joinedValues(values);
}

ConnectionString withAbsolutePaths(ConnectionString connection, const QString &saved)
{
    using C = ConnectionString;
    const Result<C> old = C::parse(saved);
    const auto absolute = [](const QString &path, bool isSaved) {
        const bool stays = isSaved || path.isEmpty() || !QFileInfo(expandedPath(path)).isRelative();
        return stays ? path : QFileInfo(path).absoluteFilePath();
    };
    for (const auto file : {&C::caFile, &C::certFile, &C::keyFile})
        connection.*file = absolute(connection.*file, old && connection.*file == (*old).*file);
    for (QUrl &each : connection.endpoints) // only a Unix socket has a path
        each.setPath(absolute(each.path(), old && old->endpoints.contains(each)));
    return connection;
}

QString defaultProfileName(const ConnectionString &connection)
{
    const QUrl url = connection.endpoints.value(0, connection.discovery);
    return connection.usesKubernetes() ? connection.kubeName()
           : isUnixSocket(url)         ? url.path()
                                       : url.host();
}

} // namespace EtcdRegistry
