// SPDX-License-Identifier: MIT
#include "layout/inference.h"

#include "base/keyvalues.h"
#include "base/kubernetesvalue.h"
#include "layout/addresssearch.h"
#include "layout/inferredlayout.h"
#include "layout/keyroles.h"
#include "layout/layouts.h"
#include "layout/lockkeys.h"
#include "layout/nativelayout.h"

#include <algorithm>
#include <map>
#include <vector>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

using NameSource = KeyRoles::NameSource;
using Rivalry = KeyRoles::Rivalry;

/// An entry that may be a registration, whatever its key calls things.
class Applicant
{
public:
    Applicant(const Entry &entry, Api api)
        : m_entry(entry)
        , m_key(rootedKey(entry.key, api))
    {
        constexpr qsizetype maxKeySize = 500;
        constexpr qsizetype maxValueSize = qsizetype(64) * 1024;
        const QByteArray &value = entry.value;
        if (!hasExpiry(entry) || m_key.size() > maxKeySize || value.size() > maxValueSize
            || !programOf(Entry{.key = m_key, .hasTtl = true}).isEmpty() || isKubernetesValue(value)
            || (value.startsWith('{') ? Json::fault(value).has_value() : isSessionKey(entry)))
            return;
        const bool isMeantAsNative =
            NativeLayout::isInstanceKey(m_key.mid(1))
            || (entry.key.startsWith("services/"_L1) && value.contains(R"("name")")
                && value.contains(R"("url")"));
        const FoundAddress address = findAddress(m_key, value);
        const bool hasOwnIdForm = !address.host.isEmpty() && m_key.contains(address.host);
        if ((!isMeantAsNative || hasOwnIdForm) && !isBelowFrameworkRoot(m_key))
            m_address = address;
    }

    /// Sets `roles` unless the entry is plainly no registration.
    std::optional<Claim> claim(NameSource source, KeyRoles *roles = nullptr) const
    {
        return claimAs(m_key, {}, source, roles);
    }

    /// As if its last segment were an ID, which only siblings in other directories can show.
    std::optional<Claim> claimWithId() const { return claimAs(withId(m_key), {}); }

    /// Whether it would be in that registry if its service had an ordinary name.
    bool fits(const LayoutDescription &about, const QString &directory) const
    {
        const auto isIt = [&](const std::optional<Claim> &claim) {
            return claim && claim->about == &about && asDirectory(claim->root) == directory;
        };
        KeyPattern::Parts parts;
        if (m_address.text.isEmpty() || !m_key.startsWith(directory)
            || !about.key.match(QStringView(m_key).sliced(directory.size()), parts))
            return false;
        if (about.servicesField >= 0)
            return isIt(claim(NameSource::Field));
        KeyRoles roles;
        const std::optional<Claim> own = claim(NameSource::Likelier, &roles);
        if (isIt(own))
            return true;
        if (roles.rivalry != Rivalry::None && roles.textOf(KeyRoles::Role::Service).isEmpty())
            return isIt(claim(NameSource::Segment));
        // Its key has no name, though an earlier release took a fixed word in it for one.
        if (own && own->about->name.endsWith(KeyRoles::serviceIdField))
            return false;
        const qsizetype part = about.key.indexOf(u"service");
        const QString name = part < 0 ? QString() : parts[part].toString();
        if (name.isEmpty() || isLockOrLeader(m_entry, name)
            || (namesOtherData(name) && hasHolderField(leafFields(m_entry.value))))
            return false;
        const qsizetype start = parts[part].data() - m_key.constData();
        const QString key =
            m_key.first(start) + KeyRoles::ordinaryName
            + withName(m_key.sliced(start + name.size()), name, KeyRoles::ordinaryName);
        return isIt(claimAs(key, name))
               || (!namesOtherData(name) && !hasRegistryWord(name) && part + 2 == parts.size()
                   && directory.size() < 2 && isIt(claimAs(withId(key), name)));
    }

private:
    static QString withId(const QString &key) { return directoryOf(key) + u'1'; }

    static bool hasHolderField(const Json::Fields &fields)
    {
        static const QRegularExpression holder(
            uR"(^/(owner|holder|leader|lock|acquire|session|user|uid$|login|password))"_s,
            QRegularExpression::CaseInsensitiveOption);
        return std::ranges::any_of(fields, [](auto &each) { return each.name.contains(holder); });
    }

    /// See inferredClaim(). No value: the entry is other data, even beside registrations.
    std::optional<int> scoreOf(const KeyRoles &roles) const
    {
        const QString service = roles.textOf(KeyRoles::Role::Service);
        const bool isOtherData =
            namesOtherData(service) && !hasRegistryWord(service) && service != roles.declaredName;
        const Json::Fields fields = leafFields(m_entry.value);
        if (hasRegistryWord(roles.textOf(KeyRoles::Role::Fixed)))
            return isOtherData && hasHolderField(fields) ? std::nullopt : std::optional(1);
        const bool isSentence = fields.isEmpty() && m_entry.value.count(' ') > 2;
        const bool mayBeCounter = m_entry.value == m_address.port.toLatin1();
        const bool namesService =
            roles.nameField.startsWith("service"_L1) && m_key.contains(roles.declaredName);
        if ((m_address.port.isEmpty() && !namesService) || isSentence || mayBeCounter
            || (isSessionKey(m_entry) && roles.nameField.isEmpty()) || hasHolderField(fields))
            return {};
        // "worker:4711" may be a process ID, and "order:17" the name of a lock.
        const QString &host = m_address.host;
        const bool isClearAddress =
            !fields.isEmpty() || host.contains(u'.') || m_address.text.contains(u'[')
            || m_address.text.contains(u'/') || host == "localhost"_L1
            || (m_entry.key.contains(host) && m_entry.value.contains(m_address.text.toUtf8()));
        if (isClearAddress && !isOtherData)
            return 1;
        if (roles.root().size() < 2) // its neighbours would be the whole store
            return {};
        return 0;
    }

    /// `name`: see KeyRoles::guess().
    std::optional<Claim> claimAs(const QString &key, const QString &name,
                                 NameSource source = NameSource::Segment,
                                 KeyRoles *guessed = nullptr) const
    {
        if (m_address.text.isEmpty() || isCoordinationKey(key))
            return {};
        const KeyRoles roles = KeyRoles::guess(key, m_entry.value, m_address.host, name, source);
        if (guessed)
            *guessed = roles;
        for (const KeyRoles::Segment &each : roles.segments) {
            using enum KeyRoles::Role;
            // An ID in the root would make a registry of each key.
            if (((each.role == Fixed || each.role == Service) && isGeneratedId(each.text))
                || (each.role != Service && each.role != Instance && namesOtherData(each.text)
                    && !hasRegistryWord(roles.root().section(each.text, 1))))
                return {};
        }
        const std::optional<int> score = scoreOf(roles);
        const LayoutDescription *about = score ? inferredLayout(inferredNameOf(roles)) : nullptr;
        if (!about || !score)
            return {};
        return Claim{about, roles.root(), *score};
    }

    const Entry &m_entry;
    const QString m_key;
    FoundAddress m_address; ///< empty: it is no registration
};

/// A registry that some entry suggests.
struct Proposal
{
    Claim claim;
    QList<qsizetype> entries{};  ///< that it would have
    QSet<QString> directories{}; ///< of those that are convincing alone
    int votes = 0;               ///< of those that suggest it alone
};

/// What an entry suggests once its neighbours have shown whether a segment or a field is the name.
struct Reading
{
    std::optional<Claim> claim;
    bool isSettled = false; ///< its field has won, so no other registry takes it
    RegistryId rejected{};  ///< the registry of the other choice
    bool isOpen = false; ///< the field has lost, but may name one of several services, of which the
                         ///< others are down
};

/// Entries that have one service by their keys.
struct NameGroup
{
    QList<qsizetype> entries;
    QSet<QString> names; ///< in their fields, without aliases of the segment
};

/// The groups of one registry in which the field tells apart services that the segment merges.
QSet<QString> groupsNamedByField(const QMap<QString, NameGroup> &groups)
{
    QSet<QString> merged, found, undecided;
    for (const NameGroup &group : groups) {
        if (group.names.size() > 1)
            merged += group.names;
    }
    for (const auto &[segment, group] : keyValues(groups)) {
        if (!group.names.isEmpty())
            (group.names.intersects(merged) ? found : undecided) += segment;
    }
    return 2 * found.size() >= groups.size() ? found + undecided : found;
}

std::vector<Reading> readingsOf(const std::vector<Applicant> &applicants, Api api)
{
    std::vector<Reading> readings(applicants.size());
    std::vector<Rivalry> rivalries(applicants.size());
    std::map<RegistryId, QMap<QString, NameGroup>> bySegment;
    for (size_t i = 0; i < applicants.size(); ++i) {
        KeyRoles roles;
        const auto &claim = readings[i].claim = applicants[i].claim(NameSource::Segment, &roles);
        rivalries[i] = roles.rivalry;
        if (claim && claim->score > 0) {
            NameGroup &group =
                bySegment[registryOf(*claim, api)][roles.textOf(KeyRoles::Role::Namespace) + u'/'
                                                   + roles.textOf(KeyRoles::Role::Service)];
            group.entries += qsizetype(i);
            if (roles.rivalry > Rivalry::Alias)
                group.names += roles.rivalName.toLower();
        } else if (roles.rivalry != Rivalry::None) {
            readings[i].claim = applicants[i].claim(NameSource::Likelier);
        }
    }
    const auto isByField = [](const std::optional<Claim> &claim) {
        return claim && claim->score > 0 && claim->about->servicesField >= 0;
    };
    for (const auto &[registry, groups] : bySegment) {
        const QSet<QString> named = groupsNamedByField(groups);
        for (const auto &[segment, group] : keyValues(groups)) {
            const bool fieldWins =
                named.contains(segment)
                || (groups.size() == 1 && std::ranges::any_of(group.entries, [&](qsizetype i) {
                        return rivalries[i] == Rivalry::Unrelated
                               && isByField(applicants[i].claim(NameSource::Likelier));
                    }));
            for (const qsizetype i : group.entries) {
                if (!fieldWins && rivalries[i] == Rivalry::None)
                    continue;
                const std::optional<Claim> other = applicants[i].claim(NameSource::Field);
                if (fieldWins && (isByField(other) || rivalries[i] == Rivalry::None))
                    readings[i] = {isByField(other) ? other : std::nullopt, true, registry};
                else if (isByField(other))
                    readings[i] = {readings[i].claim, false, registryOf(*other, api),
                                   rivalries[i] == Rivalry::Unrelated};
            }
        }
    }
    return readings;
}

} // namespace

std::optional<Claim> inferredClaim(const Entry &entry, Api api)
{
    return Applicant(entry, api).claim(NameSource::Likelier);
}

bool isInferredInstance(const Entry &entry, Api api, const LayoutDescription &about,
                        const QString &root)
{
    return Applicant(entry, api).fits(about, asDirectory(root));
}

QList<InferredRegistry> inferRegistries(const QList<Entry> &entries, Api api)
{
    std::vector<Applicant> applicants;
    applicants.reserve(entries.size());
    for (const Entry &entry : entries)
        applicants.emplace_back(entry, api);
    const std::vector<Reading> readings = readingsOf(applicants, api);
    std::vector<RegistryId> guesses(entries.size()); // null: it is not convincing alone
    std::map<RegistryId, Proposal> proposals;
    for (qsizetype i = 0; i < entries.size(); ++i) {
        const std::optional<Claim> &claim = readings[i].claim;
        if (!claim || claim->score == 0)
            continue;
        guesses[i] = registryOf(*claim, api);
        ++proposals.try_emplace(guesses[i], Proposal{*claim}).first->second.votes;
        if (const auto other = applicants[i].claimWithId();
            !readings[i].isSettled && other && other->root.size() < 2)
            proposals.try_emplace(registryOf(*other, api), Proposal{*other});
    }
    std::vector<Proposal *> ranked;
    for (auto &[id, proposal] : proposals) {
        const QString directory = asDirectory(proposal.claim.root);
        for (qsizetype i = 0; i < entries.size(); ++i) {
            if (guesses[i] != id
                && (readings[i].isSettled || !applicants[i].fits(*proposal.claim.about, directory)))
                continue;
            proposal.entries += i;
            if (!guesses[i].isNull())
                proposal.directories += directoryOf(entries[i].key);
        }
        ranked.push_back(&proposal);
    }
    std::ranges::stable_sort(ranked, std::greater(), [](const Proposal *each) {
        return std::pair(each->directories.size(), each->votes);
    });
    QList<InferredRegistry> registries;
    std::vector<bool> isTaken(entries.size());
    QSet<RegistryId> chosen;
    QHash<qsizetype, QSet<RegistryId>> rejected; // by the index in `registries`
    for (const Proposal *proposal : ranked) {
        if (std::ranges::all_of(proposal->entries,
                                [&](qsizetype i) { return isTaken[i] || guesses[i].isNull(); }))
            continue;
        const RegistryId id = *chosen.insert(registryOf(proposal->claim, api));
        InferredRegistry &registry = registries.emplaceBack(InferredRegistry{proposal->claim});
        registry.isUncertain = proposal->directories.size() < 2;
        for (const qsizetype i : proposal->entries) {
            isTaken[i] = true;
            const bool isBetterSample = guesses[i] == id && !registry.entries.isEmpty()
                                        && guesses[proposal->entries.constFirst()] != id;
            registry.entries.insert(isBetterSample ? 0 : registry.entries.size(), entries[i]);
            if (!guesses[i].isNull())
                registry.replaced += guesses[i];
            if (!readings[i].rejected.isNull())
                rejected[registries.size() - 1] += readings[i].rejected;
        }
        if (std::ranges::all_of(proposal->entries, [&](qsizetype i) { return readings[i].isOpen; }))
            registry.rivals = rejected.value(registries.size() - 1);
    }
    for (qsizetype i = 0; i < registries.size(); ++i)
        registries[i].replaced.subtract(chosen).unite(rejected.value(i));
    return registries;
}

} // namespace EtcdRegistry
