// SPDX-License-Identifier: MIT
#include "layout/claims.h"

#include "base/jsonpath.h"
#include "layout/addresssearch.h"
#include "layout/entryreader.h"
#include "layout/inference.h"
#include "layout/keyroles.h"
#include "layout/layouts.h"
#include "layout/lockkeys.h"
#include "layout/nativelayout.h"
#include "layout/savedlayout.h"
#include "layout/semantics.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

/// Each segment of a key is tried as the end of a root, so a key with more is passed over.
constexpr qsizetype maxKeySegments = 100;
/// What an entry has to score: an accidental resemblance has less. Where the keys are not where the
/// framework has them by default, it takes more.
constexpr int leastScore = 16;
constexpr int leastElsewhere = 20;

bool repeatsItsKey(const LayoutDescription &about)
{
    return std::ranges::any_of(about.fields, [](auto &field) { return field.samePart >= 0; });
}

bool namesField(const LayoutDescription &about, qsizetype field, const QByteArray &value)
{
    return QLatin1StringView(value).contains(QLatin1StringView(about.fields[field].path.first()),
                                             about.sensitivity());
}

/// For a framework that is known by the ID and name in its documents, as many home-made ones are
/// too: its field for the address. Else -1.
qsizetype tellingField(const LayoutDescription &about)
{
    return about.isBuiltIn && about.needsAddress && repeatsItsKey(about)
               ? std::max(about.url.field, about.address.field)
               : -1;
}

/// Whether such a document has a fuller address than the framework would read.
bool isLookalike(const LayoutDescription &about, const Entry &entry)
{
    const qsizetype field = tellingField(about);
    if (field < 0)
        return false;
    const FoundAddress found = findAddress(entry.key, entry.value);
    if (!namesField(about, field, entry.value))
        return !found.text.isEmpty();
    const QByteArrayView own =
        Json::valueAt(entry.value, about.fields[field].dottedPath(), about.sensitivity());
    return !found.port.isEmpty() && !found.host.isEmpty() && Json::text(own) == found.host;
}

/// Whether a value has a framework's marker, or all of its fields, in its own spelling.
bool isExactDocument(const LayoutDescription &about, const QByteArray &value)
{
    const auto isSpelt = [&](const LayoutDescription::Field &field) {
        return value.contains(field.path.first());
    };
    return about.isBuiltIn
           && (about.markerField >= 0
                   ? isSpelt(about.fields[about.markerField])
                   : about.fields.size() > 2 && std::ranges::all_of(about.fields, isSpelt));
}

/// Whether a value names the layout's field for the address, or all that it requires.
bool resemblesFormat(const LayoutDescription &about, const Entry &entry)
{
    if (isLookalike(about, entry))
        return false;
    int required = 0, present = 0;
    for (qsizetype i = 0; i < about.fields.size(); ++i) {
        const LayoutDescription::Field &field = about.fields[i];
        const bool isPresent = namesField(about, i, entry.value);
        if (isPresent && about.markerField < 0
            && (i == about.url.field || i == about.address.field))
            return true;
        required += field.isOptional ? 0 : 1;
        present += !field.isOptional && isPresent ? 1 : 0;
    }
    return required > 1 && present == required;
}

/// What any entry scores that the layout can read.
int formatScore(const LayoutDescription &about)
{
    int score =
        10 * about.key.strictness() + (about.value == LayoutDescription::Value::Text ? 10 : 0);
    // A layout that the user made for this root beats Go kit, which fits any bare address.
    if (!about.isBuiltIn && about.isRootFixed && about.root != u'/')
        score += about.root.isEmpty() ? leastScore : 40;
    for (const LayoutDescription::Field &field : about.fields)
        score += (field.isOptional ? 0 : 8) + (field.samePart >= 0 ? 25 : 0);
    return score;
}

/// Further evidence in an entry.
struct ClaimEvidence
{
    bool hasAddressInKey = true;
    bool hasLeaseInKey = true;
    bool hasUsualNameSpace = true;
    bool isTypical = true; ///< leased, or with a field in exactly the layout's spelling

    int score(const LayoutDescription &about) const
    {
        const bool isText = about.value == LayoutDescription::Value::Text;
        return ((isText && hasAddressInKey) || (about.hasNumbers && hasLeaseInKey) ? 25 : 0)
               + (hasUsualNameSpace && about.usualParts.contains(u"namespace"_s) ? 10 : 0)
               + (isTypical && about.markerField >= 0 ? 8 : 0);
    }
};

class ClaimSearch
{
public:
    ClaimSearch(const Entry &entry, Api api)
        : m_entry(entry)
        , m_api(api)
        , m_key(rootedKey(entry.key, api))
    {}

    std::optional<Claim> run()
    {
        search([](const LayoutDescription &) { return true; });
        if (!m_best)
            return m_best;
        if (const Claim best = *m_best; best.about->isBuiltIn) {
            // Further fields must not move a document from its saved layout to a framework.
            if (isExactDocument(*best.about, m_entry.value) && usualRootOf(*best.about, m_key))
                return best;
            m_best.reset();
            search([this](const auto &about) { return hasAddressField(about, m_entry.value); });
            return m_best.value_or(best);
        }
        if (!m_best->about->sharesRoot)
            return m_best;
        // A saved layout takes any document with an address, but not a framework's own.
        const Claim saved = *std::exchange(m_best, std::nullopt);
        const bool isOwn = hasAddressField(*saved.about, m_entry.value);
        search([&](const LayoutDescription &about) {
            return (!isOwn || usualRootOf(about, m_key)) && isExactDocument(about, m_entry.value)
                   && !isExactDocument(about, saved.about->written);
        });
        return m_best.value_or(saved);
    }

private:
    void search(const auto &isWanted)
    {
        // Default roots come first: their high scores spare most other layouts the decoding.
        const bool mayBeJson = m_entry.value.contains('{');
        QVarLengthArray<const LayoutDescription *, 64> others;
        for (const LayoutDescription &about : describedLayouts()) {
            const bool needsJson =
                about.value == LayoutDescription::Value::Json && !about.mayLackValue;
            if (about.api.value_or(m_api) != m_api || (needsJson && !mayBeJson) || !isWanted(about))
                continue;
            if (const QString *root = usualRootOf(about, m_key))
                tryAt(about, *root, leastScore, 30);
            else
                others.append(&about);
        }
        for (const LayoutDescription *about : std::as_const(others)) {
            if (!m_best || formatScore(*about) + ClaimEvidence().score(*about) > m_best->score)
                tryElsewhere(*about);
        }
    }

    void tryElsewhere(const LayoutDescription &about)
    {
        if (about.root.isEmpty() && m_api == Api::V3) // v2 has directories, so that there is a root
            return tryAt(about, m_key.startsWith(u'/') ? u"/"_s : QString(), leastScore);
        if (about.isRootFixed)
            return;
        KeyPattern::Parts parts;
        for (auto end = m_key.indexOf(u'/'); end >= 0; end = m_key.indexOf(u'/', end + 1)) {
            const bool endsWithSlash = end == 0 || m_key[end - 1] == u'/';
            if (about.key.match(QStringView(m_key).sliced(end + 1), parts))
                tryAt(about, m_key.first(endsWithSlash ? end + 1 : end), leastElsewhere);
        }
    }

    void tryAt(const LayoutDescription &about, const QString &root, int least, int bonus = 0)
    {
        const QStringView key = QStringView(m_key).sliced(asDirectory(root).size());
        const EntryReader reader(about, key, m_entry.value);
        Instance read;
        if (!reader.describe(read)
            || !(about.isSaved() ? savedKeyOf(about, key, m_entry) == SavedKey::Instance
                                 : reader.isRegistration(m_entry)))
            return;
        if (read.port.isEmpty()) {
            const qsizetype field = tellingField(about);
            const bool isOwnForm =
                repeatsItsKey(about) && (field < 0 || namesField(about, field, m_entry.value));
            if ((least == leastElsewhere && !isOwnForm) || isLookalike(about, m_entry))
                return;
        }
        // A service may be called "lock", but that alone is no sign of a registry.
        if (about.isBuiltIn && about.markerField >= 0 && !isExactDocument(about, m_entry.value)
            && !m_entry.value.contains(about.fields.value(about.address.field).path.value(0))
            && isCoordinationKey(m_entry.key))
            return;
        const QStringView last = QStringView(m_key).sliced(m_key.lastIndexOf(u'/') + 1);
        const auto isSpelt = [this](const LayoutDescription::Field &field) {
            return m_entry.value.contains(field.path.first());
        };
        const ClaimEvidence evidence{
            .hasAddressInKey = last == read.host,
            .hasLeaseInKey = m_entry.lease != 0 && last.toLongLong() == m_entry.lease,
            .hasUsualNameSpace = reader.nameSpace() == about.usualParts.value(u"namespace"_s),
            .isTypical = m_entry.lease != 0 || std::ranges::any_of(about.fields, isSpelt)};
        const int score = bonus + formatScore(about) + evidence.score(about);
        // Of the roots of one layout the longest counts.
        if (score >= least
            && (!m_best || score > m_best->score
                || (score == m_best->score && m_best->about == &about))
            && !misreads(about, reader))
            m_best = Claim{&about, root, score};
    }

    /// Whether a framework's loose pattern fits a home-made key by chance: it would name the
    /// service "v1" or "nodes", or lacks the namespace that the framework always has.
    bool misreads(const LayoutDescription &about, const EntryReader &reader) const
    {
        if (!about.isBuiltIn || about.root.isEmpty() || repeatsItsKey(about))
            return false;
        const bool isBare =
            about.value == LayoutDescription::Value::Text && about.key.strictness() == 0;
        if (isBare && m_key.endsWith("/leader"_L1))
            return true;
        const QString usual = about.usualParts.value(u"namespace"_s);
        const bool isOdd = isBare ? !usualRootOf(about, m_key) && isStructuralWord(reader.service())
                                  : reader.nameSpace().count(u'/') < usual.count(u'/');
        const std::optional<Claim> inferred = isOdd ? inferredClaim(m_entry, m_api) : std::nullopt;
        return inferred && inferred->score > 0;
    }

    const Entry &m_entry;
    const Api m_api;
    const QString m_key;
    std::optional<Claim> m_best;
};

} // namespace

std::optional<Claim> bestClaim(const Entry &entry, Api api)
{
    if (entry.key.count(u'/') > maxKeySegments)
        return {};
    if (!NativeLayout::isInstanceKey(entry.key))
        return ClaimSearch(entry, api).run();
    if (nativeLayout().decode(entry, api, {}).problem != Instance::Problem::None)
        return {};
    return Claim{.root = u"services"_s, .score = 100};
}

std::optional<Claim> suspectedClaim(const Entry &entry, Api api)
{
    const QString key = rootedKey(entry.key, api);
    for (const LayoutDescription &about : describedLayouts()) {
        if (about.api.value_or(api) != api)
            continue;
        if (about.isSaved()) {
            const QString directory = asDirectory(about.root);
            if (key.startsWith(directory)
                && savedKeyOf(about, QStringView(key).sliced(directory.size()), entry)
                       == SavedKey::Broken)
                return Claim{&about, about.root, 0};
            continue;
        }
        const QString *root = usualRootOf(about, key);
        if (!root || looksLikeLock(entry) || isCoordinationKey(key))
            continue;
        KeyPattern::Parts parts;
        // The owners of read-only layouts keep other data below their roots too.
        const bool mayBeInstance =
            about.key.match(QStringView(key).sliced(asDirectory(*root).size()), parts)
                ? about.servicesField < 0
                : !about.written.isEmpty() && hasExpiry(entry);
        if (mayBeInstance
            && (resemblesFormat(about, entry)
                || (isBelowFrameworkRoot(key) && (hasExpiry(entry) || about.mayBePermanent))))
            return Claim{&about, *root, 0};
    }
    return {};
}

std::optional<Claim> frameworkClaim(const Entry &entry, Api api)
{
    const std::optional<Claim> claim = bestClaim(entry, api);
    return claim || NativeLayout::isInstanceKey(entry.key) ? claim : suspectedClaim(entry, api);
}

std::optional<Claim> detectedClaim(const Entry &entry, Api api)
{
    if (std::optional<Claim> claim = frameworkClaim(entry, api);
        claim || NativeLayout::isInstanceKey(entry.key))
        return claim;
    const std::optional<Claim> claim = inferredClaim(entry, api);
    return claim && claim->score > 0 ? claim : std::nullopt;
}

ExclusiveLayout::ExclusiveLayout(const Layout &layout, Api api, const QString &root)
    : Layout(layout.id(Api::V2), layout.id(Api::V3))
    , m_layout(layout)
    , m_api(api)
    , m_about(descriptionOf(layout.id(api)))
    , m_root(asDirectory(rootedKey(root, api)))
{}

bool ExclusiveLayout::owns(const Entry &entry) const
{
    if (NativeLayout::isInstanceKey(entry.key))
        return m_about == nullptr;
    if (!m_layout.owns(entry))
        return false;
    if (const std::optional<Claim> claim = bestClaim(entry, m_api))
        return isClaimed(*claim);
    if (!m_about || !m_about->isInferred)
        return ownsUnclaimed(entry) && !isOtherFormat(entry);
    return isInferredInstance(entry, m_api, *m_about, m_root) && !suspectedClaim(entry, m_api);
}

bool ExclusiveLayout::ownsAmongInstances(const Entry &entry) const
{
    if (m_layout.ownsAmongInstances(entry) && !m_layout.owns(entry))
        return !bestClaim(entry, m_api);
    return !(m_about && m_about->isInferred) && m_layout.owns(entry) && isOtherFormat(entry);
}

/// A root below the claimed one is never detected: the user has asked for it.
bool ExclusiveLayout::isClaimed(const Claim &claim) const
{
    return claim.about && m_about && claim.about->name == m_about->name
           && m_root.startsWith(asDirectory(claim.root));
}

/// Whether an entry is a home-made registration or other data, rather than a broken one of ours.
bool ExclusiveLayout::isOtherFormat(const Entry &entry) const
{
    if (m_about && m_about->isSaved()) // it has told them apart already
        return false;
    if (m_about && m_about->value == LayoutDescription::Value::Text && m_root.size() > 1) {
        const Instance read = m_layout.decode(entry, m_api, {});
        if (read.problem == Instance::Problem::None) // whatever the service is called
            return false;
        // A company's prefix also has its sessions and settings.
        if (!read.registry.root().isEmpty() && isLooseMatch(*m_about, read))
            return true;
    }
    const bool resembles = m_about && resemblesFormat(*m_about, entry);
    const std::optional<Claim> claim = resembles ? std::nullopt : detectedClaim(entry, m_api);
    return claim && claim->about && claim->about->isInferred;
}

/// Such an entry is usually broken. It goes to the layout with the longest root, and where layouts
/// share a root, to the one whose values it resembles.
bool ExclusiveLayout::ownsUnclaimed(const Entry &entry) const
{
    if ((!m_about || m_about->value == LayoutDescription::Value::Text) && hasExpiry(entry)
        && isCoordinationKey(entry.key))
        return false;
    if (!m_about)
        return true;
    const QString key = rootedKey(entry.key, m_api);
    if (entry.key.startsWith("services/"_L1) || (m_root.isEmpty() && key.startsWith(u'/')))
        return false;
    const auto rank = [&](const LayoutDescription &about, qsizetype rootLength) {
        const bool isJson = about.value == LayoutDescription::Value::Json;
        return std::tuple(rootLength, isJson == entry.value.startsWith('{'), formatScore(about));
    };
    return std::ranges::none_of(describedLayouts(), [&](const LayoutDescription &other) {
        const QString *root =
            other.api.value_or(m_api) == m_api ? usualRootOf(other, key) : nullptr;
        const qsizetype length = root ? asDirectory(*root).size() : 0;
        KeyPattern::Parts parts;
        return root && other.key.match(QStringView(key).sliced(length), parts)
               && rank(other, length) > rank(*m_about, m_root.size());
    });
}

} // namespace EtcdRegistry
