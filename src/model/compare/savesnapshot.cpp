// SPDX-License-Identifier: MIT
#include "model/compare/savesnapshot.h"

#include "base/continuation.h"
#include "base/plaintext.h"
#include "base/ready.h"
#include "base/workers.h"
#include "model/base/savefile.h"
#include "model/compare/sources.h"
#include "model/rows/instancestate.h"
#include "model/session/session.h"
#include "model/transfer/exportlines.h"
#include "registryaccess.h"

#include <QDir>

#include <map>

namespace EtcdRegistry {

namespace {

/// The steps of saveSnapshot().
class SnapshotJob : public QObject
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Export)
public:
    using Saved = Result<SavedSnapshot>;

    SnapshotJob(Session &session, const QString &path, const std::optional<QSet<InstanceId>> &only)
        : QObject(&session)
        , m_session(session)
        , m_path(path)
        , m_only(only)
    {}

    QFuture<Saved> run()
    {
        return liveSource(m_session, {})(m_workers)
               | then(this,
                      [this](const Result<CompareSide> &side) {
                          return side ? readTtls(*side) : ready(Saved(side.error()));
                      })
               | then(this, [this](const Saved &saved) {
                     if (saved && !m_only)
                         m_session.setLastSnapshot(m_path);
                     deleteLater();
                     return saved;
                 });
    }

private:
    QFuture<Saved> readTtls(const CompareSide &side)
    {
        Snapshot all;
        for (const PackedInstancePtr &each : side.instances) {
            if (!m_only || m_only->contains(each->id()))
                all.instances += Instance(*each);
        }
        const auto leased = std::ranges::find_if(std::as_const(all.instances), &Instance::lease);
        if (leased == all.instances.cend() || m_session.status().error)
            return write(all, side.gaps);
        Registry &v3 =
            m_session.registry().beside(m_session.model().connectionOf(leased->registry));
        return RegistryAccess::withTtls(v3, all, all.instances.size())
               | then(this, [this, gaps = side.gaps](const Result<Snapshot> &timed) {
                     return timed ? write(*timed, gaps) : ready(Saved(timed.error()));
                 });
    }

    QFuture<Saved> write(const Snapshot &all, const QStringList &gaps)
    {
        std::map<RegistryId, std::pair<ConnectionString, QList<Instance>>> parts;
        for (const Instance &each : all.instances)
            parts[each.registry].second += each;
        for (auto &[registry, part] : parts)
            part.first = m_session.model().connectionOf(registry);
        return m_workers.run([parts, gaps, path = m_path]() -> Saved {
            QByteArray lines;
            QStringList notes;
            for (const auto &[registry, part] : parts)
                lines += exportLines(part.second, part.first, notes);
            // An empty file could replace a good one, and nothing reads it.
            const QString error =
                lines.isEmpty() ? tr("There are no instances to save.") : saveFile(path, lines);
            if (!error.isEmpty())
                return Error{.code = Error::Code::InvalidArgument, .detail = error};
            notes.prepend(
                (gaps.isEmpty() ? tr("Saved %1 to %2.")
                                : tr("Saved %1 to %2, but the snapshot is incomplete."))
                    .arg(instancesText(int(lines.count('\n'))), QDir::toNativeSeparators(path)));
            return SavedSnapshot{plainText((notes + gaps).join(u' '), longestTip), gaps.isEmpty()};
        });
    }

    Session &m_session;
    const QString m_path;
    const std::optional<QSet<InstanceId>> m_only;
    Workers m_workers{1};
};

} // namespace

QFuture<Result<SavedSnapshot>> saveSnapshot(Session &session, const QString &path,
                                            const std::optional<QSet<InstanceId>> &only)
{
    return (new SnapshotJob(session, path, only))->run();
}

} // namespace EtcdRegistry
