// SPDX-License-Identifier: MIT
#include "model/session/expectationsfile.h"
#include "model/rows/servicestate.h"

#include "base/jsonpath.h"
#include "base/jsonreader.h"
#include "base/plaintext.h"
#include "base/userfile.h"
#include "layout/layouts.h"
#include "layout/titledlayout.h"
#include "model/rows/namefit.h"

#include <QDir>
#include <QFileInfo>

#include <set>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

class ExpectationsParser : JsonReader
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::ExpectationsFile)
public:
    ExpectationsParser(const QString &path, const QByteArray &source)
        : m_path(QDir::toNativeSeparators(path))
        , m_source(source)
    {}

    Result<ExpectedServices> parse()
    {
        m_text = m_source;
        blankExtensions(m_text);
        const QByteArrayView all = QByteArrayView(m_text).trimmed();
        if (const auto fault = Json::fault(m_text)) {
            fail(QByteArrayView(m_text).sliced(fault->offset),
                 tr("invalid JSON: %1").arg(fault->reason));
        } else {
            if (const QByteArrayView given = Json::valueAt(all, u"version");
                given.toInt() > ExpectationsFile::formatVersion)
                fail(given, tr("this version of the format needs a newer release of the program"));
            int version = 0;
            const auto services = [this](QByteArrayView value) {
                if (Json::compact(value) != "[]")
                    list([this](QByteArrayView each) { entry(each); })(value);
            };
            object(all, {{"$schema", [](QByteArrayView) {}},
                         {"version", number(version, 1, ExpectationsFile::formatVersion), Required},
                         {"services", services, Required},
                         {"optional", list([this](QByteArrayView each) { pattern(each); })}});
        }
        if (m_reason.isEmpty())
            return m_entries;
        return Error{.code = Error::Code::InvalidArgument,
                     .detail = u"%1: %2"_s.arg(positionText(Json::position(m_source, m_offset)),
                                               withFullStop(plainText(m_reason, 1000)))};
    }

private:
    QString positionText(Json::Position at) const
    {
        return u"%1:%2:%3"_s.arg(m_path, QString::number(at.line), QString::number(at.column));
    }

    /// Counts on from the previous entry, so that a long file is scanned once.
    Json::Position advanceTo(QByteArrayView json)
    {
        const qsizetype from = std::exchange(m_counted, json.data() - m_text.constData());
        const auto [line, column] =
            Json::position(QByteArrayView(m_source).sliced(from), m_counted - from);
        return m_position = {m_position.line + line - 1,
                             line > 1 ? column : m_position.column + column - 1};
    }

    Read anyText(std::optional<QString> &to)
    {
        return [this, &to](QByteArrayView value) {
            to = Json::text(value);
            if (!value.startsWith('"'))
                fail(value, tr("expected a string"));
        };
    }

    Read bounded(const Read &read)
    {
        return [this, read](QByteArrayView value) {
            if (value.size() > ExpectationsFile::maxTextBytes)
                return fail(value, tr("longer than %1 bytes").arg(ExpectationsFile::maxTextBytes));
            read(value);
        };
    }

    bool hasRoomFor(QByteArrayView json)
    {
        if (m_entries.size() >= ExpectationsFile::maxEntries)
            fail(json, tr("more than %1 services and patterns. Use a file for each namespace, or "
                          "a pattern for optional services")
                           .arg(ExpectationsFile::maxEntries));
        return m_reason.isEmpty();
    }

    void pattern(QByteArrayView json)
    {
        if (!hasRoomFor(json))
            return;
        m_entries += {
            .name = {}, .expectation = {.isOptional = true, .isFromFile = true}, .isPattern = true};
        bounded(text(m_entries.last().name))(json);
    }

    void entry(QByteArrayView json)
    {
        if (!hasRoomFor(json))
            return;
        ExpectedService entry{.expectation = {.isFromFile = true},
                              .position = positionText(advanceTo(json))};
        Expectation &expectation = entry.expectation;
        QByteArrayView layout = json;
        const auto optional = [&](QByteArrayView value) {
            expectation.isOptional = value == "true";
            if (value != "true" && value != "false")
                fail(value, tr("expected true or false"));
        };
        object(json, {{"name", bounded(text(entry.name)), Required},
                      {"min", number(expectation.minimum, 1, Expectation::maxMinimum)},
                      {"optional", optional},
                      {"layout", placed(bounded(text(entry.layout)), layout)},
                      {"namespace", bounded(anyText(entry.nameSpace))},
                      {"root", bounded(anyText(entry.root))}});
        if (expectation.isOptional && expectation.minimum > 0)
            fail(json, tr("an optional service has no minimum: remove min or optional"));
        if (!expectation.isOptional)
            expectation.minimum = std::max(expectation.minimum, 1);
        if (entry.nameSpace)
            entry.nameSpace = entry.nameSpace->split(u'/', Qt::SkipEmptyParts).join(u'/');
        if (!entry.layout.isEmpty()) {
            entry.layout = layoutNamed(entry.layout).value_or(entry.layout);
            if (const Result<void> known = checkLayout({.layout = entry.layout}); !known)
                fail(layout, known.error());
        }
        if (entry.root && !descriptionOf(ConnectionString{.layout = entry.layout}))
            fail(json, tr("root needs a layout other than native"));
        else if (entry.root)
            entry.root =
                layoutOf(RegistryId(Api::V3, entry.layout, *entry.root)).id(Api::V3).root();
        if (!m_seen.emplace(entry.name, entry.layout, entry.root, entry.nameSpace).second)
            fail(json, tr("%1 is listed twice").arg(entry.name));
        m_entries += entry;
    }

    const QString m_path;
    const QByteArray m_source;
    Json::Position m_position{1, 1};
    qsizetype m_counted = 0; ///< the offset of m_position
    std::set<std::tuple<QString, QString, std::optional<QString>, std::optional<QString>>> m_seen;
    ExpectedServices m_entries;
};

QDateTime lastChangeOf(const QFileInfo &file)
{
    return std::max(file.lastModified(), file.metadataChangeTime());
}

/// The layout that the entry names, by its field or its path; empty for any.
QString namedLayout(const ExpectedService &entry)
{
    return entry.layout.isEmpty() ? layoutInPath(entry.name).value_or(QString()) : entry.layout;
}

bool isOutside(const ExpectedService &entry, const QString &scope)
{
    if (entry.nameSpace)
        return !isBelow(*entry.nameSpace, scope);
    const ConnectionString inScope{.nameSpace = scope, .layout = namedLayout(entry)};
    return !inScope.layout.isEmpty()
           && (!checkLayout(inScope) || connectionForPath(entry.name, inScope).nameSpace.isEmpty());
}

QString skippedEntriesText(const QStringList &names, const QString &path)
{
    constexpr qsizetype maxNames = 10;
    if (names.isEmpty())
        return {};
    const QString list =
        names.mid(0, maxNames).join(u", ") + (names.size() > maxNames ? u", ..."_s : QString());
    return QCoreApplication::translate(
               "EtcdRegistry::ExpectationsFile",
               "Skipped %1 of the entries in %2, which are for another layout or namespace: %3. "
               "To check them, connect without one.")
        .arg(QString::number(names.size()), path, plainLine(list));
}

} // namespace

void ExpectationsFile::read()
{
    changedAt = lastChangeOf(QFileInfo(expandedPath(path)));
    const Result<QByteArray> text = readUserFile(path, FileKind::Expectations);
    const Result<ExpectedServices> parsed =
        text ? ExpectationsParser(path, *text).parse() : text.error();
    error = parsed ? QString() : parsed.error().detail;
    if (!parsed)
        return;
    entries = *parsed;
    const QString &scope = connection.nameSpace;
    const bool hasOneLayout =
        connection.layout != "all"_L1
        && (connection.layout != "native"_L1 || connection.isNativeOnly || !scope.isEmpty());
    QStringList skipped;
    entries.removeIf([&](const ExpectedService &each) {
        const bool hasOtherPath =
            each.layout.isEmpty()
            && layoutInPath(each.name).value_or(connection.layout) != connection.layout;
        const bool isSkipped =
            (hasOneLayout && (hasOtherPath || !each.fits(namedRegistry(connection))))
            || (!scope.isEmpty() && isOutside(each, scope));
        if (isSkipped)
            skipped += each.name;
        return isSkipped;
    });
    skippedNote = skippedEntriesText(skipped, path);
    for (ExpectedService &each : entries) {
        each.scope = scope;
        each.own = namedRegistry(connection);
    }
    std::ranges::stable_sort(entries, {}, [](const ExpectedService &each) {
        return std::tuple(each.isPattern, !each.nameSpace, -each.name.count(u'/'), !each.root,
                          each.layout.isEmpty());
    });
}

LayoutNeed ExpectationsFile::layoutNeed() const
{
    LayoutNeed need = LayoutNeed::Native;
    for (const ExpectedService &each : entries) {
        if (const QString layout = namedLayout(each);
            connection.layout == "all"_L1 && !each.expectation.isOptional && layout != "native"_L1)
            need = std::max(need, layout.isEmpty() ? LayoutNeed::Any : LayoutNeed::Others);
    }
    return need;
}

bool ExpectationsFile::isOutdated() const
{
    const QFileInfo file(expandedPath(path));
    return !path.isEmpty() && (file.isFile() || file.isDir() || !file.exists())
           && changedAt != lastChangeOf(file);
}

QByteArray ExpectationsFile::describe(QList<ServiceCounts> services,
                                      const QList<ServiceId> &dormant)
{
    for (const ServiceId &id : dormant)
        services += {.nameSpace = id.nameSpace,
                     .service = id.name,
                     .registry = id.registry,
                     .isFinished = true};
    // By name and layout, then by root and namespace. A minimum of 0 is an optional service.
    using Pair = std::pair<QString, QString>;
    std::map<Pair, std::map<Pair, int>> minimums;
    QSet<QString> rooted; // layouts with a root that is not the usual one
    for (const ServiceCounts &each : std::as_const(services)) {
        const bool isTextOnly = each.inTraffic == 0 && each.counts.total() > 0
                                && releasedStateOf(each) != ServiceState::Down;
        const int minimum = each.isFinished || isTextOnly || each.expectation.isOptional ? 0
                            : each.expectation.minimum > 0 ? each.expectation.minimum
                                                           : std::max(each.inTraffic, 1);
        if (!each.registry.root().isEmpty())
            rooted += each.registry.layout();
        for (const QStringList names = namesOf(each.id()); const QString &name : names) {
            if (!name.isEmpty())
                minimums[{name, each.registry.layout()}][{each.registry.root(), each.nameSpace}] +=
                    minimum;
        }
    }
    QByteArrayList lines;
    for (const auto &[service, places] : minimums) {
        for (const auto &[place, minimum] : places) {
            Json::Fields fields{{u"name"_s, Json::quoted(service.first)},
                                {u"layout"_s, Json::quoted(service.second)}};
            if (rooted.contains(service.second))
                fields.append({u"root"_s, Json::quoted(place.first)});

            fields.append({u"namespace"_s, Json::quoted(place.second)});
            fields += minimum == 0 ? Json::Field{u"optional"_s, "true"}
                                   : Json::Field{u"min"_s, QByteArray::number(minimum)};
            lines += "\n    " + plainJson(Json::object(fields));
        }
    }
    return "{\n  \"version\": " + QByteArray::number(formatVersion) + ",\n  \"services\": ["
           + lines.join(',') + "\n  ]\n}\n";
}

} // namespace EtcdRegistry
