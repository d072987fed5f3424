// SPDX-License-Identifier: MIT
#pragma once

#include "cluster/candidates.h"
#include "cluster/connection.h"
#include "cluster/detectionv2.h"

#include <memory>

#include <QMap>

namespace EtcdRegistry {

class DetectionV3;

/// Finds out once, on a connection of its own, which frameworks keep their services in a cluster:
/// see DetectionV2 and DetectionV3. Deletes itself after reporting the result.
class Detection : public QObject
{
    Q_OBJECT
public:
    struct Found
    {
        QList<FoundRegistry> registries;          ///< the largest first
        QList<std::pair<QString, qint64>> others; ///< other programs' keys, by the program's name
        bool isPartial = false;                   ///< the user may not read everything
        bool hasMore = false;                     ///< there is more than was looked at
        bool hasMoreRegistries = false;           ///< than are inferred; `hasMore` is true too
        /// The prefixes of keys outside all registries, and whether some of these keys expire.
        QMap<QString, bool> unrecognised = {};
        std::optional<Error> refusal = {}; ///< see refusalIn()

        void add(const QList<FoundRegistry> &more);                 ///< keeps the order
        void addUnrecognised(const QList<Entry> &entries, Api api); ///< after all registries
        /// Those prefixes whose keys expire, then all others if there is no registry.
        QStringList unrecognisedPrefixes() const;
        /// Sentences about them and about registries without a valid key, with the next step.
        QString unrecognisedText() const;
    };

    /// The error of a search of v3, if that store demanded a login or refused it.
    static std::optional<Error> refusalIn(const Result<Found> &inV3);

    Detection(const ConnectionString &connection, QObject *parent);
    ~Detection() override;

    void start();

Q_SIGNALS:
    void found(const EtcdRegistry::Detection::Found &found);
    void failed(const EtcdRegistry::Error &error);

private:
    Connection m_connection;
    DetectionV2 m_v2;
    std::unique_ptr<DetectionV3> m_v3;
};

} // namespace EtcdRegistry
