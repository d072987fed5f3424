// SPDX-License-Identifier: MIT
#include "cli/options/selection.h"

#include "layout/layoutdescription.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "layout/servicenames.h"
#include "layout/titledlayout.h"
#include "model/rows/registrytitles.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

ConnectionString scopeOf(const Options &options)
{
    ConnectionString connection = options.connection;
    if (options.allLayouts)
        connection.nameSpace.clear(); // isSelected() applies it to every registry
    else if (!options.detectsRegistries())
        connection.isNativeOnly = true;
    return connection;
}

bool isSelected(const Instance &instance, const Options &options)
{
    const QString &nameSpace = options.connection.nameSpace;
    if (options.allLayouts && !nameSpace.isEmpty() && !isBelow(instance.nameSpace, nameSpace))
        return false;
    return isNamedExactly(instance, options) || hasName(instance, options.name());
}

bool isSelected(const ServiceId &service, const Options &options)
{
    return isSelected(
        Instance{.nameSpace = service.nameSpace,
                 .service = service.name,
                 .key = layoutOf(service.registry).prefix(service.nameSpace, service.name),
                 .registry = service.registry},
        options);
}

bool hasUrl(const Instance &instance, const Options &options)
{
    const auto isMeant = [&wanted = options.url](const QString &url) {
        return url == wanted || withoutLogin(url) == wanted || maskSecrets(url) == wanted;
    };
    return options.url.isEmpty() || instance.host == options.url || instance.key == options.url
           || std::ranges::any_of(endpointsOf(instance), isMeant);
}

bool isNamedExactly(const Instance &instance, const Options &options)
{
    // Release 1.0.0 had a longer title for this layout.
    const QString name = options.name().replace("gRPC naming of etcd"_L1, "gRPC naming"_L1);
    return name.isEmpty() || hasExactName(instance, name)
           || (name.contains(u'/') && servicePath(ServiceId::of(instance)) == name);
}

bool isInOwnNamespace(const Instance &instance, const Options &options)
{
    const QString &own = options.connection.nameSpace;
    const LayoutDescription *about = descriptionOf(instance.registry);
    return instance.nameSpace == own
           || (about && own.isEmpty()
               && instance.nameSpace == about->usualParts.value(u"namespace"_s));
}

QList<Instance> preferOwnNamespace(QList<Instance> instances, const Options &options)
{
    const QString &own = options.connection.nameSpace;
    QSet<RegistryId> decided;
    for (const Instance &each : std::as_const(instances)) {
        if (!own.isEmpty() || each.nameSpace.isEmpty())
            decided.insert(each.registry);
    }
    instances.removeIf([&](const Instance &each) {
        return each.nameSpace != own && decided.contains(each.registry);
    });
    return instances;
}

} // namespace EtcdRegistry::Cli
