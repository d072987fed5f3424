// SPDX-License-Identifier: MIT
#include "layout/nativelayout.h"

#include "base/json.h"
#include "base/localaddress.h"
#include "base/perthread.h"
#include "base/secrets.h"
#include "layout/lockkeys.h"

#include <QCoreApplication>
#include <QCryptographicHash>
#include <QLocale>
#include <QStringBuilder>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

struct LayoutText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Layout)
};

constexpr auto root = "services"_L1;

/// The last field of this name, as it is the one that counts in JSON; else fields.end().
template <typename Fields>
auto find(Fields &fields, QLatin1StringView name)
{
    auto it = fields.end();
    while (it != fields.begin()) {
        if ((--it)->name == name)
            return it;
    }
    return fields.end();
}

void set(Json::Fields &fields, QLatin1StringView name, const QByteArray &value)
{
    if (const auto it = find(fields, name); it != fields.end())
        it->value = value;
    else
        fields.append({name, value});
}

bool isNumber(QByteArrayView value)
{
    return value.startsWith('-') || (value.front() >= '0' && value.front() <= '9');
}

/// Whether JavaScript takes the value for true: only then the field counts as given.
bool isTrue(QByteArrayView value)
{
    if (value.startsWith('"'))
        return value.size() > 2;
    if (!isNumber(value))
        return value != "null" && value != "false";
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    return std::ranges::all_of(value, isDigit) ? value != "0" : value.toDouble() != 0;
}

/// The value as JavaScript puts it into a string, but integers keep every digit.
QString concatenated(QByteArrayView value)
{
    const auto isFraction = [](char c) { return c == '.' || c == 'e' || c == 'E'; };
    if (!isNumber(value) || std::none_of(value.begin(), value.end(), isFraction))
        return Json::text(value);
    const double number = value.toDouble();
    const bool plain = qAbs(number) >= 1e-6 && qAbs(number) < 1e21;
    return QString::number(number, plain ? 'f' : 'g', QLocale::FloatingPointShortest)
        .replace("e-0"_L1, "e-"_L1);
}

/// The text of a value; null if the field counts as not given.
QString given(QByteArrayView value)
{
    return isTrue(value) ? concatenated(value) : QString();
}

QString given(const Json::Fields &fields, QLatin1StringView name)
{
    const auto it = find(fields, name);
    return it != fields.end() ? given(it->value) : QString();
}

/// The text of a field. If it is not given, the default is written into the field and returned.
template <typename MakeDefault>
QString givenOr(Json::Fields &fields, QLatin1StringView name, MakeDefault makeDefault)
{
    auto value = given(fields, name);
    if (value.isNull()) {
        value = makeDefault();
        set(fields, name, Json::quoted(value));
    }
    return value;
}

constexpr qsizetype hashLength = 40;
using Hash = std::array<char16_t, hashLength>;

Hash hash(const QString &name, const QString &url)
{
    struct Hasher
    {
        QCryptographicHash sha1{QCryptographicHash::Sha1};
    };
    static PerThread<Hasher> hashers; // creating one is slow if Qt hashes with OpenSSL
    return hashers.use([&](Hasher &hasher) {
        QCryptographicHash &sha1 = hasher.sha1;
        sha1.reset();
        sha1.addData(name.toUtf8());
        sha1.addData("-");
        sha1.addData(url.toUtf8());
        Hash hex;
        auto *to = hex.data();
        for (const uchar byte : sha1.resultView()) {
            *to++ = u"0123456789abcdef"[byte >> 4];
            *to++ = u"0123456789abcdef"[byte & 15];
        }
        return hex;
    });
}

bool isHash(QStringView segment)
{
    // Counted without branches, which the processor could not predict.
    qsizetype digits = 0;
    for (const QChar c : segment)
        digits += int(uint(c.unicode() - u'0') < 10) + int(uint(c.unicode() - u'a') < 6);
    return segment.size() == hashLength && digits == hashLength;
}

/// Takes the service and the namespace before it from a key; false if the key has not the layout's
/// shape.
bool splitKey(QStringView path, QStringView &service, QStringView &nameSpace)
{
    const auto takeLast = [](QStringView &path) {
        // QStringView::lastIndexOf() takes several times as long.
        const auto last =
            QStringView(std::find(path.rbegin(), path.rend(), u'/').base(), path.end());
        path.chop(qMin(last.size() + 1, path.size()));
        return last;
    };
    const bool rooted = path.startsWith(u"services/");
    if (rooted)
        path = path.sliced(root.size() + 1);
    const bool hasId = path.contains(u'/');
    const bool good = rooted && hasId && !path.startsWith(u'/');
    const bool hasHash = hasId && isHash(takeLast(path));
    const bool hasEmptySegment = path.endsWith(u'/') || path.contains(u"//");
    service = takeLast(path);
    nameSpace = path;
    return good && hasHash && !hasEmptySegment;
}

} // namespace

NativeLayout::NativeLayout()
    : Layout({Api::V2, u"native"_s}, {Api::V3, u"native"_s})
{}

QString NativeLayout::slug(const QString &name)
{
    QString result = name;
    for (auto &c : result) {
        if (c.unicode() >= 128 || (!c.isLetterOrNumber() && c != u'-'))
            c = u'-';
    }
    return result;
}

QString NativeLayout::prefix(const QString &nameSpace, const QString &serviceName) const
{
    QString result = root + u'/';
    for (const auto segment : QStringView(nameSpace).split(u'/', Qt::SkipEmptyParts))
        result += segment.toString() + u'/';
    if (!serviceName.isEmpty())
        result += slug(serviceName) + u'/';
    return result;
}

bool NativeLayout::isInstanceKey(const QString &key)
{
    return key.size() - key.lastIndexOf(u'/') - 1 == hashLength && key.startsWith("services/"_L1);
}

bool NativeLayout::owns(const Entry &entry) const
{
    return entry.lease == 0 || isInstanceKey(entry.key) || !looksLikeLock(entry);
}

Result<Layout::Record> NativeLayout::encode(const Service &service) const
{
    if (service.name.isEmpty())
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = LayoutText::tr("A service name is required.")};
    const auto segments = service.nameSpace.split(u'/');
    if (segments.contains("."_L1) || segments.contains(".."_L1))
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = LayoutText::tr("A namespace segment can't be \".\" or \"..\".")};
    auto document = Json::fields(service.document);
    if (!document)
        return document.error();
    auto fields = std::move(document).value();

    if (service.port > 0)
        set(fields, "port"_L1, QByteArray::number(service.port));
    if (!service.protocol.isEmpty())
        set(fields, "protocol"_L1, Json::quoted(service.protocol));
    set(fields, "name"_L1, Json::quoted(service.name));
    if (!service.hostname.isEmpty())
        set(fields, "hostname"_L1, Json::quoted(service.hostname));

    const auto port = given(fields, "port"_L1);
    const auto protocol = given(fields, "protocol"_L1);
    const auto hostname = givenOr(fields, "hostname"_L1, &localAddress);
    const auto host = givenOr(fields, "host"_L1, [&] { return addressOf(hostname, port); });
    const auto url = givenOr(fields, "url"_L1, [&] {
        return (protocol.isEmpty() ? u"http"_s : protocol) + "://"_L1 + host;
    });
    const Hash id = hash(service.name, url);
    const QString key = prefix(service.nameSpace, service.name).append(QStringView(id));
    if (service.key.isEmpty() || service.key == key)
        return Record{key, Json::object(fields)};
    // Somebody wrote this key by hand; a restore must not move it.
    const QStringList parts = service.key.split(u'/');
    if (!service.key.startsWith(prefix(service.nameSpace)) || parts.contains("."_L1)
        || parts.contains(".."_L1)) {
        return Error{
            .code = Error::Code::InvalidArgument,
            .detail = LayoutText::tr("The key does not match the document: expected %1.").arg(key)};
    }
    return Record{service.key, service.document};
}

Instance NativeLayout::decode(const Entry &entry, Api api,
                              Instance::Clock::time_point observed) const
{
    Instance instance = instanceOf(entry, api, observed);
    QStringView service, nameSpace;
    const bool goodKey = splitKey(instance.key, service, nameSpace);
    setPlace(instance, service, nameSpace);
    QString name;
    const std::pair<QByteArrayView, QString *> wanted[]{{R"("name")", &name},
                                                        {R"("hostname")", &instance.hostname},
                                                        {R"("host")", &instance.host},
                                                        {R"("port")", &instance.port},
                                                        {R"("url")", &instance.url}};
    const auto take = [&](QByteArrayView field, QByteArrayView value) {
        for (const auto &[known, target] : wanted) {
            if (field == known) {
                *target = given(value);
                return true;
            }
        }
        return false;
    };
    const auto document = Json::forEachField(entry.value, [&](auto field, auto value) {
        if (!take(field, value) && field.contains('\\')) // "na\u006de" is a name too
            take(Json::quoted(Json::text(field)), value);
    });
    if (!document) {
        instance.problem = Instance::Problem::NotAnObject;
        instance.hostname = instance.host = instance.port = instance.url = QString();
    } else if (!goodKey) {
        instance.problem = Instance::Problem::KeyShape;
    } else if (QStringView(instance.key).last(hashLength) != hash(name, instance.url)) {
        instance.problem = Instance::Problem::KeyMismatch;
    }
    instance.hostname = withoutLogin(instance.hostname);
    instance.host = withoutLogin(instance.host);
    if (document && name != instance.service && slug(name) == instance.service)
        instance.service = name;
    return instance;
}

bool NativeLayout::writes(const QString &field) const
{
    static const QStringList fields{u"name"_s, u"hostname"_s, u"host"_s,
                                    u"port"_s, u"url"_s,      u"protocol"_s};
    return fields.contains(field);
}

const NativeLayout &nativeLayout()
{
    static const NativeLayout layout;
    return layout;
}

} // namespace EtcdRegistry
