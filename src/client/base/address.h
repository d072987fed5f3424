// SPDX-License-Identifier: MIT
// The one reader of the addresses that users and programs give us. Pure functions; any thread.
#pragma once

#include <QRegularExpression>
#include <QString>
#include <QUrl>

namespace EtcdRegistry {

constexpr int maxPort = 65535;

/// Matches any text as [PROTOCOL://][USER@]HOST[:PORT][PATH], with the groups `protocol`, `user`,
/// `host`, `port` and `path`. It accepts invalid parts, so that a refusal can name the wrong one.
const QRegularExpression &addressPattern();

/// The parts of a host, of HOST:PORT or of a URL. Those that the text lacks are null.
struct Address
{
    QString protocol{};
    QString user{};
    QString host{}; ///< an IPv6 address keeps its brackets, if it has any
    QString port{};
    QString path{}; ///< with the query and the fragment

    static Address split(const QString &text); ///< does not validate the parts
    bool isHostOnly() const;
    /// Whether it is a valid host with a protocol or a port, and nothing else.
    bool isSplittable() const;
};

bool isValidProtocol(const QString &protocol);
/// A host name, an IPv4 or IPv6 address, or a wildcard.
bool isValidHost(const QString &host);
bool isValidPort(const QString &port); ///< digits only, from 1 to maxPort
/// Whether a client can dial it. It may have a login and a path. Protocols other than HTTP may be
/// nested, as in jdbc:postgresql, and have several hosts, or only a path.
bool isUsableUrl(const QString &url);

QString withoutBrackets(const QString &host); ///< of an IPv6 address
bool isWildcardHost(QStringView host);        ///< an IPv6 address may have brackets
bool isLoopbackHost(const QString &host);     ///< by its text, without a DNS query

bool isUnixSocket(const QUrl &endpoint); ///< unix or unixs; the URL's path is the socket's
bool usesTls(const QUrl &endpoint);      ///< https or unixs
/// The scheme and host that HTTP and TLS see: the endpoint itself, or localhost for a Unix socket.
QUrl originOf(const QUrl &endpoint);

} // namespace EtcdRegistry
