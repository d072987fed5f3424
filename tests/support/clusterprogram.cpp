// SPDX-License-Identifier: MIT
#include "clusterprogram.h"

#include "platform/terminationsignals.h"

#include <QCoreApplication>
#include <QSocketNotifier>
#include <QTextStream>

#include <array>
#include <unistd.h>

namespace EtcdRegistry {

int runClusterProgram(const std::function<QString()> &start,
                      const std::function<void(const QString &)> &runCommand)
{
    const TerminationSignals termination;
    bool isTerminated = false; // `start` handles events too, and quit() does nothing before exec()
    QObject::connect(&termination, &TerminationSignals::received, &termination, [&isTerminated] {
        isTerminated = true;
        QCoreApplication::quit();
    });
    if (const QString error = start(); !error.isEmpty()) {
        QTextStream(stderr) << error << Qt::endl;
        return 1;
    }
    QTextStream(stdout) << "# Ready. Press Ctrl+C to stop the cluster and delete its data."
                        << Qt::endl;
    QSocketNotifier input(STDIN_FILENO, QSocketNotifier::Read);
    QObject::connect(&input, &QSocketNotifier::activated, &input, [&] {
        std::array<char, 4096> buffer{};
        const qsizetype size =
            std::max<qsizetype>(::read(STDIN_FILENO, buffer.data(), buffer.size()), 0);
        input.setEnabled(false); // commands handle events
        const QStringList lines =
            QString::fromUtf8(buffer.data(), size).split(u'\n', Qt::SkipEmptyParts);
        for (const QString &line : lines)
            runCommand(line.simplified());
        input.setEnabled(size > 0);
    });
    return isTerminated ? 0 : QCoreApplication::exec();
}

} // namespace EtcdRegistry
