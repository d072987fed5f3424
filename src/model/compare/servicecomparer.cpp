// SPDX-License-Identifier: MIT
#include "model/compare/servicecomparer.h"

#include "base/json.h"
#include "base/parallel.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/compare/comparedfields.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

class ServiceComparer
{
public:
    ServiceComparer(const ServiceId &id, const PerSide<PackedInstances> &instances,
                    const QStringList &ignoredFields)
        : m_fields(id.registry, ignoredFields)
        , m_result{.id = id, .count = {int(instances[0].size()), int(instances[1].size())}}
    {
        for (const size_t side : {0U, 1U}) {
            std::vector<Member> &members = m_members[side];
            members.reserve(size_t(instances[side].size()));
            for (const PackedInstancePtr &packed : instances[side]) {
                const InstancePtr each = packed;
                members.push_back({each, m_fields.of(*each)});
            }
            inParallel(instances[side].size(), [&](qsizetype index) {
                Member &member = members[size_t(index)];
                m_fields.mask(member.values, *member.instance);
                member.version = versionOf(*member.instance);
            });
            for (const Member &member : members) {
                if (!member.version.isEmpty())
                    ++m_result.versions[side][member.version];
            }
        }
    }

    ServiceDifference compare(const Comparison &whole)
    {
        if (m_result.count[0] > 0 && m_result.count[1] > 0) {
            const std::vector<int> varying = compareFields();
            if (!whole.includesAddresses && m_result.isEqual() && varying.size() > 1)
                compareCombinations(varying);
            if (whole.sharesAddresses)
                compareAddresses();
        }
        if (whole.includesAddresses)
            compareInstances();
        return m_result;
    }

private:
    using Tally = QHash<QByteArray, PerSide<int>>; ///< instances by value
    struct Member
    {
        InstancePtr instance;
        ComparedFields::Values values;
        QString version{};
        bool isPaired = false;
    };

    /// With more instances on one side, only a value that the other side lacks is a difference.
    std::optional<FieldDifference> differenceOf(const QString &name, const Tally &tally) const
    {
        FieldDifference field{.name = name, .values = {}};
        PerSide<int> absent = m_result.count;
        for (auto each = tally.cbegin(); each != tally.cend(); ++each) {
            field.values.append({each.key(), *each});
            absent = {absent[0] - (*each)[0], absent[1] - (*each)[1]};
        }
        if (absent[0] > 0 || absent[1] > 0)
            field.values.append({{}, absent});
        const auto rank = [](const FieldDifference::Value &value) {
            const auto [a, b] = value.instances;
            return a == 0 || b == 0 ? 0 : a != b ? 1 : 2;
        };
        const int firstEqualRank = m_result.count[0] == m_result.count[1] ? 2 : 1;
        if (std::ranges::none_of(field.values,
                                 [&](const auto &each) { return rank(each) < firstEqualRank; }))
            return {};
        std::ranges::sort(field.values, [&](const auto &left, const auto &right) {
            return rank(left) != rank(right) ? rank(left) < rank(right) : left.json < right.json;
        });
        return field;
    }

    /// Returns the fields that do not have the same value in all instances.
    std::vector<int> compareFields()
    {
        std::vector<Tally> tallies(size_t(m_fields.count()));
        for (const size_t side : {0U, 1U}) {
            for (const Member &member : m_members[side]) {
                for (const ComparedFields::Value &value : member.values) {
                    if (!value.masked.isEmpty())
                        ++tallies[size_t(value.field)][value.masked][side];
                }
            }
        }
        std::vector<int> varying;
        QList<FieldDifference> others;
        for (int field = 0; field < m_fields.count(); ++field) {
            const Tally &tally = tallies[size_t(field)];
            if (tally.size() > 1 || (tally.size() == 1 && *tally.cbegin() != m_result.count))
                varying.push_back(field);
            if (const auto difference = differenceOf(m_fields.name(field), tally))
                (m_fields.isVersion(field) ? m_result.fields : others).append(*difference);
        }
        m_result.versionsDiffer = !m_result.fields.isEmpty();
        std::ranges::sort(others, {}, &FieldDifference::name);
        m_result.fields += others;
        return varying;
    }

    /// Each field may have the same values on both sides, and yet not on the same instances.
    void compareCombinations(const std::vector<int> &varying)
    {
        constexpr size_t maxNames = 8;
        Tally tally;
        for (const size_t side : {0U, 1U}) {
            for (const Member &member : m_members[side]) {
                Json::Fields combination;
                for (const ComparedFields::Value &value : member.values) {
                    if (!value.masked.isEmpty() && std::ranges::binary_search(varying, value.field))
                        combination.append({m_fields.name(value.field), value.masked});
                }
                ++tally[Json::object(combination)][side];
            }
        }
        QStringList names;
        for (size_t i = 0; i < std::min(varying.size(), maxNames); ++i)
            names += m_fields.name(varying[i]);
        if (const auto difference = differenceOf(names.join(u" + "_s), tally))
            m_result.fields.append(*difference);
    }

    QList<FieldChange> changesOf(const Member &a, const Member &b) const
    {
        QList<FieldChange> changes;
        auto left = a.values.begin(), right = b.values.begin();
        while (left != a.values.end() || right != b.values.end()) {
            const int field = std::min(left == a.values.end() ? m_fields.count() : left->field,
                                       right == b.values.end() ? m_fields.count() : right->field);
            const auto take = [field](auto &at, const ComparedFields::Values &values) {
                return at != values.end() && at->field == field ? (at++)->json : QByteArray();
            };
            const QByteArray before = take(left, a.values), after = take(right, b.values);
            if (before != after)
                changes.append({m_fields.name(field), before, after});
        }
        return changes;
    }

    static QStringView urlOf(size_t, const Instance &instance) { return instance.url; }

    /// Calls `paired` for the unpaired members that have the same label, unless that is empty.
    template <typename Label, typename Paired>
    void pairBy(Label labelOf, Paired paired)
    {
        QMultiHash<QStringView, Member *> unpaired;
        for (size_t i = m_members[1].size(); i > 0; --i) {
            Member *each = &m_members[1][i - 1];
            if (const QStringView label = labelOf(1, *each->instance);
                !each->isPaired && !label.isEmpty())
                unpaired.insert(label, each);
        }
        for (Member &a : m_members[0]) {
            Member *b = a.isPaired ? nullptr : unpaired.take(labelOf(0, *a.instance));
            if (!b)
                continue;
            a.isPaired = b->isPaired = true;
            InstanceDifference difference{{a.instance, b->instance}, changesOf(a, *b)};
            paired(difference);
            if (!difference.fields.isEmpty())
                m_result.instances.append(difference);
        }
    }

    void compareInstances()
    {
        PerSide<QString> prefixes; // they differ between namespaces and roots
        for (const size_t side : {0U, 1U}) {
            if (m_members[side].empty())
                continue;
            const Instance &first = *m_members[side].front().instance;
            prefixes[side] = layoutOf(first.registry).prefix(first.nameSpace, first.service);
        }
        const auto ownKey = [&prefixes](size_t side, const Instance &instance) {
            const QStringView key(instance.key);
            const QString &prefix = prefixes[side];
            return key.size() > prefix.size() && key.startsWith(prefix) ? key.sliced(prefix.size())
                                                                        : key;
        };
        pairBy(ownKey, [](InstanceDifference &) {});
        // After a restart, many frameworks register the same address under a new key.
        pairBy(urlOf, [&ownKey](InstanceDifference &difference) {
            const auto keyOf = [&](size_t side) {
                return Json::quoted(ownKey(side, *difference.instance[side]).toString());
            };
            if (keyOf(0) != keyOf(1))
                difference.fields.prepend({u"(key)"_s, keyOf(0), keyOf(1)});
        });
        addUnpaired(true);
    }

    void compareAddresses()
    {
        pairBy(urlOf, [](InstanceDifference &difference) { difference.fields.clear(); });
        addUnpaired(false);
    }

    void addUnpaired(bool evenWithoutUrl)
    {
        for (const size_t side : {0U, 1U}) {
            for (const Member &member : m_members[side]) {
                if (!member.isPaired && (evenWithoutUrl || !member.instance->url.isEmpty()))
                    m_result.instances.emplace_back().instance[side] = member.instance;
            }
        }
    }

    ComparedFields m_fields;
    PerSide<std::vector<Member>> m_members;
    ServiceDifference m_result;
};

} // namespace

ServiceDifference compareService(const ServiceId &id, const PerSide<PackedInstances> &instances,
                                 const Comparison &whole, const QStringList &ignoredFields)
{
    return ServiceComparer(id, instances, ignoredFields).compare(whole);
}

} // namespace EtcdRegistry
