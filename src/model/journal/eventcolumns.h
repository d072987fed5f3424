// SPDX-License-Identifier: MIT
#pragma once

#include "model/items/columnmodel.h"
#include "model/rows/registrytitles.h"

#include <QCoreApplication>

namespace EtcdRegistry {

/// The columns of every table of events: time, service, registry and sentence.
class EventColumns
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::EventColumns)
public:
    /// `Line` is JournalLine or HistoryLine. `titles` spells the places, and must outlive the
    /// columns. It may be constructed after this call, which GCC reports if it is const.
    template <typename Line>
    static QList<typename ColumnModel<Line>::ColumnSpec> of(RegistryTitles *titles)
    {
        const auto name = [](const Line &line) {
            return line.service() ? line.service()->name : line.subject();
        };
        const auto registry = [](const Line &line) {
            return line.service() ? registryPath(*line.service()) : QString();
        };
        const auto place = [titles](const Line &line) {
            return line.service() ? titles->place(*line.service()) : QString();
        };
        return {
            {tr("Time"), [](const Line &line) { return line.when().text(); }, ColumnFormat{10, 36},
             [](const Line &line) { return line.when().latest.toMSecsSinceEpoch(); }},
            {tr("Service"), name, ColumnFormat::name(24, 24)},
            {.title = tr("Registry"), .text = registry, .format = registryFormat, .shown = place},
            {.title = tr("What happened"),
             .text = &Line::text,
             .format = {48, 48},
             .sign = &Line::sign}};
    }
};

} // namespace EtcdRegistry
