// SPDX-License-Identifier: MIT
#include "base/jsonedit.h"

#include "base/jsonparser.h"
#include "base/plaintext.h"

#include <QHash>

namespace EtcdRegistry::Json {

namespace {

/// A field of an object or an element of an array, as views of its text.
struct Member
{
    QString name;        ///< of an element: its index
    QByteArrayView head; ///< from after the bracket or comma up to the value
    QByteArrayView value;
    QByteArrayView tail; ///< white space before the next comma; empty for the last member
};

bool isContainer(QByteArrayView value)
{
    return value.startsWith('{') || value.startsWith('[');
}

QList<Member> membersOf(QByteArrayView container)
{
    QList<Member> members;
    const char *next = container.begin() + 1;
    const auto add = [&](const QString &name, QByteArrayView value) {
        if (!members.isEmpty()) {
            const char *comma = std::find(next, value.begin(), ',');
            members.last().tail = {next, comma};
            next = comma + 1;
        }
        members.append({name, {next, value.begin()}, value, {}});
        next = value.end();
    };
    if (container.startsWith('['))
        forEachElement(container, [&](auto value) { add(QString::number(members.size()), value); });
    else if (!forEachField(container, [&](auto name, auto value) { add(text(name), value); }))
        return {};
    return members;
}

QByteArrayView leadingSpace(QByteArrayView text)
{
    return {text.begin(), std::find_if_not(text.begin(), text.end(), isBlank)};
}

QByteArray mergedValue(QByteArrayView original, QByteArrayView edited)
{
    if (original.startsWith('"') && edited.startsWith('"') && text(original) == text(edited))
        return original.toByteArray();
    if (!isContainer(original) || original.front() != edited.front())
        return compact(edited);
    const QList<Member> before = membersOf(original), after = membersOf(edited);
    if (before.isEmpty() || after.isEmpty())
        return before.size() == after.size() ? original.toByteArray() : compact(edited);
    QHash<QString, QList<qsizetype>> unused; // equal names pair up in their order
    for (qsizetype i = 0; i < before.size(); ++i)
        unused[before[i].name].append(i);
    QByteArray result(1, original.front());
    for (qsizetype i = 0; i < after.size(); ++i) {
        QList<qsizetype> &candidates = unused[after[i].name];
        const qsizetype match = candidates.isEmpty() ? -1 : candidates.takeFirst();
        const Member &place = before[std::min(i, before.size() - 1)];
        result.append(leadingSpace(place.head));
        if (match < 0) {
            result += compact(after[i].head) + compact(after[i].value);
        } else {
            const Member &old = before[match];
            result.append(old.head.sliced(leadingSpace(old.head).size()));
            result += mergedValue(old.value, after[i].value);
        }
        if (i + 1 < after.size())
            result.append(place.tail).append(',');
    }
    return result.append(QByteArrayView(before.last().value.end(), original.end()));
}

/// The last of the members with the longest name that the path begins with; -1: none.
qsizetype memberOnPath(const QList<Member> &members, const QString &path,
                       Qt::CaseSensitivity sensitivity)
{
    qsizetype found = -1;
    for (qsizetype i = 0; i < members.size(); ++i) {
        const QString &name = members[i].name;
        if (QString(path + u'.').startsWith(name + u'.', sensitivity)
            && (found < 0 || name.size() >= members[found].name.size()))
            found = i;
    }
    return found;
}

/// No value: the path can't be followed.
std::optional<QByteArray> changedAt(QByteArrayView container, const QString &path,
                                    const std::optional<QByteArray> &value,
                                    Qt::CaseSensitivity sensitivity)
{
    if (container == "null" && value)
        container = "{}";
    if (!isContainer(container))
        return value ? std::nullopt : std::optional(container.toByteArray());
    const QList<Member> members = membersOf(container);
    const qsizetype at = memberOnPath(members, path, sensitivity);
    QByteArrayList parts;
    for (qsizetype i = 0; i < members.size(); ++i) {
        const Member &member = members[i];
        const bool descends = i == at && member.name.size() < path.size();
        const std::optional<QByteArray> inner =
            descends
                ? changedAt(member.value, path.sliced(member.name.size() + 1), value, sensitivity)
            : i == at ? value
                      : member.value.toByteArray();
        if (inner)
            parts += member.head.toByteArray() + *inner;
        else if (descends)
            return {};
    }
    if (at < 0 && value) {
        const bool isArray = container.startsWith('[');
        if (isArray && path != QString::number(members.size()))
            return {};
        parts += isArray ? *value : quoted(path) + ':' + *value;
    }
    return container.front() + parts.join(',') + container.back();
}

} // namespace

QByteArray merged(QByteArrayView original, QByteArrayView edited)
{
    const QByteArrayView value = original.trimmed();
    return QByteArray(original.begin(), value.begin() - original.begin())
        .append(mergedValue(value, edited.trimmed()))
        .append(QByteArrayView(value.end(), original.end()));
}

Result<QByteArray> withValueAt(const QByteArray &object, const QString &path,
                               const std::optional<QByteArray> &value,
                               Qt::CaseSensitivity sensitivity)
{
    if (const auto changed = changedAt(QByteArrayView(object).trimmed(), path, value, sensitivity))
        return merged(object, *changed);
    return Error{.code = Error::Code::InvalidArgument,
                 .detail =
                     JsonText::tr("%1 can't be set: it is not inside an object or an array of "
                                  "this document.")
                         .arg(quotable(path))};
}

} // namespace EtcdRegistry::Json
