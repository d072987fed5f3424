// SPDX-License-Identifier: MIT
#include "layout/inference.h"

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
            || !programOf(Entry{.key = m_key, .hasTtl = true}).isEmpty()
            || value.startsWith(QByteArrayView("k8s\0", 4))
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

    std::optional<Claim> claim() const { return claimAs(m_key, {}); }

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
        const std::optional<Claim> own = claim();
        if (isIt(own))
            return true;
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
    std::optional<Claim> claimAs(const QString &key, const QString &name) const
    {
        if (m_address.text.isEmpty() || isCoordinationKey(key))
            return {};
        const KeyRoles roles = KeyRoles::guess(key, m_entry.value, m_address.host, name);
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

} // namespace

std::optional<Claim> inferredClaim(const Entry &entry, Api api)
{
    return Applicant(entry, api).claim();
}

bool isInferredInstance(const Entry &entry, Api api, const LayoutDescription &about,
                        const QString &root)
{
    return Applicant(entry, api).fits(about, asDirectory(root));
}

QList<InferredRegistry> inferRegistries(const QList<Entry> &entries, Api api)
{
    std::vector<Applicant> applicants;
    std::vector<RegistryId> guesses(entries.size()); // null: it is not convincing alone
    std::map<RegistryId, Proposal> proposals;
    for (qsizetype i = 0; i < entries.size(); ++i) {
        const Applicant &applicant = applicants.emplace_back(entries[i], api);
        const std::optional<Claim> claim = applicant.claim();
        if (!claim || claim->score == 0)
            continue;
        guesses[i] = registryOf(*claim, api);
        ++proposals.try_emplace(guesses[i], Proposal{*claim}).first->second.votes;
        if (const auto other = applicant.claimWithId(); other && other->root.size() < 2)
            proposals.try_emplace(registryOf(*other, api), Proposal{*other});
    }
    std::vector<Proposal *> ranked;
    for (auto &[id, proposal] : proposals) {
        const QString directory = asDirectory(proposal.claim.root);
        for (qsizetype i = 0; i < entries.size(); ++i) {
            if (guesses[i] != id && !applicants[i].fits(*proposal.claim.about, directory))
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
        }
    }
    for (InferredRegistry &registry : registries)
        registry.replaced -= chosen;
    return registries;
}

} // namespace EtcdRegistry
