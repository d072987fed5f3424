// SPDX-License-Identifier: MIT
#include "model/rows/fieldtext.h"

#include "base/jsonpath.h"
#include "layout/semantics.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr int maxFieldDepth = 16; // each level reads its text again

/// A fact that instances have without a document; null: there is none of that name.
QString factText(const Row &row, const QString &name)
{
    const PackedInstance &instance = *row.instance;
    const auto is = [&name](QStringView fact) {
        return name.size() == fact.size() && name.compare(fact, Qt::CaseInsensitive) == 0;
    };
    if (is(u"state"))
        return stateWord(row.state);
    if (is(u"store"))
        return instance.api == Api::V2 ? u"v2"_s : u"v3"_s;
    if (is(u"service"))
        return instance.service;
    if (is(u"namespace"))
        return instance.nameSpace;
    if (is(u"key"))
        return instance.key();
    if (is(u"host"))
        return instance.host();
    if (is(u"port"))
        return instance.port();
    if (is(u"url"))
        return instance.url();
    return {};
}

/// The same for the facts that a document's field of that name hides.
QString fallbackText(const Row &row, const QString &name)
{
    if (name.compare("held"_L1, Qt::CaseInsensitive) == 0)
        return row.ours ? u"yes"_s : u"no"_s;
    return name.compare("layout"_L1, Qt::CaseInsensitive) == 0 ? row.instance->registry.layout()
                                                               : QString();
}

QByteArrayView rawField(QByteArrayView fields, const QString &path)
{
    const QByteArrayView value = Json::valueAt(fields, path);
    return value.isNull() ? Json::valueAt(fields, path, Qt::CaseInsensitive) : value;
}

QString rawFieldText(QByteArrayView value)
{
    const bool nested = value.startsWith('{') || value.startsWith('[');
    return value.isNull()    ? QString()
           : value == "null" ? u""_s
           : nested          ? QString::fromUtf8(Json::compact(value))
                             : Json::text(value);
}

void appendFieldValues(QStringList &texts, QByteArrayView value, bool withJson, int depth = 0)
{
    const bool isList = value.startsWith('[') && depth < maxFieldDepth;
    if (!isList || withJson)
        texts += rawFieldText(value);
    if (isList) {
        Json::forEachElement(value, [&](QByteArrayView element) {
            appendFieldValues(texts, element, withJson, depth + 1);
        });
    }
}

void visitPaths(QByteArrayView value, const QString &prefix, bool isInList, int depth,
                const PathVisitor &visit)
{
    if (depth >= maxFieldDepth)
        return;
    if (value.startsWith('[')) {
        Json::forEachElement(value, [&](QByteArrayView element) {
            visitPaths(element, prefix, true, depth + 1, visit);
        });
    } else if (value.startsWith('{')) {
        std::ignore = Json::forEachField(value, [&](QByteArrayView name, QByteArrayView inner) {
            const QString path = prefix + Json::text(name);
            visit(path, inner, isInList);
            if (inner.startsWith('{') || inner.startsWith('['))
                visitPaths(inner, path + u'.', isInList, depth + 1, visit);
        });
    }
}

} // namespace

QStringList builtInFields()
{
    return {u"state"_s, u"store"_s, u"service"_s, u"namespace"_s, u"key"_s,
            u"host"_s,  u"port"_s,  u"url"_s,     u"held"_s,      u"layout"_s};
}

QString documentText(const PackedInstance &instance, const QString &field)
{
    return rawFieldText(rawField(fieldsOf(instance), field));
}

QString fieldText(const Row &row, const QString &field)
{
    if (QString fact = factText(row, field); !fact.isNull())
        return fact;
    const QString text = documentText(*row.instance, field);
    return text.isNull() ? fallbackText(row, field) : text;
}

QString columnText(const Row &row, const QString &field)
{
    // The state has a fixed column, so this one is for documents that have such a field.
    return field == "state"_L1 ? documentText(*row.instance, field) : fieldText(row, field);
}

QByteArray undrainedFields(const PackedInstance &instance)
{
    if (instance.undrainedDocumentView().isEmpty())
        return fieldsOf(instance);
    Instance undrained = instance;
    undrained.document = undrained.undrainedDocument;
    return fieldsOf(undrained);
}

void forEachPath(QByteArrayView fields, const PathVisitor &visit)
{
    if (const QByteArrayView object = fields.trimmed(); object.startsWith('{'))
        visitPaths(object, {}, false, 0, visit);
}

QMap<QString, QList<QByteArrayView>> fieldsNamed(QByteArrayView fields, const QString &name)
{
    QMap<QString, QList<QByteArrayView>> whole, outsideLists, insideLists;
    const QString suffix = u'.' + name;
    forEachPath(fields, [&](const QString &path, QByteArrayView value, bool isInList) {
        if (path.compare(name, Qt::CaseInsensitive) == 0)
            whole[path.toLower()] += value;
        else if (path.endsWith(suffix, Qt::CaseInsensitive))
            (isInList ? insideLists : outsideLists)[path.toLower()] += value;
    });
    return !whole.isEmpty() ? whole : !outsideLists.isEmpty() ? outsideLists : insideLists;
}

std::optional<QStringList> fieldValues(const Row &row, const QString &field, const Needle &lastName,
                                       bool withJson)
{
    if (const QString fact = factText(row, field); !fact.isNull())
        return QStringList(fact);
    QStringList texts;
    const QByteArray fields = undrainedFields(*row.instance);
    if (const QByteArrayView value = rawField(fields, field); !value.isNull()) {
        appendFieldValues(texts, value, withJson);
        return texts;
    }
    if (const QString fact = fallbackText(row, field); !fact.isNull())
        return QStringList(fact);
    if (!lastName.isIn(QByteArrayView(fields)))
        return std::nullopt;
    const auto named = fieldsNamed(fields, field);
    if (named.size() != 1)
        return std::nullopt;
    for (const QByteArrayView value : named.first())
        appendFieldValues(texts, value, withJson);
    return texts;
}

} // namespace EtcdRegistry
