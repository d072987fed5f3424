// SPDX-License-Identifier: MIT
#include "base/userfile.h"

#include "base/databasefile.h"
#include "base/json.h"
#include "base/sentence.h"
#include "platform/files.h"

#include <QCoreApplication>
#include <QDir>
#include <QFile>
#include <QStringConverter>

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
        const Result<QString> text = decoded(QByteArray(std::move(bytes).value()));
        if (!text)
            return text.error();
        QByteArray utf8 = text->toUtf8();
        utf8.squeeze();
        return utf8;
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
        if (isDatabaseFile(file.fileName()))
            return failure(
                tr("it is part of a database, such as the history. Select another file"));
        if (!(isStandardInput() ? file.open(STDIN_FILENO, QFile::ReadOnly)
                                : file.open(QFile::ReadOnly)))
            return failure(file.errorString());
        if (file.size() > limit)
            return tooLarge();
        if (file.handle() < 0) // a resource
            return file.readAll();
        QByteArray bytes;
        bytes.reserve(file.size());
        // Not QFile::read(), which waits on a terminal or a pipe until its buffer is full.
        for (QByteArray chunk(64 * kibibyte, Qt::Uninitialized);;) {
            const ssize_t size = ::read(file.handle(), chunk.data(), size_t(chunk.size()));
            if (size < 0 && errno == EINTR)
                continue;
            if (size < 0)
                return failure(Platform::errnoText(errno));
            if (bytes.size() + size > limit)
                return tooLarge();
            bytes.append(chunk.constData(), size);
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

    Result<QString> decoded(const QByteArray &bytes) const
    {
        QStringDecoder decoder(
            QStringConverter::encodingForData(bytes).value_or(QStringConverter::Utf8),
            QStringConverter::Flag::Stateless);
        QString text = decoder(bytes);
        text.replace("\r\n"_L1, "\n"_L1).replace(u'\r', u'\n');
        if (text.contains(QChar::Null))
            return failure(
                tr("it is binary, or UTF-16 without a byte order mark. Save the file as UTF-8"));
        if (!text.isValidUtf16())
            return failure(tr("it is not valid %1. Save the file as UTF-8")
                               .arg(QLatin1StringView(decoder.name())));
        if (!decoder.hasError())
            return text;
        const QByteArray valid =
            QStringView(text).left(text.indexOf(QChar::ReplacementCharacter)).toUtf8();
        const auto [line, column] = Json::position(valid, valid.size());
        return failure(
            tr("line %1, column %2 is not UTF-8. Save the file as UTF-8").arg(line).arg(column));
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
