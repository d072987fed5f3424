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
        {u"crash"_s, Group::Services, tr("Crash a service"),
         tr("In the tree, an instance of payments becomes late, then expiring, and expires after "
            "10 s."),
         u"shop"_s, u"payments"_s},
        {u"leave"_s, Group::Services, tr("Graceful shutdown"),
         tr("An instance of cart deregisters immediately, without becoming late."), u"shop"_s,
         u"cart"_s},
        {u"scale"_s, Group::Services, tr("Scale to 20"),
         tr("In the tree, catalog grows to 20 instances."), u"shop"_s, u"catalog"_s},
        {u"roll-out"_s, Group::Services, tr("Roll out a version"),
         tr("The journal shows the instances of orders updating to 2.15.0, one per second."),
         u"shop"_s, u"orders"_s},
        {u"flap"_s, Group::Services, tr("Flapping service"),
         tr("An instance of recommendations leaves and joins repeatedly, until the journal reports "
            "it as flapping."),
         u"shop"_s, u"recommendations"_s},
        {u"put-back"_s, Group::Services, tr("Delete a live key"),
         tr("An instance of auth is deleted, and its owner re-registers it a few seconds later."),
         u"platform"_s, u"auth"_s},
        {u"fight"_s, Group::Services, tr("Write conflict"),
         tr("The version of a gateway instance alternates, because two processes write the same "
            "key."),
         u"platform"_s, u"gateway"_s},

        {u"zombie"_s, Group::Documents, tr("Start a zombie"),
         tr("In the tree, promotions has no TTL: it stays registered without heartbeats."),
         u"shop"_s, u"promotions"_s},
        {u"broken"_s, Group::Documents, tr("Write a broken document"),
         tr("In the tree, search has a broken instance, which clients skip."), u"shop"_s,
         u"search"_s},
        {u"hostile"_s, Group::Documents, tr("Join with a hostile name"),
         tr("The tree shows the name as plain text. Nothing in it is executed.")},
    };
    if (api == Api::V3) {
        effects.insert(1, {u"outage"_s, Group::Services, tr("Crash all instances"),
                           tr("The Kratos service inventory is late, then down. It stays in the "
                              "tree, in red, with its last instances."),
                           u""_s, u"inventory"_s});
        effects += {
            {u"edit"_s, Group::Documents, tr("Edit a document"),
             tr("An instance of checkout gets the weight 50, on its own lease. Select the journal "
                "entry to undo it, or press F2 to edit."),
             u""_s, u"checkout"_s},
            {u"drain"_s, Group::Documents, tr("Drain an instance"),
             tr("An instance of checkout stays registered but gets no traffic. Select it to "
                "undrain it."),
             u""_s, u"checkout"_s},
        };
    }
    if (nodes > 1) {
        effects += {
            {u"kill-node"_s, Group::Nodes, tr("Kill a node"),
             tr("The Nodes page shows one node as unreachable. All services stay alive.")},
            {u"hang-node"_s, Group::Nodes, tr("Hang a node"),
             tr("On the Nodes page, one node accepts connections but never responds. All services "
                "stay alive.")},
            {u"restart-node"_s, Group::Nodes, tr("Restart the nodes"),
             tr("On the Nodes page, killed and hung nodes become healthy again.")},
            {u"kill-leader"_s, Group::Nodes, tr("Kill the leader"),
             tr("The Nodes page shows a new leader after about a second. All services stay "
                "alive.")},
            {u"no-majority"_s, Group::Nodes, tr("Break quorum"),
             tr("A banner reports that quorum is lost: instances cannot join, leave or expire.")},
            {u"majority"_s, Group::Nodes, tr("Restore quorum"),
             api == Api::V2 ? tr("The banner disappears. After an outage of over 10 s, all "
                                 "instances expire and their owners re-register them.")
                            : tr("The banner disappears, and all services are still registered.")},
        };
    }
    effects.append(
        {u"full"_s, Group::Nodes, tr("Exceed storage quota"),
         api == Api::V2
             ? tr("The Nodes page shows a NOSPACE alarm on each node. The v2 API is not affected.")
             : tr("A banner reports that the storage quota is exceeded: new instances cannot join, "
                  "and existing ones stay alive.")});
    if (nodes > 1 && api == Api::V3) { // v2 has no history that a compaction could cut off
        effects.append({u"compaction"_s, Group::Nodes, tr("Compact while offline"),
                        tr("The journal reports a full reload, so the version of legacy-billing is "
                           "correct although its event was missed.")});
    }
    return effects;
}

QList<DemoEffect> demoEffects(int nodes, Api api)
{
    return DemoEffectList::make(nodes, api);
}

} // namespace EtcdRegistry
