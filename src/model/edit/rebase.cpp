// SPDX-License-Identifier: MIT
#include "model/edit/rebase.h"

#include "base/jsonedit.h"
#include "base/plaintext.h"
#include "layout/editrules.h"
#include "layout/layouts.h"
#include "layout/semantics.h"

#include <QCoreApplication>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct RebaseText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Rebase)
};

QByteArrayList elementsOfArray(const QByteArray &json)
{
    QByteArrayList elements;
    Json::forEachElement(json, [&](QByteArrayView each) { elements += each.toByteArray(); });
    return elements;
}

/// Whether two compact values differ at most in escapes and in the order of fields. An owner that
/// decodes and encodes its document changes both.
bool isEquivalentJson(const QByteArray &a, const QByteArray &b)
{
    if (a == b)
        return true;
    if (a.isEmpty() || b.isEmpty() || a.front() != b.front())
        return false;
    if (a.startsWith('"'))
        return Json::unescaped(a) == Json::unescaped(b);
    if (a.startsWith('['))
        return std::ranges::equal(elementsOfArray(a), elementsOfArray(b), isEquivalentJson);
    if (!a.startsWith('{'))
        return false;
    const auto sorted = [](const QByteArray &object) {
        Json::Fields fields = Json::fields(object).value();
        std::ranges::stable_sort(fields, {}, &Json::Field::name);
        return fields;
    };
    return std::ranges::equal(sorted(a), sorted(b), [](const auto &x, const auto &y) {
        return x.name == y.name && isEquivalentJson(x.value, y.value);
    });
}

QString decodedQueryText(QByteArray text)
{
    return QUrl::fromPercentEncoding(text.replace('+', ' '));
}

/// The items of a query string, whole, by their decoded names.
Json::Fields queryItemsOf(const QByteArray &query)
{
    Json::Fields items;
    for (const QByteArrayList all = query.split('&'); const QByteArray &item : all) {
        if (!item.isEmpty())
            items.append({decodedQueryText(item.left(item.indexOf('='))), item});
    }
    return items;
}

/// A three-way merge. An empty value stands for a missing field.
class FieldMerge
{
public:
    explicit FieldMerge(const LayoutDescription *about)
        : m_isQuery(about && about->value == LayoutDescription::Value::Query)
        , m_isAnyCase(about && about->isAnyCase)
    {}

    Rebased merge(const QByteArray &base, const QByteArray &mine, const QByteArray &theirs)
    {
        QByteArray value;
        if (m_isQuery) {
            QByteArrayList items;
            for (const Json::Fields all =
                     mergeFields(queryItemsOf(base), queryItemsOf(mine), queryItemsOf(theirs), {});
                 const Json::Field &item : all)
                items += item.value;
            value = items.join('&');
        } else {
            const auto old = Json::fields(base), ours = Json::fields(mine);
            const auto other = Json::fields(theirs);
            if (!old || !ours || !other)
                return {};
            value = Json::merged(theirs, Json::object(mergeFields(*old, *ours, *other, {})));
        }
        m_conflicts.removeDuplicates();
        return m_conflicts.isEmpty() ? Rebased{value} : Rebased{{}, m_conflicts, value};
    }

private:
    using ByName = QHash<QString, QByteArrayList>; ///< a name can occur several times

    QString keyOf(const QString &name) const { return m_isAnyCase ? name.toCaseFolded() : name; }

    ByName byName(const Json::Fields &fields) const
    {
        ByName values;
        for (const Json::Field &field : fields)
            values[keyOf(field.name)] += field.value;
        return values;
    }

    bool isSame(const QByteArrayList &a, const QByteArrayList &b) const
    {
        return std::ranges::equal(a, b, [this](const QByteArray &x, const QByteArray &y) {
            return m_isQuery ? decodedQueryText(x) == decodedQueryText(y) : isEquivalentJson(x, y);
        });
    }

    /// The values of one name after the merge.
    QByteArrayList mergeValues(const QByteArrayList &base, const QByteArrayList &mine,
                               const QByteArrayList &theirs, const QString &path)
    {
        if (isSame(base, mine) || isSame(mine, theirs))
            return theirs;
        if (isSame(base, theirs))
            return mine;
        const auto isObject = [this](const QByteArrayList &values) {
            return !m_isQuery && values.size() == 1 && values.constFirst().startsWith('{');
        };
        const bool wasBlank = base.isEmpty() || base == QByteArrayList{"null"_ba};
        if (!isObject(mine) || !isObject(theirs) || !(wasBlank || isObject(base))) {
            m_conflicts += path;
            return mine;
        }
        const auto fields = [](const QByteArrayList &values) {
            return Json::fields(values.constFirst()).value();
        };
        return {Json::object(mergeFields(wasBlank ? Json::Fields() : fields(base), fields(mine),
                                         fields(theirs), path + u'.'))};
    }

    /// In the order of `theirs`, followed by the fields that only `mine` has.
    Json::Fields mergeFields(const Json::Fields &base, const Json::Fields &mine,
                             const Json::Fields &theirs, const QString &prefix)
    {
        const ByName old = byName(base), ours = byName(mine), other = byName(theirs);
        ByName unplaced;
        Json::Fields merged;
        for (const Json::Fields all = theirs + mine; const Json::Field &field : all) {
            const QString key = keyOf(field.name);
            if (!unplaced.contains(key))
                unplaced[key] = mergeValues(old.value(key), ours.value(key), other.value(key),
                                            prefix + field.name);
            if (QByteArrayList &values = unplaced[key]; !values.isEmpty())
                merged.append({field.name, values.takeFirst()});
        }
        return merged;
    }

    const bool m_isQuery;
    const bool m_isAnyCase;
    QStringList m_conflicts;
};

} // namespace

bool isSameRegistration(const Instance &seen, const Instance &current)
{
    if (seen.api == Api::V3
        && (seen.lease != current.lease || seen.createRevision != current.createRevision))
        return false;
    if (seen.document == current.document)
        return true;
    // Decoded again, because a drained instance is shown with the address that it had.
    const Instance before = withValue(seen, seen.document);
    const Instance after = withValue(seen, current.document);
    return before.host == after.host && before.hostname == after.hostname
           && before.port == after.port && endpointsOf(before) == endpointsOf(after);
}

bool isTolerated(const Instance &seen, const Instance &current, Tolerance tolerance)
{
    return isSameRegistration(seen, current)
           && ((seen.api == Api::V3 && tolerance == Tolerance::OtherFields)
               || seen.document == current.document
               || isNoise(withValue(seen, seen.document), withValue(seen, current.document)));
}

Rebased rebasedValue(const Instance &seen, const QByteArray &edited, const QByteArray &current)
{
    if (current == seen.document || current == edited)
        return {edited};
    if (edited == seen.document)
        return {current};
    return FieldMerge(descriptionOf(seen.registry)).merge(seen.document, edited, current);
}

RebasedChange rebasedChange(const Instance &seen, const std::optional<QByteArray> &edited,
                            const Instance &current, Tolerance tolerance)
{
    if (!isSameRegistration(seen, current))
        return {successorText()};
    const Rebased rebased = edited ? rebasedValue(seen, *edited, current.document) : Rebased();
    if (!rebased.conflicts.isEmpty()) {
        return {RebaseText::tr("Another client has changed %1 meanwhile. Check it and try again.")
                    .arg(plainLine(rebased.conflicts.join(RebaseText::tr(", "))))};
    }
    if ((edited && !rebased.value) || !isTolerated(seen, current, tolerance))
        return {RebaseText::tr(
            "Another client has changed the document meanwhile. Check it and try again.")};
    return {{}, rebased.value};
}

QString successorText()
{
    return RebaseText::tr("The instance was registered again meanwhile, or has another address. "
                          "Check it and try again.");
}

} // namespace EtcdRegistry
