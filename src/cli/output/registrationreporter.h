// SPDX-License-Identifier: MIT
#pragma once

#include "layout/layout.h"
#include "registry.h"

#include <QHash>
#include <QSet>

namespace EtcdRegistry::Cli {

/// Tells the user, on standard error, what becomes of the registrations that a command holds: that
/// one has taken over a key, is skipped, waits, is given back, late, lost, being joined again,
/// fought over, let go or could not be left. Each is told once, until the registration is alive
/// again. Whether joining succeeds is told by the command itself.
class RegistrationReporter : public QObject
{
    Q_OBJECT
public:
    explicit RegistrationReporter(Registry &registry, QObject *parent = nullptr);

    /// Calls Registry::shutDownFully(). False if something could not be left, or a skipped key
    /// had a different document and was never taken over. Both are reported.
    QFuture<bool> shutDown();
    /// The instances that are held or were left to their owners, in the order of joining. Scripts
    /// wait for a line about each.
    QList<Instance> instances() const;

    /// What was written for `service`, which its layout must have accepted.
    static Instance encoded(const Service &service, const ConnectionString &connection);
    static Instance instanceOf(const Layout::Record &record, const ConnectionString &connection);
    static Instance instanceOf(const Registration &registration,
                               const ConnectionString &connection);
    /// Reports what a write without heartbeats has replaced or skipped.
    static void reportWrite(const Service &service, const Registry::WrittenOnce &written);
    /// Whether a skipped key already has the service's document, apart from its formatting.
    static bool isInPlace(const Service &service, const Instance &found);
    static void reportUnwritten(qsizetype count); ///< the skipped keys that do not; 0: nothing
    void countUnwritten() { ++m_unwritten; }      ///< one of those, from a write without heartbeats
    qsizetype unwritten() const;                  ///< all of those so far

Q_SIGNALS:
    void letGo(); ///< a registration was let go; the registry still has it

private:
    struct Told
    {
        QSet<Registration::State> states;   ///< that were told since it was last alive
        std::optional<Error::Code> refusal; ///< the last one that was told in that time
        bool contested = false;
        bool takenLease = false;
        bool isDrained = false;
        bool waits = false;
        bool owesKey = false; ///< it has promised to give the key back
        bool givenBack = false;
    };

    static QString replacedText(const QString &name, const Instance &found);
    static void reportSkipped(const Service &service, const Instance &found);
    void tell(const Registration &registration);
    void tellGivenBack(const Registration &registration, Told &told) const;
    void tellAlive(const Registration &registration, Told &told);
    void tellNotLeft(const Registration &registration) const;

    Registry &m_registry;
    qsizetype m_unwritten = 0;
    QHash<QString, Registration> m_skipped; ///< by key
    QHash<qint64, Told> m_told;             ///< by the id of the registration
};

} // namespace EtcdRegistry::Cli
