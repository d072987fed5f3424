// SPDX-License-Identifier: MIT
#include "base/jsonpath.h"

#include <QSet>

#include <algorithm>

namespace EtcdRegistry::Json {

namespace {

constexpr int maxPathDepth = 8;

/// The length of the name if the path is that name or continues it after a dot; else -1.
qsizetype matchedLength(QByteArrayView literal, QStringView path, Qt::CaseSensitivity sensitivity)
{
    const auto length = [&](const auto &name) -> qsizetype {
        const bool matches = path.startsWith(name, sensitivity)
                             && (path.size() == name.size() || path[name.size()] == u'.');
        return matches ? name.size() : -1;
    };
    // Most names need no decoding, and a filter reads those of 100,000 documents.
    const bool isPlain =
        std::ranges::none_of(literal, [](char c) { return c == '\\' || uchar(c) > 127; });
    return isPlain ? length(QLatin1StringView(literal.data() + 1, literal.size() - 2))
                   : length(text(literal));
}

void appendFlattened(Fields &result, const Fields &object, const QString &prefix, int depth)
{
    QSet<QString> ambiguous;
    for (const Field &field : object) {
        if (field.name.contains(u'.'))
            ambiguous.insert(field.name.section(u'.', 0, 0));
    }
    for (const Field &field : object) {
        const bool opens = depth < maxPathDepth && field.value.startsWith("{\"")
                           && !ambiguous.contains(field.name.section(u'.', 0, 0));
        if (opens)
            appendFlattened(result, fields(field.value).value(), prefix + field.name + u'.',
                            depth + 1);
        else
            result.append({prefix + field.name, field.value});
    }
}

} // namespace

QByteArrayView valueAt(QByteArrayView text, QStringView path, Qt::CaseSensitivity sensitivity)
{
    using Match = std::pair<qsizetype, QByteArrayView>; // the length of the name, and its value
    QVarLengthArray<Match, 4> matches;
    const auto visit = [&](QByteArrayView name, QByteArrayView value) {
        const qsizetype length = matchedLength(name, path, sensitivity);
        if (length < 0)
            return;
        matches.removeIf([length](const Match &match) { return match.first == length; });
        matches.append({length, value});
    };
    if (text.startsWith('[') && !fault(text)) {
        int index = 0;
        forEachElement(
            text, [&](QByteArrayView value) { visit(quoted(QString::number(index++)), value); });
    } else if (!forEachField(text, std::ref(visit))) {
        return {};
    }
    std::ranges::sort(matches, std::greater(), &Match::first);
    for (const auto &[length, value] : std::as_const(matches)) {
        if (length == path.size())
            return value;
        if (const auto found = valueAt(value, path.sliced(length + 1), sensitivity);
            !found.isNull())
            return found;
    }
    return {};
}

Result<Fields> flattened(const QByteArray &text)
{
    const Result<Fields> object = fields(text);
    if (!object)
        return object.error();
    Fields result;
    appendFlattened(result, *object, {}, 1);
    return result;
}

} // namespace EtcdRegistry::Json
