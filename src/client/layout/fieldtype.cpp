// SPDX-License-Identifier: MIT
#include "layout/fieldtype.h"

#include "base/json.h"

#include <QCoreApplication>
#include <QHostAddress>

namespace EtcdRegistry {

struct FieldTypeText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::DescribedLayout)
};

static bool isString(QByteArrayView value)
{
    return value.startsWith('"') || value == "null"; // which decoders take for an empty one
}

static bool isHostOrEmpty(const QString &host)
{
    constexpr qsizetype maxNameLength = 253;
    static const QRegularExpression name(QStringLiteral(R"(\A(\.|([\w*/-]{1,63}(\.|\z))*)\z)"));
    if (host.contains(u':'))
        return QHostAddress(host).protocol() == QAbstractSocket::IPv6Protocol;
    return host.size() <= maxNameLength && name.match(host).hasMatch();
}

bool isNull(QByteArrayView value)
{
    return value.isEmpty() || value == "null";
}

bool isOf(LayoutDescription::Type type, QByteArrayView value)
{
    using Type = LayoutDescription::Type;
    bool all = true;
    switch (type) {
    case Type::Any:
        return true;
    case Type::String:
        return isString(value);
    case Type::Number:
        return value.startsWith('-') || (value.front() >= '0' && value.front() <= '9');
    case Type::Integer:
    case Type::Unsigned: {
        bool isInteger = false;
        const qint64 number = value.toByteArray().toLongLong(&isInteger);
        return isInteger
               && (type == Type::Integer || (!value.startsWith('-') && number <= UINT32_MAX));
    }
    case Type::Host:
        return isString(value) && isHostOrEmpty(Json::text(value));
    case Type::Bool:
        return value == "true" || value == "false";
    case Type::Object:
        return value.startsWith('{');
    case Type::Array:
        return value.startsWith('[');
    case Type::Strings:
        if (value.startsWith('['))
            Json::forEachElement(value, [&](auto element) { all = all && isString(element); });
        return all && value.startsWith('[');
    case Type::Texts:
        return value.startsWith('{')
               && Json::forEachField(value, [&](auto, auto each) { all = all && isString(each); })
               && all;
    }
    return false;
}

QString nameOf(LayoutDescription::Type type)
{
    using Type = LayoutDescription::Type;
    switch (type) {
    case Type::String:
        return FieldTypeText::tr("a string");
    case Type::Number:
        return FieldTypeText::tr("a number");
    case Type::Integer:
        return FieldTypeText::tr("an integer");
    case Type::Unsigned:
        return FieldTypeText::tr("an integer from 0 to 4294967295");
    case Type::Host:
        return FieldTypeText::tr("an IP address or a DNS name");
    case Type::Bool:
        return FieldTypeText::tr("true or false");
    case Type::Array:
        return FieldTypeText::tr("an array");
    case Type::Strings:
        return FieldTypeText::tr("an array of strings");
    case Type::Texts:
        return FieldTypeText::tr("an object with string values");
    case Type::Any:
    case Type::Object:
        break;
    }
    return FieldTypeText::tr("an object");
}

} // namespace EtcdRegistry
