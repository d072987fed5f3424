// SPDX-License-Identifier: MIT
#include "layout/ownids.h"

#include "base/json.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

static bool isCopiedId(const Json::Field &field)
{
    constexpr auto anyCase = QRegularExpression::CaseInsensitiveOption;
    static const QRegularExpression idName(
        u"^(?:instance|node|server|service|worker|member|peer|pod|lease)?[-_]?(?:uu|gu|u)?id$"_s,
        anyCase);
    static const QRegularExpression sharedName(
        u"cluster|tenant|project|app|group|zone|region|namespace|env|org"_s, anyCase);
    static const QRegularExpression uuid(uR"([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})"_s, anyCase);
    static const QRegularExpression ownPart(
        uR"(\{(?:instance|address|url|unique\w+)\}|\{host\}.*\{port\}|^\{\w+\}$|^(?:null|0)?$)"_s);
    const QString text = Json::text(field.value);
    return !text.contains(ownPart)
           && (field.name.contains(idName)
               || (text.contains(uuid) && !field.name.contains(sharedName)));
}

QByteArray withOwnIds(const QByteArray &written)
{
    if (written.startsWith('[')) {
        QByteArrayList elements;
        Json::forEachElement(
            written, [&](QByteArrayView each) { elements += withOwnIds(each.toByteArray()); });
        return '[' + elements.join(',') + ']';
    }
    if (!written.startsWith('{'))
        return written;
    Json::Fields fields = Json::fields(written).value();
    for (Json::Field &field : fields) {
        if (field.value.startsWith('{') || field.value.startsWith('['))
            field.value = withOwnIds(field.value);
        else if (isCopiedId(field))
            field.value = field.value.startsWith('"') ? R"("{uniqueid}")" : R"("{uniquenumber}")";
    }
    return Json::object(fields);
}

} // namespace EtcdRegistry
