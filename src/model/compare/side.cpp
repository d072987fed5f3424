// SPDX-License-Identifier: MIT
#include "model/compare/side.h"

#include "base/plaintext.h"
#include "layout/titledlayout.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>

#include <algorithm>
#include <set>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

struct CompareSideText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Comparison)
};

bool hasInstanceIn(const CompareSide &side, const CompareScope &scope)
{
    return std::ranges::any_of(
        side.instances, [&](const PackedInstancePtr &each) { return scope.contains(*each); });
}

/// The deepest namespace that has all instances of the side.
QString commonNameSpace(const CompareSide &side)
{
    std::optional<QString> common;
    for (const PackedInstancePtr &each : side.instances) {
        if (!side.scope.contains(*each))
            continue;
        if (!common)
            common = each->nameSpace;
        while (!common->isEmpty() && !isBelow(each->nameSpace, *common))
            common->truncate(std::max<qsizetype>(common->lastIndexOf(u'/'), 0));
    }
    return common.value_or(QString());
}

void alignFile(CompareSide &file, const CompareScope &other)
{
    CompareScope scope;
    const CompareScope registry{.layout = other.layout, .root = other.root};
    if (file.scope.layout.isEmpty() && !other.layout.isEmpty()
        && std::ranges::any_of(file.instances, [&](const PackedInstancePtr &each) {
               return !registry.contains(*each);
           })) {
        scope.layout = other.layout;
        if (hasInstanceIn(file, registry))
            scope.root = other.root;
    }
    if (file.scope.nameSpace.isEmpty() && !other.nameSpace.isEmpty()) {
        CompareSide rest = narrowed(file, scope);
        scope.nameSpace = hasInstanceIn(rest, {rest.scope.layout, rest.scope.root, other.nameSpace})
                              ? other.nameSpace
                              : commonNameSpace(rest);
    }
    file = narrowed(file, scope);
}

} // namespace

QString comparableRoot(const QString &root)
{
    return root.size() > 1 && root.startsWith(u'/') ? root.sliced(1) : root;
}

bool CompareScope::contains(const PackedInstance &instance) const
{
    return (layout.isEmpty() || instance.registry.layout() == layout)
           && (!root || comparableRoot(instance.registry.root()) == comparableRoot(*root))
           && (nameSpace.isEmpty() || isBelow(instance.nameSpace, nameSpace));
}

CompareSide narrowed(CompareSide side, const CompareScope &scope)
{
    CompareScope added;
    if (!scope.layout.isEmpty()
        && (scope.layout != side.scope.layout || (scope.root && scope.root != side.scope.root))) {
        added.layout = side.scope.layout = scope.layout;
        added.root = side.scope.root = scope.root;
    }
    if (!scope.nameSpace.isEmpty() && scope.nameSpace != side.scope.nameSpace) {
        if (!side.scope.nameSpace.isEmpty() && !isBelow(scope.nameSpace, side.scope.nameSpace)) {
            side.gaps += CompareSideText::tr("The connection covers only the namespace %1.")
                             .arg(plainLine(side.scope.nameSpace));
        }
        added.nameSpace = side.scope.nameSpace = scope.nameSpace;
    }
    if (const QString text = scopeText(added); !text.isEmpty())
        side.title = CompareSideText::tr("%1, %2").arg(side.title, text);
    return side;
}

void alignScopes(CompareSide &a, CompareSide &b)
{
    const CompareScope ofA = a.scope;
    if (a.isFile)
        alignFile(a, b.scope);
    if (b.isFile)
        alignFile(b, ofA);
    if (!a.isFile || !b.isFile || !a.scope.nameSpace.isEmpty() || !b.scope.nameSpace.isEmpty())
        return;
    // Exports of two namespaces, which would have no service in common.
    const QString inA = commonNameSpace(a), inB = commonNameSpace(b);
    if (!inA.isEmpty() && !inB.isEmpty() && !isBelow(inA, inB) && !isBelow(inB, inA)) {
        a = narrowed(a, {.nameSpace = inA});
        b = narrowed(b, {.nameSpace = inB});
    }
}

bool isSamePlace(const CompareSide &a, const CompareSide &b)
{
    return a.addresses.intersects(b.addresses) && a.scope.nameSpace == b.scope.nameSpace
           && comparableRoot(a.scope.root.value_or(QString()))
                  == comparableRoot(b.scope.root.value_or(QString()));
}

QList<CompareScope> scopesOf(const CompareSide &side)
{
    std::set<std::pair<QString, QString>> registries;
    std::set<QString> nameSpaces;
    const PackedInstance *previous = nullptr;
    for (const PackedInstancePtr &each : side.instances) {
        if (previous && previous->registry == each->registry
            && previous->nameSpace == each->nameSpace)
            continue;
        previous = each.get();
        if (!side.scope.contains(*each))
            continue;
        registries.emplace(each->registry.layout(), each->registry.root());
        QString path = each->nameSpace;
        while (path.size() > side.scope.nameSpace.size() && nameSpaces.insert(path).second)
            path.truncate(std::max<qsizetype>(path.lastIndexOf(u'/'), 0));
    }
    QList<CompareScope> scopes;
    if (registries.size() > 1) {
        for (const auto &[layout, root] : registries)
            scopes.append({.layout = layout, .root = root});
    }
    for (const QString &nameSpace : nameSpaces)
        scopes.append({.nameSpace = nameSpace});
    return scopes;
}

QString scopeText(const CompareScope &scope)
{
    QStringList parts;
    if (!scope.layout.isEmpty())
        parts += RegistryTitles().registry({Api::V3, scope.layout, scope.root.value_or(QString())});
    if (!scope.nameSpace.isEmpty())
        parts += CompareSideText::tr("namespace %1").arg(plainLine(scope.nameSpace));
    return parts.join(u", "_s);
}

} // namespace EtcdRegistry
