// SPDX-License-Identifier: MIT
#include "cli/commands/waitcommand.h"

#include "base/continuation.h"
#include "base/json.h"
#include "base/plaintext.h"
#include "cli/options/selection.h"
#include "cli/output/output.h"
#include "cli/output/resulttable.h"
#include "cli/output/servicestatus.h"
#include "layout/semantics.h"
#include "live/livecluster.h"
#include "model/health/review.h"
#include "model/rows/registrytitles.h"
#include "model/rows/rowoverlay.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace EtcdRegistry::Cli {

WaitCommand::WaitCommand(const Options &options)
    : Command(options)
    , m_session(scopeOf(options))
{
    const auto decideWhenFlushed = [this] {
        if (const auto &error = m_session.status().error;
            error && !error->retryable() && m_session.freshness() == Session::Freshness::Connecting)
            fail(*error);
        else if (isCurrent() && checkDecidable() && isMet())
            m_session.flush() | then(this, [this] { decide(); });
    };
    connect(&m_session, &Session::updated, this, &WaitCommand::count);
    connect(&m_session, &Session::updated, this, decideWhenFlushed);
    connect(&m_session, &Session::freshnessChanged, this, decideWhenFlushed);
    connect(&m_session, &Session::ticked, this, [this] {
        const auto &error = m_session.status().error;
        if (!isEnding())
            showProgress(tr("%1 s: %2")
                             .arg(QString::number(m_elapsed.elapsed() / 1000),
                                  isCurrent() ? summary()
                                  : error     ? error->message()
                                              : tr("Waiting for etcd.")));
    });
}

void WaitCommand::start()
{
    m_elapsed.start();
    if (m_options.lasts)
        callAfter(*m_options.lasts,
                  [this] { m_session.flush() | then(this, [this] { timeOut(); }); });
    if (m_session.registries().isAutomatic())
        searchAfter(5s);
    m_session.start();
}

/// On a busy cluster, the session alone can take minutes to notice a new registry.
void WaitCommand::searchAfter(std::chrono::seconds pause)
{
    callAfter(pause, [this, pause] {
        if (m_rows.isEmpty() && isCurrent())
            QMetaObject::invokeMethod(&m_session.live(), &LiveCluster::detect);
        searchAfter(std::min<std::chrono::seconds>(pause + 2s, 1min));
    });
}

void WaitCommand::select()
{
    const QString &own = m_options.connection.nameSpace;
    m_services.clear();
    for (const ServiceCounts &service : m_session.services()) {
        if (service.counts.total() == 0 || !isSelected(service.id(), m_options))
            continue;
        m_services += service.id();
        if (service.nameSpace == own)
            m_inOwnNamespace += service.registry;
    }
    m_services.removeIf([&](const ServiceId &id) {
        return id.nameSpace != own && m_inOwnNamespace.contains(id.registry);
    });
    m_rows.clear();
    for (const ServiceId &id : std::as_const(m_services))
        std::ranges::copy(rowsOfService(m_session.rows(), id), std::back_inserter(m_rows));
    m_wasSeen |= !m_rows.isEmpty();
}

void WaitCommand::count()
{
    constexpr qsizetype maxUrgent = 50;
    select();
    const WaitCondition &condition = m_options.condition;
    QSet<size_t> serving;
    QList<InstanceId> undecided;
    m_others.clear();
    for (const Row &row : std::as_const(m_rows)) {
        bool matches = condition.filter.matches(row);
        // If the filter depends on a lease that is not checked yet, the gate stays closed.
        using enum InstanceState;
        if (row.state == Unchecked
            && std::ranges::any_of(std::array{Alive, Late, Expiring}, [&](InstanceState state) {
                   return condition.filter.matches({row, state}) != matches;
               })) {
            undecided += row.instance->id();
            matches = condition.isGone;
        }
        if (!matches)
            m_others += row;
        else if (isServing(*row.instance))
            serving += addressHash(*row.instance);
    }
    m_matching = condition.isGone ? m_rows.size() - m_others.size() : serving.size();
    m_session.setOnScreen(undecided.mid(0, maxUrgent));
}

bool WaitCommand::isCurrent() const
{
    return m_session.registries().isCurrent() && m_session.errors().isEmpty();
}

bool WaitCommand::isMet() const
{
    const WaitCondition &condition = m_options.condition;
    return condition.isGone
               ? m_matching == 0
               : m_matching >= condition.minimum && (!condition.isExclusive || m_others.isEmpty());
}

bool WaitCommand::checkDecidable()
{
    if (isEnding())
        return false;
    const WaitCondition &condition = m_options.condition;
    const auto other = std::ranges::find_if(m_services, [this](const ServiceId &id) {
        return !isSamePlace(id, m_services.constFirst());
    });
    if (const QString fault = condition.filter.fault(); !fault.isEmpty()) {
        complain(fault);
        finish(WrongUsage);
    } else if (other != m_services.end() && !condition.isGone) {
        const RegistryTitles titles(m_session.services());
        complain(tr("%1 could mean %2. Select one with --layout, --root or a namespace.")
                     .arg(m_options.name(), titles.service(m_services.constFirst()) + ", "_L1
                                                + titles.service(*other)));
        finish(WrongUsage);
    } else if (condition.isGone && !m_wasSeen
               && (!isSearchComplete(m_session)
                   || !m_session.registries().readable().key(true).isNull())) {
        complain(tr("%1 may be among the keys that could not be read. Name its layout and "
                    "namespace, or ask for read access.")
                     .arg(m_options.name()));
        finish(Failed);
    }
    return !isEnding();
}

void WaitCommand::decide()
{
    if (isCurrent() && checkDecidable() && isMet())
        report(Done);
}

void WaitCommand::timeOut()
{
    decide();
    if (isEnding())
        return;
    if (isCurrent())
        return report(NothingFound);
    complain(tr("Timed out without a current view of %1. %2")
                 .arg(m_options.connection.toString(), m_session.errors().join(u' '))
                 .trimmed());
    if (const auto &error = m_session.status().error)
        complain(error->message());
    if (m_wasSeen)
        complain(tr("Last seen: %1").arg(summary()));
    finish(Failed);
}

QString WaitCommand::summary() const
{
    const QString name = m_options.name();
    const QString matching = QString::number(m_matching);
    if (m_rows.isEmpty())
        return tr("%1 is not registered.").arg(name);
    if (m_options.condition.isGone)
        return tr("%1: %2 matching, %3 not matching.")
            .arg(name, matching, QString::number(m_others.size()));
    return tr("%1: %2 matching in traffic (%3 needed), %4 not matching.")
        .arg(name, matching, QString::number(m_options.condition.minimum),
             QString::number(m_others.size()));
}

void WaitCommand::report(ExitStatus status)
{
    constexpr qsizetype maxListed = 10;
    showProgress({});
    const bool isMet = status == Done;
    QStringList notes;
    if (!isMet) {
        notes += tr("Timed out. %1").arg(summary());
        Rows rows = m_rows; // those that keep the gate closed come first
        std::stable_partition(rows.begin(), rows.end(), [this](const Row &row) {
            return m_options.condition.filter.matches(row) == m_options.condition.isGone;
        });
        for (const Rows listed = rows.mid(0, maxListed); const Row &row : listed)
            notes += u"  %1: %2  %3  %4"_s.arg(
                m_options.condition.filter.matches(row) ? tr("matching") : tr("not matching"),
                addressText(*row.instance), stateWord(row.state), versionOf(*row.instance));
        notes += m_session.registries().gaps() + m_session.registries().limits();
    } else if (!m_wasSeen) {
        notes += tr("No instance of %1 was seen. Check the name if you expected one.")
                     .arg(m_options.name());
    }
    if (m_matching == 0)
        notes += m_options.condition.filter.hints(m_rows);
    for (const QString &note : std::as_const(notes))
        complain(note);

    ResultTable table(m_options, {u"NAME"_s, u"RESULT"_s});
    table.add(isMet ? m_options.name() : QString(), {m_options.name(), summary()}, [&] {
        return Json::object({{u"name"_s, Json::quoted(m_options.name())},
                             {u"met"_s, isMet ? "true" : "false"},
                             {u"matching"_s, QByteArray::number(m_matching)},
                             {u"others"_s, QByteArray::number(m_others.size())},
                             {u"message"_s, Json::quoted(summary())}});
    });
    const QByteArray sentence = isMet ? plainText(summary()).toUtf8() + '\n' : QByteArray();
    finish(print(m_options.output == Options::Output::Default ? sentence : table.text()) ? status
                                                                                         : Failed);
}

} // namespace EtcdRegistry::Cli
