// SPDX-License-Identifier: MIT
#include "model/keys/layoutdraft.h"

#include "base/secrets.h"
#include "layout/addresssearch.h"
#include "layout/claims.h"
#include "layout/inference.h"
#include "layout/inferredlayout.h"
#include "layout/layouts.h"
#include "layout/lockkeys.h"
#include "layout/ownids.h"
#include "model/base/savefile.h"

#include <QCoreApplication>
#include <QDir>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

struct LayoutDraftText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::LayoutDraft)
};

Error draftError(const QString &message)
{
    return {.code = Error::Code::InvalidArgument, .detail = message};
}

bool isReservedLayoutName(const QString &name)
{
    const LayoutDescription *taken = descriptionOf(ConnectionString{.layout = name});
    return name == "native"_L1 || name == "all"_L1 || name.startsWith("inferred"_L1)
           || (taken && taken->isBuiltIn);
}

/// Derives the form of new instances from the sample, with placeholders for what differs.
class WriteForm
{
public:
    WriteForm(const LayoutDraft &draft, const Instance &sample)
        : m_roles(draft.roles)
        , m_sample(sample)
        , m_portField(draft.portField)
        , m_usualHost(findAddress(sample.key, sample.document).host)
    {
        for (KeyRoles::Segment &segment : m_roles.segments) {
            if (segment.role == Role::Instance || segment.role == Role::Other)
                segment.part = partFor(segment);
        }
        for (const auto &[role, name] :
             {std::pair(Role::Namespace, u"namespace"_s), std::pair(Role::Version, u"version"_s)}) {
            if (const QString text = m_roles.textOf(role); !text.isEmpty())
                m_parts.append({name, Json::quoted(text)});
        }
    }

    QString pattern() const { return m_roles.pattern(); }

    Json::Fields fields()
    {
        const QByteArray value = m_sample.isText
                                     ? Json::quoted(QString::fromUtf8(m_sample.document))
                                     : m_sample.document.trimmed();
        Json::Fields all{{u"write"_s, withOwnIds(templateOf(value, {}))}};
        if (!m_numbers.isEmpty())
            all.append({u"fields"_s, Json::object(m_numbers)});
        if (!m_parts.isEmpty())
            all.append({u"parts"_s, Json::object(m_parts)});
        // The dashes of a UUID could be taken for the separator.
        if (m_roles.textOf(Role::Instance).toULongLong() > 0
            || pattern().contains("-{instance}"_L1))
            all.append({u"instance"_s, R"("number")"});
        if (const qsizetype scheme = m_sample.url.indexOf("://"_L1); scheme > 0)
            all.append({u"defaultProtocol"_s, Json::quoted(m_sample.url.first(scheme))});
        return all;
    }

private:
    using Role = KeyRoles::Role;

    QString withDefault(const QString &text)
    {
        const QString name = u"part"_s + QChar(int('a' + m_parts.size()));
        m_parts.append({name, Json::quoted(text)});
        return name;
    }

    QString partFor(const KeyRoles::Segment &segment)
    {
        const QRegularExpression form(uR"(^(?:(.+)([-_@#]))?%1(?:([-_:])%2)?$)"_s.arg(
            QRegularExpression::escape(m_sample.hostname),
            QRegularExpression::escape(m_sample.port)));
        const QRegularExpressionMatch match = form.match(segment.text);
        if (!match.hasMatch()) {
            return segment.text.contains("://"_L1) ? u"{url*}"_s
                   : segment.text == m_sample.port ? u"{port}"_s
                   : segment.role == Role::Other   ? u"{%1}"_s.arg(withDefault(segment.text))
                                                   : QString();
        }
        const QString label = match.captured(1), separator = match.captured(3);
        const QString address = separator.isEmpty() ? u"{host}"_s
                                : separator == u':' ? u"{address:address}"_s
                                                    : u"{host}%1{port}"_s.arg(separator);
        return label.isEmpty() ? address
                               : u"{%1*}%2%3"_s.arg(label == m_sample.service ? u"service"_s
                                                                              : withDefault(label),
                                                    match.captured(2), address);
    }

    QString textTemplate(QString text, const QString &path) const
    {
        const bool isName = path.compare(u'/' + m_roles.nameField, Qt::CaseInsensitive) == 0;
        if (text.isEmpty() || maskField(QString(path).replace(u'/', u'.'), text) != text)
            return text.contains(m_sample.host) ? u"{url}"_s : QString(); // no secret is copied
        if (text == m_sample.service && (isName || text != m_sample.hostname))
            return u"{service}"_s;
        if (text == m_sample.port
            && (path == m_portField || path.contains("port"_L1, Qt::CaseInsensitive)))
            return u"{port}"_s;
        if (text.contains(m_sample.hostname) && !m_sample.hostname.isEmpty()) {
            if (!m_sample.port.isEmpty())
                text.replace(m_sample.host, u"{address}"_s)
                    .replace("port="_L1 + m_sample.port, u"port={port}"_s);
            text.replace(m_sample.hostname, u"{host}"_s);
            for (const QChar separator : {u'-', u'_'}) { // as in the ID orders-10.0.0.1-8080
                if (!m_sample.port.isEmpty())
                    text.replace(u"{host}"_s + separator + m_sample.port,
                                 u"{host}%1{port}"_s.arg(separator));
                if (text.startsWith(m_sample.service + separator))
                    text.replace(0, m_sample.service.size(), u"{service}"_s);
            }
            return text;
        }
        if (!m_usualHost.isEmpty() && text.contains(m_usualHost))
            return text.replace(m_usualHost, u"{host}"_s);
        // A short ID, such as 1, may equal a weight by chance.
        if (text == m_roles.textOf(Role::Instance)
            && (text.size() > 3 || path.endsWith("id"_L1, Qt::CaseInsensitive)))
            return u"{instance}"_s;
        return text == m_roles.textOf(Role::Version) ? u"{version}"_s : text;
    }

    QByteArray templateOf(const QByteArray &json, const QString &path)
    {
        if (json.startsWith('{')) {
            Json::Fields fields = Json::fields(json).value();
            for (Json::Field &field : fields)
                field.value = templateOf(field.value, path + u'/' + field.name);
            return Json::object(fields);
        }
        if (json.startsWith('[')) {
            QByteArrayList elements;
            Json::forEachElement(json, [&](QByteArrayView each) {
                elements +=
                    templateOf(each.toByteArray(), path + u'/' + QString::number(elements.size()));
            });
            return '[' + elements.join(',') + ']';
        }
        const QString text = textTemplate(Json::text(json), path);
        if (text == Json::text(json))
            return json;
        if (!json.startsWith('"'))
            m_numbers.append({path, R"("number?")"});
        return Json::quoted(text);
    }

    KeyRoles m_roles;
    const Instance &m_sample;
    QString m_portField;
    QString m_usualHost; ///< can differ from the sample's if the user has chosen another field
    Json::Fields m_parts;
    Json::Fields m_numbers;
};

QByteArray draftFile(const LayoutDraft &draft, const QString &pattern,
                     const Json::Fields &more = {}, bool mayFilter = true)
{
    const bool isAutomatic = draft.addressField.isEmpty();
    const bool hasPort = !isAutomatic && !draft.portField.isEmpty();
    Json::Fields fields{{u"version"_s, QByteArray::number(LayoutDescription::formatVersion)},
                        {u"name"_s, Json::quoted(draft.name)},
                        {u"api"_s, draft.api == Api::V2 ? R"("v2")" : R"("v3")"},
                        {u"root"_s, Json::quoted(draft.roles.root())},
                        {u"fixedRoot"_s, "true"},
                        {u"value"_s, Json::fields(draft.sample.value) ? R"("json")" : R"("any")"},
                        {isAutomatic ? u"address"_s
                         : hasPort   ? u"host"_s
                                     : u"url"_s,
                         Json::quoted(isAutomatic ? u"auto"_s : draft.addressField)}};
    if (hasPort)
        fields.append({u"port"_s, Json::quoted(draft.portField)});
    if (!isAutomatic)
        fields.append({u"marker"_s, Json::quoted(draft.addressField)});
    // Saved unchanged, it has the same keys as before.
    if (const LayoutDescription *inferred = inferredLayout(inferredNameOf(draft.roles));
        mayFilter && isAutomatic && inferred
        && isInferredInstance(draft.sample, draft.api, *inferred, draft.roles.root()))
        fields.append({u"savedFrom"_s, Json::quoted(inferred->name)});
    if (!hasExpiry(draft.sample))
        fields.append({u"permanent"_s, "true"});
    return Json::indented(
               Json::object(fields + layoutFieldsFor(pattern, draft.roles.nameField) + more))
           + '\n';
}

Result<QList<Instance>> readWith(const QByteArray &file, const QList<Entry> &entries, Api api)
{
    const Result<LayoutDescription> about = LayoutDescription::parse(file);
    if (!about)
        return about.error();
    return DescribedLayout(*about, about->root.mid(api == Api::V2 ? 1 : 0))
        .decodeAll(entries, api, {});
}

/// Starts from the user's earlier choices instead of the guess.
void restoreChoices(LayoutDraft &draft, const QString &key, const Claim &claim)
{
    using enum KeyRoles::Role;
    const LayoutDescription &about = *claim.about;
    const bool hasSlash = claim.root.isEmpty() || claim.root.endsWith(u'/');
    KeyPattern::Parts parts;
    if (!about.key.match(QStringView(key).mid(claim.root.size() + (hasSlash ? 0 : 1)), parts))
        return;
    const QHash<qsizetype, KeyRoles::Role> roles{{parts.size() - 1, Instance},
                                                 {about.key.indexOf(u"instance"), Instance},
                                                 {about.key.indexOf(u"namespace"), Namespace},
                                                 {about.key.indexOf(u"service"), Service},
                                                 {about.key.indexOf(u"version"), Version}};
    const QChar *end = key.constData();
    for (KeyRoles::Segment &segment : draft.roles.segments) {
        end += segment.separator.size() + segment.text.size();
        const auto part = std::ranges::find_if(
            parts, [end](QStringView each) { return each.begin() < end && end <= each.end(); });
        segment.role = part == parts.end() ? Fixed : roles.value(part - parts.begin(), Other);
    }
    const auto pathOf = [&](qsizetype field) {
        return field < 0 ? QString() : u'/' + about.fields[field].dottedPath().replace(u'.', u'/');
    };
    draft.addressField = pathOf(std::max({about.url.field, about.address.field, about.host.field}));
    draft.portField = pathOf(about.port.field);
    draft.isWritable = !about.written.isEmpty();
}

std::optional<Claim> customClaim(const Entry &entry, Api api)
{
    const std::optional<Claim> claim = bestClaim(entry, api);
    return claim && claim->about && !claim->about->isBuiltIn ? claim : std::nullopt;
}

} // namespace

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

Result<QByteArray> LayoutDraft::file() const
{
    static const QRegularExpression nameForm(uR"(\A[a-z0-9][a-z0-9_-]{0,60}\z)"_s);
    if (!name.contains(nameForm))
        return draftError(LayoutDraftText::tr(
            "The layout needs a name of lower-case letters, digits and dashes."));
    if (isReservedLayoutName(name))
        return draftError(
            LayoutDraftText::tr("The name %1 is reserved. Choose another one.").arg(name));
    if (roles.textOf(KeyRoles::Role::Service).isEmpty() && roles.nameField.isEmpty())
        return draftError(LayoutDraftText::tr("Give one segment the role Service."));
    const QByteArray readOnly = draftFile(*this, roles.pattern());
    const Result<QList<Instance>> read = readWith(readOnly, {sample}, api);
    if (!read)
        return read.error();
    if (read->isEmpty() || read->first().url.isEmpty())
        return draftError(
            LayoutDraftText::tr("No instance with an address was found in the sample key. Choose "
                                "another key or address field, or write the layout file by hand."));
    if (!isWritable)
        return readOnly;
    WriteForm form(*this, read->first());
    const Json::Fields written = form.fields();
    const QByteArray writable = draftFile(*this, form.pattern(), written);
    const Result<LayoutDescription> about = LayoutDescription::parse(writable);
    if (!about)
        return about.error();
    const DescribedLayout layout(*about, about->root);
    const Result<Layout::Record> trial =
        layout.encode({.name = u"trial"_s, .hostname = u"192.0.2.1"_s, .port = 4321});
    if (!trial
        || layout.decode({trial->key, trial->value}, api, {}).host
               != (read->first().port.isEmpty() ? "192.0.2.1"_L1 : "192.0.2.1:4321"_L1))
        return draftError(
            LayoutDraftText::tr("The form of new instances cannot be derived from the sample key. "
                                "Save the layout without writes, and add \"write\" to its file."));
    // What it writes must be among its instances.
    return layout.owns({.key = trial->key, .value = trial->value, .hasTtl = true})
               ? writable
               : draftFile(*this, form.pattern(), written, false);
}

QList<Instance> LayoutDraft::preview(const QList<Entry> &entries) const
{
    const Result<QByteArray> whole = file();
    const Result<QList<Instance>> read =
        readWith(whole ? *whole : draftFile(*this, roles.pattern()), entries, api);
    return read ? *read : QList<Instance>();
}

QString LayoutDraft::path() const
{
    return userLayoutFolder() + u'/' + name + ".json"_L1;
}

Result<RegistryId> LayoutDraft::save() const
{
    const Result<QByteArray> text = file();
    if (!text)
        return text.error();
    QDir().mkpath(userLayoutFolder()); // saveFile() reports a failure
    if (const QString error = saveFile(path(), *text); !error.isEmpty())
        return draftError(error);
    reloadLayouts();
    const Result<void> usable = checkLayout({.layout = name});
    return usable ? Result<RegistryId>(RegistryId(api, name)) : usable.error();
}

} // namespace EtcdRegistry
