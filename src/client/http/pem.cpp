// SPDX-License-Identifier: MIT
#include "http/pem.h"

#include <QString>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Pem {
namespace {

/// The content of the ASN.1 sequence with which the bytes begin; empty: there is none.
QByteArrayView inSequence(QByteArrayView der)
{
    if (der.size() < 2 || der[0] != '\x30')
        return {};
    const qsizetype header = uchar(der[1]) < 0x80 ? 2 : 2 + (der[1] & 0x7f);
    return header <= der.size() ? der.sliced(header) : QByteArrayView();
}

/// The PEM label of a DER file, judged by its first fields; empty: it is something else.
QByteArray labelOf(QByteArrayView der)
{
    const QByteArrayView fields = inSequence(der);
    const std::pair<QByteArray, QByteArray> starts[]{{"\2\1\0\x30"_ba, "PRIVATE KEY"},
                                                     {"\2\1\1\x30"_ba, "PRIVATE KEY"},
                                                     {"\2\1\0\2"_ba, "RSA PRIVATE KEY"},
                                                     {"\2\1\1\4"_ba, "EC PRIVATE KEY"},
                                                     {"\6"_ba, "PKCS7"}};
    for (const auto &[start, label] : starts) {
        if (fields.startsWith(start))
            return label;
    }
    const QByteArrayView first = inSequence(fields);
    return first.isEmpty() ? "" : first.startsWith('\6') ? "ENCRYPTED PRIVATE KEY" : "CERTIFICATE";
}

QByteArray block(const QByteArray &label, const QByteArray &der)
{
    constexpr qsizetype lineLength = 64;
    QByteArray text = "-----BEGIN " + label + "-----\n";
    const QByteArray base64 = der.toBase64();
    for (qsizetype at = 0; at < base64.size(); at += lineLength)
        text += base64.mid(at, lineLength) + '\n';
    return text + "-----END " + label + "-----\n";
}

QByteArray fromDerOrPem(const QByteArray &content)
{
    if (content.contains("-----BEGIN "))
        return content;
    const QByteArray label = labelOf(content);
    return label.isEmpty() ? QByteArray() : block(label, content);
}

} // namespace

QByteArray normalized(const QByteArray &content)
{
    const QByteArray blocks = fromDerOrPem(content);
    return blocks.isEmpty() ? fromDerOrPem(QByteArray::fromBase64(content)) : blocks;
}

bool isPkcs12(const QByteArray &content)
{
    return inSequence(content).startsWith("\2\1\3"); // its version
}

} // namespace EtcdRegistry::Pem
