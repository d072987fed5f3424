// SPDX-License-Identifier: MIT
#include "model/history/shared/sharedstatus.h"

#include "base/plaintext.h"
#include "layout/layouts.h"
#include "model/base/shellword.h"
#include "model/history/shared/segments.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {
struct SharedStatusText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::SharedStatus)
};
} // namespace

SharedScope SharedScope::after(RegistryId registry, const SharedBatch &last, qint64 lease)
{
    return {.registry = registry,
            .prefix = last.prefix,
            .isPartial = last.isPartial,
            .recorder = last.recorder,
            .lease = lease,
            .until = std::max<EpochMs>(last.writtenAt, 1)};
}

bool SharedScope::covers(const HistorySource &source) const
{
    return registry == source.registry && source.prefix.startsWith(prefix)
           && (!isPartial || !source.viewer.isEmpty());
}

QString tooLargeText(RegistryId registry)
{
    return SharedStatusText::tr("The shared history of %1 is too large to read. Upgrade this "
                                "program, or delete the prefix %2.")
        .arg(RegistryTitles().registry(registry), plainLine(sharedPrefixOf(registry)));
}

QString scopeTitle(RegistryId registry, const QString &prefix, const QList<RegistryId> &others)
{
    const QString title = RegistryTitles(others).registry(registry);
    return layoutOf(registry).prefix({}).startsWith(prefix)
               ? title
               : SharedStatusText::tr("%1 below %2").arg(title, plainLine(prefix));
}

void SharedStatus::narrowTo(const QList<HistorySource> &sources, EpochMs now)
{
    QList<SharedScope> relevant = scopes;
    relevant.removeIf([&sources](const SharedScope &scope) {
        return !sources.isEmpty()
               && std::ranges::none_of(sources, [&scope](const HistorySource &each) {
                      return each.registry == scope.registry
                             && (each.prefix.startsWith(scope.prefix)
                                 || scope.prefix.startsWith(each.prefix));
                  });
    });
    const auto latest = std::ranges::max_element(relevant, {}, [](const SharedScope &each) {
        return each.until == 0 ? HealthClock::never : each.until;
    });
    const SharedScope last = latest == relevant.end() ? SharedScope() : *latest;
    recorder = last.recorder;
    since = last.since;
    until = last.until;
    isAbandoned = last.isAbandoned(now);

    relevant.removeIf([&last](const SharedScope &each) { return each.lease != last.lease; });
    only.clear();
    QList<RegistryId> shown;
    for (const HistorySource &each : sources)
        shown += each.registry;
    for (const SharedScope &each : std::as_const(relevant)) {
        since = std::min(since, each.since);
        const QString title = scopeTitle(each.registry, each.prefix, shown);
        only += each.isPartial ? SharedStatusText::tr("a part of %1").arg(title) : title;
    }
    only.removeDuplicates();
    if (std::ranges::all_of(sources, [&relevant](const HistorySource &source) {
            return std::ranges::any_of(
                relevant, [&](const SharedScope &each) { return each.covers(source); });
        }))
        only.clear();
}

QString SharedStatus::text() const
{
    if (recorder.isEmpty())
        return {};
    const QString name = plainText(recorder, 64);
    const QString began = recentTimeText(storedTime(since));
    const QString whole = until == 0
                              ? SharedStatusText::tr("Recorded by %1 since %2").arg(name, began)
                              : SharedStatusText::tr("Recorded by %1 from %2 until %3")
                                    .arg(name, began, recentTimeText(storedTime(until)));
    return only.isEmpty() ? whole
                          : SharedStatusText::tr("%1, only for %2").arg(whole, only.join(u", "_s));
}

QStringList SharedStatus::notes() const
{
    if (recorder.isEmpty() || until == 0)
        return notices;
    // The answers' keys sort before those of the registries, which begin with their API.
    const QString deletion = u"etcdctl del --prefix "_s + shellWord(sharedHistoryPrefix + u"v"_s);
    const QString stopped =
        SharedStatusText::tr("The team's recorder on %1 has stopped. Its history ends at %2.")
            .arg(plainText(recorder, 64), recentTimeText(storedTime(until)));
    const QString advice =
        isAbandoned ? SharedStatusText::tr("After eight days it no longer affects a verdict. Start "
                                           "the recorder again, or delete its history with: %1")
                          .arg(deletion)
                    : SharedStatusText::tr("Start it again, or later losses may be missed.");
    return QStringList{stopped + u' ' + advice} + notices;
}

} // namespace EtcdRegistry
