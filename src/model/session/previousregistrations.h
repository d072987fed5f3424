// SPDX-License-Identifier: MIT
#pragma once

#include "base/workers.h"
#include "model/edit/writeguard.h"

#include <QJsonObject>
#include <QLockFile>
#include <QMap>

namespace EtcdRegistry {

class Session;

/// Stores a session's test registrations as edited, and offers those that earlier sessions of the
/// same addresses and namespace still had when they ended. Instances of scenarios are not stored.
/// The file is private to the user and has no credentials of the connection. Lives in the thread of
/// the session, which must outlive it; the disk is used from another thread.
class PreviousRegistrations : public QObject
{
    Q_OBJECT
public:
    PreviousRegistrations(Session &session, const QString &servicesFolder, QObject *parent);
    ~PreviousRegistrations() override; ///< waits for the last write

    bool isOffering() const { return !m_offered.isEmpty() && m_joining == 0; }
    QString names() const; ///< of the first offered services, with their addresses; a plain line
    QString text() const;  ///< the offer and the last error, for the user; empty: there is neither

    /// Registers the offered ones under the session's guards, but takes no other client's key.
    /// Those that fail stay on offer.
    void restore(Consent consent);
    void forget(); ///< the offer, for good, and the error

Q_SIGNALS:
    void changed();

private:
    using Records = QMap<QString, QJsonObject>; ///< by registry and key

    Result<Records> read() const;
    void update();
    void write(const Records &removed, const Records &added);

    Session &m_session;
    const QString m_path;
    const QString m_owner; ///< marks this session's records
    QLockFile m_running;   ///< while it is locked, no other session offers them
    Records m_stored;
    Records m_offered;
    QString m_error;
    int m_joining = 0;
    Workers m_worker{1};
};

} // namespace EtcdRegistry
