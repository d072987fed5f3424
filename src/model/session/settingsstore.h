// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QTimer>
#include <QVariantMap>

#include <functional>

namespace EtcdRegistry {

/// An INI file in the format of QSettings, which several processes can share. QSettings only reads
/// it, because its writer empties the file on a full disk and reports success.
///
/// Values are texts, numbers, booleans, byte arrays or string lists. Changes are saved from the
/// event loop by applying them to the file's current content, so those of other processes stay.
/// After a failure they are kept for the next attempt. Waits for the disk; one thread.
class SettingsStore : public QObject
{
    Q_OBJECT
public:
    using Edit = std::function<void(QVariantMap &)>;

    explicit SettingsStore(const QString &file);
    ~SettingsStore() override; ///< saves; logs a failure as a warning

    /// The file's content at the start, with the changes made through this object.
    const QVariantMap &values() const { return m_values; }
    void set(const QString &key, const QVariant &value); ///< ignores an unchanged value
    /// Applies `edit` to values() now, and again to the file's content when it is saved.
    void change(const Edit &edit);
    /// Takes the value of a key from the file, unless there are unsaved changes.
    void reload(const QString &key);

    /// Registers a known key, for problems().
    void declare(const QString &key, QMetaType type) { m_types.insert(key, type); }
    QVariant value(const QString &key,
                   QMetaType type) const; ///< invalid: absent or not of that type
    /// Whether the file may be meant to set this key, but does not do so readably.
    bool isUnclear(const QString &key) const;
    /// error(), and a sentence for each invalid value and unknown key.
    QStringList problems() const;

    bool save();                                     ///< now; false: see error()
    const QString &error() const { return m_error; } ///< of loading, or of the last save

Q_SIGNALS:
    void errorChanged();
    void changed(const QString &key); ///< by set()

private:
    QString write() const;
    bool isUnknown(const QString &key) const;

    QString m_file;
    QVariantMap m_values;
    QHash<QString, QMetaType> m_types;
    bool m_isUnreadable = false;
    QList<Edit> m_unsaved;
    QString m_error;
    QTimer m_saveTimer;
};

} // namespace EtcdRegistry
