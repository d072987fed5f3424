// SPDX-License-Identifier: MIT
#include "cli/options/healthoptions.h"

#include "base/json.h"
#include "base/plaintext.h"
#include "base/userfile.h"
#include "model/connections/profiles.h"

#include <QFileInfo>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

struct HealthOptionsText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandLine)
};

static Error invalidHealthOption(const QString &detail)
{
    return {.code = Error::Code::InvalidArgument, .detail = detail};
}

static Result<void> readExpectCommand(const QCommandLineParser &parser, int minimum,
                                      Options &options)
{
    const QStringList choices{u"min"_s, u"optional"_s, u"clear"_s, u"print"_s};
    if (std::ranges::count_if(choices, [&](const QString &each) { return parser.isSet(each); })
        != 1)
        return invalidHealthOption(HealthOptionsText::tr(
            "expect needs exactly one of --min N, --optional, --clear and --print."));
    if (!options.printsExpectations && options.name().isEmpty())
        return invalidHealthOption(
            HealthOptionsText::tr("%1 needs %2.").arg(options.command, u"NAME"_s));
    options.expectation = Expectation{minimum, parser.isSet(u"optional"_s)};
    return {};
}

static Result<void> readConditions(const QCommandLineParser &parser, int minimum, Options &options)
{
    const auto filter = InstanceFilter::parse(parser.values(u"where"_s).join(u' '));
    if (!filter)
        return invalidHealthOption(u"--where: "_s + filter.error().message());
    options.filter = *filter;
    WaitCondition &condition = options.condition;
    condition = {std::max(minimum, 1), parser.isSet(u"only"_s), parser.isSet(u"gone"_s),
                 parser.isSet(u"renewed"_s)};
    if (condition.isGone && (condition.isExclusive || condition.needsRenewal || minimum > 0))
        return invalidHealthOption(
            HealthOptionsText::tr("--gone can't be used with --min, --only or --renewed."));
    if (parser.isSet(u"at"_s) && filter->dependsOnState())
        return invalidHealthOption(HealthOptionsText::tr(
            "Past states are not recorded: remove --at, or state from --where."));
    // As in version:$VERSION with an unset variable, which every version would match.
    static const QRegularExpression noValue(uR"([:=]("{2})?\s*$|^\s*$)"_s);
    if (!parser.values(u"where"_s).filter(noValue).isEmpty())
        return invalidHealthOption(
            HealthOptionsText::tr("--where ends without a value. For any value, write FIELD:/./."));
    // A misunderstood filter matches nothing, which would open the gate.
    if (const QStringList hints = filter->hints({}); condition.isGone && !hints.isEmpty())
        return invalidHealthOption(u"--where: "_s + hints.join(u' '));
    return {};
}

Result<void> readHealthOptions(const QCommandLineParser &parser, Options &options)
{
    options.profile = parser.value(u"profile"_s);
    options.printsExpectations = parser.isSet(u"print"_s);
    options.metricsFile = expandedPath(parser.value(u"metrics"_s));
    options.targetsFile = expandedPath(parser.value(u"targets"_s));
    if (parser.isSet(u"expect"_s) && parser.values(u"expect"_s).size() > 1)
        return invalidHealthOption(HealthOptionsText::tr("--expect takes one file."));
    QString &path = options.expectations.path = parser.value(u"expect"_s);
    const QStringList judging{u"status"_s, u"doctor"_s, u"watch"_s, u"expect"_s, u"dismiss"_s};
    if (!options.profile.isEmpty() && judging.contains(options.command)) {
        if (const Result<Profile> profile = loadProfile(options.profile)) {
            options.isDevelopment = profile->suppressesAlarms();
            if (path.isEmpty() && !options.printsExpectations)
                path = profile->expectationsPath();
        }
    }
    options.setsBaseline = parser.isSet(u"baseline"_s);
    options.undoes = parser.isSet(u"undo"_s);
    options.acceptsPermanent = parser.isSet(u"permanent"_s);
    if (options.acceptsPermanent && (options.setsBaseline || options.undoes))
        return invalidHealthOption(
            HealthOptionsText::tr("--permanent can't be used with --baseline or --undo. --undo "
                                  "alone also takes back accepted keys."));
    if (options.setsBaseline && (options.undoes || !options.name().isEmpty()))
        return invalidHealthOption(
            HealthOptionsText::tr("--baseline can't be used with NAME or --undo."));
    if (options.command == "dismiss"_L1 && !options.setsBaseline && options.name().isEmpty())
        return invalidHealthOption(
            HealthOptionsText::tr("%1 needs %2.").arg(options.command, u"NAME"_s));
    if (options.metricsFile == u'-' || options.targetsFile == u'-')
        return invalidHealthOption(
            HealthOptionsText::tr("--metrics and --targets need a file name, not -. To print the "
                                  "metrics, use status --output prometheus."));
    QStringList files;
    for (const QString &file : {expandedPath(path), options.metricsFile, options.targetsFile}) {
        if (!file.isEmpty())
            files += QFileInfo(file).absoluteFilePath();
    }
    if (files.removeDuplicates() > 0)
        return invalidHealthOption(
            HealthOptionsText::tr("--expect, --metrics and --targets need different files."));

    const bool isWait = options.command == "wait"_L1;
    const int minimum = parser.value(u"min"_s).toInt();
    if (parser.isSet(u"min"_s) && (minimum < 1 || minimum > Expectation::maxMinimum))
        return invalidHealthOption(
            HealthOptionsText::tr(
                "--min must be a whole number from 1 to %1. Use %2 for an absent service.")
                .arg(QString::number(Expectation::maxMinimum),
                     isWait ? u"--gone"_s : u"--optional"_s));
    if (isWait || parser.isSet(u"where"_s))
        return readConditions(parser, minimum, options);
    return options.command == "expect"_L1 ? readExpectCommand(parser, minimum, options)
                                          : Result<void>();
}

Result<void> readExpectationsFile(Options &options)
{
    ExpectationsFile &file = options.expectations;
    if (file.path.isEmpty())
        return {};
    file.connection = options.connection;
    if (options.coversAll())
        file.connection.layout = u"all"_s;
    file.read();
    if (file.skipped > 0)
        options.warnings +=
            HealthOptionsText::tr(
                "Skipped %1 of the entries in %2, which are for another layout or namespace.")
                .arg(QString::number(file.skipped), file.path);
    return file.error.isEmpty() ? Result<void>() : invalidHealthOption(file.error);
}

QByteArray waitResultJson(const QString &name, const QString &message, bool isMet,
                          qsizetype matching, qsizetype others)
{
    return Json::object({{u"name"_s, Json::quoted(name)},
                         {u"met"_s, isMet ? "true" : "false"},
                         {u"matching"_s, QByteArray::number(matching)},
                         {u"others"_s, QByteArray::number(others)},
                         {u"message"_s, Json::quoted(message)}});
}

QByteArray failedWaitOutput(const Options &options, const QString &name, const QString &reason)
{
    if (options.command != "wait"_L1 || !options.isJson())
        return {};
    const QByteArray result = plainJson(waitResultJson(name, reason));
    if (options.output == Options::Output::Json)
        return '[' + result + "]\n";
    return result + '\n';
}

} // namespace EtcdRegistry::Cli
