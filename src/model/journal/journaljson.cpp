// SPDX-License-Identifier: MIT
#include "model/journal/journalentry.h"

#include "base/json.h"
#include "base/perthread.h"
#include "base/secrets.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using Kind = JournalEntry::Kind;
using What = JournalEntry::What;

namespace {

// The words for enumerators in files, in the order of the enumerations. Never change one: there are
// files that have it.
constexpr std::array kindWords{"joined", "changed",  "left", "expired", "gone",
                               "late",   "flapping", "ours", "node",    "watch"};
constexpr std::array whatWords{"",
                               "not joined",
                               "beat paused",
                               "beat resumed",
                               "beat failed",
                               "beats again",
                               "lost",
                               "rejoined",
                               "beat overdue",
                               "key taken",
                               "lease revoked",
                               "let go",
                               "not left",
                               "left again",
                               "directory gone",
                               "two owners",
                               "no answer",
                               "answers",
                               "leads",
                               "connected",
                               "moved",
                               "resynchronised",
                               "repaired",
                               "cut off",
                               "recovered",
                               "paced",
                               "streaming",
                               "held back",
                               "no leader",
                               "led",
                               "replaced",
                               "not written",
                               "left here",
                               "put back",
                               "edit overwritten",
                               "drain ended",
                               "dismissed",
                               "made optional",
                               "minimum set",
                               "answer undone",
                               "permanent accepted",
                               "check failed",
                               "command failed",
                               "leader lost",
                               "leader found",
                               "sign of life lost",
                               "sign of life found"};
constexpr std::array errorWords{
    "invalid argument", "not found",     "conflict",          "taken",
    "login required",   "login refused", "permission denied", "unreachable",
    "timeout",          "unavailable",   "no leader",         "tls",
    "out of space",     "too large",     "not served",        "other cluster",
    "unidentified",     "protocol",      "read-only"};
static_assert(kindWords.size() == JournalEntry::kindCount);
static_assert(whatWords.size() == size_t(What::SignOfLifeFound) + 1);
static_assert(errorWords.size() == size_t(Error::Code::ReadOnly) + 1);

template <typename Enum, size_t size>
std::optional<Enum> read(const QJsonValue &word, const std::array<const char *, size> &words)
{
    const auto found = std::ranges::find_if(words, [text = word.toString()](const char *each) {
        return text == QLatin1StringView(each);
    });
    return found == words.end() ? std::nullopt : std::optional(Enum(found - words.begin()));
}

/// Writes a JSON object field by field. (QJsonDocument takes ten times as long, and thousands of
/// objects are written per second.)
class Writer
{
public:
    void text(const char *name, const QString &value)
    {
        begin(name);
        m_line += quoted(value);
    }
    void text(const char *name, const char *value)
    {
        begin(name);
        m_line += '"';
        m_line += value;
        m_line += '"';
    }
    void number(const char *name, qint64 value)
    {
        begin(name);
        m_line += QByteArray::number(value);
    }
    void raw(const char *name, const QByteArray &value)
    {
        begin(name);
        m_line += value;
    }
    QByteArray end() { return std::move(m_line += '}'); }

private:
    void begin(const char *name)
    {
        m_line += m_line.size() > 1 ? ",\"" : "\"";
        m_line += name;
        m_line += "\":";
    }

    static QByteArray quoted(const QString &text)
    {
        const QByteArray plain = text.toUtf8();
        const bool escapes = std::any_of(plain.begin(), plain.end(), [](char c) {
            return uchar(c) < ' ' || c == '"' || c == '\\';
        });
        return escapes ? Json::quoted(text) : '"' + plain + '"';
    }

    QByteArray m_line{"{"};
};

QByteArray toJson(const Error &error)
{
    Writer writer;
    writer.text("code", errorWords[size_t(error.code)]);
    if (error.httpStatus)
        writer.number("httpStatus", error.httpStatus);
    if (error.etcdCode)
        writer.number("etcdCode", error.etcdCode);
    writer.text("endpoint", error.endpoint);
    writer.text("detail", error.detail);
    return writer.end();
}

Error errorOf(const QJsonObject &object)
{
    return {.code =
                read<Error::Code>(object["code"_L1], errorWords).value_or(Error::Code::Protocol),
            .httpStatus = object["httpStatus"_L1].toInt(),
            .etcdCode = object["etcdCode"_L1].toInt(),
            .endpoint = object["endpoint"_L1].toString(),
            .detail = object["detail"_L1].toString()};
}

QByteArray toJson(const QList<FieldChange> &changes)
{
    QByteArray list("[");
    for (const FieldChange &change : changes) {
        Writer writer;
        if (!change.name.isNull())
            writer.text("field", change.name);
        if (!change.before.isNull())
            writer.text("before", QString::fromUtf8(change.before));
        if (!change.after.isNull())
            writer.text("after", QString::fromUtf8(change.after));
        list += (list.size() > 1 ? "," : "") + writer.end();
    }
    return list + ']';
}

QList<FieldChange> fieldChangesOf(const QJsonArray &fields)
{
    const auto bytes = [](const QJsonValue &value) {
        if (!value.isString())
            return QByteArray();
        const QString text = value.toString();
        return text.isEmpty() ? QByteArray("") : text.toUtf8();
    };
    QList<FieldChange> changes;
    for (const QJsonValue &value : fields) {
        const QJsonValue name = value["field"_L1];
        changes.append({name.isString() ? u""_s + name.toString() : QString(),
                        bytes(value["before"_L1]), bytes(value["after"_L1])});
    }
    return changes;
}

Difference differenceOf(const QJsonObject &entry)
{
    const QList<FieldChange> stored = fieldChangesOf(entry["difference"_L1].toArray());
    Difference difference{stored, entry["more"_L1].toInt(),
                          fieldChangesOf(entry["exact"_L1].toArray())};
    for (FieldChange &each : difference.fields) // 1.0.0 stored them unmasked
        each = {each.name, maskValue(each.before, each.name), maskValue(each.after, each.name)};
    if (difference.exact.isEmpty() && difference.fields != stored)
        difference.exact = stored;
    return difference;
}

/// QDateTime::toString(Qt::ISODateWithMs) for a time in UTC, in a quarter of the time.
QByteArray isoTime(const QDateTime &utc)
{
    struct Second
    {
        qint64 number = -1;
        QByteArray text;
    };
    static PerThread<Second> seconds;
    const qint64 ms = utc.toMSecsSinceEpoch();
    const QByteArray text = seconds.use([&](Second &last) {
        if (ms / 1000 != last.number)
            last = {ms / 1000, utc.toString("yyyy-MM-ddTHH:mm:ss"_L1).toLatin1()};
        return last.text;
    });
    return text + '.' + QByteArray::number(1000 + ms % 1000).sliced(1) + 'Z';
}

} // namespace

QByteArray JournalEntry::toJson(Form form) const
{
    Writer writer;
    writer.raw("time", '"' + isoTime(time) + '"');
    writer.text("kind", kindWords[size_t(kind)]);
    if (what != What::None)
        writer.text("what", whatWords[size_t(what)]);
    if (serviceId()) {
        writer.text("namespace", nameSpace);
        writer.text("service", service);
        writer.text("key", key);
    }
    if (!registry.isNull())
        writer.text("registry", registry.toString());
    writer.text("instance", form == Form::Masked ? maskSecrets(instance) : instance);
    if (ours)
        writer.raw("ours", "true");
    if (ownChange != OwnChange::None)
        writer.text("action", ownChangeWord(ownChange));
    if (duration)
        writer.number("duration", duration->count());
    if (count)
        writer.number("count", count);
    const bool hasSecrets = !difference.exact.isEmpty();
    if (kind == Kind::Changed)
        writer.raw("difference",
                   EtcdRegistry::toJson(hasSecrets && form == Form::Exact ? difference.exact
                                                                          : difference.fields));
    if (hasSecrets && form == Form::Stored)
        writer.raw("exact", EtcdRegistry::toJson(difference.exact));
    if (difference.more)
        writer.number("more", difference.more);
    if (error)
        writer.raw("error", EtcdRegistry::toJson(*error));
    return writer.end();
}

std::optional<JournalEntry> JournalEntry::fromJson(const QByteArray &line)
{
    const QJsonObject object = QJsonDocument::fromJson(line).object();
    const auto time = QDateTime::fromString(object["time"_L1].toString(), Qt::ISODateWithMs);
    const auto kind = read<Kind>(object["kind"_L1], kindWords);
    const auto what = read<What>(object["what"_L1], whatWords);
    if (!time.isValid() || !kind || !what)
        return std::nullopt;
    JournalEntry entry{.time = time,
                       .kind = *kind,
                       .what = *what,
                       .nameSpace = object["namespace"_L1].toString(),
                       .service = object["service"_L1].toString(),
                       .key = object["key"_L1].toString(),
                       .instance = object["instance"_L1].toString(),
                       .ours = object["ours"_L1].toBool(),
                       .count = object["count"_L1].toInt(),
                       .difference = differenceOf(object),
                       .registry = RegistryId::fromString(object["registry"_L1].toString()),
                       .ownChange = ownChangeFrom(object["action"_L1].toString())};
    if (const QJsonValue ms = object["duration"_L1]; ms.isDouble())
        entry.duration = std::chrono::milliseconds(ms.toInteger());
    if (const QJsonValue error = object["error"_L1]; error.isObject())
        entry.error = errorOf(error.toObject());
    return entry;
}

QString kindWord(JournalEntry::Kind kind)
{
    return QLatin1StringView(kindWords[size_t(kind)]);
}

} // namespace EtcdRegistry
