// SPDX-License-Identifier: MIT
#include "model/transfer/importrecords.h"

#include "base/audience.h"
#include "base/duration.h"
#include "base/json.h"
#include "base/sentence.h"

#include <QCoreApplication>
#include <QHash>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry {
namespace {

class ImportParser
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Transfer)
public:
    explicit ImportParser(QByteArrayView text)
        : m_text(text)
    {}

    Result<ImportRecords> parse()
    {
        // Counted first, which is fast, so that too large a file is refused at once.
        qsizetype count = 0;
        forEachValue([&](QByteArrayView value) {
            count += countObjects(value);
            return count <= maxImportRecords;
        });
        if (count > maxImportRecords) {
            return Error{.code = Error::Code::InvalidArgument,
                         .detail = tr("The file exceeds the limit of %1 instances. Split it.")
                                       .arg(maxImportRecords)};
        }
        forEachValue([this](QByteArrayView value) {
            readValue(value);
            return !m_error;
        });
        if (m_error)
            return *m_error;
        m_result.records.removeIf([](const ImportRecord &each) { return each.line == 0; });
        return m_result;
    }

private:
    using Form = ImportRecord::Form;

    /// The fields of an object, as views of the text. The last of the same name counts.
    struct Object
    {
        explicit Object(QByteArrayView json)
            : isValid(json.startsWith('{')
                      && Json::forEachField(json, [this](auto name, auto value) {
                             fields.append({name.sliced(1).chopped(1), value});
                         }))
        {}

        QByteArrayView operator[](QByteArrayView name) const
        {
            const auto found = std::find_if(fields.rbegin(), fields.rend(),
                                            [&](auto &field) { return field.first == name; });
            return found == fields.rend() ? QByteArrayView() : found->second;
        }
        bool has(QByteArrayView name) const { return !(*this)[name].isEmpty(); }
        QString text(QByteArrayView name) const
        {
            return (*this)[name] == "null" ? QString() : Json::text((*this)[name]);
        }

        Json::Views fields;
        bool isValid;
    };

    /// Calls `visit` with each bracket outside strings and its offset, until it returns false.
    template <typename Visit>
    static void forEachBracket(QByteArrayView text, Visit visit)
    {
        const char *const begin = text.data(), *const end = begin + text.size();
        for (const char *at = begin; at < end; ++at) {
            if (*at == '"') {
                for (++at; at < end && *at != '"'; ++at)
                    at += *at == '\\' && at + 1 < end;
                if (at == end)
                    return;
            } else if ((*at == '{' || *at == '[' || *at == '}' || *at == ']')
                       && !visit(*at, at - begin)) {
                return;
            }
        }
    }

    /// Splits the text by its brackets. What is not an object or array extends to the end.
    template <typename Visit>
    void forEachValue(Visit visit) const
    {
        for (QByteArrayView rest = m_text.trimmed(); !rest.isEmpty();) {
            qsizetype size = rest.size(), depth = 0;
            if (rest.front() == '{' || rest.front() == '[') {
                forEachBracket(rest, [&](char bracket, qsizetype at) {
                    depth += bracket == '{' || bracket == '[' ? 1 : -1;
                    if (depth == 0)
                        size = at + 1;
                    return depth > 0;
                });
            }
            if (!visit(rest.first(size)))
                return;
            rest = rest.sliced(size).trimmed();
            if (rest.startsWith(',')) // lines that were cut out of an array
                rest = rest.sliced(1).trimmed();
        }
    }

    /// How many instances a value can have, up to a little more than the limit.
    static qsizetype countObjects(QByteArrayView value)
    {
        const QByteArrayView head = value.first(std::min<qsizetype>(value.size(), 64));
        const bool isDump = head.contains("\"header\"") || head.contains("\"action\"");
        if (value.startsWith('{') && !isDump)
            return 1;
        qsizetype count = 0, depth = 0;
        forEachBracket(value, [&](char bracket, qsizetype) {
            count += bracket == '{' && (isDump ? depth > 1 : depth == 1);
            depth += bracket == '{' || bracket == '[' ? 1 : -1;
            return count <= maxImportRecords;
        });
        return std::max<qsizetype>(count, 1);
    }

    /// Must be called in the order of the text, because it counts on from the last call.
    qsizetype lineOf(QByteArrayView part)
    {
        const char *from = m_text.data() + m_counted;
        if (part.data() > from) {
            m_line += std::count(from, part.data(), '\n');
            m_counted = part.data() - m_text.data();
        }
        return m_line;
    }

    void fail(QByteArrayView at, const QString &reason)
    {
        if (!m_error)
            m_error = errorInLine(lineOf(at), reason);
    }

    static QString expectation()
    {
        return forAudience(
            tr("import reads JSON as printed by export, or by etcdctl get -w json."),
            tr("the file must be a JSON export, or the output of etcdctl get -w json."));
    }

    void failAsInvalid(QByteArrayView value, const Json::Fault &fault)
    {
        const qsizetype start = lineOf(value);
        const auto [line, column] =
            Json::position(m_text, value.data() - m_text.data() + fault.offset);
        m_error = errorInLine(start, tr("invalid JSON: %1, at line %2, column %3; %4")
                                         .arg(fault.reason, QString::number(line),
                                              QString::number(column), expectation()));
    }

    void readValue(QByteArrayView value)
    {
        if (const auto fault = Json::fault(value))
            failAsInvalid(value, *fault);
        else if (value.startsWith('['))
            Json::forEachElement(value, [this](QByteArrayView each) { readObject(each); });
        else
            readObject(value);
    }

    void readObject(QByteArrayView json)
    {
        if (m_error)
            return;
        const Object object(json);
        if (!object.isValid)
            return fail(json, tr("this value has no service name or key: %1").arg(expectation()));
        const bool isNative = object.has("name") && (object.has("host") || object.has("hostname"));
        if (!isNative) {                                      // whose own fields may have any name
            if (object.has("event") && object.has("reasons")) // a state of watch --expect
                return;
            if (object.has("document") || (object.has("key") && object.fields.size() <= 2))
                return readExport(json, object);
            if (Object(object["header"]).has("revision"))
                return readDumpV3(object);
            if (object.has("action") && object["node"].startsWith('{'))
                return readDumpV2(object["node"]);
            if (object.has("registrations") || object.has("marks"))
                return fail(json, tr("this is a scenario. Run it with apply."));
        }
        m_result.records.append({.line = lineOf(json),
                                 .form = Form::Document,
                                 .mayBePermanent = true,
                                 .document = Json::compact(json)});
    }

    void readExport(QByteArrayView json, const Object &object)
    {
        // After the first six come those of list --layout all, lookup --count and watch.
        static const QByteArrayList known{"layout",    "root",  "api",   "key",    "ttl",
                                          "document",  "name",  "url",   "state",  "times",
                                          "namespace", "time",  "event", "before", "awayMs",
                                          "permanent", "failed"};
        for (const auto &field : object.fields) {
            if (!known.contains(field.first)) {
                return fail(json,
                            tr("unknown field %1; expected layout, root, api, key, ttl or document")
                                .arg(QString::fromUtf8(field.first)));
            }
        }
        ImportRecord record{.line = lineOf(json),
                            .form = object.has("times") ? Form::Document : Form::Export,
                            .neverExpires = object.has("ttl") ? object["ttl"] == "null"
                                                              : object["permanent"] == "true",
                            .mayBePermanent = !object.has("ttl") && !object.has("permanent")
                                              && (object.has("url") || object.has("times")),
                            .layout = object.text("layout"),
                            .root = object.text("root"),
                            .key = object.text("key"),
                            .document = Json::compact(object["document"])};
        if (!record.key.isValidUtf16())
            return fail(json, tr("key is not valid Unicode"));
        if (record.document.isEmpty())
            return fail(json, tr("the field document is missing"));
        if (object.has("api")) {
            const QString api = object.text("api");
            if (api != "v2"_L1 && api != "v3"_L1)
                return fail(json, tr("api must be v2 or v3"));
            record.api = api == "v2"_L1 ? Api::V2 : Api::V3;
        }
        if (object.has("ttl") && !record.neverExpires) {
            const auto ttl = parseDuration(object.text("ttl"), {.name = u"ttl"_s, .min = 1s});
            if (!ttl)
                return fail(json, ttl.error().detail);
            record.ttl = *ttl;
        }
        if (object.has("event"))
            replay(object.text("event"), record);
        else
            m_result.records.append(record);
    }

    void replay(const QString &event, const ImportRecord &record)
    {
        if (const auto earlier = m_watched.constFind(record.key); earlier != m_watched.cend())
            m_result.records[*earlier].line = 0; // removed at the end
        if (event == "left"_L1 || event == "expired"_L1 || event == "gone"_L1)
            return;
        m_watched.insert(record.key, m_result.records.size());
        m_result.records.append(record);
    }

    void readDumpV3(const Object &response)
    {
        m_result.isTruncated |= response["more"] == "true";
        Json::forEachElement(response["kvs"], [this](QByteArrayView json) {
            const Object entry(json);
            const auto decoded = [&entry](QByteArrayView name) {
                return QByteArray::fromBase64Encoding(entry.text(name).toLatin1(),
                                                      QByteArray::AbortOnBase64DecodingErrors);
            };
            const auto key = decoded("key"), value = decoded("value");
            if (!key || !value)
                return fail(json, tr("a key or value of etcdctl's output is not valid base64"));
            m_result.records.append(
                {.line = lineOf(json),
                 .form = Form::DumpV3,
                 .neverExpires = !entry.has("lease") || entry.text("lease") == u"0",
                 .key = (*key).isValidUtf8() ? QString::fromUtf8(*key) : QString(),
                 .document = *value});
        });
    }

    void readDumpV2(QByteArrayView json)
    {
        const Object node(json);
        if (node["dir"] == "true")
            return Json::forEachElement(node["nodes"], [this](auto each) { readDumpV2(each); });
        // Its ttl is the remaining time, which says nothing about the granted one.
        m_result.records.append({.line = lineOf(json),
                                 .form = Form::DumpV2,
                                 .neverExpires = !node.has("ttl"),
                                 .key = node.text("key").mid(1),
                                 .document = node.text("value").toUtf8()});
    }

    const QByteArrayView m_text;
    ImportRecords m_result;
    QHash<QString, qsizetype> m_watched; ///< the index of each key's last event
    qsizetype m_line = 1;
    qsizetype m_counted = 0; ///< the offset that m_line refers to
    std::optional<Error> m_error;
};

} // namespace

Result<ImportRecords> parseImport(const QByteArray &text)
{
    return ImportParser(text).parse();
}

Error errorInLine(qsizetype line, const QString &reason)
{
    return {.code = Error::Code::InvalidArgument,
            .detail = withFullStop(ImportParser::tr("line %1: %2").arg(line).arg(reason))};
}

} // namespace EtcdRegistry
