// SPDX-License-Identifier: MIT
#include "base/json.h"

#include "base/jsonparser.h"

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Json {
namespace {

constexpr int deepestIndent = 32; // levels; a megabyte of '[' would become gigabytes of blanks

/// Size of the string literal with which the text begins, with its quotes.
qsizetype stringSize(QByteArrayView text)
{
    qsizetype size = 1;
    while (size < text.size() && text[size] != '"')
        size += text[size] == '\\' ? 2 : 1;
    return qMin(size + 1, text.size());
}

Error notAnObject(const Parser &parser, QByteArrayView text)
{
    if (parser.reason().isEmpty()) {
        return {.code = Error::Code::InvalidArgument,
                .detail = JsonText::tr("The document must be a JSON object, such as %1.")
                              .arg(uR"({"port": 8080})"_s)};
    }
    const auto [line, column] = position(text, parser.offset());
    return {.code = Error::Code::InvalidArgument,
            .detail = JsonText::tr("The document is not valid JSON: %1, at line %2, column %3.")
                          .arg(parser.reason())
                          .arg(line)
                          .arg(column)};
}

} // namespace

Result<void> forEachField(QByteArrayView text, const FieldVisitor &visit)
{
    Parser parser(text);
    if (!parser.object(visit))
        return notAnObject(parser, text);
    return {};
}

void forEachElement(QByteArrayView text, const ElementVisitor &visit)
{
    Parser(text).array(visit);
}

std::optional<Fault> fault(QByteArrayView text)
{
    Parser parser(text);
    return parser.any() ? std::nullopt : std::optional(Fault{parser.reason(), parser.offset()});
}

Position position(QByteArrayView text, qsizetype offset)
{
    const auto before = text.first(offset);
    // Not by lastIndexOf(), which in Qt 6.8 and 6.11 reads beyond the end of an empty view.
    const auto line = std::find(before.rbegin(), before.rend(), '\n').base();
    qsizetype column = 1; // counted without a copy: the text may have 256 MiB
    for (const uchar c : QByteArrayView(line, before.end()))
        column += c >= 0xf0 ? 2 : (c & 0xc0) != 0x80;
    return {std::count(before.begin(), before.end(), '\n') + 1, column};
}

Result<void> forEachObject(QByteArrayView text, const ObjectVisitor &visit)
{
    Parser parser(text);
    if (!parser.objects(visit))
        return notAnObject(parser, text);
    return {};
}

Result<Fields> fields(const QByteArray &text)
{
    Fields result;
    const auto read = forEachField(text, [&](QByteArrayView name, QByteArrayView value) {
        const bool nested = value.startsWith('{') || value.startsWith('[');
        result.append({Json::text(name), nested ? compact(value) : value.toByteArray()});
    });
    if (!read)
        return read.error();
    return result;
}

QByteArray object(const Fields &fields)
{
    QByteArray result("{");
    for (const auto &field : fields) {
        if (result.size() > 1)
            result += ',';
        result += quoted(field.name) + ':' + field.value;
    }
    return result + '}';
}

QByteArray compact(QByteArrayView text)
{
    if (std::none_of(text.begin(), text.end(), isBlank)) // as most documents are written
        return text.toByteArray();
    QByteArray result;
    result.reserve(text.size());
    for (auto rest = text; !rest.isEmpty();) {
        const auto token = rest.first(rest.front() == '"' ? stringSize(rest) : 1);
        if (!isBlank(token.front()))
            result.append(token);
        rest = rest.sliced(token.size());
    }
    return result;
}

QByteArray indented(QByteArrayView text)
{
    QByteArray result;
    int depth = 0;
    bool opened = false; // whether the last token opened an object or array
    const auto newLine = [&] { result += '\n' + QByteArray(2 * qMin(depth, deepestIndent), ' '); };
    for (auto rest = text; !rest.isEmpty();) {
        const char c = rest.front();
        const auto token = rest.first(c == '"' ? stringSize(rest) : 1);
        rest = rest.sliced(token.size());
        if (isBlank(c))
            continue;
        const bool closes = c == '}' || c == ']';
        depth -= closes;
        if (opened != closes)
            newLine();
        result.append(token);
        opened = c == '{' || c == '[';
        depth += opened;
        if (c == ',')
            newLine();
        else if (c == ':')
            result += ' ';
    }
    return result;
}

QByteArray quoted(const QString &text)
{
    QByteArray result("\"");
    for (auto it = text.begin(); it != text.end(); ++it) {
        const auto escape = QLatin1StringView("\b\f\n\r\t\"\\").indexOf(*it);
        if (escape >= 0) {
            result += '\\';
            result += "bfnrt\"\\"[escape];
        } else if (it->isHighSurrogate() && it + 1 != text.end() && (it + 1)->isLowSurrogate()) {
            result += QStringView(it, 2).toUtf8();
            ++it;
        } else if (it->unicode() < ' ' || it->isSurrogate()) {
            result += "\\u" + QByteArray::number(it->unicode(), 16).rightJustified(4, '0');
        } else {
            result += QStringView(it, 1).toUtf8();
        }
    }
    return result + '"';
}

QByteArray unescaped(QByteArrayView literal)
{
    const auto rest = literal.sliced(1).chopped(1);
    QByteArray result(rest.size(), Qt::Uninitialized);
    auto *to = result.begin();
    for (const auto *from = rest.begin(); from != rest.end(); ++from) {
        const bool isEscape = *from == '\\';
        if (isEscape && *++from == 'u') // two such escapes may stand for one character
            return text(literal).toUtf8();
        *to++ = isEscape ? characterOf(*from) : *from;
    }
    result.truncate(to - result.begin());
    return result;
}

QString text(QByteArrayView value)
{
    if (!value.startsWith('"'))
        return QString::fromUtf8(value);
    if (value.size() > 1 && uchar(value[1]) < 0x80 && !value.contains('\\'))
        return QString::fromUtf8(value.sliced(1).chopped(1));
    // Decoded with its opening quote, as fromUtf8() drops a byte order mark at the beginning.
    auto characters = QString::fromUtf8(value.chopped(1));
    characters.remove(0, 1); // copies nothing
    QStringView rest(characters);
    QString result;
    for (auto at = rest.indexOf(u'\\'); at >= 0; at = rest.indexOf(u'\\')) {
        result += rest.first(at);
        const bool isCode = rest[at + 1] == u'u';
        result += isCode ? QChar(rest.sliced(at + 2, 4).toUShort(nullptr, 16))
                         : QChar::fromLatin1(characterOf(rest[at + 1].toLatin1()));
        rest = rest.sliced(at + (isCode ? 6 : 2));
    }
    return result.isEmpty() ? characters : result += rest;
}

qint64 integer(QByteArrayView value)
{
    constexpr qint64 most = std::numeric_limits<qint64>::max() / 2;
    const bool isText = value.startsWith('"');
    return std::clamp((isText ? value.sliced(1).chopped(1) : value).toLongLong(), -most, most);
}

Result<Field> typedField(const QString &key, const QString &value)
{
    const bool isJson = key.endsWith(u':');
    const QString name = key.chopped(isJson).trimmed();
    if (name.isEmpty())
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = JsonText::tr(
                         "Write key=text for a string, or key:=json for any other type.")};
    if (!isJson)
        return Field{name, quoted(value)};
    const QByteArray json = value.toUtf8();
    if (const auto fault = Json::fault(json))
        return Error{
            .code = Error::Code::InvalidArgument,
            .detail =
                JsonText::tr("%1: %2 is not valid JSON: %3.").arg(name, value, fault->reason)};
    return Field{name, compact(json)};
}

} // namespace EtcdRegistry::Json
