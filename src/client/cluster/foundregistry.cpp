// SPDX-License-Identifier: MIT
#include "cluster/foundregistry.h"

#include "base/connectionstring.h"
#include "base/plaintext.h"
#include "layout/layouts.h"

#include <QCoreApplication>
#include <QLocale>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

constexpr qsizetype longestRoot = 100; ///< that is shown

struct FoundRegistryText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::FoundRegistry)
};

} // namespace

RegistryId FoundRegistry::id() const
{
    return layoutOf(ConnectionString{.api = api, .layout = layout, .root = root}).id(api);
}

QString FoundRegistry::toString() const
{
    const QLocale locale;
    const QString where =
        root.isEmpty() ? title
                       : FoundRegistryText::tr("%1 at %2").arg(title, plainText(root, longestRoot));
    if (instances == 0)
        return FoundRegistryText::tr("%1: the key %2 is not a valid registration")
            .arg(where, plainText(sample.key, longestRoot));
    const QString what = instances == 1 ? FoundRegistryText::tr("%1: one instance")
                         : hasMoreServices
                             ? FoundRegistryText::tr("%1: %2 instances of %3 services or more")
                         : services == 1 ? FoundRegistryText::tr("%1: %2 instances of one service")
                                         : FoundRegistryText::tr("%1: %2 instances of %3 services");
    return instances == 1 ? what.arg(where)
           : services == 1 && !hasMoreServices
               ? what.arg(where, locale.toString(instances))
               : what.arg(where, locale.toString(instances), locale.toString(services));
}

bool FoundRegistry::isUsualRoot() const
{
    return layout == "native"_L1
           || std::ranges::any_of(describedLayouts(), [this](const auto &each) {
                  return each.name == layout && each.root == root;
              });
}

QString FoundRegistry::options() const
{
    ConnectionString connection;
    connection.layout = layout;
    if (!isUsualRoot())
        connection.root = root;
    if (api == Api::V2)
        connection.api = api;
    return connection.toString().section(u'?', 1);
}

} // namespace EtcdRegistry
