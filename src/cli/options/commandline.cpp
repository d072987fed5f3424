// SPDX-License-Identifier: MIT
#include "cli/options/commandline.h"

#include "cli/options/environment.h"
#include "layout/layouts.h"
#include "model/connections/profiles.h"
#include "process/terminal.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

bool CommandLine::fail(const QString &reason)
{
    const QString help = (u"etcd-registry help "_s + command).trimmed();
    if (m_error.isEmpty())
        m_error = reason.simplified() + u' ' + tr("See %1.").arg(help);
    return false;
}

bool CommandLine::canConfirm() const
{
    return options.yes || options.dryRun || isTerminal(stdin);
}

int CommandLine::number(const QString &option, int first, int last)
{
    bool isNumber = false;
    const int number = value(option).toInt(&isNumber);
    if (isNumber && number >= first && number <= last)
        return number;
    fail(tr("--%1 must be a number from %2 to %3.").arg(option).arg(first).arg(last));
    return first;
}

std::chrono::milliseconds CommandLine::duration(const QString &option,
                                                std::chrono::milliseconds unit,
                                                std::chrono::milliseconds max)
{
    if (value(option).isEmpty())
        return 0ms;
    const auto time =
        parseDuration(value(option), {.name = "--"_L1 + option, .unit = unit, .max = max});
    if (!time)
        fail(time.error().detail);
    return time ? *time : 0ms;
}

std::optional<std::chrono::milliseconds> CommandLine::timeLimit()
{
    return isSet(u"for"_s) ? std::optional(duration(u"for"_s, 1s, maxDuration)) : std::nullopt;
}

int CommandLine::minimum(const QString &optionIfAbsent)
{
    const int minimum = value(u"min"_s).toInt();
    if (isSet(u"min"_s) && (minimum < 1 || minimum > Expectation::maxMinimum))
        fail(tr("--min must be a whole number from 1 to %1. Use %2 for an absent service.")
                 .arg(QString::number(Expectation::maxMinimum), optionIfAbsent));
    return minimum;
}

void CommandLine::readMoment(const QString &option)
{
    if (!isSet(option))
        return;
    if (const Result<Moment> moment = Moment::parse(value(option)))
        options.moment = *moment;
    else
        fail(u"--%1: %2"_s.arg(option, moment.error().detail));
}

void CommandLine::readFilter()
{
    const QStringList texts = parser.values(u"where"_s);
    if (const auto filter = InstanceFilter::parse(texts.join(u' ')))
        options.filter = *filter;
    else
        fail(u"--where: "_s + filter.error().message());
    if (isSet(u"at"_s) && options.filter.dependsOnState())
        fail(tr("Past states are not recorded: remove --at, or state from --where."));
    // As in version:$VERSION with an unset variable, which every version would match.
    static const QRegularExpression noValue(uR"([:=]("{2})?\s*$|^\s*$)"_s);
    if (!texts.filter(noValue).isEmpty())
        fail(tr("--where ends without a value. For any value, write FIELD:/./."));
}

void CommandLine::readExpectations(bool usesSavedFile)
{
    if (parser.values(u"expect"_s).size() > 1)
        fail(tr("--expect takes one file."));
    QString &path = options.expectations.path = value(u"expect"_s);
    if (options.profile.isEmpty())
        return;
    if (const Result<Profile> profile = loadProfile(options.profile)) {
        options.isDevelopment = profile->suppressesAlarms();
        if (path.isEmpty() && usesSavedFile)
            path = profile->expectationsPath();
    }
}

bool CommandLine::readConnection()
{
    if (!m_error.isEmpty() || !std::exchange(needsConnection, false))
        return m_error.isEmpty();
    const auto given = [this](const QString &option) {
        return isSet(option) ? std::optional(value(option)) : std::nullopt;
    };
    const auto connection = connectionFrom({.etcd = given(u"etcd"_s),
                                            .profile = given(u"profile"_s),
                                            .passwordFile = given(u"password-file"_s)});
    if (!connection)
        return fail(connection.error().detail);
    options.connection = *connection;
    return readLayout() && openExpectations();
}

bool CommandLine::readLayout()
{
    ConnectionString &connection = options.connection;
    if (isSet(u"layout"_s)) {
        connection.layout = value(u"layout"_s);
        connection.isNativeOnly = options.detectsRegistries() && connection.layout == "native"_L1;
    }
    if (connection.layout.startsWith("inferred"_L1, Qt::CaseInsensitive)
        && connection.layout.contains(u'('))
        options.inferredTitle = std::exchange(connection.layout, u"inferred"_s);
    connection.layout = layoutNamed(connection.layout).value_or(connection.layout);
    if (isSet(u"root"_s))
        connection.root = value(u"root"_s);
    if (connection.layout == "all"_L1 && !descriptionOf(connection))
        return readAllLayouts();
    if (!connection.root.isEmpty() && connection.layout == "native"_L1)
        return fail(tr("--root needs a --layout other than native, whose key prefix is always "
                       "services/."));
    if (const Result<void> known = checkLayout(connection); !known)
        return fail(known.error().detail);
    options.namesLayout =
        connection.layout != "native"_L1 || connection.isNativeOnly || isSet(u"layout"_s);
    const LayoutDescription *description = descriptionOf(connection);
    options.hasDefaultApi = description && !description->api && !connection.api;
    connection = withLayout(connection);
    if (description || options.detectsRegistries())
        options.warnings += layoutFileErrors();
    return true;
}

bool CommandLine::readAllLayouts()
{
    if (!options.scope.acceptsAll) {
        return fail(tr("%1 needs one layout. --layout all is for %2.")
                        .arg(command, acceptingAll.join(u", "_s)));
    }
    if (isSet(u"root"_s))
        return fail(tr("--root can't be used with --layout all, which detects the roots."));
    options.coverage = Options::Coverage::All;
    options.scope.showsNamesakes |= options.scope.isBackup;
    options.connection.layout = ConnectionString().layout;
    options.connection.root.clear();
    options.warnings += layoutFileErrors();
    return true;
}

bool CommandLine::openExpectations()
{
    ExpectationsFile &file = options.expectations;
    if (file.path.isEmpty())
        return true;
    file.connection = options.connection;
    if (options.coversAll() || (!options.namesLayout && !isSet(u"share"_s)))
        file.connection.layout = u"all"_s;
    file.read();
    if (!file.skippedNote.isEmpty())
        options.warnings += file.skippedNote;
    return file.error.isEmpty() || fail(file.error);
}

} // namespace EtcdRegistry::Cli
