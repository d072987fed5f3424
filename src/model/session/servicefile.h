// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/past.h"
#include "model/session/clusteridentity.h"

#include <QTimer>

namespace EtcdRegistry {

/// Stores a cluster's losses, dismissals and expectations in a JSON file, which windows and the
/// command line share. A file belongs to a cluster if the ID and one address match, as IDs are not
/// unique. A damaged or newer file is reported and never overwritten. Waits for the disk: give it a
/// thread.
class ServiceFile : public QObject
{
    Q_OBJECT
public:
    enum class Access {
        OnlyDrains, ///< the file is left alone; its session still reads the edit log
        ReadOnly,
        ReadWrite,
    };

    static constexpr int formatVersion = 3;

    ServiceFile(QString folder, Access access);
    ~ServiceFile() override; ///< writes the waiting changes

    static QString defaultFolder(); ///< the same for both programs

    /// Finds the cluster's file and emits loaded(), with no records if there is none or an error.
    void open(const ClusterIdentity &cluster, const ConnectionString &connection);
    /// Merges the changes into the file a moment later, but not before open().
    void store(const ServiceRecords &changes);
    void addExits(const OwnExits &exits); ///< likewise, and also if the access is read-only
    void flush();
    const QString &folder() const { return m_folder; }
    const QString &error() const { return m_error; }

Q_SIGNALS:
    /// Also later, with the expectations, dismissals and own records that have changed.
    void loaded(const EtcdRegistry::ServiceRecords &records);
    void errorChanged(const QString &error); ///< in the user's language; empty: it works again

private:
    ServiceRecords load(bool withShortages);
    void setError(const QString &error);

    const QString m_folder;
    const Access m_access;
    std::optional<quint64> m_clusterId; ///< no value until open()
    QSet<QString> m_addresses;
    ServiceRecords m_unsaved;
    OwnExits m_unsavedExits;
    QString m_error;
    ServiceRecords m_loaded;
    QDateTime m_folderChanged;
    QTimer m_timer;
    QTimer m_pollTimer;
};

} // namespace EtcdRegistry
