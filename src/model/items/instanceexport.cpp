// SPDX-License-Identifier: MIT
#include "model/items/instanceexport.h"

#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "layout/semantics.h"
#include "model/base/savefile.h"
#include "model/rows/fieldtext.h"
#include "model/rows/instancecolumn.h"
#include "model/rows/registrytitles.h"
#include "model/rows/scope.h"

#include <QFileInfo>
#include <QRegularExpression>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

constexpr char unknown[] = "null";

/// What the table shows of a document's field, as its owner wrote it: a number stays a number.
QByteArray valueOf(const Row &row, const QString &field)
{
    const QString text = columnText(row, field);
    if (text.isNull())
        return unknown;
    const QByteArray fields = fieldsOf(*row.instance);
    for (const auto sensitivity : {Qt::CaseSensitive, Qt::CaseInsensitive}) {
        const QByteArrayView value = Json::valueAt(fields, field, sensitivity);
        if (!value.isEmpty() && Json::text(Json::compact(value)) == text)
            return Json::compact(value);
    }
    return Json::quoted(text);
}

bool needsRegistry(const InstanceTable &table)
{
    return std::ranges::count(table.columns, InstanceColumn::Service) > 0
           && std::ranges::any_of(table.rows,
                                  [](const Row &row) { return !isNative(row.instance->registry); });
}

/// The cells of a row: names, which are the same for all rows, and values.
Json::Fields cellsOf(const Row &row, const InstanceTable &table, bool withRegistry)
{
    Json::Fields cells;
    for (const int column : table.columns) {
        if (column < InstanceColumn::count()) {
            cells += InstanceColumn::specOf(column).exported(row, {table.now});
        } else {
            const QString &field = table.fields.at(column - InstanceColumn::count());
            cells.append({field, valueOf(row, field)});
        }
    }
    if (withRegistry) { // last, and under unused names, so that the other columns stay as they are
        const auto add = [&](QString name, const QString &value) {
            while (table.fields.contains(name))
                name += u'_';
            cells.append({name, Json::quoted(value)});
        };
        add(u"layout"_s, row.instance->registry.layout());
        add(u"root"_s, row.instance->registry.root());
    }
    return cells;
}

QByteArray jsonOf(const InstanceTable &table, bool withRegistry)
{
    QByteArray text;
    for (const Row &row : table.rows) {
        Json::Fields fields;
        for (const Json::Field &each : cellsOf(row, table, withRegistry)) {
            Json::Field cell = each;
            if (row.isShared && gainsMask({}, Json::text(cell.value).toUtf8(), cell.name))
                cell.value = unknown;
            const auto hasItsName = [&](const Json::Field &other) {
                return other.name == cell.name;
            };
            while (std::ranges::any_of(fields, hasItsName)) // an object has each name once
                cell.name.prepend("document."_L1);
            fields.append(cell);
        }
        text += (text.isEmpty() ? "\n" : ",\n") + plainJson(Json::object(fields));
    }
    return '[' + text + "\n]\n";
}

} // namespace

QByteArray instancesAs(const QString &suffix, const InstanceTable &table)
{
    const bool withRegistry = needsRegistry(table);
    if (suffix.compare("json"_L1, Qt::CaseInsensitive) == 0)
        return jsonOf(table, withRegistry);
    const auto line = suffix.compare("tsv"_L1, Qt::CaseInsensitive) == 0 ? &tsvLine : &csvLine;
    QStringList titles;
    Row none;
    none.instance = PackedInstancePtr(Instance());
    for (const Json::Field &cell : cellsOf(none, table, withRegistry))
        titles.append(cell.name);
    QByteArray text = line(titles).toUtf8();
    for (const Row &row : table.rows) {
        QStringList values;
        for (const Json::Field &cell : cellsOf(row, table, withRegistry))
            values.append(cell.value == unknown ? QString()
                                                : maskField(cell.name, Json::text(cell.value)));
        text += line(values).toUtf8();
    }
    return text;
}

QString exportInstances(const QString &path, const InstanceTable &table)
{
    return saveFile(path, instancesAs(QFileInfo(path).suffix(), table));
}

QString exportName(const Scope &scope)
{
    static const QRegularExpression unsafe(u"[^\\w.-]+"_s,
                                           QRegularExpression::UseUnicodePropertiesOption);
    constexpr qsizetype longest = 60; // file systems take 255 bytes
    QStringList parts{u"instances"_s, scope.nameSpace.value_or(QString()), scope.service};
    parts.removeAll(QString());
    return parts.join(u'-').replace(unsafe, u"-"_s).left(longest);
}

} // namespace EtcdRegistry
