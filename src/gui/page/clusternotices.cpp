// SPDX-License-Identifier: MIT
#include "gui/page/clusternotices.h"

#include "base/plaintext.h"
#include "cluster/deniedkeys.h"
#include "cluster/nodes.h"
#include "cluster/v2availability.h"
#include "layout/layouts.h"
#include "model/facts/statustext.h"
#include "model/session/session.h"
#include "registryaccess.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

ClusterNotices::ClusterNotices(Session &session, NoticeBar *bar, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_bar(bar)
{
    connect(&session, &Session::nodesChanged, this, &ClusterNotices::lookAtNodes);
    connect(&session, &Session::freshnessChanged, this, [this] { showErrors(); });
    connect(&session.registry(), &Registry::registrationsChanged, this,
            &ClusterNotices::lookAtOurs);
    connect(&session, &Session::rebuilt, this, [this] {
        m_bar->show(tr("The cluster was rebuilt or restored. Your instances are re-registered "
                       "automatically, but other services may need a restart."),
                    tr("Show the &journal"), [this] { Q_EMIT journalRequested(); });
    });
    Connection &connection = RegistryAccess::connectionTo(session.registry(), {});
    connect(&connection, &Connection::apiChanged, this, [this](Api api) {
        m_bar->inform(
            V2Availability::announcement(api), tr("Show the &journal"),
            [this] { Q_EMIT journalRequested(); },
            api == Api::V3 ? std::optional(InstanceState::Broken) : std::nullopt);
    });
    connect(&RegistryAccess::nodesOf(session.registry()), &Nodes::namedHostsGone, this,
            [this](const QString &text) {
                m_bar->show(text, tr("Sho&w the nodes"), [this] { Q_EMIT nodesRequested(); });
            });
    connect(&connection.storeChoice(), &StoreChoice::warned, this,
            [this](const QString &text) { m_bar->show(text, {}, {}); });
    lookAtNodes();
}

ClusterNotices::~ClusterNotices()
{
    if (!m_bar) // a closing window has deleted it already
        return;
    m_bar->setState({});
    m_bar->dismiss(); // a notice whose button calls this object
}

void ClusterNotices::showErrors()
{
    // They follow from a lost connection, quorum or login, which the banner explains.
    const bool isExplained = m_session.freshness() == Session::Freshness::Stale
                             && (!troubleText(m_session.status(), m_session.nodes()).isEmpty()
                                 || needsSignIn(m_session.status().error));
    const QStringList errors = isExplained ? QStringList()
                                           : m_session.errors() + layoutFileErrors()
                                                 + m_session.health().uncheckedMinimums();
    if (m_session.registries().isLoginRefused() && !m_session.connection().user.isEmpty())
        m_bar->setNextStep(tr("Sign in..."), [this] { Q_EMIT signInRequested(); });
    else
        m_bar->setNextStep(tr("Retry no&w"), [this] { m_session.refresh(); });
    m_bar->setState(errors.mid(0, 3).join(u'\n'));
}

void ClusterNotices::lookAtOurs(const QList<Registration> &registrations)
{
    QStringList names;
    for (const Registration &registration : registrations) {
        if (registration.state == Registration::State::Left && registration.found
            && registration.cause == Registration::Cause::KeyGone)
            m_bar->show(tr("Another client has registered %1 at the same address, so this app no "
                           "longer keeps it alive.")
                            .arg(plainLine(registration.service.name)),
                        tr("Show the &journal"), [this] { Q_EMIT journalRequested(); });
        if (registration.contested && !m_contested.contains(registration.id)) {
            m_contested.insert(registration.id);
            names.append(plainLine(registration.service.name));
        }
    }
    if (names.isEmpty())
        return;
    m_bar->show(names.size() == 1
                    ? tr("Write conflict on %1: another process writes a different document to its "
                         "key. Let your instance leave, or use another port.")
                          .arg(names.first())
                    : tr("Write conflict on %1 of your registrations: another process writes "
                         "different documents to their keys. Let them leave, or use other ports.")
                          .arg(names.size()),
                tr("Show the &journal"), [this] { Q_EMIT journalRequested(); });
}

void ClusterNotices::lookAtNodes()
{
    showErrors();
    QStringList names;
    for (const Node &node : m_session.nodes()) {
        const bool stranger = node.lastError && node.lastError->code == Error::Code::OtherCluster
                              && (!node.reachable || node.kind == Node::Kind::Foreign);
        if (stranger && !node.isSpare && !m_strangers.contains(node.endpoint)) {
            m_strangers.insert(node.endpoint);
            names.append(node.endpoint.authority());
        }
    }
    if (names.isEmpty())
        return;
    m_bar->show(
        names.size() == 1
            ? tr("%1 belongs to another cluster, so it is not used. Remove it from the connection.")
                  .arg(names.first())
            : tr("%1 belong to another cluster, so they are not used. Remove them from the "
                 "connection.")
                  .arg(names.join(tr(", "))),
        tr("Sho&w the nodes"), [this] { Q_EMIT nodesRequested(); });
}

} // namespace EtcdRegistry
