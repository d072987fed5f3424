// SPDX-License-Identifier: MIT
#pragma once

#include "base/connectionstring.h"
#include "base/result.h"
#include "model/connections/profile.h"

#include <functional>
#include <optional>

namespace EtcdRegistry {

/// The saved connections, in a JSON file that people can read and only its owner may. Window and
/// command line share it, so it is read again before each change. Waits for the disk; one thread.
class Profiles
{
public:
    static QString defaultFile(); ///< in the user's configuration folder

    explicit Profiles(const QString &file = defaultFile());

    /// Reads the file again. Returns an empty text, or a sentence that says why it can't be used:
    /// it is broken, or of a newer version. It is left alone then.
    QString load();

    const QList<Profile> &all() const { return m_all; } ///< as the last load() found them
    std::optional<Profile> find(const QString &name) const;
    QStringList folders() const; ///< that are in use, sorted

    // These return an empty text, or a sentence that says why nothing was changed.

    /// Adds a profile, or replaces the one that has the name `formerName`. With `before`, the
    /// profile as the user began to edit it, only the edited fields are replaced; it is an error if
    /// another process has changed one of these.
    QString save(const Profile &profile, const QString &formerName = {},
                 const std::optional<Profile> &before = {});
    QString remove(const QString &name);
    /// Adds those of another file, which may come from save() or exported(). A profile whose name
    /// is taken gets a number behind it.
    QString import(const QByteArray &json);

    static QByteArray exported(const QList<Profile> &profiles);

    QString
    freeName(const QString &wanted) const; ///< the name, or the same with a number behind it

private:
    QString change(const std::function<QString(QList<Profile> &)> &how);

    QString m_file;
    QList<Profile> m_all;
};

/// Reads one saved connection from the default file. The error's detail is a sentence for the user.
Result<Profile> loadProfile(const QString &name);

/// Stores the user who has signed in, in the default file: in the saved connection `profile` or, if
/// that has no name, in a new one that is named after `newName`. Errors as above.
Result<Profile> saveSignIn(Profile profile, const ConnectionString &connection,
                           const QString &newName);

} // namespace EtcdRegistry
