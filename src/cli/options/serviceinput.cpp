// SPDX-License-Identifier: MIT
#include "cli/options/serviceinput.h"

#include "base/json.h"
#include "base/userfile.h"
#include "layout/documentfields.h"
#include "layout/layouts.h"

#include <QCommandLineParser>
#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {
namespace {

class ServiceInput
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandLine)
public:
    ServiceInput(const QCommandLineParser &parser, Options &options)
        : m_parser(parser)
        , m_options(options)
    {}

    Result<void> read()
    {
        Service preset;
        preset.nameSpace = m_options.connection.nameSpace;
        preset.ttl = m_options.connection.ttl;
        preset.heartbeat = m_options.connection.heartbeat;
        preset.isPermanent = m_parser.isSet(u"no-ttl"_s);
        if (m_parser.isSet(u"let-go"_s))
            preset.whenTaken = Service::WhenTaken::LetGo;
        if (m_parser.isSet(u"no-take-over"_s))
            preset.whenThere = WhenThere::Refuse;
        return m_options.command == "join"_L1     ? readJoin(preset)
               : m_options.command == "import"_L1 ? readImport(preset)
               : m_options.command == "apply"_L1  ? readScenario()
                                                  : Result<void>();
    }

private:
    static Error refusal(const QString &sentence)
    {
        return {.code = Error::Code::InvalidArgument, .detail = sentence};
    }

    Result<void> readScenario()
    {
        const auto text = readUserFile(m_options.arguments[0], FileKind::Scenario);
        if (!text)
            return text.error();
        const auto parsed = Scenario::parse(*text, m_options.connection);
        if (const auto *fault = std::get_if<Scenario::Fault>(&parsed))
            return refusal(m_options.arguments[0] + u": "_s + fault->message());
        m_options.scenario = std::get<Scenario>(parsed);
        return {};
    }

    Result<void> readImport(Service preset)
    {
        const ConnectionString &connection = m_options.connection;
        if (m_parser.isSet(u"layout"_s) || descriptionOf(connection)) {
            preset.layout = connection.layout;
            preset.root = connection.root;
        }
        const auto text = readUserFile(m_options.arguments[0], FileKind::Import);
        if (!text)
            return text.error();
        m_options.importText = *text;
        m_options.importPreset = preset;
        return {};
    }

    Result<void> readJoin(Service service)
    {
        const int port = m_options.port, count = m_options.count;
        if (count > 1 && !m_options.program.isEmpty())
            return refusal(tr("--count can't be used with a command, which gets a single port."));
        if (m_options.output != Options::Output::Default && !m_options.program.isEmpty())
            return refusal(tr("--output and --json can't be used with a command, which writes to "
                              "stdout itself."));
        if (count > 1 && port == 0)
            return refusal(tr("--count needs --port, because each instance gets its own port."));
        if (port + count - 1 > lastPort)
            return refusal(tr("%1 consecutive ports starting at %2 would exceed port 65535.")
                               .arg(count)
                               .arg(port));

        service.name = m_options.name();
        service.hostname = m_parser.value(u"hostname"_s);
        if (const Result<void> read = readDocument(service.document); !read)
            return read;
        if (count * (service.document.size() + service.name.size() + service.hostname.size())
            > Scenario::maxBytes) {
            return refusal(tr("The documents of %1 instances exceed the limit of %2 MiB in total.")
                               .arg(count)
                               .arg(Scenario::maxBytes >> 20));
        }
        for (int i = 0; i < count; ++i) {
            service.port = port == 0 ? 0 : port + i;
            m_options.services += service;
        }
        return {};
    }

    /// What the text would be as JSON, such as "a number"; empty: a string, or not valid JSON.
    static QString jsonKindOf(const QString &text)
    {
        const QByteArray json = text.toUtf8().trimmed();
        if (json.isEmpty() || json.startsWith('"') || Json::fault(json))
            return {};
        return json.startsWith('{')                ? tr("an object")
               : json.startsWith('[')              ? tr("an array")
               : json == "null"                    ? tr("null")
               : json == "true" || json == "false" ? tr("a boolean")
                                                   : tr("a number");
    }

    Result<void> readDocument(QByteArray &document)
    {
        if (m_parser.isSet(u"doc"_s)) {
            const auto text = readUserFile(m_parser.value(u"doc"_s), FileKind::Document);
            if (!text)
                return text.error();
            document = *text;
        }
        auto fields = Json::fields(document);
        if (!fields)
            return refusal(tr("--doc: %1").arg(fields.error().message()));
        auto all = std::move(fields).value();
        for (const auto &field : m_parser.values(u"field"_s)) {
            const auto typed =
                Json::typedField(field.contains(u'=') ? field.section(u'=', 0, 0) : QString(),
                                 field.section(u'=', 1));
            if (!typed)
                return refusal(tr("--field %1: %2").arg(field, typed.error().message()));
            if (const QString kind = jsonKindOf(field.section(u'=', 1));
                !kind.isEmpty() && typed->value.startsWith('"')
                && !isStringField(typed->name, m_options.connection)) {
                m_options.warnings += tr("--field %1=%2 is stored as text. Write %1:=%2 for %3.")
                                          .arg(typed->name, quotable(field.section(u'=', 1)), kind);
            }
            if (typed->name.endsWith(u']'))
                m_options.warnings += tr("--field %1 is stored under that literal name. Write "
                                         "%2:=[...] for an array.")
                                          .arg(typed->name, typed->name.section(u'[', 0, 0));
            setTypedField(all, *typed, m_options.connection);
        }
        document = Json::object(all);
        return {};
    }

    const QCommandLineParser &m_parser;
    Options &m_options;
};

} // namespace

Result<void> readServices(const QCommandLineParser &parser, Options &options)
{
    return ServiceInput(parser, options).read();
}

} // namespace EtcdRegistry::Cli
