// SPDX-License-Identifier: MIT
#include "gui/problems/findingrows.h"

#include "doctor/registrychecks.h"
#include "model/base/naturalorder.h"
#include "model/base/timetext.h"
#include "model/rows/registrytitles.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct FindingRowText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Problems)
};

} // namespace

Problem findingRow(const ListedFinding &listed, const RegistryTitles &titles)
{
    using Kind = Problem::Kind;
    using Check = Finding::Check;
    const Finding &finding = listed.finding;
    const QList<InstanceId> ids = listed.instanceIds();
    const bool isError = finding.severity == Finding::Severity::Error;
    Problem row{.kind = listed.isNote                                    ? Kind::Note
                        : finding.severity == Finding::Severity::Unknown ? Kind::Unchecked
                        : listed.isProbed || (isError && finding.check == Check::Alarm)
                            ? Kind::Alarm
                            : Kind::Warning,
                // Counts and times change `what`, but each rule has its own constant advice.
                .id = QStringList{Problem::idOf(listed.serviceId()), listed.subject(),
                                  QString::number(int(finding.check)), finding.advice}
                          .join(u'\n'),
                .sign = isError ? InstanceState::Broken : InstanceState::Late,
                .title = listed.subject(),
                .effect = withoutToday(finding.what),
                .advice = finding.advice,
                .evidence = {withoutToday(finding.what)},
                .instances = {ids.cbegin(), ids.cend()},
                .isAboutNodes = finding.check <= Check::Watch};
    if (!finding.service.isEmpty())
        row.place = titles.place(listed.serviceId());
    if (!finding.instances.isEmpty() && !finding.where.isEmpty())
        row.evidence += FindingRowText::tr("Key: %1").arg(finding.where);
    if (listed.isProbed)
        row.unreachable = ids;
    else if (isAboutMissingTtl(finding))
        row.withoutTtl = ids;
    if (row.kind >= Kind::Unchecked)
        row.sign = listed.isNote ? std::nullopt : std::optional(InstanceState::Unchecked);
    return row;
}

Problem checkRow(Finding::Check check, std::vector<Problem> parts)
{
    std::ranges::stable_sort(parts, [](const Problem &a, const Problem &b) {
        return a.sign != b.sign ? a.sign == InstanceState::Broken
                                : compareNames(a.title, b.title) < 0;
    });
    Problem row = parts.front();
    row.id = u"check %1"_s.arg(int(check));
    if (parts.size() == 1) {
        row.title = FindingRowText::tr("%1: %2").arg(titleOf(check), row.title);
        return row;
    }
    row = {.kind = row.kind,
           .id = row.id,
           .sign = row.sign,
           .title = titleOf(check),
           .effect = FindingRowText::tr("%L1 findings").arg(parts.size()),
           .advice = row.advice,
           .isAboutNodes = row.isAboutNodes};
    for (const Problem &part : parts) {
        row.instances += part.instances;
        row.withoutTtl += part.withoutTtl;
        if (part.advice != parts.front().advice)
            row.advice = FindingRowText::tr("Select one of its findings to see what to do.");
    }
    row.parts = std::move(parts);
    return row;
}

} // namespace EtcdRegistry
