// SPDX-License-Identifier: MIT
#include "model/compare/comparisontext.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "model/base/markdown.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowoverlay.h"

#include <QCoreApplication>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

struct ComparisonText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Comparison)
public:
    struct Kind
    {
        QByteArray keyword;
        QString text;
    };

    static QList<Kind> kindsOf(const ServiceDifference &service)
    {
        if (service.count[1] == 0)
            return {{"onlyInA", tr("only in A")}};
        if (service.count[0] == 0)
            return {{"onlyInB", tr("only in B")}};
        QList<Kind> kinds;
        if (service.count[0] != service.count[1])
            kinds.append({"count", tr("count")});
        if (service.versionsDiffer)
            kinds.append({"versions", tr("versions")});
        if (service.fields.size() > (service.versionsDiffer ? 1 : 0))
            kinds.append({"fields", tr("fields")});
        if (!service.instances.isEmpty())
            kinds.append({"instances", tr("instances")});
        return kinds;
    }

    static QString absent() { return tr("(absent)"); }

    /// A long value begins shortly before `from`, where it starts to differ.
    static QString valueText(const QByteArray &json, qsizetype from = 0)
    {
        constexpr qsizetype context = 20, maxSize = 200;
        if (json.isNull())
            return absent();
        if (from < maxSize / 2 || json.size() <= maxSize)
            return plainText(QString::fromUtf8(json.left(4 * maxSize)), maxSize);
        return u'…' + plainText(QString::fromUtf8(json.mid(from - context, 4 * maxSize)), maxSize);
    }

    /// The number tells values apart that differ only in a secret.
    static QByteArray masked(const QString &field, const QByteArray &json, qsizetype number)
    {
        const QByteArray shown = maskValue(json, field);
        return shown == json ? json : shown + " #" + QByteArray::number(number);
    }

    static qsizetype commonSize(const QByteArray &a, const QByteArray &b)
    {
        return std::mismatch(a.begin(), a.end(), b.begin(), b.end()).first - a.begin();
    }

    /// The first values with their counts. `textOf` is only called for those.
    template <typename TextOf>
    static QString counted(const QList<int> &counts, TextOf textOf)
    {
        constexpr qsizetype maxShown = 6;
        QStringList parts;
        int more = 0;
        for (qsizetype i = 0; i < counts.size(); ++i) {
            if (counts[i] > 0 && parts.size() < maxShown)
                parts += tr("%1 (%2)").arg(textOf(i), QString::number(counts[i]));
            else
                more += counts[i] > 0;
        }
        if (more > 0)
            parts += tr("%1 more").arg(more);
        return parts.join(u", "_s);
    }

    static QString valuesText(const FieldDifference &field, size_t side)
    {
        QList<FieldDifference::Value> values = field.values;
        for (qsizetype i = 0; i < values.size(); ++i)
            values[i].json = masked(field.name, values[i].json, i + 1);
        const qsizetype from = commonSize(values.first().json, values.value(1).json);
        QList<int> counts;
        for (const FieldDifference::Value &each : field.values)
            counts += each.instances[side];
        return counted(counts, [&](qsizetype i) {
            return valueText(values[i].json, std::min(from, values[i].json.size()));
        });
    }

    static QByteArray array(const QByteArrayList &elements)
    {
        return '[' + elements.join(',') + ']';
    }

    static QByteArray array(const QStringList &texts)
    {
        QByteArrayList elements;
        for (const QString &text : texts)
            elements += Json::quoted(text);
        return array(elements);
    }

    static QByteArray orNull(const QByteArray &json) { return json.isNull() ? "null"_ba : json; }

    static QByteArray json(const FieldDifference &field)
    {
        QByteArrayList values;
        for (const FieldDifference::Value &each : field.values) {
            values += Json::object({{u"value"_s, orNull(each.json)},
                                    {u"a"_s, QByteArray::number(each.instances[0])},
                                    {u"b"_s, QByteArray::number(each.instances[1])}});
        }
        return Json::object({{u"field"_s, Json::quoted(field.name)}, {u"values"_s, array(values)}});
    }

    static QByteArray json(const InstanceDifference &difference)
    {
        const auto identity = [](const InstancePtr &instance) {
            if (!instance)
                return "null"_ba;
            return Json::object(
                {{u"url"_s, Json::quoted(instance->url)}, {u"key"_s, Json::quoted(instance->key)}});
        };
        QByteArrayList fields;
        for (const FieldChange &each : difference.fields) {
            fields += Json::object({{u"field"_s, Json::quoted(each.name)},
                                    {u"a"_s, orNull(each.before)},
                                    {u"b"_s, orNull(each.after)}});
        }
        return Json::object({{u"a"_s, identity(difference.instance[0])},
                             {u"b"_s, identity(difference.instance[1])},
                             {u"fields"_s, array(fields)}});
    }
};

} // namespace

QString sideLetter(size_t side)
{
    return side == 0 ? u"A"_s : u"B"_s;
}

QString summaryText(const Comparison &comparison)
{
    const int equal = comparison.equalServices, different = int(comparison.services.size());
    if (!comparison.isComplete()) {
        return ComparisonText::tr("The comparison is incomplete. Services that differ in what "
                                  "could be read: %1 of %2.")
            .arg(different)
            .arg(different + equal);
    }
    if (different > 0)
        return ComparisonText::tr("Services that differ: %1 of %2.")
            .arg(different)
            .arg(different + equal);
    return equal == 0 ? ComparisonText::tr("No differences: both sides are empty.")
                      : ComparisonText::tr("No differences. Services compared: %1.").arg(equal);
}

QString headlineText(const Comparison &comparison)
{
    const int different = int(comparison.services.size());
    const int all = different + comparison.equalServices;
    if (!comparison.isComplete())
        return ComparisonText::tr("The comparison is incomplete.");
    if (all == 0)
        return ComparisonText::tr("Both sides are empty.");
    if (all == 1)
        return different == 0 ? ComparisonText::tr("The only service is the same on both sides.")
                              : ComparisonText::tr("The only service differs.");
    return different == 0
               ? ComparisonText::tr("All %L1 services are the same on both sides.").arg(all)
           : different == 1
               ? ComparisonText::tr("1 of %L1 services differs.").arg(all)
               : ComparisonText::tr("%L1 of %L2 services differ.").arg(different).arg(all);
}

QString addressRuleText(const Comparison &comparison)
{
    if (comparison.sharesAddresses)
        return ComparisonText::tr(
            "Addresses are included, because the sides share most of them. IDs are ignored.");
    return comparison.includesAddresses ? ComparisonText::tr("Addresses and IDs are included.")
                                        : ComparisonText::tr("Addresses and IDs are ignored.");
}

QStringList gapTexts(const Comparison &comparison)
{
    QStringList texts;
    for (const size_t side : {0U, 1U}) {
        for (const QString &gap : comparison.gaps[side])
            texts += ComparisonText::tr("%1: %2").arg(sideLetter(side), gap);
    }
    return texts;
}

QString kindsText(const ServiceDifference &service)
{
    QStringList texts;
    for (const auto kinds = ComparisonText::kindsOf(service); const auto &kind : kinds)
        texts += kind.text;
    return texts.join(u", "_s);
}

QString versionsText(const QMap<QString, int> &versions)
{
    const QStringList names = versions.keys();
    return ComparisonText::counted(versions.values(),
                                   [&names](qsizetype i) { return plainLine(names[i]); });
}

QList<DifferenceLine> linesOf(const ServiceDifference &service)
{
    using Text = ComparisonText;
    QList<DifferenceLine> lines;
    if (service.count[0] != service.count[1]) {
        lines.append({ComparisonText::tr("(instances)"),
                      {QString::number(service.count[0]), QString::number(service.count[1])}});
    }
    for (const FieldDifference &field : service.fields) {
        lines.append(
            {plainLine(field.name), {Text::valuesText(field, 0), Text::valuesText(field, 1)}});
    }
    for (const auto &[instance, fields] : service.instances) {
        const QString address = addressText(*instance[instance[0] ? 0 : 1]);
        if (!instance[0] || !instance[1]) {
            const auto presence = [](const InstancePtr &each) {
                return each ? ComparisonText::tr("registered") : Text::absent();
            };
            lines.append({address, {presence(instance[0]), presence(instance[1])}});
        }
        for (FieldChange change : fields) {
            change.before = Text::masked(change.name, change.before, 1);
            change.after = Text::masked(change.name, change.after, 2);
            const qsizetype from = Text::commonSize(change.before, change.after);
            lines.append(
                {ComparisonText::tr("%1: %2").arg(address, plainLine(change.name)),
                 {Text::valueText(change.before, from), Text::valueText(change.after, from)}});
        }
    }
    return lines;
}

QByteArray jsonOf(const ServiceDifference &service)
{
    const auto sideOf = [&service](size_t side) {
        Json::Fields versions;
        for (auto each = service.versions[side].cbegin(); each != service.versions[side].cend();
             ++each)
            versions.append({each.key(), QByteArray::number(*each)});
        return Json::object({{u"instances"_s, QByteArray::number(service.count[side])},
                             {u"versions"_s, Json::object(versions)}});
    };
    QByteArrayList kinds, fields, instances;
    for (const auto all = ComparisonText::kindsOf(service); const auto &kind : all)
        kinds += '"' + kind.keyword + '"';
    for (const FieldDifference &each : service.fields)
        fields += ComparisonText::json(each);
    for (const InstanceDifference &each : service.instances)
        instances += ComparisonText::json(each);
    Json::Fields place{{u"layout"_s, Json::quoted(service.id.registry.layout())}};
    if (const QString root = service.id.registry.root(); !root.isEmpty())
        place.append({u"root"_s, Json::quoted(root)});
    return Json::object(place
                        + Json::Fields{{u"namespace"_s, Json::quoted(service.id.nameSpace)},
                                       {u"name"_s, Json::quoted(service.id.name)},
                                       {u"differences"_s, ComparisonText::array(kinds)},
                                       {u"a"_s, sideOf(0)},
                                       {u"b"_s, sideOf(1)},
                                       {u"fields"_s, ComparisonText::array(fields)},
                                       {u"instances"_s, ComparisonText::array(instances)}});
}

QByteArray jsonOf(const Comparison &comparison)
{
    const auto sideOf = [&comparison](size_t side) {
        return Json::object({{u"title"_s, Json::quoted(comparison.titles[side])},
                             {u"gaps"_s, ComparisonText::array(comparison.gaps[side])}});
    };
    const auto boolean = [](bool value) { return value ? "true"_ba : "false"_ba; };
    QByteArrayList services;
    for (const ServiceDifference &each : comparison.services)
        services += jsonOf(each);
    const QByteArray json =
        Json::object({{u"a"_s, sideOf(0)},
                      {u"b"_s, sideOf(1)},
                      {u"complete"_s, boolean(comparison.isComplete())},
                      {u"includesAddresses"_s, boolean(comparison.comparesAddresses())},
                      {u"notes"_s, ComparisonText::array(comparison.notes)},
                      {u"equalServices"_s, QByteArray::number(comparison.equalServices)},
                      {u"services"_s, ComparisonText::array(services)}});
    return plainJson(Json::indented(json)) + '\n';
}

QString markdownOf(const Comparison &comparison)
{
    const auto row = [](QStringList cells) {
        std::ranges::transform(cells, cells.begin(), &markdownText);
        return QString(u"| "_s + cells.join(u" | "_s) + u" |\n"_s);
    };
    QString text;
    for (const size_t side : {0U, 1U})
        text += u"- %1: %2\n"_s.arg(sideLetter(side), markdownText(comparison.titles[side]));
    text += u"\n%1 %2\n"_s.arg(summaryText(comparison), addressRuleText(comparison));
    for (const auto remarks = gapTexts(comparison) + comparison.notes;
         const QString &each : remarks)
        text += u"\n%1\n"_s.arg(markdownText(each));
    if (comparison.services.isEmpty())
        return text;
    text += u'\n'
            + row({ComparisonText::tr("Service"), ComparisonText::tr("Difference"), sideLetter(0),
                   sideLetter(1)})
            + u"|---|---|---|---|\n"_s;
    for (const ServiceDifference &service : comparison.services) {
        for (const auto lines = linesOf(service); const DifferenceLine &line : lines)
            text += row({servicePath(service.id), line.subject, line.values[0], line.values[1]});
    }
    return text;
}

} // namespace EtcdRegistry
