// SPDX-License-Identifier: MIT
#include "model/keys/layoutdraft.h"

#include "base/jsonpath.h"
#include "base/secrets.h"
#include "layout/addresssearch.h"
#include "layout/claims.h"
#include "layout/inference.h"
#include "layout/inferredlayout.h"
#include "layout/layouts.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

using SegmentRole = KeyRoles::Role;
using SourceKind = LayoutDraft::Source::Kind;

/// The characters at which the layout's parts begin inside the guessed segments.
QString innerSeparators(const KeyRoles &roles, const QString &key, const KeyPattern::Parts &parts)
{
    QString separators;
    qsizetype end = 0;
    for (const KeyRoles::Segment &segment : roles.segments) {
        const qsizetype begin = end + segment.separator.size();
        end = begin + segment.text.size();
        for (const QStringView part : parts) {
            const qsizetype at = part.isEmpty() ? 0 : part.data() - key.constData();
            if (begin < at && at < end && !key[at - 1].isLetterOrNumber()
                && !separators.contains(key[at - 1]))
                separators += key[at - 1];
        }
    }
    return separators;
}

/// Starts from the user's earlier choices instead of the guess.
void restoreChoices(LayoutDraft &draft, const QString &key, const Claim &claim)
{
    using enum KeyRoles::Role;
    const LayoutDescription &about = *claim.about;
    KeyPattern::Parts parts;
    if (!about.key.match(QStringView(key).mid(asDirectory(claim.root).size()), parts))
        return;
    if (!about.isInferred && about.savedFrom.isEmpty())
        draft.splitAt(innerSeparators(draft.roles, key, parts));
    QHash<qsizetype, SegmentRole> roles{{parts.size() - 1, Instance}};
    for (const auto &[name, role] :
         {std::pair(u"instance"_s, Instance), std::pair(u"host"_s, Instance),
          std::pair(u"port"_s, Instance), std::pair(u"address"_s, Instance),
          std::pair(u"namespace"_s, Namespace), std::pair(u"service"_s, Service),
          std::pair(u"version"_s, Version)})
        roles.insert(about.key.indexOf(name), role);
    QHash<qsizetype, qsizetype> segments; // by part
    const QChar *end = key.constData();
    for (qsizetype i = 0; i < draft.roles.segments.size(); ++i) {
        KeyRoles::Segment &segment = draft.roles.segments[i];
        end += segment.separator.size() + segment.text.size();
        const auto part = std::ranges::find_if(
            parts, [end](QStringView each) { return each.begin() < end && end <= each.end(); });
        segment.role = part == parts.end() ? Fixed : roles.value(part - parts.begin(), Other);
        if (part != parts.end() && !segments.contains(part - parts.begin()))
            segments.insert(part - parts.begin(), i);
    }
    const auto restored = [&](const LayoutDescription::Source &source) -> LayoutDraft::Source {
        if (source.field >= 0)
            return {.kind = SourceKind::Field, .field = about.fields[source.field].pointer()};
        if (segments.contains(source.part))
            return {.kind = SourceKind::Segment, .segment = segments.value(source.part)};
        return {};
    };
    if (about.servicesField >= 0)
        draft.roles.nameField = about.fields[about.servicesField].pointer().sliced(1);
    if (!about.searchesAddress()) {
        draft.host = restored(about.url.isSet()    ? about.url
                              : about.host.isSet() ? about.host
                                                   : about.address);
        draft.port = about.host.isSet() && !about.port.isSet()
                         ? LayoutDraft::Source{.kind = SourceKind::None}
                         : restored(about.port);
    }
    draft.noise = about.noise;
    draft.isWritable = !about.written.isEmpty();
}

std::optional<Claim> customClaim(const Entry &entry, Api api)
{
    const std::optional<Claim> claim = bestClaim(entry, api);
    return claim && claim->about && !claim->about->isBuiltIn ? claim : std::nullopt;
}

} // namespace

bool isReservedLayoutName(const QString &name)
{
    const LayoutDescription *taken = descriptionOf(ConnectionString{.layout = name});
    return name == "native"_L1 || name == "all"_L1 || name.startsWith("inferred"_L1)
           || (taken && taken->isBuiltIn);
}

LayoutDraft LayoutDraft::guess(const Entry &sample, Api api, RegistryId inferred)
{
    const QString key = rootedKey(sample.key, api);
    LayoutDraft draft{.api = api,
                      .sample = sample,
                      .roles =
                          KeyRoles::guess(key, sample.value, findAddress(key, sample.value).host)};
    if (const std::optional<Claim> claim = customClaim(sample, api))
        restoreChoices(draft, key, *claim);
    else if (const LayoutDescription *about = descriptionOf(inferred);
             about
             && (inferredNameOf(draft.roles) != about->name
                 || draft.roles.root() != inferred.root())
             && isInferredInstance(sample, api, *about, inferred.root()))
        restoreChoices(draft, key, {about, inferred.root()});
    draft.name = draft.suggestedName();
    return draft;
}

QString LayoutDraft::suggestedName() const
{
    if (const std::optional<Claim> claim = customClaim(sample, api))
        return claim->about->name;
    static const QRegularExpression punctuation(u"[^a-z0-9]+"_s);
    const QString words = roles.root().toLower().split(punctuation, Qt::SkipEmptyParts).join(u'-');
    return words.isEmpty() || isReservedLayoutName(words) ? u"custom"_s : words.left(40);
}

QList<LayoutDraft::Choice> LayoutDraft::choices() const
{
    QList<Choice> all;
    for (qsizetype i = 0; i < roles.segments.size(); ++i) {
        if (const QString &text = roles.segments[i].text; !text.isEmpty())
            all.append({{.kind = SourceKind::Segment, .segment = i},
                        QString::number(all.size() + 1),
                        text});
    }
    for (const Json::Fields fields = allLeafFields(maskValue(sample.value, sample.key));
         const Json::Field &field : fields)
        all.append({{.kind = SourceKind::Field, .field = field.name},
                    pointerNames(field.name).join(u'.'),
                    Json::text(field.value)});
    return all;
}

QStringList LayoutDraft::noiseChoices() const
{
    QStringList paths;
    for (const Entry &entry : QList{sample} + siblings) {
        const Result<Json::Fields> fields = Json::flattened(entry.value);
        for (const Json::Field &field : fields ? *fields : Json::Fields())
            paths += field.name;
    }
    paths += noise;
    paths.removeDuplicates();
    return paths;
}

QString LayoutDraft::textOf(const Source &source) const
{
    if (source.kind == SourceKind::Segment)
        return roles.segments.value(source.segment).text;
    const Json::Fields fields = allLeafFields(sample.value);
    const auto found = std::ranges::find(fields, source.field, &Json::Field::name);
    return found == fields.end() ? QString() : Json::text(found->value);
}

LayoutDraft::Source LayoutDraft::service() const
{
    const auto segment =
        std::ranges::find(roles.segments, SegmentRole::Service, &KeyRoles::Segment::role);
    if (segment != roles.segments.end())
        return {.kind = SourceKind::Segment, .segment = segment - roles.segments.begin()};
    for (const Json::Fields fields = allLeafFields(sample.value);
         const Json::Field &field : fields) {
        if (field.name.sliced(1).compare(roles.nameField, Qt::CaseInsensitive) == 0)
            return {.kind = SourceKind::Field, .field = field.name};
    }
    return {};
}

void LayoutDraft::setService(const Source &source, const QString &prefix)
{
    if (source.kind == SourceKind::Field)
        roles.nameField = source.field.sliced(1);
    const qsizetype typedSize = rootedKey(prefix, api).size();
    qsizetype end = 0;
    bool hasRoot = false;
    for (qsizetype i = 0; i < roles.segments.size(); ++i) {
        KeyRoles::Segment &segment = roles.segments[i];
        SegmentRole &role = segment.role;
        end += segment.separator.size() + segment.text.size();
        const bool isAbove =
            i + 1 < roles.segments.size() && (source.segment < 0 || i < source.segment);
        // Without a root, the whole store would have to be searched.
        const bool isOfRoot =
            end <= typedSize || segment.text.isEmpty() || (!hasRoot && role == SegmentRole::Fixed);
        if (i == source.segment)
            role = SegmentRole::Service;
        else if (role == SegmentRole::Service || (role == SegmentRole::Fixed && isAbove))
            role = isAbove && isOfRoot ? SegmentRole::Fixed : SegmentRole::Other;
        hasRoot |= !segment.text.isEmpty();
    }
}

void LayoutDraft::setRole(qsizetype segment, KeyRoles::Role role)
{
    roles.segments[segment].role = role;
    if (role != SegmentRole::Service)
        return;
    // There is one name, though it may consist of several pieces of a split segment.
    const auto continuesName = [&](qsizetype i) {
        return i > 0 && i < roles.segments.size()
               && separators.contains(roles.segments[i].separator) && roles.segments[i].role == role
               && roles.segments[i - 1].role == role;
    };
    qsizetype first = segment, last = segment;
    while (continuesName(first))
        --first;
    while (continuesName(last + 1))
        ++last;
    for (qsizetype i = 0; i < roles.segments.size(); ++i) {
        if (roles.segments[i].role == role && (i < first || i > last))
            roles.segments[i].role = i < first ? SegmentRole::Namespace : SegmentRole::Version;
    }
}

void LayoutDraft::splitAt(const QString &characters)
{
    QList<KeyRoles::Segment> joined;
    for (const KeyRoles::Segment &each : std::as_const(roles.segments)) {
        if (each.isPiece)
            joined.last().text += each.separator + each.text;
        else
            joined += each;
    }
    separators = characters;
    separators.removeIf([](QChar c) { return c.isLetterOrNumber() || u"/{}[]*"_s.contains(c); });
    roles.segments.clear();
    for (const KeyRoles::Segment &each : std::as_const(joined)) {
        roles.segments.append({each.separator, {}, each.role});
        for (const QChar c : each.text) {
            if (each.role != SegmentRole::Fixed && separators.contains(c))
                roles.segments.append(
                    {.separator = c, .text = {}, .role = each.role, .isPiece = true});
            else
                roles.segments.last().text += c;
        }
    }
    for (Source *source : {&host, &port}) { // the numbers of the segments have changed
        if (source->kind == SourceKind::Segment)
            *source = {};
    }
}

} // namespace EtcdRegistry
