// SPDX-License-Identifier: MIT
#include "cli/commands/importplancommand.h"

#include "base/continuation.h"
#include "cli/output/output.h"
#include "cli/output/registrationreporter.h"
#include "cli/output/resulttable.h"
#include "cluster/connection.h"
#include "etcd/leaseid.h"
#include "layout/layouts.h"
#include "model/base/documentdifference.h"
#include "registryaccess.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

ImportPlanCommand::ImportPlanCommand(const Options &options, QList<Service> services,
                                     bool writesOnly)
    : Command(options)
    , m_services(std::move(services))
    , m_writesOnly(writesOnly)
    , m_rows(m_services.size())
{}

void ImportPlanCommand::start()
{
    warnAbout({m_services});
    while (m_next < std::min(writesAtOnce, m_services.size()))
        readNext();
}

void ImportPlanCommand::readNext()
{
    const qsizetype index = m_next++;
    const Service &service = m_services[index];
    Connection &connection = RegistryAccess::connectionTo(
        m_registry.beside(connectionFor(service, m_options.connection)), {});
    const QString key = RegistrationReporter::encoded(service, m_options.connection).key;
    connection.withStore<std::optional<Entry>>([&connection, key] {
        return connection.store().find(key);
    }) | then(this, [this, index, &connection](const Result<std::optional<Entry>> &found) {
        if (isEnding())
            return;
        if (!found)
            return fail(found.error());
        m_rows[index] = rowOf(m_services[index], *found, connection.cluster().api);
        tellProgress(++m_done, m_services.size(), tr("Checking"));
        if (m_done == m_services.size())
            printPlan();
        else if (m_next < m_services.size())
            readNext();
    });
}

/// Predicts what the stores decide for Service::restores.
bool ImportPlanCommand::wouldReplace(const Service &service, const Entry &found) const
{
    if (!found.hasTtl)
        return service.whenThere == WhenThere::TakeOver;
    return found.lease != 0 ? !markOf(found.lease).isRenewed()
                            : m_writesOnly && !service.isPermanent;
}

QStringList ImportPlanCommand::rowOf(const Service &service, const std::optional<Entry> &found,
                                     Api api)
{
    const Instance planned = RegistrationReporter::encoded(service, m_options.connection);
    if (!found)
        return {u"create"_s, planned.key, {}, {}};
    const Instance there =
        layoutOf(connectionFor(service, m_options.connection)).decode(*found, api, {});
    const bool isSame = RegistrationReporter::isInPlace(service, there);
    const bool replaces =
        wouldReplace(service, *found) && (isSame || service.whenThere != WhenThere::Refuse);
    m_unwritten += !replaces && !isSame;
    m_needsTakeOver |= !replaces && !isSame && !found->hasTtl;
    return {replaces ? u"replace"_s : u"skip"_s, planned.key,
            found->hasTtl ? u"with TTL"_s : u"permanent"_s,
            isSame ? QString() : differenceText(instanceDifference(there, planned))};
}

void ImportPlanCommand::printPlan()
{
    ResultTable table(m_options, {u"ACTION"_s, u"KEY"_s, u"EXISTING"_s, u"DIFFERENCE"_s}, 1);
    for (const QStringList &row : std::as_const(m_rows))
        table.addDetail(row);
    const bool isPrinted = print(table.text());
    if (m_unwritten > 0) {
        QString text = tr("Documents that would not be written: %1.").arg(m_unwritten);
        if (m_needsTakeOver)
            text += u' ' + tr("Pass --take-over to replace permanent entries.");
        complain(text);
    }
    finish(isPrinted && m_unwritten == 0 ? Done : Failed);
}

} // namespace EtcdRegistry::Cli
