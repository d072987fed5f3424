// SPDX-License-Identifier: MIT
#include "model/history/shared/sharedbatch.h"

#include "live/observation.h"

namespace EtcdRegistry {

SharedBatch SharedBatch::header() const
{
    SharedBatch header = *this;
    header.state = header.events = {};
    header.missed = {};
    header.spans = {};
    header.notes = {};
    header.answers = {};
    return header;
}

void SharedBatch::append(SharedBatch next)
{
    for (const CoveredSpan &span : std::as_const(next.spans))
        addContinuing(spans, span);
    next.isBaseline = isBaseline;
    next.from = from;
    next.state = std::move(state);
    next.missed = std::move(missed);
    next.spans = std::move(spans);
    next.events = std::move(events += next.events);
    next.notes = std::move(notes += next.notes);
    next.answers = std::move(answers += next.answers);
    *this = std::move(next);
}

void SharedBatch::shiftTimes(qint64 ms, EpochMs latest)
{
    const auto shift = [ms, latest](auto &...times) {
        ((times = times == 0 ? 0 : std::clamp<EpochMs>(times + ms, 1, latest)), ...);
    };
    shift(writtenAt, time, baselineTime, notedUntil);
    for (SharedEvent &each : events)
        shift(each.time);
    for (MissedInstance &each : missed)
        shift(each.began.earliest, each.began.latest, each.ended.earliest, each.ended.latest);
    for (CoveredSpan &each : spans)
        shift(each.began, each.ended);
    for (SharedNote &each : notes)
        shift(each.time);
    for (SharedAnswer &each : answers)
        shift(each.time);
}

void addContinuing(QList<CoveredSpan> &spans, const CoveredSpan &span)
{
    const auto continues = [&span](const CoveredSpan &known) {
        return known.first <= span.first && span.first <= known.last
               && (known.began == 0) == (span.began == 0)
               && span.began <= known.ended + Observation::maxPauseMs;
    };
    if (spans.isEmpty() || !continues(spans.constLast()))
        return spans.append(span);
    spans.last().last = std::max(spans.constLast().last, span.last);
    spans.last().ended = std::max(spans.constLast().ended, span.ended);
}

void applyAnswers(SharedAnswers &answers, const SharedBatch &batch)
{
    if (batch.isBaseline)
        answers.clear();
    for (const SharedAnswer &each : batch.answers) {
        if (each.isEmpty())
            answers.erase(each.id());
        else
            answers[each.id()] = each;
    }
}

} // namespace EtcdRegistry
