// SPDX-License-Identifier: MIT
#include "cli/output/editoutput.h"

#include "base/plaintext.h"
#include "cli/options/selection.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "model/rows/rowoverlay.h"

#include <QCoreApplication>

#include <array>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

namespace {

struct EditOutputText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::EditPlan)
};

QString resultWord(EditStep::Status status)
{
    static constexpr std::array words{"planned"_L1,  "done"_L1, "unchanged"_L1, "refused"_L1,
                                      "conflict"_L1, "gone"_L1, "failed"_L1};
    return words.at(size_t(status));
}

QByteArray stepJson(const EditStep &step)
{
    const Edit &edit = step.edit;
    const Edit &written = step.arrival ? *step.arrival : edit;
    const bool writes =
        step.status == EditStep::Status::Planned || step.status == EditStep::Status::Done;
    const auto text = [writes](const std::optional<QByteArray> &value) {
        return writes && value ? Json::quoted(QString::fromUtf8(*value)) : "null"_ba;
    };
    return Json::object(
        identityFields(edit.instance)
        + Json::Fields{{u"action"_s, Json::quoted(actionWord(edit.action))},
                       {u"result"_s, Json::quoted(resultWord(step.status))},
                       {u"message"_s, Json::quoted(step.message)},
                       {u"writtenKey"_s, writes ? Json::quoted(written.key) : "null"_ba},
                       {u"before"_s, text(edit.before)},
                       {u"after"_s, text(written.after)}});
}

} // namespace

QByteArray stepsText(const EditPlan &plan, const Options &options)
{
    ResultTable table(options, {u"NAME"_s, u"URL"_s, u"RESULT"_s, u"CHANGE"_s}, 1);
    for (const EditStep &step : plan.steps) {
        const Instance &instance = step.edit.instance;
        table.add(instance.service,
                  {instance.service, addressText(instance), resultWord(step.status),
                   step.status > EditStep::Status::Unchanged ? QString() : step.message},
                  [&step] { return stepJson(step); });
    }
    return table.text();
}

QString unknownAddressText(const Rows &undecided, const Options &options)
{
    if (undecided.isEmpty())
        return {};
    return EditOutputText::tr("Drained instances of %1 may match too, but neither this machine nor "
                              "etcd still has their addresses. Run the command where they were "
                              "drained.")
        .arg(fullNames(servicesOf(instancesOf(undecided)), options));
}

EditPlan withTrafficTexts(EditPlan plan, const RegistryTitles &titles)
{
    QStringList counts, warnings;
    for (const TrafficChange &change : std::as_const(plan.traffic)) {
        const QString name = plainLine(titles.placeAndName(change.service));
        counts += EditOutputText::tr("%1: %2 -> %3 in traffic")
                      .arg(name, QString::number(change.before), QString::number(change.after));
        if (change.isEmptied)
            warnings +=
                EditOutputText::tr("This takes the last instance of %1 out of traffic.").arg(name);
        else if (change.after < change.before && change.after < change.minimum)
            warnings += EditOutputText::tr("This takes %1 below its minimum of %2.")
                            .arg(name, QString::number(change.minimum));
    }
    plan.notes = counts + plan.notes;
    plan.warnings = warnings + plan.warnings;
    return plan;
}

} // namespace EtcdRegistry::Cli
