// SPDX-License-Identifier: MIT
#pragma once

#include "base/duration.h"
#include "cli/options/options.h"

#include <QCommandLineParser>
#include <QCoreApplication>

namespace EtcdRegistry::Cli {

/// The command line as a command's parser reads it. Only the first error counts, so a parser can go
/// on after one: its result is then discarded. Main thread.
class CommandLine
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::CommandLine)
public:
    QCommandLineParser parser;
    QString command; ///< its name; empty: not known yet
    Options options;
    QStringList program;         ///< what follows --
    QStringList acceptingAll;    ///< the commands that accept --layout all
    bool needsConnection = true; ///< false once it is read, or if the command reads its own

    bool isSet(const QString &option) const { return parser.isSet(option); }
    QString value(const QString &option) const { return parser.value(option); }
    int number(const QString &option, int first, int last);
    /// Zero if the option has no value. `unit` is that of a plain number.
    std::chrono::milliseconds duration(const QString &option, std::chrono::milliseconds unit,
                                       std::chrono::milliseconds max = maxTimerDuration);
    std::optional<std::chrono::milliseconds> timeLimit(); ///< --for
    int minimum(const QString &optionIfAbsent);           ///< --min; 0: not given

    // These set the shared options of the same names.
    void readMoment(const QString &option);
    void readFilter();
    /// --expect, or else the saved connection's file if that counts. readConnection() opens it.
    void readExpectations(bool usesSavedFile = true);
    /// May prompt for a password, so check the other options first. It follows the parser by
    /// itself, unless the parser needs the connection earlier. Returns false after any error.
    bool readConnection();

    /// Returns false. `reason` is a sentence.
    bool fail(const QString &reason);
    const QString &error() const { return m_error; } ///< empty: none
    bool canConfirm() const;                         ///< or does not have to

private:
    bool readLayout();
    bool readAllLayouts();
    bool openExpectations();

    QString m_error;
};

} // namespace EtcdRegistry::Cli
