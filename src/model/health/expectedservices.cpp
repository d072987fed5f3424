// SPDX-License-Identifier: MIT
#include "model/health/expectedservices.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "layout/inferredlayout.h"
#include "layout/layouts.h"
#include "layout/processidentity.h"
#include "layout/servicenames.h"
#include "layout/succession.h"
#include "layout/titledlayout.h"
#include "model/base/shellword.h"
#include "model/health/review.h"
#include "model/rows/namefit.h"
#include "model/rows/registrytitles.h"
#include "model/rows/servicestate.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

bool ExpectedService::fits(RegistryId registry) const
{
    if ((layout.isEmpty() || layout == registry.layout()) && (!root || *root == registry.root()))
        return true;
    if (!root)
        return isInferredName(layout) && wasSavedFrom(registry, layout);
    const LayoutDescription *about = descriptionOf(registry);
    return layout.isEmpty() ? about && *root == about->root && wasSavedFrom(registry, u"inferred"_s)
                            : successorOf(RegistryId(registry.api(), layout, *root)) == registry;
}

QRegularExpression namePattern(const QString &pattern)
{
    return QRegularExpression(QRegularExpression::anchoredPattern(
        QRegularExpression::escape(pattern).replace(u"\\*"_s, u".*"_s)));
}

ExpectedService patternEntry(const ServiceId &pattern)
{
    return {.name = pattern.name,
            .layout = pattern.registry.layout(),
            .root = pattern.registry.root(),
            .expectation = {.isOptional = true},
            .scope = pattern.nameSpace,
            .isPattern = true};
}

QStringList patternsCovering(const ServiceId &service, const QList<ServiceId> &patterns)
{
    QStringList names;
    for (const ServiceId &each : patterns) {
        if (!resolveExpectations({patternEntry(each)}, {}, {service}).services.empty())
            names += each.name;
    }
    names.removeDuplicates();
    return names;
}

QString patternRemoval(const RowsUpdate &update, const QString &pattern)
{
    const bool isShared = std::ranges::any_of(*update.sharedAnswers, [&pattern](const auto &each) {
        return each.second.setting.value.isPattern && each.first.name == pattern;
    });
    return plainLine(u"expect %1 --clear"_s.arg(shellWord(pattern)))
           + (isShared ? " --share"_L1 : ""_L1);
}

QStringList namesOf(const ServiceId &id)
{
    return hasSharedKeys(id.registry) ? id.name.split(serviceSeparator) : QStringList{id.name};
}

bool isSamePlace(const ServiceId &a, const ServiceId &b)
{
    return a.nameSpace == b.nameSpace && a.registry.layout() == b.registry.layout()
           && a.registry.root() == b.registry.root();
}

/// The services that an entry's name means as a path. If none is known: where it would be.
static QList<ServiceId> servicesAtPath(const ExpectedService &entry, QList<ServiceId> known,
                                       const NameContext &context)
{
    const auto fitOf = [&](const ServiceId &id) {
        return nameFit(entry.name, id,
                       entry.isPlain() ? context : NameContext(entry.scope, id.registry));
    };
    const NameFit best = bestFit(known, fitOf);
    if (best < NameFit::AnyLayout)
        return placesFor(entry.name, known).mid(0, 1);
    known.removeIf([&](const ServiceId &id) { return fitOf(id) < best; });
    return known;
}

ResolvedExpectations resolveExpectations(const ExpectedServices &entries,
                                         const QList<ServiceCounts> &registered,
                                         const QList<ServiceId> &departed)
{
    struct Candidate
    {
        ServiceId id;
        int inTraffic = 0;
        bool isRegistered = false;
    };
    QHash<QString, std::vector<Candidate>> byName;
    QList<ServiceId> known;
    const auto add = [&](const Candidate &candidate) {
        known += candidate.id;
        for (const QStringList names = namesOf(candidate.id); const QString &name : names)
            byName[name].push_back(candidate);
    };
    for (const ServiceCounts &service : registered)
        add({service.id(), service.inTraffic, true});
    for (const ServiceId &id : departed)
        add({id});

    ResolvedExpectations resolved;
    QStringList unchecked;
    NameContext context; // the entries of a file share their connection
    if (const auto plain = std::ranges::find_if(entries, &ExpectedService::isPlain);
        plain != entries.end()) {
        context = NameContext(plain->scope, plain->own);
        context.learn(known);
    }
    for (const ExpectedService &entry : entries) {
        const auto fits = [&](const Candidate &each) {
            return entry.fits(each.id.registry)
                   && (entry.nameSpace
                           ? *entry.nameSpace == each.id.nameSpace
                           : entry.scope.isEmpty() || isBelow(each.id.nameSpace, entry.scope));
        };
        if (entry.isPattern) {
            const QRegularExpression pattern = namePattern(entry.name);
            for (const auto &[name, candidates] : keyValues(std::as_const(byName))) {
                for (const Candidate &each : candidates) {
                    if (fits(each) && name.contains(pattern))
                        resolved.services.try_emplace(each.id, entry.expectation);
                }
            }
            continue;
        }
        std::vector<Candidate> found;
        const auto isMeant = [&](const Candidate &each) {
            return entry.isPlain() ? context.contains(each.id) : fits(each);
        };
        std::ranges::copy_if(byName[entry.name], std::back_inserter(found), isMeant);
        std::erase_if(byName[entry.name], isMeant);
        if (found.empty() && entry.name.contains(u'/')) {
            QList<ServiceId> covered = known;
            covered.removeIf([&](const ServiceId &id) { return !fits({id}); });
            for (const auto ids = servicesAtPath(entry, covered, context);
                 const ServiceId &id : ids) {
                const ServiceCounts *service = findService(registered, id);
                if (!entry.expectation.isOptional || covered.contains(id))
                    found.push_back({id, service ? service->inTraffic : 0, service != nullptr});
                std::erase_if(byName[id.name],
                              [&](const Candidate &each) { return each.id == id; });
            }
        }
        const auto isGuessed = [](const Candidate &each) { return isInferred(each.id.registry); };
        if (!std::ranges::all_of(found, isGuessed))
            std::erase_if(found, isGuessed);
        // As for a command, a namespace prefers the native registry.
        const auto isForeign = [](const Candidate &each) { return !isNative(each.id.registry); };
        if (!entry.scope.isEmpty() && !std::ranges::all_of(found, isForeign))
            std::erase_if(found, isForeign);
        if (std::ranges::any_of(found, &Candidate::isRegistered))
            std::erase_if(found, std::not_fn(&Candidate::isRegistered));
        if (found.empty() && !entry.expectation.isOptional) {
            if (entry.home.isNull())
                unchecked += entry.name;
            else
                found.push_back({entry.isPlain()
                                     ? context.meaning(entry.name, entry.home)
                                     : ServiceId{entry.home, entry.nameSpace.value_or(entry.scope),
                                                 entry.name}});
        }

        QList<ServiceId> namesakes;
        if (entry.isPlain() && std::ranges::none_of(found, &Candidate::isRegistered)) {
            for (const ServiceCounts &each : registered) {
                if (each.service == entry.name && !context.contains(each.id()))
                    namesakes += each.id();
            }
        }
        for (const Candidate &each : found) {
            Expectation share = entry.expectation;
            share.namesakes = typeablePaths(namesakes, context, u", "_s);
            for (const Candidate &other : found) {
                if (&other != &each && share.minimum > 0 && isSamePlace(each.id, other.id))
                    share.minimum = std::max(share.minimum - other.inTraffic, 1);
            }
            if (Expectation &set = resolved.services[each.id]; share.minimum >= set.minimum)
                set = share;
        }
        const auto other = std::ranges::find_if(found, [&](const Candidate &each) {
            return each.isRegistered && !isSamePlace(each.id, found.front().id);
        });
        if (other == found.end())
            continue;
        const RegistryTitles titles(registered);
        resolved.ambiguities +=
            QCoreApplication::translate(
                "EtcdRegistry::ExpectationsFile",
                "%1: %2 could mean %3 or %4. Add layout, namespace or root.")
                .arg(entry.position, plainLine(entry.name), titles.service(found.front().id),
                     titles.service(other->id));
    }
    if (!unchecked.isEmpty())
        resolved.ambiguities +=
            QCoreApplication::translate(
                "EtcdRegistry::ExpectationsFile",
                "These expected services are absent, or in a hidden or unreadable registry: %1.")
                .arg(plainLine(unchecked.join(u", ")));
    return resolved;
}

} // namespace EtcdRegistry
