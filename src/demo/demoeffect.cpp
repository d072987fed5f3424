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
         tr("In the tree, an instance of payments is late, then expiring, and gone after 10 s."),
         u"shop"_s, u"payments"_s},
        {u"leave"_s, Group::Services, tr("Leave politely"),
         tr("An instance of cart is gone at once, without having been late."), u"shop"_s,
         u"cart"_s},
        {u"scale"_s, Group::Services, tr("Scale to 20"),
         tr("In the tree, catalog grows to 20 instances."), u"shop"_s, u"catalog"_s},
        {u"roll-out"_s, Group::Services, tr("Roll out a version"),
         tr("The journal shows how the instances of orders change to 2.15.0, one a second."),
         u"shop"_s, u"orders"_s},
        {u"flap"_s, Group::Services, tr("Let a service flap"),
         tr("An instance of recommendations leaves and joins over and over, until the journal "
            "calls it flapping."),
         u"shop"_s, u"recommendations"_s},
        {u"put-back"_s, Group::Services, tr("Delete a held key"),
         tr("An instance of auth is gone, and its owner puts it back a few seconds later."),
         u"platform"_s, u"auth"_s},
        {u"fight"_s, Group::Services, tr("Two owners of one key"),
         tr("The version of an instance of gateway changes to and fro, as two programs write it."),
         u"platform"_s, u"gateway"_s},

        {u"zombie"_s, Group::Documents, tr("Start a zombie"),
         tr("In the tree, promotions has no TTL: it stays, although nobody keeps it alive."),
         u"shop"_s, u"promotions"_s},
        {u"broken"_s, Group::Documents, tr("Write a broken document"),
         tr("In the tree, search has a broken instance, which clients skip."), u"shop"_s,
         u"search"_s},
        {u"hostile"_s, Group::Documents, tr("Join with a hostile name"),
         tr("The name stands in the tree as plain text, and does nothing.")},
    };
    if (api == Api::V3) {
        effects.insert(1, {u"outage"_s, Group::Services, tr("Crash all instances"),
                           tr("The Kratos service inventory is late, then down. It stays in the "
                              "tree, in red, with its last instances."),
                           u""_s, u"inventory"_s});
    }
    if (nodes > 1) {
        effects += {
            {u"kill-node"_s, Group::Nodes, tr("Kill a node"),
             tr("Under Nodes, one does not answer, and all services stay alive.")},
            {u"hang-node"_s, Group::Nodes, tr("Hang a node"),
             tr("Under Nodes, one takes connections and answers nothing; all services stay "
                "alive.")},
            {u"restart-node"_s, Group::Nodes, tr("Restart the nodes"),
             tr("Under Nodes, those that were killed or hung answer again.")},
            {u"kill-leader"_s, Group::Nodes, tr("Kill the leader"),
             tr("Under Nodes, another one leads about a second later, and all services stay "
                "alive.")},
            {u"no-majority"_s, Group::Nodes, tr("Take the majority away"),
             tr("A banner says that there is no leader: nothing can join or leave, and nothing "
                "expires.")},
            {u"majority"_s, Group::Nodes, tr("Give the majority back"),
             api == Api::V2
                 ? tr("The banner goes. After more than 10 s all services are gone for a moment, "
                      "until their owners put them back.")
                 : tr("The banner goes, and every service is still there.")},
        };
    }
    effects.append(
        {u"full"_s, Group::Nodes, tr("Fill the store"),
         api == Api::V2
             ? tr("Under Nodes, each has the alarm NOSPACE. The v2 store goes on as before.")
             : tr("A banner says that etcd has no space left: nothing new can join, and "
                  "what is there stays alive.")});
    if (nodes > 1 && api == Api::V3) { // v2 has no history that a compaction could cut off
        effects.append({u"compaction"_s, Group::Nodes, tr("Compact while cut off"),
                        tr("The journal says that everything was listed again, so the version of "
                           "legacy-billing is right although the change was missed.")});
    }
    return effects;
}

QList<DemoEffect> demoEffects(int nodes, Api api)
{
    return DemoEffectList::make(nodes, api);
}

} // namespace EtcdRegistry
