// SPDX-License-Identifier: MIT
#include "model/transfer/importtable.h"

#include "base/jsonedit.h"
#include "base/jsonpath.h"
#include "base/plaintext.h"

#include <QCoreApplication>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

struct ImportTableText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Transfer)
};

constexpr qsizetype maxTableColumns = 1000;

/// No value: a quote is not closed, or there are too many cells.
std::optional<QStringList> cellsInLine(const QString &line, QChar separator)
{
    QStringList cells{QString()};
    bool isQuoted = false;
    for (qsizetype i = 0; i < line.size() && cells.size() <= maxTableColumns; ++i) {
        const QChar c = line[i];
        if (isQuoted && QStringView(line).sliced(i).startsWith(u"\"\""))
            cells.last() += line[++i];
        else if (c == u'"' && (isQuoted || cells.last().isEmpty()))
            isQuoted = !isQuoted;
        else if (c == separator && !isQuoted)
            cells.append(QString());
        else
            cells.last() += c;
    }
    if (isQuoted || cells.size() > maxTableColumns)
        return {};
    for (QString &cell : cells) { // the export escapes formulas
        if (cell.startsWith(u'\'') && plainCell(cell.sliced(1)) == cell)
            cell.remove(0, 1);
    }
    return cells;
}

/// Sets a value at a dotted path, and creates the objects that lead to it.
Result<QByteArray> withNestedValue(const QByteArray &object, const QString &path,
                                   const QByteArray &value)
{
    constexpr qsizetype deepest = 8; // as in Json::flattened()
    const qsizetype dot = path.lastIndexOf(u'.');
    if (dot <= 0 || path.count(u'.') > deepest || !Json::valueAt(object, path.first(dot)).isNull())
        return Json::withValueAt(object, path, value);
    const Result<QByteArray> withParent = withNestedValue(object, path.first(dot), "{}"_ba);
    return withParent ? Json::withValueAt(*withParent, path, value) : withParent;
}

} // namespace

bool isInstanceTable(const std::function<bool(const char *)> &has)
{
    return has("seenForSeconds") || has("expiresInSeconds") || has("lastBeatSecondsAgo")
           || (has("service") && has("namespace") && (has("state") || has("store"))
               && !(has("name") && has("host")));
}

Result<ImportRecords> parseTable(QByteArrayView text)
{
    if (std::ranges::count(text.trimmed(), '\n') > maxImportRecords)
        return tooManyRecords();
    ImportRecords table;
    QStringList titles;
    QChar separator;
    for (qsizetype number = 1; !text.isEmpty(); ++number) {
        const qsizetype end = std::ranges::find(text, '\n') - text.begin();
        QString line = QString::fromUtf8(text.first(end));
        text = text.sliced(std::min(end + 1, text.size()));
        if (line.endsWith(u'\r'))
            line.chop(1);
        if (line.trimmed().isEmpty())
            continue;
        if (titles.isEmpty()) // spreadsheets in some languages save CSV with semicolons
            separator = line.contains(u'\t') ? u'\t' : line.contains(u',') ? u',' : u';';
        const std::optional<QStringList> cells = cellsInLine(line, separator);
        if (titles.isEmpty()) {
            titles = cells.value_or(QStringList());
            if (isInstanceTable([&](auto name) { return titles.contains(QLatin1String(name)); }))
                continue;
            return errorInLine(number, ImportTableText::tr(
                                           "this table is not an export of the instance table: its "
                                           "first line does not have the columns state, namespace "
                                           "and service."));
        }
        if (!cells || cells->size() != titles.size()) {
            return errorInLine(number,
                               ImportTableText::tr("expected %1 cells, with all quotes closed.")
                                   .arg(titles.size()));
        }
        Json::Fields fields;
        for (qsizetype i = 0; i < titles.size(); ++i) {
            const bool isRepeated = titles.indexOf(titles[i]) < i; // named as the JSON export does
            if (!cells->at(i).isEmpty())
                fields.append({isRepeated ? QString("document."_L1 + titles[i]) : titles[i],
                               Json::quoted(cells->at(i))});
        }
        table.records.append(
            {.line = number, .form = ImportRecord::Form::Row, .document = Json::object(fields)});
    }
    return table;
}

Result<TableRow> readTableRow(const QByteArray &row)
{
    static const QStringList facts{
        u"state"_s, u"namespace"_s, u"service"_s, u"hostname"_s,          u"port"_s,
        u"url"_s,   u"store"_s,     u"layout"_s,  u"seenForSeconds"_s,    u"expiresInSeconds"_s,
        u"key"_s,   u"host"_s,      u"held"_s,    u"lastBeatSecondsAgo"_s};
    const auto cell = [&row](QStringView name) {
        const QByteArrayView value = Json::valueAt(row, name);
        return value.isEmpty() || value == "null" ? QString() : Json::text(value);
    };
    const QString state = cell(u"state");
    if (state == "down"_L1 || state == "broken"_L1 || state == "drained"_L1)
        return TableRow{.isInTraffic = false};

    const QString address = cell(u"url");
    const bool hasScheme = address.contains("://"_L1);
    const QUrl url(hasScheme ? address : QString("//"_L1 + address));
    Service service;
    service.name = cell(u"service");
    service.nameSpace = cell(u"namespace");
    service.layout = cell(u"layout");
    service.hostname = url.host().isEmpty() ? cell(u"hostname") : url.host();
    service.port = url.port(cell(u"port").toInt());
    service.protocol = url.scheme() == "http"_L1 ? QString() : url.scheme();
    if (service.name.isEmpty() || service.hostname.isEmpty()) {
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = ImportTableText::tr(
                         "this row has no service name or no address. Show the columns Service "
                         "and Address before you export the table, or use the command export.")};
    }
    service.document = "{}";
    const Json::Fields cells = Json::fields(row).value();
    for (const Json::Field &each : cells) {
        if (facts.contains(each.name) || each.value == "null")
            continue;
        const QString path = each.name.startsWith("document."_L1) ? each.name.sliced(9) : each.name;
        const Result<QByteArray> document = withNestedValue(service.document, path, each.value);
        if (!document)
            return document.error();
        service.document = *document;
    }
    return TableRow{.service = service, .url = hasScheme ? address : QString()};
}

} // namespace EtcdRegistry
