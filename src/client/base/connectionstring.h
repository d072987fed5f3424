// SPDX-License-Identifier: MIT
#pragma once

#include "base/api.h"
#include "base/credentials.h"
#include "base/result.h"

#include <QList>
#include <QStringList>
#include <QUrl>

#include <chrono>
#include <optional>

namespace EtcdRegistry {

/// How to reach a cluster, as users write it:
/// `protocol://user:password@host1,host2/namespace?options`. This is the connection string of the
/// npm package etcd-registry 2.1.1 with some additions. Defaults are in parentheses.
///
///   protocol    http or https (http); unix or unixs, followed by the path of a socket
///   host        name, IPv4 or [IPv6], and :port (4001, then 2379); blanks may follow a comma
///   namespace   any number of segments, with any number of slashes around them; a segment that
///               looks like a host or an option gives a warning, unless it is percent-encoded
///   refresh     true: use all members of the cluster; false: only the named hosts (the named
///               hosts, and other members only while none of those works)
///   cache       a number, accepted and not used (as in the npm package)
///   api         auto, v2 or v3 (auto)
///   wire        the way to v3: auto, grpc or gateway (auto)
///   layout      how the registry keeps services: see layoutOf() (native)
///   root        where its keys are, if not where they usually are
///   ca, cert, key   PEM files, https only; cert and key go together, unless cert is a PKCS#12 file
///               (.p12 or .pfx), which has both
///   servername  the name in the nodes' certificates, if it is not that of the host
///   pin         SHA-256 fingerprint of a server certificate that is trusted without an authority
///   proxy       http://host:port, socks5://host:port, system or none, for every connection
///               (none, unless the program itself has set an application proxy)
///   tunnel      a host that ssh can log in to, [user@]host[:port]: all connections go through it
///   kubecontext, kubenamespace, kubetarget   reach the only host through `kubectl port-forward`
///               to svc/NAME or pod/NAME; all three or none
///   path        what a reverse proxy expects before etcd's own paths (none)
///   readonly    true/false: refuse whatever would change the store; also true without a
///               value, misspelt or misplaced
///   history     shared or local: whether our programs read a history that a recorder has left in
///               etcd (shared); the library reads none
///   timeout     milliseconds an attempt on one node may take without an answer (1000, or more
///               on a slow network)
///   deadline    milliseconds an operation may take with all its attempts (5000, or more)
///   ttl         seconds, also fractions, that a registration lives without a heartbeat (10); at
///               least 1
///   heartbeat   seconds, also fractions, between a registration's heartbeats (half the TTL)
///
/// Namespace, options, user and password are percent-decoded, so an @ in a password is written %40.
/// As with etcdctl, each host may repeat the protocol and the user before it and have a slash
/// behind it. `https://discovery.etcd.io/<token>` and `discovery+http(s)://...` name a discovery
/// service instead of nodes, and `srv://example.com` the records of a domain in DNS,
/// `_etcd-client-ssl._tcp` or `_etcd-client._tcp`. An unknown option is only a warning. A plain
/// value; any thread.
struct ConnectionString
{

    QList<QUrl> endpoints; ///< scheme, host and port only; at least one unless discovery is set
    QUrl discovery;
    QString user;
    /// Knows the user's password; null: none was given.
    std::shared_ptr<Credentials> credentials;
    QString nameSpace;      ///< such as "shop/eu", no slashes around it; empty: the whole registry
    std::optional<Api> api; ///< unset: v2 where the cluster serves it, else v3
    std::optional<Wire> wire; ///< to v3; unset: gRPC where a node speaks it, else its gateway
    bool refresh = false;
    int cache = 0;
    QString layout = QStringLiteral("native");
    QString root; ///< empty: the layout's own
    /// Of the registry, where it is shown beside others of the cluster: see TitledLayout. No part
    /// of the text.
    QString title;
    QString caFile;
    QString certFile;
    QString keyFile;
    QString serverName;
    QByteArray pin; ///< 32 bytes, or empty
    QString proxy;  ///< empty: none
    QString tunnel; ///< empty: none
    bool readOnly = false;
    std::chrono::milliseconds timeout{1000};
    std::chrono::milliseconds deadline{5000};
    std::chrono::milliseconds ttl{10000};
    std::chrono::milliseconds heartbeat{5000}; ///< never longer than half the TTL
    QStringList warnings; ///< what was ignored, changed or looks mistaken, in the user's language
    /// Whether `layout=native` was written out. The window then shows no other registry.
    bool isNativeOnly = false;
    /// Whether the registry is shown among the cluster's others, and so omits keys that fit one of
    /// those better. Not part of the text.
    bool isExclusive = false;
    /// Whether `ttl` was chosen, so that no layout's default replaces it even if it is 10 s.
    bool hasOwnTtl = false;
    /// Whether `timeout` and `deadline` were written out, which makes even the default a fixed
    /// limit.
    bool hasTimeout = false;
    bool hasDeadline = false;
    QString path{}; ///< such as "/etcd", without a trailing slash; empty: none
    /// Hosts that were written without a port. Their endpoints have `legacyPort`.
    QStringList portlessHosts{};
    /// For `kubectl port-forward`; empty: none. Since 1.1.0.
    QString kubeContext{};
    QString kubeNamespace{};
    QString kubeTarget{}; ///< "svc/NAME" or "pod/NAME"
    /// Whether `refresh=false` was written out, which rules out spare members. Since 1.4.0.
    bool namedHostsOnly = false;
    /// Whether `proxy=none` was written out, which also overrides a proxy that the program has set
    /// with QNetworkProxy::setApplicationProxy(). Since 1.4.0.
    bool isDirect = false;
    /// Whether `history=local` was written out: a shared history is ignored. Since 1.5.0.
    bool hasLocalHistory = false;

    bool usesKubernetes() const;
    QString kubeName() const; ///< such as "prod/infra/svc/etcd"

    static constexpr int legacyPort = 4001; ///< the npm package's default
    static constexpr int standardPort = 2379;
    bool lacksPort(const QUrl &endpoint) const;
    /// The endpoints, and those of `portlessHosts` once more with `standardPort`.
    QList<QUrl> possibleEndpoints() const;

    /// Whether all nodes are asked by http, without TLS.
    bool isPlain() const;
    /// Whether a TLS option is set: ca, cert, key, servername or pin. No http node is used then.
    bool requiresTls() const;

    /// Fails with an error that tells the user what is wrong and where. Does not read the files
    /// that the text names.
    static Result<ConnectionString> parse(const QString &text);

    /// The canonical text, without the password. parse() of it gives the same value but for the
    /// credentials and the warnings. Fit for logs, window titles and lists of recent connections.
    QString toString() const;

    bool operator==(const ConnectionString &) const = default;
};

} // namespace EtcdRegistry
