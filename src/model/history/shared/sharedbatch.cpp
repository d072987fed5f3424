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
    header.marks = {};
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
    for (RecorderMark &each : marks)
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

void applyMarks(RecorderMarks &marks, const SharedBatch &batch)
{
    if (batch.isBaseline)
        marks.clear();
    for (const RecorderMark &each : batch.marks) {
        if (each.isEmpty())
            marks.erase(each.id());
        else
            marks[each.id()] = each;
    }
}

SharedAnswers answersOf(const RecorderMarks &marks, RegistryId registry)
{
    SharedAnswers answers;
    for (const auto &[id, mark] : marks) {
        SharedAnswer &answer = answers[{registry, mark.nameSpace, mark.name}];
        const Attribution by{mark.recorder, mark.time};
        if (mark.isOptional)
            answer.expect({.isOptional = true}, by);
        for (const QString &fingerprint : mark.fingerprints) {
            answer.accepted.value.add({.fingerprint = fingerprint,
                                       .revision = mark.revision,
                                       .time = registry.api() == Api::V2 ? mark.time : 0,
                                       .isApproximate = true});
            answer.accepted.by = by;
        }
    }
    return answers;
}

} // namespace EtcdRegistry
