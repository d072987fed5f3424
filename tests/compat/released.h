// SPDX-License-Identifier: MIT
#pragma once

#include "paths.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

/// Access to what release 056c473 wrote, and comparisons that allow additions only.
namespace EtcdRegistry::Released {

inline QString path(const QString &name)
{
    return sourcePath("tests/compat/056c473/") + name;
}

/// A missing sample ends the test program.
inline QByteArray read(const QString &name)
{
    QFile file(path(name));
    if (!file.open(QFile::ReadOnly))
        qFatal("Cannot read %s", qPrintable(file.fileName()));
    return file.readAll();
}

/// One element for a JSON text, one per line for JSON Lines, none for anything else.
inline QJsonArray values(const QByteArray &text)
{
    const QJsonDocument whole = QJsonDocument::fromJson('[' + text + ']');
    return whole.isArray()
               ? whole.array()
               : QJsonDocument::fromJson('[' + text.trimmed().replace('\n', ',') + ']').array();
}

/// The first place where `now` lacks or changes something of `released`; empty if there is none.
/// Objects may gain fields. The released strings "<string>" and "<number>" match any value of that
/// type. An array that ends in "<more>" may gain elements and change its order.
inline QString loss(const QJsonValue &released, const QJsonValue &now,
                    const QString &place = QStringLiteral("$"))
{
    using namespace Qt::StringLiterals;
    if (released.isObject() && now.isObject()) {
        const QStringList keys = released.toObject().keys();
        for (const QString &key : keys) {
            if (QString lost = loss(released[key], now[key], place + u'.' + key); !lost.isEmpty())
                return lost;
        }
        return {};
    }
    if (released.isArray() && now.isArray()) {
        const QJsonArray before = released.toArray(), after = now.toArray();
        const bool mayGrow = !before.isEmpty() && before.last() == "<more>"_L1;
        if (!mayGrow && before.size() != after.size())
            return u"%1 has %2 elements"_s.arg(place).arg(after.size());
        for (qsizetype i = 0; i < before.size() - (mayGrow ? 1 : 0); ++i) {
            const auto matches = [&](const QJsonValue &each) {
                return loss(before[i], each).isEmpty();
            };
            if (mayGrow ? std::none_of(after.begin(), after.end(), matches) : !matches(after[i]))
                return loss(before[i], after.at(i), u"%1[%2]"_s.arg(place).arg(i));
        }
        return {};
    }
    const bool isKept = released == now || (released == "<string>"_L1 && now.isString())
                        || (released == "<number>"_L1 && now.isDouble());
    return isKept ? QString() : place + (now.isUndefined() ? u" is missing"_s : u" has changed"_s);
}

} // namespace EtcdRegistry::Released
