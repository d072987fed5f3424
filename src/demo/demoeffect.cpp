// SPDX-License-Identifier: MIT
#include "demo/demoeffect.h"

#include <QCoreApplication>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

struct DemoEffectList
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::DemoEffect)
public:
    static QList<DemoEffect> make(int nodes, Api api);
};

QList<DemoEffect> DemoEffectList::make(int nodes, Api api)
{
    using Group = DemoEffect::Group;
    QList<DemoEffect> effects{
        {u"kill-host"_s, Group::Services, tr("Kill a host"),
         tr("Everything on 127.0.2.12 expires within 10 s. The line above the table names the host "
            "as the cause.")},
        {u"crash-loop"_s, Group::Services, tr("Crash loop"),
         tr("A new instance of gateway keeps crashing. After about 15 s, the service is reported "
            "as restarting."),
         u"platform"_s, u"gateway"_s},
        {u"crash"_s, Group::Services, tr("Crash an instance"),
         tr("An instance of payments becomes late, then expiring, and expires after 10 s."),
         u"shop"_s, u"payments"_s},
        {u"leave"_s, Group::Services, tr("Graceful shutdown"),
         tr("An instance of cart deregisters immediately, without becoming late."), u"shop"_s,
         u"cart"_s},
        {u"scale"_s, Group::Services, tr("Scale to 20"),
         tr("The catalog service grows to 20 instances."), u"shop"_s, u"catalog"_s},
        {u"roll-out"_s, Group::Services, tr("Roll out a version"),
         tr("The journal shows the instances of orders updating to 2.15.0, one per second."),
         u"shop"_s, u"orders"_s},

        {u"put-back"_s, Group::Documents, tr("Delete a live key"),
         tr("An instance of auth is deleted, and its owner re-registers it a few seconds later."),
         u"platform"_s, u"auth"_s},
        {u"bad-entries"_s, Group::Documents, tr("Write bad entries"),
         tr("In shop, promotions has no TTL, and search has a broken document."), u"shop"_s},
    };
    effects += {{u"flap"_s}, {u"zombie"_s}, {u"broken"_s}, {u"hostile"_s}, {u"fight"_s}};
    if (api == Api::V3)
        effects += {{u"outage"_s}, {u"edit"_s}, {u"drain"_s}};
    if (nodes > 1) {
        effects += {
            {u"kill-node"_s, Group::Nodes, tr("Kill a node"),
             tr("The Nodes page shows one node as unreachable. All services stay alive.")},
            {u"hang-node"_s, Group::Nodes, tr("Hang a node"),
             tr("On the Nodes page, one node accepts connections but never responds. All services "
                "stay alive.")},

            {u"kill-leader"_s, Group::Nodes, tr("Kill the leader"),
             tr("The Nodes page shows a new leader after about a second. All services stay "
                "alive.")},
            {u"no-majority"_s, Group::Nodes, tr("Break quorum"),
             tr("A banner reports that quorum is lost: instances cannot join, leave or expire.")},
            {u"restart-node"_s, Group::Nodes, tr("Restart the nodes"),
             tr("On the Nodes page, killed and hung nodes become healthy again, which restores "
                "quorum.")},
            {u"majority"_s},
        };
    }
    effects.append(
        {u"full"_s, Group::Nodes, tr("Exceed storage quota"),
         api == Api::V2
             ? tr("The Nodes page shows a NOSPACE alarm on each node. The v2 API is not affected.")
             : tr("A banner reports that the storage quota is exceeded: new instances cannot join, "
                  "and existing ones stay alive.")});
    if (nodes > 1 && api == Api::V3) // v2 has no history that a compaction could cut off
        effects.append(DemoEffect{u"compaction"_s});
    return effects;
}

QList<DemoEffect> demoEffects(int nodes, Api api)
{
    return DemoEffectList::make(nodes, api);
}

} // namespace EtcdRegistry
