// SPDX-License-Identifier: MIT
#include "layout/documentfields.h"

#include "base/jsonpath.h"
#include "layout/fieldtype.h"
#include "layout/layouts.h"
#include "layout/semantics.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

/// The declared object that a dotted name is inside of; null: none.
const LayoutDescription::Field *enclosingObject(const QString &name, const LayoutDescription *about)
{
    if (!about || !about->isBuiltIn || name.endsWith(u'.'))
        return nullptr;
    const auto found =
        std::ranges::find_if(about->fields, [&](const LayoutDescription::Field &field) {
            return (field.type == LayoutDescription::Type::Object
                    || field.type == LayoutDescription::Type::Texts)
                   && name.startsWith(field.dottedPath() + u'.', about->sensitivity());
        });
    return found == about->fields.end() ? nullptr : &*found;
}

void replaceField(Json::Fields &fields, const Json::Field &field)
{
    fields.removeIf([&](const Json::Field &old) { return old.name == field.name; });
    fields.append(field);
}

/// Sets the field in the object at `path`, and takes what is missing on the way from `defaults`. A
/// value of the wrong type stays, for encode() to refuse.
QByteArray withNestedField(QByteArray json, QByteArrayView defaults, const QByteArrayList &path,
                           const Json::Field &field, Qt::CaseSensitivity sensitivity)
{
    if (isNull(json))
        json = isNull(defaults) ? "{}"_ba : defaults.toByteArray();
    const QString step = Json::text(path.value(0));
    const auto descend = [&](const QByteArray &value) {
        return withNestedField(value, Json::valueAt(defaults, step), path.sliced(1), field,
                               sensitivity);
    };
    if (json.startsWith('[')) {
        QByteArrayList elements;
        Json::forEachElement(json, [&](QByteArrayView each) {
            elements += step == QString::number(elements.size()) ? descend(each.toByteArray())
                                                                 : each.toByteArray();
        });
        return '[' + elements.join(',') + ']';
    }
    const Result<Json::Fields> object = Json::fields(json);
    if (!object)
        return json;
    Json::Fields fields = *object;
    const auto next = std::find_if(fields.rbegin(), fields.rend(), [&](const Json::Field &each) {
        return each.name.compare(step, sensitivity) == 0;
    });
    if (path.isEmpty())
        replaceField(fields, field);
    else if (next == fields.rend())
        fields.append({step, descend({})});
    else
        next->value = descend(next->value);
    return Json::object(fields);
}

} // namespace

void setTypedField(Json::Fields &document, const Json::Field &field,
                   const ConnectionString &connection)
{
    const LayoutDescription *about = descriptionOf(connection);
    const LayoutDescription::Field *object = enclosingObject(field.name, about);
    if (!object || std::ranges::count(document, field.name, &Json::Field::name) > 0)
        return replaceField(document, field);
    const Json::Field inner{field.name.sliced(object->dottedPath().size() + 1), field.value};
    const Result<Json::Fields> nested = Json::fields(withNestedField(
        Json::object(document), about->written, object->path, inner, about->sensitivity()));
    if (nested)
        document = *nested;
    else // one more level would exceed the parser's limit
        replaceField(document, field);
}

bool isStringField(const QString &name, const ConnectionString &connection)
{
    const LayoutDescription *about = descriptionOf(connection);
    if (!about)
        return false;
    if (const LayoutDescription::Field *object = enclosingObject(name, about))
        return object->type == LayoutDescription::Type::Texts;
    return about->value == LayoutDescription::Value::Query
           || std::ranges::any_of(about->fields, [&](const LayoutDescription::Field &field) {
                  return field.type == LayoutDescription::Type::String
                         && field.dottedPath().compare(name, about->sensitivity()) == 0;
              });
}

QByteArray documentLike(const Instance &instance, const ConnectionString &connection)
{
    const Layout &layout = layoutOf(connection);
    const LayoutDescription *about = descriptionOf(connection);
    if (about && about->value == LayoutDescription::Value::Query)
        return fieldsOf(instance);
    QByteArray further = layout.furtherFields(instance);
    if (!about || !about->isBuiltIn || about->endpoints.field < 0 || instance.hostname.isEmpty())
        return further;
    const QString name = about->fields[about->endpoints.field].dottedPath();
    QStringList urls = endpointsOf(instance);
    if (urls.isEmpty() || !layout.writes(name))
        return further;
    urls.first() = "{url}"_L1 + instance.url.section(instance.host, 1);
    if (urls == QStringList{u"{url}"_s})
        return further;
    QByteArrayList elements;
    for (QString &url : urls)
        elements += Json::quoted(url.replace("://"_L1 + instance.hostname + u':', "://{host}:"_L1));
    return Json::object(Json::fields(further).value()
                        << Json::Field{name, '[' + elements.join(',') + ']'});
}

} // namespace EtcdRegistry
