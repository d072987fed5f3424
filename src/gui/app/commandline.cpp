// SPDX-License-Identifier: MIT
#include "gui/app/commandline.h"

#include <QCommandLineParser>
#include <QCoreApplication>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct CommandLineText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Main)
};

} // namespace

std::optional<Theme::Scheme> schemeNamed(const QString &name)
{
    if (name == u"light")
        return Theme::Scheme::Light;
    if (name == u"dark")
        return Theme::Scheme::Dark;
    if (name == u"system" || name.isEmpty())
        return Theme::Scheme::System;
    return std::nullopt;
}

CommandLine CommandLine::read()
{
    QCommandLineParser parser;
    parser.setApplicationDescription(
        CommandLineText::tr("See every service registered in an etcd cluster."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addPositionalArgument(
        u"CONNECTION"_s,
        CommandLineText::tr(
            "Connection to open at startup, for example http://127.0.0.1:2379/shop."),
        u"[CONNECTION]"_s);
    const QCommandLineOption demo(
        u"demo"_s, CommandLineText::tr("Start a private etcd with sample services."));
    const QCommandLineOption nodes(
        u"nodes"_s, CommandLineText::tr("Number of etcd nodes in the demo: 1 or 3."), u"NUMBER"_s);
    const QCommandLineOption api(
        u"api"_s,
        CommandLineText::tr(
            "etcd API for the demo: v3 (the default), v2, or auto (v2 if available)."),
        u"API"_s);
    const QCommandLineOption screenshot(
        u"screenshot"_s,
        CommandLineText::tr(
            "Save a screenshot once data is loaded, print a table of the services, and exit."),
        u"FILE"_s);
    const QCommandLineOption scheme(
        u"scheme"_s, CommandLineText::tr("Colour scheme: light, dark or system."), u"SCHEME"_s);
    const QCommandLineOption select(u"select"_s,
                                    CommandLineText::tr("Select this service once data is loaded."),
                                    u"NAMESPACE/SERVICE"_s);
    const QCommandLineOption tour(
        u"tour"_s,
        CommandLineText::tr("Run the guided tour, save a screenshot of each step, and exit."),
        u"FOLDER"_s);
    const QCommandLineOption profile(
        u"profile"_s, CommandLineText::tr("Open the saved connection with this name."), u"NAME"_s);
    parser.addOptions({profile, demo, nodes, api, screenshot, scheme, select, tour});

    const QStringList words = QCoreApplication::arguments();
    CommandLine line;
    if (!parser.parse(words)) {
        line.fault = parser.errorText();
        return line;
    }
    const QStringList telling{u"help"_s, u"help-all"_s, u"version"_s};
    if (std::ranges::any_of(telling, [&](const QString &name) { return parser.isSet(name); }))
        parser.process(words);

    const QStringList arguments = parser.positionalArguments();
    line.demo = parser.isSet(demo);
    line.nodes = parser.value(nodes).toInt();
    line.api = parser.value(api);
    line.connection = arguments.value(0);
    line.profile = parser.value(profile);
    line.screenshot = parser.value(screenshot);
    line.select = parser.value(select);
    line.tour = parser.value(tour);
    if (parser.isSet(scheme))
        line.scheme = schemeNamed(parser.value(scheme));
    if (arguments.size() > 1)
        line.fault = CommandLineText::tr("Unexpected argument: %1. Specify only one connection.")
                         .arg(arguments[1]);
    else if (line.demo && !arguments.isEmpty())
        line.fault = CommandLineText::tr("Use either --demo or a connection, not both.");
    else if (parser.isSet(profile) && (line.profile.isEmpty() || parser.values(profile).size() > 1))
        line.fault = CommandLineText::tr("--profile needs the name of one saved connection.");
    else if (parser.isSet(profile) && (line.demo || !arguments.isEmpty()))
        line.fault = CommandLineText::tr("Use only one of --profile, --demo and a connection.");
    else if (parser.isSet(screenshot) && !line.demo && !parser.isSet(profile)
             && arguments.isEmpty())
        line.fault = CommandLineText::tr("--screenshot needs a connection, --profile or --demo.");
    else if (parser.isSet(tour) && !line.demo)
        line.fault = CommandLineText::tr("--tour needs --demo: it changes the cluster.");
    else if (!line.demo && (parser.isSet(nodes) || parser.isSet(api)))
        line.fault = CommandLineText::tr("--nodes and --api require --demo.");
    else if (parser.isSet(nodes) && line.nodes != 1 && line.nodes != 3)
        line.fault = CommandLineText::tr("A demo session has 1 or 3 nodes.");
    else if (parser.isSet(api) && !QStringList{u"auto"_s, u"v2"_s, u"v3"_s}.contains(line.api))
        line.fault = CommandLineText::tr("Unknown API: %1. Use auto, v2 or v3.").arg(line.api);
    else if (parser.isSet(scheme) && !line.scheme)
        line.fault = CommandLineText::tr("Unknown colour scheme: %1. Use light, dark or system.")
                         .arg(parser.value(scheme));
    return line;
}

} // namespace EtcdRegistry
