// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>
#include <QTimer>
#include <QVariantMap>

#include <functional>
#include <limits>

namespace EtcdRegistry {

/// The values that a setting may have. By default, all of its type.
struct SettingRange
{
    int min = std::numeric_limits<int>::min(); ///< of a whole number
    int max = std::numeric_limits<int>::max();
    QStringList choices{}; ///< empty: any
};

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
    void declare(const QString &key, QMetaType type, const SettingRange &range)
    {
        m_declared.insert(key, {type, range});
    }
    QVariant value(const QString &key) const; ///< invalid: absent, or not as declared
    /// Whether the file may be meant to set this key, but does not do so readably.
    bool isUnclear(const QString &key) const;
    bool isOutOfRange(const QString &key) const; ///< though it has the right type
    /// error(), and a sentence for each invalid value and unknown key.
    QStringList problems() const;

    bool save();                                     ///< now; false: see error()
    const QString &error() const { return m_error; } ///< of loading, or of the last save

Q_SIGNALS:
    void errorChanged();              ///< or set() has replaced an invalid value
    void changed(const QString &key); ///< by set()

private:
    struct Declaration
    {
        QMetaType type;
        SettingRange range;
    };

    QString write() const;
    QVariant typedValue(const QString &key) const;
    bool isUnknown(const QString &key) const;

    QString m_file;
    QVariantMap m_values;
    QHash<QString, Declaration> m_declared;
    bool m_isUnreadable = false;
    QList<Edit> m_unsaved;
    QString m_error;
    QTimer m_saveTimer;
};

} // namespace EtcdRegistry
