// SPDX-License-Identifier: MIT
#include "model/health/traits.h"

#include "base/jsonpath.h"
#include "layout/semantics.h"

#include <QHostAddress>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

static QString subnetOf(const QString &hostname)
{
    const QString bare =
        hostname.startsWith(u'[') ? hostname.mid(1, hostname.size() - 2) : hostname;
    const QHostAddress address(bare);
    if (address.isNull())
        return {};
    if (address.protocol() == QHostAddress::IPv4Protocol)
        return QHostAddress(address.toIPv4Address() & ~0xffU).toString() + "/24"_L1;
    return QHostAddress::parseSubnet(bare + "/64"_L1).first.toString() + "/64"_L1;
}

std::set<Trait> traitsOf(const PackedInstance &instance, Cause::Kind kind)
{
    std::set<Trait> traits;
    if (kind != Cause::Kind::Field) {
        const QString value =
            kind == Cause::Kind::Host ? instance.hostname() : subnetOf(instance.hostname());
        if (!value.isEmpty())
            traits.insert({kind, {}, value});
    } else if (const Result<Json::Fields> fields = Json::flattened(fieldsOf(instance))) {
        const QStringList columns = defaultColumns(instance.registry);
        for (const auto &[path, json] : *fields) {
            const QString name = path.sliced(path.lastIndexOf(u'.') + 1).toLower();
            const bool isKnown = locationRank(name) >= 0 || name == "version"_L1
                                 || columns.contains(path, Qt::CaseInsensitive);
            if (isKnown && json != "null" && json != "\"\"" && isSingleValue(json))
                traits.insert({kind, name, Json::text(json), path});
        }
    }
    return traits;
}

} // namespace EtcdRegistry
