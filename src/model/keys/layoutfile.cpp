// SPDX-License-Identifier: MIT
#include "model/keys/layoutdraft.h"

#include "layout/addresssearch.h"
#include "layout/inference.h"
#include "layout/inferredlayout.h"
#include "layout/layouts.h"
#include "layout/lockkeys.h"
#include "layout/trafficrules.h"
#include "model/base/savefile.h"
#include "model/keys/writeform.h"

#include <QCoreApplication>
#include <QDir>
#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

// How a draft becomes a layout file.

struct LayoutDraftText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::LayoutDraft)
};

Error draftError(const QString &message)
{
    return {.code = Error::Code::InvalidArgument, .detail = message};
}

Result<QList<Instance>> readWith(const QByteArray &file, const QList<Entry> &entries, Api api)
{
    const Result<LayoutDescription> about = LayoutDescription::parse(file);
    if (!about)
        return about.error();
    return DescribedLayout(*about, about->root.mid(api == Api::V2 ? 1 : 0))
        .decodeAll(entries, api, {});
}

class LayoutFileWriter
{
public:
    explicit LayoutFileWriter(const LayoutDraft &draft)
        : m_draft(draft)
        , m_roles(draft.roles)
        , m_found(findAddress(rootedKey(draft.sample.key, draft.api), draft.sample.value))
        , m_isAutomatic(draft.host == Source() && draft.port == Source())
    {
        QByteArrayList documents{draft.sample.value};
        for (const Entry &each : draft.siblings)
            documents += each.value;
        if (Json::fields(draft.sample.value))
            m_trafficRules = trafficRulesFor(documents);
        else // the pairs in a text are not fields
            m_found.hostField = m_found.portField = QString();
        if (m_isAutomatic)
            pinFoundAddress();
        else
            takeChosenAddress();
    }

    const KeyRoles &roles() const { return m_roles; }
    QString portField() const { return m_port.startsWith(u'/') ? m_port : QString(); }

    /// `keepsShape`: it may be limited to the keys of the inferred layout.
    QByteArray text(const WrittenForm &form, bool keepsShape = true) const
    {
        const LayoutDraft &draft = m_draft;
        Json::Fields fields{
            {u"version"_s, QByteArray::number(LayoutDescription::formatVersion)},
            {u"name"_s, Json::quoted(draft.name)},
            {u"api"_s, draft.api == Api::V2 ? R"("v2")" : R"("v3")"},
            {u"root"_s, Json::quoted(m_roles.root())},
            {u"fixedRoot"_s, "true"},
            {u"value"_s, Json::fields(draft.sample.value) ? R"("json")" : R"("any")"},
            m_isAutomatic ? Json::Field{u"address"_s, R"("auto")"}
                          : Json::Field{u"sharedRoot"_s, "true"}};
        if (!m_host.isEmpty())
            fields.append({m_isWhole ? u"url"_s : u"host"_s, Json::quoted(m_host)});
        if (!m_port.isEmpty())
            fields.append({u"port"_s, Json::quoted(m_port)});
        if (const QString inferred = keepsShape ? inferredName() : QString(); !inferred.isEmpty())
            fields.append({u"savedFrom"_s, Json::quoted(inferred)});
        if (!hasExpiry(draft.sample))
            fields.append({u"permanent"_s, "true"});
        if (!draft.noise.isEmpty())
            fields.append({u"noise"_s, noise()});
        fields += layoutFieldsFor(patternOf(form.roles), m_roles.nameField) + m_trafficRules
                  + form.fields;
        return Json::indented(Json::object(fields)) + '\n';
    }

private:
    using Source = LayoutDraft::Source;
    using Role = KeyRoles::Role;

    /// Names the places in which the search has found the address, so that a field that is added
    /// later cannot change it. Documents without them are still searched.
    void pinFoundAddress()
    {
        const auto addresses = [this] {
            QStringList urls;
            const auto read = readWith(text({m_roles, {}}, false),
                                       QList{m_draft.sample} + m_draft.siblings, m_draft.api);
            for (const Instance &each : read ? *read : QList<Instance>())
                urls += each.url;
            return urls;
        };
        if (foundHost().isEmpty())
            return;
        const QStringList searched = addresses();
        m_host = foundHost();
        m_port = m_found.portField;
        m_isWhole =
            m_found.isInKey ? !m_found.port.isEmpty() : m_port.isEmpty() && isWhole(m_found.text);
        if (addresses() != searched) // the services use different fields
            m_host = m_port = QString();
    }

    void takeChosenAddress()
    {
        const bool isFound = m_draft.host == Source();
        m_host = !isFound                ? sourceOf(m_draft.host)
                 : foundHost().isEmpty() ? u"value"_s
                                         : foundHost();
        m_isWhole = isFound ? m_found.portField.isEmpty() && isWhole(m_found.text)
                            : isWhole(m_draft.textOf(m_draft.host));
        if (m_draft.port != Source())
            m_port = sourceOf(m_draft.port);
        else if (!m_isWhole)
            m_port = m_found.portField;
    }

    QString foundHost() const { return m_found.isInKey ? u"key"_s : m_found.hostField; }

    static bool isWhole(const QString &address) ///< rather than a host alone
    {
        return address.contains("://"_L1) || !parsedAddress(address).port.isEmpty();
    }

    /// As in a layout file. A segment gets a part of its own in the key pattern.
    QString sourceOf(const Source &source)
    {
        if (source.kind != Source::Kind::Segment)
            return source.field;
        KeyRoles::Segment &segment = m_roles.segments[source.segment];
        if (segment.role == Role::Service || segment.role == Role::Namespace
            || segment.role == Role::Version)
            return segment.role == Role::Service     ? u"{service}"_s
                   : segment.role == Role::Namespace ? u"{namespace}"_s
                                                     : u"{version}"_s;
        segment.role = Role::Instance;
        const bool isUrl = segment.text.contains("://"_L1);
        const QString part = isUrl                    ? u"{url}"_s
                             : isWhole(segment.text)  ? u"{address}"_s
                             : source == m_draft.host ? u"{host}"_s
                                                      : u"{port}"_s;
        segment.part = isUrl ? u"{url*}"_s : part;
        return part;
    }

    /// Saved unchanged, it has the same keys as before. A key that ends with its lease would depend
    /// on its document, because it looks like a lock.
    QString inferredName() const
    {
        const LayoutDescription *inferred =
            m_isAutomatic && m_draft.separators.isEmpty() && !isSessionKey(m_draft.sample)
                ? inferredLayout(inferredNameOf(m_roles))
                : nullptr;
        return inferred
                       && isInferredInstance(m_draft.sample, m_draft.api, *inferred, m_roles.root())
                   ? inferred->name
                   : QString();
    }

    /// Only one part may contain the separator after it. The service is the most likely to.
    QString patternOf(KeyRoles roles) const
    {
        if (m_draft.separators.isEmpty())
            return roles.pattern();
        for (KeyRoles::Segment &each : roles.segments) {
            if (each.part.isEmpty() && (each.role == Role::Instance || each.role == Role::Other))
                each.part = each.role == Role::Instance ? u"{instance}"_s : u"{other}"_s;
        }
        QString pattern = roles.pattern();
        static const QRegularExpression piece(uR"(\{other(?=\}[^/]))"_s);
        if (const QRegularExpressionMatch first = piece.match(pattern); first.hasMatch())
            pattern.insert(first.capturedEnd(), u'*');
        const qsizetype kept =
            pattern.indexOf(u'*', std::max<qsizetype>(pattern.indexOf("{service*"_L1), 0));
        return kept < 0
                   ? pattern
                   : pattern.left(kept).remove(u'*') + u'*' + pattern.mid(kept + 1).remove(u'*');
    }

    QByteArray noise() const
    {
        QByteArrayList pointers;
        for (const QString &path : m_draft.noise)
            pointers += Json::quoted(pointerStep(path).replace(u'.', u'/'));
        return '[' + pointers.join(',') + ']';
    }

    const LayoutDraft &m_draft;
    KeyRoles m_roles;
    FoundAddress m_found;
    const bool m_isAutomatic;
    Json::Fields m_trafficRules;
    QString m_host;         ///< a source as in a layout file; may be empty
    QString m_port;         ///< likewise
    bool m_isWhole = false; ///< m_host has a port or a scheme
};

} // namespace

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
        return draftError(
            LayoutDraftText::tr("Choose the segment or field that names the service."));
    const LayoutFileWriter writer(*this);
    const QByteArray readOnly = writer.text({writer.roles(), {}});
    const Result<QList<Instance>> read = readWith(readOnly, {sample}, api);
    if (!read)
        return read.error();
    if (read->isEmpty() || read->first().problem != Instance::Problem::None)
        return draftError(
            LayoutDraftText::tr("No instance with an address was found in the sample key. Choose "
                                "another key, or the segment or field that has the host."));
    if (port.kind > Source::Kind::None && textOf(port).section(u':', -1).toUShort() == 0)
        return draftError(LayoutDraftText::tr("The chosen port is not a number from 1 to 65535."));
    if (!isWritable)
        return readOnly;
    const WrittenForm form = writtenFormOf(writer.roles(), read->first(), writer.portField());
    const QByteArray writable = writer.text(form);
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
               : writer.text(form, false);
}

QList<Instance> LayoutDraft::preview(const QList<Entry> &entries) const
{
    const Result<QByteArray> whole = file();
    const auto readOnly = [this] {
        const LayoutFileWriter writer(*this);
        return writer.text({writer.roles(), {}});
    };
    const Result<QList<Instance>> read = readWith(whole ? *whole : readOnly(), entries, api);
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
