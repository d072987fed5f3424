// SPDX-License-Identifier: MIT
#include "model/keys/writeform.h"

#include "base/secrets.h"
#include "layout/addresssearch.h"
#include "layout/ownids.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {
namespace {

class WriteForm
{
public:
    WriteForm(KeyRoles roles, const Instance &sample, QString portField)
        : m_roles(std::move(roles))
        , m_sample(sample)
        , m_portField(std::move(portField))
        , m_usualHost(findAddress(sample.key, sample.document).host)
    {
        for (KeyRoles::Segment &segment : m_roles.segments) {
            if ((segment.role == Role::Instance || segment.role == Role::Other)
                && segment.part.isEmpty())
                segment.part = partFor(segment);
        }
        for (const auto &[role, name] :
             {std::pair(Role::Namespace, u"namespace"_s), std::pair(Role::Version, u"version"_s)}) {
            if (const QString text = m_roles.textOf(role); !text.isEmpty())
                m_parts.append({name, Json::quoted(text)});
        }
    }

    const KeyRoles &roles() const { return m_roles; }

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
            || m_roles.pattern().contains("-{instance}"_L1))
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
        // A listen address may lend its port to an advertised host.
        if (!path.isEmpty() && path == m_portField && text.endsWith(u':' + m_sample.port))
            return text.chopped(m_sample.port.size()) + "{port}"_L1;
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
                field.value = templateOf(field.value, path + pointerStep(field.name));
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

} // namespace

WrittenForm writtenFormOf(const KeyRoles &roles, const Instance &sample, const QString &portField)
{
    WriteForm form(roles, sample, portField);
    return {form.roles(), form.fields()};
}

} // namespace EtcdRegistry
