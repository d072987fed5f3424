// SPDX-License-Identifier: MIT
#include "model/edit/edittexts.h"

#include "base/keyvalues.h"
#include "base/plaintext.h"
#include "layout/editrules.h"
#include "model/edit/editplan.h"
#include "model/rows/instancestate.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowoverlay.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

namespace EtcdRegistry {

struct EditText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Edit)
};

QString actionText(Edit::Action action, int count)
{
    return actionText(action, instancesText(count));
}

QString instancesTitle(const QList<Instance> &instances, const RegistryTitles &titles)
{
    QString count = instancesText(int(instances.size()));
    if (instances.isEmpty())
        return count;
    const Instance &first = instances.constFirst();
    const ServiceId service = ServiceId::of(first);
    if (instances.size() == 1)
        return EditText::tr("%1 at %2", "a service at an address")
            .arg(plainLine(titles.placeAndName(service)),
                 first.host.isEmpty() ? addressText(first) : plainLine(first.host));
    if (std::ranges::all_of(instances,
                            [&](const Instance &each) { return ServiceId::of(each) == service; }))
        return EditText::tr("%1 of %2", "3 instances of a service")
            .arg(count, plainLine(titles.placeAndName(service)));
    if (!first.hostname.isEmpty()
        && std::ranges::count(instances, first.hostname, &Instance::hostname) == instances.size())
        return EditText::tr("%1 on %2", "3 instances on a host")
            .arg(count, plainLine(first.hostname));
    return count;
}

QString actionText(Edit::Action action, const QString &instances)
{
    switch (action) {
    case Edit::Action::Delete:
        return EditText::tr("Leave (%1)").arg(instances);
    case Edit::Action::Weight:
        return EditText::tr("Set the weight of %1").arg(instances);
    case Edit::Action::Drain:
        return EditText::tr("Drain %1").arg(instances);
    case Edit::Action::Undrain:
        return EditText::tr("Undrain %1").arg(instances);
    case Edit::Action::Undo:
        return EditText::tr("Undo the change to %1").arg(instances);
    default:
        return EditText::tr("Edit %1").arg(instances);
    }
}

QString shareText(int count, int total)
{
    return count == total ? instancesText(total)
                          : EditText::tr("%L1 of %2", "11 of 15 instances")
                                .arg(count)
                                .arg(instancesText(total));
}

QString aboutServices(QStringList services, const QString &sentence)
{
    constexpr qsizetype maxNamed = 3;
    services.removeDuplicates();
    const QString names = plainLine(services.mid(0, maxNamed).join(EditText::tr(", ")));
    return EditText::tr("%1: %2").arg(
        services.size() > maxNamed ? names + QStringLiteral("...") : names, sentence);
}

QString undrainedText(const EditPlan &plan)
{
    const auto count = std::ranges::count_if(plan.steps, [](const EditStep &step) {
        return step.status > EditStep::Status::Unchanged && step.status != EditStep::Status::Gone
               && !step.edit.instance.isDrained;
    });
    if (count == 0)
        return {};
    return count == 1 ? EditText::tr("1 instance stays in traffic.")
                      : EditText::tr("%L1 instances stay in traffic.").arg(count);
}

/// Why no instance of the step's registry allows its action, in a few words; empty: some do.
static QString registryObstacleOf(const EditStep &step)
{
    const RegistryId registry = step.edit.instance.registry;
    const Edit::Action action = step.edit.action;
    if (action == Edit::Action::Drain || action == Edit::Action::Undrain) {
        if (step.message == drainRefusal(registry) && weightRefusal(registry).isEmpty())
            return EditText::tr("The framework has no drain. Lower the weight instead.");
        if (step.message == drainRefusal(registry) && step.message != editRefusal(registry))
            return EditText::tr("The framework has no drain.");
    }
    if (step.message == editRefusal(registry))
        return EditText::tr("The registry is read-only.");
    return step.message == weightRefusal(registry) ? EditText::tr("The framework has no weights.")
                                                   : QString();
}

QList<Obstacle> obstaclesOf(const QList<EditStep> &steps, const RegistryTitles &titles)
{
    constexpr qsizetype maxReasons = 10, maxGroups = 5, maxNamedServices = 2;
    struct Spared
    {
        QMap<QString, int> byService;
        QMap<QString, int> byRegistry; ///< empty: the reason is not that of a registry
        QStringList messages;
    };
    QMap<QString, Spared> byReason;
    for (const EditStep &step : steps) {
        if (step.status <= EditStep::Status::Unchanged || step.awaitsOwner)
            continue;
        const QString brief = registryObstacleOf(step);
        const ServiceId service = ServiceId::of(step.edit.instance);
        Spared &spared = byReason[brief.isEmpty() ? step.message : brief];
        ++spared.byService[titles.placeAndName(service)];
        if (!brief.isEmpty())
            ++spared.byRegistry[titles.label(service.registry)];
        if (!spared.messages.contains(step.message))
            spared.messages += step.message;
    }
    QList<Obstacle> obstacles;
    for (const auto &[reason, spared] : keyValues(byReason)) {
        const bool areRegistries =
            !spared.byRegistry.isEmpty() && spared.byService.size() > maxNamedServices;
        const QMap<QString, int> &counts = areRegistries ? spared.byRegistry : spared.byService;
        QStringList names = counts.keys();
        std::ranges::stable_sort(names, std::greater(),
                                 [&counts](const QString &name) { return counts.value(name); });
        Obstacle obstacle{.reason = reason, .details = spared.messages.join(u'\n')};
        for (QString &name : names) {
            const int count = counts.value(name);
            obstacle.count += count;
            name = (areRegistries ? EditText::tr("%1 in %2", "8 in a registry")
                                  : EditText::tr("%1 of %2", "3 instances of a service"))
                       .arg(QLocale().toString(count), plainLine(name));
        }
        if (names.size() > maxGroups)
            names = names.first(maxGroups) << QStringLiteral("…");
        obstacle.instances = names.join(EditText::tr(", "));
        obstacles += obstacle;
    }
    std::ranges::stable_sort(obstacles, std::greater(), &Obstacle::count);
    return obstacles.mid(0, maxReasons);
}

QString shareTitle(int count, const QList<Instance> &instances, const RegistryTitles &titles)
{
    const QString all = instancesTitle(instances, titles);
    return count == instances.size()
               ? all
               : EditText::tr("%1 of the %2", "6 of the 22 instances on a host")
                     .arg(QLocale().toString(count), all);
}

QString doneText(Edit::Action action, int count, int total)
{
    const QString instances = shareText(count, total);
    switch (action) {
    case Edit::Action::Delete:
        return EditText::tr("Deregistered %1.").arg(instances);
    case Edit::Action::Weight:
        return EditText::tr("Changed the weight of %1.").arg(instances);
    case Edit::Action::Drain:
        return EditText::tr("Drained %1.").arg(instances);
    case Edit::Action::Undrain:
        return EditText::tr("Undrained %1.").arg(instances);
    case Edit::Action::Undo:
        return EditText::tr("Undid the change to %1.").arg(instances);
    default:
        return EditText::tr("Edited %1.").arg(instances);
    }
}

QString nameToConfirm(const QList<Instance> &instances, const QString &fallback)
{
    constexpr int maxLength = 40;
    const QString service = instances.value(0).service;
    const bool canBeTyped =
        !service.isEmpty() && service == plainText(service, maxLength).trimmed();
    const bool isShared =
        std::ranges::count(instances, service, &Instance::service) == instances.size();
    return canBeTyped && isShared ? service : fallback;
}

QString productionJoinWarning()
{
    return EditText::tr("Real clients will be sent to every registered address, whether or not a "
                        "service is listening there.");
}

QString takenKeyText(const Instance &moved)
{
    return EditText::tr("Another instance already has the key for %1. Choose another "
                        "address, or deregister that instance first.")
        .arg(addressText(moved));
}

QString noUndoWarning(const QString &reason)
{
    return EditText::tr("This change can't be undone. %1").arg(reason);
}

QString copyWarning(const QList<Instance> &instances)
{
    QStringList sentences;
    if (std::ranges::any_of(instances, &Instance::hasTtl))
        sentences += EditText::tr(
            "Running this on the same cluster takes the live key off its owner's lease or "
            "TTL: the instance can then expire although it is healthy. To change a "
            "running instance, edit it instead.");
    if (std::ranges::any_of(instances,
                            [](const Instance &each) { return gainsMask({}, each.document); }))
        sentences += EditText::tr("The document has *** in place of a secret. Put in the real "
                                  "value before you run this.");
    return sentences.join(u' ');
}

} // namespace EtcdRegistry
