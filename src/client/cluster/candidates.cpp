// SPDX-License-Identifier: MIT
#include "cluster/candidates.h"

#include "layout/claims.h"
#include "layout/layouts.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

QList<CandidatePtr> candidatesFor(const QList<Entry> &samples, Api api)
{
    QList<CandidatePtr> candidates;
    for (const Entry &entry : samples) {
        const std::optional<Claim> claim = bestClaim(entry, api);
        if (!claim)
            continue;
        const FoundRegistry found{.layout = claim->about ? claim->about->name : u"native"_s,
                                  .title = claim->about ? claim->about->title : u"etcd-registry"_s,
                                  .root = claim->root,
                                  .api = api};
        const Layout *layout = &layoutOf(ConnectionString{
            .api = api, .layout = found.layout, .root = found.root, .isExclusive = true});
        auto known = std::ranges::find(candidates, layout, &Candidate::layout);
        if (known == candidates.end())
            known = candidates.insert(candidates.cend(),
                                      std::make_shared<Candidate>(Candidate{found, layout}));
        ++(*known)->votes;
        (*known)->score = std::max((*known)->score, claim->score);
    }
    for (const CandidatePtr &each : std::as_const(candidates)) {
        const QString prefix = each->layout->prefix({});
        each->entries = int(std::ranges::count_if(samples, [&](const Entry &entry) {
            return entry.key.startsWith(prefix) && each->layout->owns(entry);
        }));
        each->found.confidence = std::min(100, 50 + each->score / 2) * each->votes
                                 / std::max(each->entries, each->votes);
    }
    return candidates;
}

} // namespace EtcdRegistry
