// SPDX-License-Identifier: MIT
#include "cli/options/environment.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/readonlyspelling.h"
#include "cli/options/storedpassword.h"
#include "http/tlsfiles.h"
#include "model/connections/etcdctlvariables.h"
#include "model/connections/keychain.h"
#include "model/connections/profiles.h"
#include "process/terminal.h"

#include <QCoreApplication>
#include <QEventLoop>
#include <QProcessEnvironment>
#include <QRegularExpression>
#include <QTextStream>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

struct CommandLineText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandLine)
};

struct Source
{
    QString name;
    QString text;
};

Error wrong(const QString &detail)
{
    return {.code = Error::Code::InvalidArgument, .detail = detail};
}

Result<Source> savedConnection(const QString &name)
{
    Profiles profiles;
    if (const QString fault = profiles.load(); !fault.isEmpty())
        return wrong(fault);
    if (const auto profile = profiles.find(name))
        return Source{u"--profile"_s, profile->connection};
    QStringList names;
    for (const Profile &profile : profiles.all())
        names.append(profile.name);
    return wrong(names.isEmpty() ? CommandLineText::tr("No saved connection is named %1.").arg(name)
                                 : CommandLineText::tr(
                                       "No saved connection is named %1. Saved connections: %2.")
                                       .arg(name, names.join(u", "_s)));
}

/// The option or variable that names the cluster, with its text; the default if there is none.
Result<Source> chosen(const ConnectionOptions &options, EtcdctlVariables &variables)
{
    if (options.etcd && options.profile)
        return wrong(CommandLineText::tr("Use either --etcd or --profile, not both."));
    if (options.profile)
        return savedConnection(*options.profile);
    if (options.etcd)
        return Source{options.etcdName, *options.etcd};
    if (const QString text = qEnvironmentVariable("ETCD_REGISTRY"); !text.isEmpty())
        return Source{u"ETCD_REGISTRY"_s, text};
    if (const QString text = variables.takeHosts(); !text.isEmpty()) {
        const bool isDomain = qEnvironmentVariableIsEmpty("ETCDCTL_ENDPOINTS");
        return Source{isDomain ? u"ETCDCTL_DISCOVERY_SRV"_s : u"ETCDCTL_ENDPOINTS"_s, text};
    }
    return Source{u"--etcd"_s, u"127.0.0.1:4001"_s};
}

Result<ConnectionString> parse(const Source &source, const EtcdctlVariables &variables)
{
    const auto connection = variables.parse(source.text);
    if (connection)
        return connection;
    Error error = connection.error();
    error.detail = source.name + u": "_s + error.message();
    return error;
}

/// Asks for a secret on the terminal, without echo. Null if there is no terminal.
QString typed(const QString &question)
{
    // Shell completion has a terminal too, but hides standard error, and so the question: it
    // must not wait for an answer.
    if (!isTerminal(stdin) || !isTerminal(stderr))
        return {};
    return readSecret(question);
}

/// The secret of a saved connection; null: it has none. Waits for the keychain.
QString kept(const std::optional<QString> &profile, Credentials::Secret secret)
{
    if (!profile)
        return {};
    const QFuture<Result<QString>> found = Keychain::read(*profile, secret);
    QEventLoop loop;
    found | then(&loop, [&loop](const Result<QString> &) { loop.quit(); });
    loop.exec();
    const Result<QString> text = found.result();
    if (!text) // now, as it explains the prompt that follows
        QTextStream(stderr) << plainText(text.error().detail) << '\n';
    return text ? *text : QString();
}

Result<QString> passwordIn(const QString &path, QStringList &warnings)
{
    const Result<QString> text = passwordInFile(path);
    if (!text)
        return wrong(u"--password-file: "_s + text.error().detail);
    const QString &password = *text;
    if (password.isEmpty())
        warnings += CommandLineText::tr("The first line of %1 is empty.").arg(path);
    else if (password != password.trimmed())
        warnings += CommandLineText::tr("The password in %1 begins or ends with a space, which "
                                        "counts as part of it.")
                        .arg(path);
    return password;
}

struct Password
{
    QString text;          ///< null: there is none
    bool isStored = false; ///< in a file or the keychain, where it may change
};

Result<Password> findPassword(ConnectionString &connection, const ConnectionOptions &options,
                              EtcdctlVariables &variables)
{
    if (options.passwordFile || connection.credentials) {
        const Result<QString> text =
            options.passwordFile
                ? passwordIn(*options.passwordFile, connection.warnings)
                : connection.credentials->ask(Credentials::Secret::Password).result();
        return text ? Result<Password>({*text, options.passwordFile.has_value()}) : text.error();
    }
    if (connection.user.isEmpty())
        return Password();
    const QString ofEtcdctl = variables.takePassword();
    QString password = qEnvironmentVariable("ETCD_REGISTRY_PASSWORD");
    if (password.isNull())
        password = ofEtcdctl;
    if (password.isNull()) {
        if (const QString saved = kept(options.profile, Credentials::Secret::Password);
            !saved.isNull())
            return Password{saved, true};
    }
    if (password.isNull())
        password = typed(CommandLineText::tr("Password for %1: ").arg(connection.user));
    if (password.isNull()) {
        connection.warnings +=
            CommandLineText::tr(
                "No password was given for %1: set ETCD_REGISTRY_PASSWORD or use --password-file.")
                .arg(connection.user);
    }
    return Password{password};
}

/// The passphrase of the client certificate's key; null: it needs none, or none is known.
QString findPassphrase(const ConnectionString &connection, const ConnectionOptions &options)
{
    if (!wantsPassphrase(connection))
        return {};
    QString passphrase = qEnvironmentVariable("ETCD_REGISTRY_PASSPHRASE");
    if (passphrase.isNull())
        passphrase = kept(options.profile, Credentials::Secret::Passphrase);
    const QString &file = connection.keyFile.isEmpty() ? connection.certFile : connection.keyFile;
    return passphrase.isNull() ? typed(CommandLineText::tr("Passphrase for %1: ").arg(file))
                               : passphrase;
}

/// Fails if a variable asks for a guard that the connection does not have.
Result<void> checkGuardVariables(const ConnectionString &connection, const QStringList &unused)
{
    for (const QString &name : unused) {
        if (EtcdctlVariables::isCertificate(name) && connection.isPlain())
            return wrong(
                CommandLineText::tr(
                    "%1 needs https: write https:// before the host, or unset the variable.")
                    .arg(name));
    }
    static const QRegularExpression ours(u"^(?:ETCD_REGISTRY|ETCDCTL)_(.+)"_s);
    static const QRegularExpression off(u"^(|0|false)$"_s,
                                        QRegularExpression::CaseInsensitiveOption);
    const auto environment = QProcessEnvironment::systemEnvironment();
    const QStringList names = environment.keys();
    for (const QString &name : names) {
        if (!connection.readOnly && resemblesReadOnly(ours.match(name).captured(1))
            && !environment.value(name).contains(off))
            return wrong(CommandLineText::tr("%1 is not supported: add the option readonly=true to "
                                             "the connection string, or unset the variable.")
                             .arg(name));
    }
    return {};
}

} // namespace

void removeSecretsFromEnvironment()
{
    for (const char *name :
         {"ETCD_REGISTRY_PASSWORD", "ETCD_REGISTRY_PASSPHRASE", "ETCDCTL_PASSWORD", "ETCDCTL_USER"})
        qunsetenv(name);
    static const QRegularExpression secret(u":(?!//)[^/,@?\\s]*@"_s);
    for (const char *name : {"ETCD_REGISTRY", "ETCDCTL_ENDPOINTS"}) {
        if (const QString text = qEnvironmentVariable(name); text.contains(secret))
            qputenv(name, QString(text).replace(secret, u"@"_s).toLocal8Bit());
        if (const auto pasted = ConnectionString::parse(qEnvironmentVariable(name));
            pasted && pasted->credentials)
            qputenv(name, pasted->toString().toLocal8Bit());
    }
}

Result<ConnectionString> connectionFrom(const ConnectionOptions &options)
{
    // A saved connection says all by itself.
    EtcdctlVariables variables =
        options.profile ? EtcdctlVariables() : EtcdctlVariables::ofEnvironment();
    const Result<Source> source = chosen(options, variables);
    if (!source)
        return source.error();
    const auto known = parse(*source, variables);
    if (!known)
        return known;
    ConnectionString connection = *known;
    if (connection.credentials && options.etcd && isTerminal(stderr)) { // for people
        connection.warnings +=
            CommandLineText::tr("The password is visible in the process list. Set "
                                "ETCD_REGISTRY_PASSWORD instead, or use --password-file.");
    }
    variables.complete(connection);
    if (const Result<void> guarded = checkGuardVariables(connection, variables.left()); !guarded)
        return guarded.error();
    if (connection.certFile.isEmpty() && !connection.keyFile.isEmpty())
        return wrong(CommandLineText::tr("ETCDCTL_CERT and ETCDCTL_KEY must be set together."));
    if (const Result<void> files = checkTlsFiles(connection); !files)
        return files.error();
    const Result<Password> password = findPassword(connection, options, variables);
    if (!password)
        return password.error();
    const QString passphrase = findPassphrase(connection, options);
    if (password->isStored) {
        connection.credentials = std::make_shared<StoredPassword>(
            password->text, passphrase, options.passwordFile.value_or(QString()),
            options.profile.value_or(QString()));
    } else if (!password->text.isNull() || !passphrase.isNull()) {
        connection.credentials = std::make_shared<KnownSecrets>(password->text, passphrase);
    }
    if (!options.keepsSecrets)
        removeSecretsFromEnvironment();
    for (const QString &name : variables.left())
        connection.warnings += CommandLineText::tr("%1 is set but ignored.").arg(name);
    return connection;
}

} // namespace EtcdRegistry::Cli
