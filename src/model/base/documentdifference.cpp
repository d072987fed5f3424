// SPDX-License-Identifier: MIT
#include "model/base/documentdifference.h"

#include "base/json.h"
#include "base/secrets.h"
#include "layout/semantics.h"

#include <QCoreApplication>
#include <QHash>
#include <QStringList>
#include <QVarLengthArray>

namespace EtcdRegistry {

namespace {

struct DifferenceText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Difference)
};

constexpr qsizetype mostFields = 8;
constexpr qsizetype longestValue = 80; ///< bytes; characters of a name
constexpr qsizetype context = 10;      ///< bytes shown before the first that differs
constexpr char ellipsis[] = "\u2026";

struct FieldView
{
    QByteArrayView name; ///< as written, with its quotes
    QByteArrayView value;
    bool matched = false;
};
using FieldViews = QVarLengthArray<FieldView, 24>;

bool isInsideCharacter(char c)
{
    return (uchar(c) & 0xc0) == 0x80;
}

/// The text itself if it is short; else as much of it as can be shown, from `from` on.
QByteArray cut(QByteArrayView text, qsizetype from)
{
    if (text.size() <= longestValue)
        return text.isEmpty() ? QByteArray("") : text.toByteArray();
    while (from > 0 && isInsideCharacter(text[from]))
        --from;
    qsizetype end = std::min(text.size(), from + longestValue);
    while (end < text.size() && isInsideCharacter(text[end]))
        --end;
    return (from > 0 ? ellipsis : "") + text.sliced(from, end - from).toByteArray()
           + (end < text.size() ? ellipsis : "");
}

qsizetype firstDifference(QByteArrayView a, QByteArrayView b)
{
    const auto common = std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first - a.begin();
    return std::max<qsizetype>(common - context, 0);
}

bool isNested(QByteArrayView value)
{
    return value.startsWith('{') || value.startsWith('[');
}

/// From the first to the last byte that masking has replaced.
QByteArrayView hiddenPart(QByteArrayView exact, QByteArrayView masked)
{
    const auto first = std::ranges::mismatch(exact, masked).in1;
    return {first, std::mismatch(exact.rbegin(), std::make_reverse_iterator(first), masked.rbegin(),
                                 masked.rend())
                       .first.base()};
}

enum class Arrays : quint8 { Whole, ByElement };

/// One comparison, with or without the secrets.
struct DifferencePass : Difference
{
    Secrets secrets = Secrets::Masked;
    Arrays arrays = Arrays::Whole;
    bool hasMasked = false;

    QByteArray mask(const QByteArray &value, const QString &path = {})
    {
        QByteArray masked = secrets == Secrets::Masked ? maskValue(value, path) : value;
        hasMasked |= masked != value;
        return masked;
    }
};

void add(DifferencePass &difference, QString text, QByteArrayView exactBefore,
         QByteArrayView exactAfter)
{
    if (difference.fields.size() >= mostFields) {
        ++difference.more;
        return;
    }
    const QByteArray before = difference.mask(exactBefore.toByteArray(), text);
    const QByteArray after = difference.mask(exactAfter.toByteArray(), text);
    const auto from = before.isNull() || after.isNull() ? 0 : firstDifference(before, after);
    const auto shown = [from](QByteArrayView value) {
        return value.isNull() ? QByteArray() : cut(value, std::min(from, value.size() - 1));
    };
    if (text.size() > longestValue) {
        text.truncate(longestValue - text[longestValue - 1].isHighSurrogate());
        text += u'\u2026';
    }
    difference.fields.append({text, shown(before), shown(after)});
    if (before != after && before.count("***") == 1 && after.count("***") == 1
        && hiddenPart(exactBefore, before) != hiddenPart(exactAfter, after))
        difference.fields.append({text, "***", "***"});
}

/// For each field of `before` the index of the field with the same name in `after`; -1: none.
QVarLengthArray<qsizetype, 24> partners(FieldViews &before, FieldViews &after)
{
    QVarLengthArray<qsizetype, 24> partners(before.size(), -1);
    qsizetype same = 0;
    for (; same < std::min(before.size(), after.size()); ++same) {
        if (before[same].name != after[same].name)
            break;
        partners[same] = same;
        after[same].matched = true;
    }
    QHash<QByteArray, QList<qsizetype>> places; // by decoded names
    for (qsizetype i = after.size() - 1; i >= same; --i)
        places[Json::unescaped(after[i].name)].append(i); // backwards: takeLast() gives the first
    for (qsizetype i = same; i < before.size(); ++i) {
        const auto found = places.find(Json::unescaped(before[i].name));
        if (found == places.end() || found->isEmpty())
            continue;
        partners[i] = found->takeLast();
        after[partners[i]].matched = true;
    }
    return partners;
}

bool read(QByteArrayView document, FieldViews &fields)
{
    return bool(Json::forEachField(document, [&](QByteArrayView name, QByteArrayView value) {
        fields.append({name, value});
    }));
}

/// The elements of two arrays of one length as fields, whose names are in `indexes`.
bool readElements(QByteArrayView before, QByteArrayView after, QByteArrayList &indexes,
                  FieldViews &old, FieldViews &now)
{
    if (!before.startsWith('[') || !after.startsWith('['))
        return false;
    Json::forEachElement(before, [&](QByteArrayView value) { old.append({{}, value}); });
    Json::forEachElement(after, [&](QByteArrayView value) { now.append({{}, value}); });
    for (qsizetype i = 0; old.size() == now.size() && i < old.size(); ++i)
        old[i].name = now[i].name = indexes.emplaceBack(QByteArray::number(i));
    return old.size() == now.size();
}

/// Adds the fields that differ, nested ones by their dotted paths after `prefix`.
void compareObjects(DifferencePass &difference, FieldViews &old, FieldViews &now,
                    const QString &prefix, int depth)
{
    constexpr int maxDepth = 8;
    const auto pathOf = [&prefix](const FieldView &field) {
        return prefix.isEmpty() ? Json::text(field.name) : prefix + Json::text(field.name);
    };
    const auto partnerOf = partners(old, now);
    for (qsizetype i = 0; i < old.size(); ++i) {
        QByteArrayList indexes;
        const QByteArrayView before = old[i].value;
        const QByteArrayView after = partnerOf[i] < 0 ? QByteArrayView() : now[partnerOf[i]].value;
        if (before == after)
            continue;
        if (!isNested(before) || !isNested(after)) {
            add(difference, pathOf(old[i]), before, after);
        } else if (FieldViews was, is; depth < maxDepth && !isNamedSecret(before)
                                       && !isNamedSecret(after)
                                       && ((difference.arrays == Arrays::ByElement
                                            && readElements(before, after, indexes, was, is))
                                           || (read(before, was) && read(after, is)))) {
            compareObjects(difference, was, is, pathOf(old[i]).left(longestValue) + u'.',
                           depth + 1);
        } else if (const auto a = Json::compact(before), b = Json::compact(after); a != b) {
            add(difference, pathOf(old[i]), a, b);
        }
    }
    for (const FieldView &field : now) {
        if (!field.matched)
            add(difference, pathOf(field), {}, field.value);
    }
}

DifferencePass compareDocuments(const QByteArray &before, const QByteArray &after, Secrets secrets,
                                Arrays arrays = Arrays::Whole)
{
    DifferencePass difference{{}, secrets, arrays};
    FieldViews old, now;
    const bool wasObject = read(before, old), isObject = read(after, now);
    if (!wasObject || !isObject) {
        if (before != after) {
            const QByteArray was = difference.mask(before), is = difference.mask(after);
            const auto from = wasObject || isObject ? 0 : firstDifference(was, is);
            const auto shown = [from](bool object, const QByteArray &text) {
                return object ? QByteArray()
                              : cut(text, std::min(from, std::max<qsizetype>(text.size() - 1, 0)));
            };
            difference.fields.append({{}, shown(wasObject, was), shown(isObject, is)});
        }
        return difference;
    }
    compareObjects(difference, old, now, {}, 1);
    return difference;
}

} // namespace

bool isNamedSecret(QByteArrayView json)
{
    if (!json.startsWith('{'))
        return false;
    QByteArrayView name, value;
    const auto isObject = Json::forEachField(json, [&](QByteArrayView field, QByteArrayView text) {
        const auto is = [field](QByteArrayView word) {
            return field.compare(word, Qt::CaseInsensitive) == 0;
        };
        if (is(R"("name")") || is(R"("key")"))
            name = text;
        else if (is(R"("value")"))
            value = text;
    });
    return isObject && !name.isEmpty() && !value.isEmpty()
           && maskValue(value.toByteArray(), Json::text(name)) != maskValue(value.toByteArray());
}

Difference documentDifference(const QByteArray &before, const QByteArray &after)
{
    const DifferencePass masked = compareDocuments(before, after, Secrets::Masked);
    return {masked.fields, masked.more,
            masked.hasMasked ? compareDocuments(before, after, Secrets::Shown).fields
                             : QList<FieldChange>()};
}

Difference editedFields(const QByteArray &before, const QByteArray &after)
{
    const DifferencePass exact = compareDocuments(before, after, Secrets::Shown, Arrays::ByElement);
    return {exact.fields, exact.more};
}

Difference instanceDifference(const Instance &before, const Instance &after)
{
    const bool hasOtherFields =
        before.siblings != after.siblings || (after.isText && fieldsOf(before) != fieldsOf(after));
    return hasOtherFields ? documentDifference(fieldsOf(before), fieldsOf(after))
                          : documentDifference(before.document, after.document);
}

QString differenceText(const Difference &difference)
{
    QStringList texts;
    for (const auto &[name, before, after] : difference.fields) {
        const QString was = QString::fromUtf8(before), is = QString::fromUtf8(after);
        if (!before.isEmpty() && before == after)
            texts.append(name.isNull() ? DifferenceText::tr("a secret changed")
                                       : DifferenceText::tr("%1 changed (secret)").arg(name));
        else if (name.isNull())
            texts.append(before.isNull() ? DifferenceText::tr("no longer a JSON object: %1").arg(is)
                         : after.isNull()
                             ? DifferenceText::tr("now a JSON object; was: %1").arg(was)
                             : DifferenceText::tr("not a JSON object: %1 → %2").arg(was, is));
        else
            texts.append(before.isNull()  ? DifferenceText::tr("%1 added %2").arg(name, is)
                         : after.isNull() ? DifferenceText::tr("%1 removed").arg(name)
                                          : DifferenceText::tr("%1 %2 → %3").arg(name, was, is));
    }
    if (difference.more)
        texts.append(DifferenceText::tr("%1 more").arg(difference.more));
    return texts.isEmpty() ? DifferenceText::tr("same fields, different formatting")
                           : texts.join(DifferenceText::tr(", "));
}

} // namespace EtcdRegistry
