// SPDX-License-Identifier: MIT
#include "model/keys/keytext.h"

#include "base/plaintext.h"
#include "etcd/gatewayjson.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct KeyTexts
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::KeyTexts)
};

} // namespace

QString keyText(const QString &key)
{
    QString text;
    text.reserve(key.size());
    for (qsizetype at = 0; at < key.size();) {
        const char32_t character = characterAt(key, at);
        const QStringView units = QStringView(key).sliced(at, character > 0xffff ? 2 : 1);
        at += units.size();
        if (character == u'\\') {
            text += R"(\\)"_L1;
        } else if (isPlain(character)) {
            text += units;
        } else {
            const QByteArray bytes = GatewayJson::bytesOf(units.toString());
            for (const char byte : bytes)
                text += u"\\x%1"_s.arg(uint(uchar(byte)), 2, 16, '0'_L1);
        }
    }
    return text;
}

QString keyLine(const QString &key)
{
    return plainLine(keyText(key.left(longestLine + 1)));
}

std::optional<QString> keyFromText(const QString &text)
{
    const QByteArray typed = text.toUtf8();
    QByteArray bytes;
    for (qsizetype at = 0; at < typed.size(); ++at) {
        if (typed[at] != '\\') {
            bytes += typed[at];
        } else if (typed.mid(at + 1, 1) == "\\") {
            bytes += typed[++at];
        } else {
            const QByteArray digits = typed.mid(at + 2, 2).toLower();
            const QByteArray byte = QByteArray::fromHex(digits);
            if (typed.mid(at + 1, 1) != "x" || byte.isEmpty() || byte.toHex() != digits)
                return {};
            bytes += byte;
            at += 3;
        }
    }
    return GatewayJson::keyFrom(bytes);
}

QString leaseIdText(qint64 id)
{
    return QString::number(quint64(id), 16).rightJustified(16, u'0');
}

QList<qint64> leaseIdsFromText(const QString &text)
{
    QList<qint64> ids{qint64(text.toULongLong(nullptr, 16)), text.toLongLong()};
    if (ids.first() == ids.last())
        ids.removeLast();
    ids.removeAll(0);
    return ids;
}

QString keyCountText(qint64 count)
{
    return count == 1 ? KeyTexts::tr("1 key") : KeyTexts::tr("%L1 keys").arg(count);
}

} // namespace EtcdRegistry
