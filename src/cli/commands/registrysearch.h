// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/detectionv2.h"
#include "cluster/detectionv3.h"
#include "registryaccess.h"

#include <cstdint>

namespace EtcdRegistry::Cli {

struct FoundRegistries
{
    QList<FoundRegistry> all; ///< of both stores, the largest first
    /// All but native ones, in the connection's store and namespace if it names them.
    QList<FoundRegistry> others;
    QList<Entry> keys;        ///< NamesOnly: those that were read in v3, without values
    QString unrecognisedText; ///< see Detection::Found
    bool hasFailed = true;
    bool isRestricted = false;    ///< some keys could not be searched, although etcd responds
    std::optional<Error> refusal; ///< see Detection::Found
};

/// One search for the registries of a cluster, over the client's connection. Main thread; the
/// client must outlive it.
class RegistrySearch : public QObject
{
public:
    enum class Mode : std::uint8_t {
        Counted,
        /// Searches outside services/ while etcd prepares a listing of the native registry, and
        /// takes the keys inside from that listing. Counts are estimates.
        BesideListing,
        NamesOnly, ///< reads no registry whole; counts are meaningless, and namespaces ignored
    };

    RegistrySearch(Registry &client, Mode mode); ///< starts it

    RegistryAccess::InspectPage inspector() const; ///< for the listing
    /// What is found within `limit`. Call it once, after the listing if there is one.
    QFuture<FoundRegistries> result(std::chrono::milliseconds limit);

private:
    QFuture<void> search(Api ownApi);
    QFuture<void> add(QList<FoundRegistry> found);

    Connection &m_connection;
    const Mode m_mode;
    std::optional<DetectionV2> m_v2;
    std::optional<DetectionV3> m_v3;
    std::shared_ptr<QMap<QString, Entry>> m_strays; ///< listed keys that do not look native
    QFuture<void> m_search;
    QMap<RegistryId, FoundRegistry> m_others;
    FoundRegistries m_found;
};

/// Whether the connection's namespace has keys, of this service if one is named. No value: unknown.
QFuture<std::optional<bool>> hasKeysOf(const QString &name, ConnectionString text,
                                       QObject *context);

/// The options that select this registry, as they are typed in a shell: "--layout kratos".
/// `all`: those from which they must tell it apart.
QString layoutOptions(const FoundRegistry &registry, const QList<FoundRegistry> &all = {});
/// One line that names these registries and the options that select them; empty for none.
QString skippedText(const QList<FoundRegistry> &registries);

} // namespace EtcdRegistry::Cli
