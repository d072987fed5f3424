// SPDX-License-Identifier: MIT
#pragma once

#include <QObject>

namespace EtcdRegistry {

/// Turns SIGINT, SIGTERM and SIGHUP into a Qt signal. With Tell::First only the first one is told,
/// and any further one ends the process at once. A signal that is already ignored (nohup) or
/// handled stays so. A signal that a process sends twice in a moment, as timeout(1) does, counts
/// once. There can be only one such object in a process.
///
/// On Windows, Ctrl+C is SIGINT. Ctrl+Break, closing the console, logging off and shutting down are
/// SIGTERM. After the last three, Windows gives the program about five seconds to exit.
class TerminationSignals : public QObject
{
    Q_OBJECT
public:
    enum class Tell { First, All };

    explicit TerminationSignals(QObject *parent = nullptr, Tell tell = Tell::First);

Q_SIGNALS:
    void received(int signal);
};

} // namespace EtcdRegistry
