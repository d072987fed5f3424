// SPDX-License-Identifier: MIT
#pragma once

#include "model/rows/row.h"

#include <QDateTime>
#include <QList>

#include <utility>

namespace EtcdRegistry {

class RegistryTitles;

/// A label and the text that belongs to it.
using Fact = std::pair<QString, QString>;

/// Where an instance belongs. This is known even if the instance has gone.
QList<Fact> placeFacts(const Instance &instance, const RegistryTitles &titles);
QString keyFactLabel();
QString leaseFactLabel();

/// When an instance was seen first, and when it changed last, as texts.
struct SeenTimes
{
    QString first;
    QString changed;
};

/// `now` and `wallTime` must be the same moment on two clocks.
SeenTimes seenTimes(const LiveInstance &live, Instance::Clock::time_point now,
                    const QDateTime &wallTime);

/// The main facts about an instance, in the user's language. Those without a text are left out.
QList<Fact> shortFacts(const Row &row, const SeenTimes &times, const RegistryTitles &titles);
/// All others, except its state (see stateSentence()) and its document.
QList<Fact> moreFacts(const Row &row, const SeenTimes &times, Instance::Clock::time_point now,
                      bool isSilent = false);

/// Words that newcomers may not know, each with a sentence that explains it.
QList<Fact> explainedWords();
/// The sentence that explains the label of a fact; empty: it needs none.
QString meaningOfLabel(const QString &label);

/// That an instance has gone, and how, if that is known.
QString goneText(std::optional<Exit> how);

} // namespace EtcdRegistry
