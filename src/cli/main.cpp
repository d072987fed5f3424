// SPDX-License-Identifier: MIT
#include "base/continuation.h"
#include "cli/commands/scope.h"
#include "cli/output/output.h"
#include "cli/usage/invocation.h"
#include "model/base/translation.h"
#include "model/session/storedlanguage.h"
#include "process/terminal.h"
#include "process/utf8locale.h"

#include <QCoreApplication>
#include <QLoggingCategory>
#include <QNetworkProxyFactory>

#include <cstdio>

using namespace EtcdRegistry::Cli;

int main(int argc, char *argv[])
{
    EtcdRegistry::prepareStandardStreams();
    QCoreApplication application = [&] {
        const EtcdRegistry::Utf8Locale locale;
        return QCoreApplication(argc, argv);
    }();
    QNetworkProxyFactory::setUseSystemConfiguration(false); // unless the connection says so
    // Commands tell by themselves what matters; QT_LOGGING_RULES can switch the log on again.
    QLoggingCategory::setFilterRules(QStringLiteral("etcdregistry.*=false"));
    EtcdRegistry::useLanguage(EtcdRegistry::isCLocale() ? QStringLiteral("en")
                                                        : EtcdRegistry::storedLanguage());
    const auto parsed = parseCommandLine(QCoreApplication::arguments());
    if (const auto *message = std::get_if<Message>(&parsed)) {
        for (const QString &warning : message->warnings)
            complain(warning);
        if (message->status == Done)
            return print(message->text.toUtf8()) ? Done : Failed;
        complain(message->text);
        print(message->result);
        return message->status;
    }
    const auto &invocation = std::get<Invocation>(parsed);
    const Options &options = invocation.options;
    const QStringList warnings = options.connection.warnings + options.warnings;
    for (const QString &warning : warnings)
        complain(warning);
    QObject context;
    std::unique_ptr<Command> command;
    const auto start = [&](const Options &scoped) {
        command = invocation.make(scoped);
        QObject::connect(command.get(), &Command::finished, &application, &QCoreApplication::exit,
                         Qt::QueuedConnection);
        command->start();
    };
    withScope(options, &context) | EtcdRegistry::then(&context, start);
    return QCoreApplication::exec();
}
