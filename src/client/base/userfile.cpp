// SPDX-License-Identifier: MIT
#include "base/userfile.h"

#include "base/json.h"
#include "base/sentence.h"
#include "platform/files.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QStringConverter>

#include <algorithm>
#include <cerrno>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

constexpr qint64 kibibyte = 1 << 10;
constexpr qint64 mebibyte = 1 << 20;

class UserFileReader
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::UserFile)
public:
    UserFileReader(const QString &path, FileKind kind)
        : m_path(path)
        , m_kind(kind)
    {}

    Result<QByteArray> read() const
    {
        Result<QByteArray> bytes = readBytes();
        if (!bytes || (m_kind == FileKind::Certificate && isDer(*bytes)))
            return bytes;
        Result<QByteArray> decoded = toUtf8(std::move(bytes).value());
        if (!decoded)
            return decoded;
        QByteArray text = std::move(decoded).value();
        // Joined files have several marks, and so has a file that two tools have converted.
        const QByteArrayView mark("\xef\xbb\xbf");
        qsizetype start = 0;
        while (QByteArrayView(text).sliced(start).startsWith(mark))
            start += mark.size();
        if (start > 0)
            text.remove(0, start);
        if (text.contains('\r'))
            text.replace("\r\n", "\n").replace('\r', '\n');
        text.replace("\n\xef\xbb\xbf", "\n");
        if (text.contains('\0'))
            return failure(tr("it is a binary file, not text"));
        if (!text.isValidUtf8()) {
            const auto [line, column] = Json::position(text, validUtf8Size(text));
            return failure(tr("line %1, column %2 is not UTF-8. Save the file as UTF-8")
                               .arg(line)
                               .arg(column));
        }
        return text;
    }

private:
    bool isStandardInput() const
    {
        return m_path == "-"_L1
               && (m_kind == FileKind::Document || m_kind == FileKind::Scenario
                   || m_kind == FileKind::Import);
    }

    Error failure(const QString &reason) const
    {
        const QString name =
            isStandardInput() ? tr("standard input") : QDir::toNativeSeparators(m_path);
        return {.code = Error::Code::InvalidArgument,
                .detail = tr("Can't read %1: %2.").arg(name, withoutFullStop(reason))};
    }

    Error tooLarge() const
    {
        const qint64 limit = maxFileSize(m_kind);
        return failure(limit < mebibyte
                           ? tr("it exceeds the size limit of %1 KiB").arg(limit / kibibyte)
                           : tr("it exceeds the size limit of %1 MiB").arg(limit / mebibyte));
    }

    Result<QByteArray> readBytes() const
    {
        const qint64 limit = maxFileSize(m_kind);
        QFile file(expandedPath(m_path));
        if (!(isStandardInput() ? file.open(STDIN_FILENO, QFile::ReadOnly)
                                : file.open(QFile::ReadOnly)))
            return failure(file.errorString());
        if (file.size() > limit)
            return tooLarge();
        if (file.handle() < 0) // a resource
            return file.readAll();
        QByteArray bytes;
        bytes.reserve(file.size());
        qint64 total = 0;
        bool isBinary = false; // such a file is only measured, which takes no memory
        // Not QFile::read(), which waits on a terminal or a pipe until its buffer is full.
        for (QByteArray chunk(64 * kibibyte, Qt::Uninitialized);;) {
            const ssize_t size = ::read(file.handle(), chunk.data(), size_t(chunk.size()));
            if (size < 0 && errno == EINTR)
                continue;
            if (size < 0)
                return failure(Platform::errnoText(errno));
            if ((total += size) > limit)
                return tooLarge();
            if (!isBinary)
                bytes.append(chunk.constData(), size);
            if (total == size && m_kind != FileKind::Certificate)
                isBinary = bytes.contains(QByteArray(8, '\0'));
            if (size == 0 || (m_kind == FileKind::Password && bytes.contains('\n')))
                return bytes;
        }
    }

    /// An ASN.1 sequence. Its tag is the digit 0, but text has no control codes right after that.
    static bool isDer(const QByteArray &bytes)
    {
        return bytes.size() > 2 && bytes[0] == '0' && bytes[1] != '\0'
               && ((uchar(bytes[1]) >= 0x80 && uchar(bytes[1]) <= 0x84) || bytes[2] == '\x02');
    }

    /// By the byte order mark, or else by the zero bytes in ASCII characters.
    static QStringConverter::Encoding encodingOf(const QByteArray &bytes)
    {
        if (const auto marked = QStringConverter::encodingForData(bytes))
            return *marked;
        const auto hasZerosAt = [&bytes](int at) {
            return bytes.size() >= 4 && !bytes[at] && !bytes[at + 2] && bytes[1 - at]
                   && bytes[3 - at];
        };
        return hasZerosAt(1)   ? QStringConverter::Utf16LE
               : hasZerosAt(0) ? QStringConverter::Utf16BE
                               : QStringConverter::Utf8;
    }

    Result<QByteArray> toUtf8(QByteArray bytes) const
    {
        const QStringConverter::Encoding encoding = encodingOf(bytes);
        if (encoding == QStringConverter::Utf8)
            return bytes;
        QStringDecoder decoder(encoding);
        QStringEncoder encoder(QStringConverter::Utf8);
        QByteArray text;
        bool endsInPair = false;
        for (qsizetype at = 0; at < bytes.size(); at += mebibyte) { // in pieces, to save memory
            const QString piece = decoder(
                QByteArrayView(bytes).sliced(at, std::min<qsizetype>(mebibyte, bytes.size() - at)));
            text += QByteArray(encoder(piece));
            endsInPair = !piece.isEmpty() && piece.back().isHighSurrogate();
        }
        if (decoder.hasError() || encoder.hasError() || endsInPair || bytes.size() % 2 != 0) {
            return failure(tr("it is not valid %1. Save the file as UTF-8")
                               .arg(QLatin1StringView(decoder.name())));
        }
        return text;
    }

    /// The offset of the first byte that is not UTF-8.
    static qsizetype validUtf8Size(QByteArrayView text)
    {
        qsizetype at = 0;
        while (at < text.size()) {
            const auto lead = uchar(text[at]);
            const qsizetype size = lead < 0x80 ? 1 : lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
            if (size > 1 && (at + size > text.size() || !text.sliced(at, size).isValidUtf8()))
                break;
            at += size;
        }
        return at;
    }

    const QString m_path;
    const FileKind m_kind;
};

} // namespace

qint64 maxFileSize(FileKind kind)
{
    switch (kind) {
    case FileKind::Password:
        return 64 * kibibyte;
    case FileKind::Layout:
        return mebibyte;
    case FileKind::Certificate:
    case FileKind::Connections:
        return 4 * mebibyte;
    case FileKind::Document:
        return 10 * mebibyte;
    case FileKind::Settings:
    case FileKind::Expectations:
        return 16 * mebibyte;
    case FileKind::Scenario:
        return 32 * mebibyte;
    case FileKind::Services:
        return 64 * mebibyte;
    case FileKind::Import:
        return 256 * mebibyte;
    }
    Q_UNREACHABLE();
}

QString expandedPath(const QString &path)
{
    return path.startsWith("~/"_L1) ? QDir::homePath() + path.sliced(1) : path;
}

Result<QByteArray> readUserFile(const QString &path, FileKind kind)
{
    return UserFileReader(path, kind).read();
}

} // namespace EtcdRegistry
