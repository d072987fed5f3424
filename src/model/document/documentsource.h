// SPDX-License-Identifier: MIT
#pragma once

#include "base/secrets.h"
#include "model/document/documenttext.h"

#include <optional>

namespace EtcdRegistry {

/// A value from etcd, which is any bytes of any size, and how to show it. A value; any thread.
struct DocumentSource
{
    enum class Format : quint8 {
        Json, ///< indented; a value that is not JSON is shown as text
        Text,
        Hex, ///< one part of it
    };

    QByteArray value{};
    Secrets secrets = Secrets::Masked;
    std::optional<QByteArray> before{}; ///< show how the value differs from this one instead
    QString name{};                     ///< of its key, which can make the whole value a secret
    Format format = Format::Json;
    int hexPart = 0;
    int context = 6; ///< with `before`: unchanged lines around each change

    bool operator==(const DocumentSource &) const = default;
};

struct RenderedDocument
{
    DocumentText text;
    bool hasSecrets = false; ///< masking hides something, whether or not it was applied
    int hexParts = 1;
};

/// Plain text without control characters, which is cut beyond two million characters and says so.
/// `reveals`: the user has asked for the secrets. Pure; any thread.
RenderedDocument renderDocument(const DocumentSource &source, bool reveals);

/// For DocumentSource::name. A key such as config/db/password is a secret as a whole.
inline QString secretNameOf(const QString &key)
{
    return key.section(u'/',
                       key.contains(u"auth/users", Qt::CaseInsensitive) ? -3 : -1); // Traefik's
}

DocumentSource::Format bestFormat(const QByteArray &value);

/// One field's value for the clipboard, given its JSON: a string without its quotes.
QString fieldToCopy(QStringView json);

} // namespace EtcdRegistry
