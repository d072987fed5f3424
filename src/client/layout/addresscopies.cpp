// SPDX-License-Identifier: MIT
#include "layout/addresscopies.h"

#include "base/address.h"
#include "base/jsonedit.h"
#include "base/jsonpath.h"
#include "layout/entryreader.h"
#include "layout/fieldtype.h"
#include "layout/layouts.h"

#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

/// The placeholders of a layout that stand for the address.
const QStringList &addressPlaceholders()
{
    static const QStringList names{u"url"_s, u"address"_s, u"host"_s, u"port"_s, u"protocol"_s};
    return names;
}

/// The patterns accept invalid hosts and ports, so that a refusal can say which part is wrong.
AddressCopy plainCopy(const QString &placeholder, const QString &path, qsizetype keyPart = -1)
{
    const auto whole = [](const QString &pattern) {
        return QRegularExpression(QRegularExpression::anchoredPattern(pattern),
                                  QRegularExpression::DotMatchesEverythingOption);
    };
    static const QHash<QString, QRegularExpression> parts{
        {u"protocol"_s, whole(u"(?<protocol>.*)"_s)},
        {u"host"_s, whole(u"(?:.*@)?(?<host>.*)"_s)},
        {u"port"_s, whole(u"(?<port>.*)"_s)}};
    return {path, keyPart,
            parts.contains(placeholder) ? AddressCopy::Form::Part : AddressCopy::Form::Address,
            parts.value(placeholder, addressPattern())};
}

/// For a template such as "{service}-{host}-{port}".
QRegularExpression mentionPattern(const QString &form, const QString &service)
{
    static const QRegularExpression placeholder(uR"(\{([a-z]+)\})"_s);
    QHash<QString, QString> unused{{u"protocol"_s, uR"((?<protocol>[\w+.-]+))"_s},
                                   {u"host"_s, uR"((?<host>\[[^\]]*\]|[^\s/:@]+))"_s},
                                   {u"port"_s, uR"((?<port>\d+))"_s}};
    const QString text = QString(form)
                             .replace("{url}"_L1, "{protocol}://{address}"_L1)
                             .replace("{address}"_L1, "{host}:{port}"_L1);
    QString pattern;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : placeholder.globalMatch(text)) {
        const QString name = match.captured(1);
        pattern += QRegularExpression::escape(text.sliced(end, match.capturedStart() - end));
        pattern += name == "service"_L1    ? QRegularExpression::escape(service)
                   : unused.contains(name) ? unused.take(name)
                                           : u".*?"_s;
        end = match.capturedEnd();
    }
    pattern += QRegularExpression::escape(text.sliced(end));
    return QRegularExpression(QRegularExpression::anchoredPattern(pattern));
}

/// Collects the copies in an instance of a described layout.
class AddressCopyFinder
{
public:
    AddressCopyFinder(const LayoutDescription &about, const Instance &instance)
        : m_about(about)
        , m_instance(instance)
    {}

    QList<AddressCopy> find()
    {
        for (const QString &name : addressPlaceholders())
            addKeyPart(name);
        const bool isInKey = !m_copies.isEmpty();
        addSource(m_about.url, u"url"_s);
        addSource(m_about.address, u"address"_s);
        addSource(m_about.host, u"host"_s);
        addSource(m_about.port, u"port"_s);
        addTemplate(m_about.written, {});
        if (isInKey)
            addMentions();
        return isStatedTwice(u"host") || isStatedTwice(u"port") || isStatedTwice(u"protocol")
                   ? m_copies
                   : QList<AddressCopy>();
    }

private:
    void add(const AddressCopy &copy)
    {
        const auto isSame = [&](const AddressCopy &each) {
            return each.keyPart == copy.keyPart
                   && each.path.compare(copy.path, m_about.sensitivity()) == 0;
        };
        if (std::ranges::none_of(m_copies, isSame))
            m_copies += copy;
    }

    /// For a place that only may be a copy: it is one if it has the instance's address.
    void addIfEqual(const AddressCopy &copy)
    {
        const QRegularExpressionMatch match = matchOf(copy);
        const QString host = match.captured(u"host"), port = match.captured(u"port");
        if (match.hasMatch()
            && (host.isNull() || withoutBrackets(host) == withoutBrackets(m_instance.hostname))
            && (port.isNull() || port == m_instance.port))
            add(copy);
    }

    void addKeyPart(const QString &name)
    {
        const qsizetype part = m_about.key.indexOf(name);
        if (part < 0)
            return;
        add(plainCopy(name, {}, part));
        for (const LayoutDescription::Field &field : m_about.fields) {
            if (field.samePart == part)
                add(plainCopy(name, field.dottedPath()));
        }
    }

    void addSource(const LayoutDescription::Source &source, const QString &name)
    {
        if (source.field >= 0)
            add(plainCopy(name, m_about.fields[source.field].dottedPath()));
        else if (source.isValue)
            add(plainCopy(name, {}));
        else if (source.part >= 0)
            add(plainCopy(name, {}, source.part));
    }

    void addTemplate(QByteArrayView json, const QString &path)
    {
        const QString prefix = path.isEmpty() ? path : path + u'.';
        if (json.startsWith('{')) {
            std::ignore = Json::forEachField(json, [&](QByteArrayView name, QByteArrayView value) {
                addTemplate(value, prefix + Json::text(name));
            });
        } else if (json.startsWith('[')) {
            int index = 0;
            Json::forEachElement(json, [&](QByteArrayView value) {
                addTemplate(value, prefix + QString::number(index++));
            });
        } else if (json.startsWith('"')) {
            addTemplateText(Json::text(json), path);
        }
    }

    /// A saved layout's template comes from one sample, in which a field can equal the host or the
    /// port by chance.
    void addTemplateText(const QString &form, const QString &path)
    {
        for (const QString &name : addressPlaceholders()) {
            const QString placeholder = u'{' + name + u'}';
            if (form == placeholder && m_about.isBuiltIn)
                add(plainCopy(name, path));
            else if (form == placeholder)
                addIfEqual(plainCopy(name, path));
            else if (form.contains(placeholder))
                addIfEqual({path, -1, AddressCopy::Form::Mention,
                            mentionPattern(form, m_instance.service)});
        }
    }

    /// Fields that owners write but the template lacks, such as Dubbo's `id` and endpoints.
    void addMentions()
    {
        const QRegularExpression address = mentionPattern(u"{address}"_s, {});
        for (const LayoutDescription::Field &field : m_about.fields) {
            if (field.type == LayoutDescription::Type::String && field.samePart < 0)
                addIfEqual({field.dottedPath(), -1, AddressCopy::Form::Mention, address});
        }
        if (m_about.endpoints.field >= 0) {
            const QRegularExpression port(uR"("port"\s*:\s*(?<port>%1)\b)"_s.arg(
                QRegularExpression::escape(m_instance.port)));
            addIfEqual({m_about.fields[m_about.endpoints.field].dottedPath(), -1,
                        AddressCopy::Form::Mention, port});
        }
    }

    QRegularExpressionMatch matchOf(const AddressCopy &copy) const
    {
        const std::optional<QString> text = copy.textIn(m_instance);
        return text ? copy.pattern.match(*text) : QRegularExpressionMatch();
    }

    bool isStatedTwice(QStringView part) const
    {
        const auto statesIt = [&](const AddressCopy &copy) {
            return !matchOf(copy).captured(part).isNull();
        };
        return std::ranges::count_if(m_copies, statesIt) > 1;
    }

    const LayoutDescription &m_about;
    const Instance &m_instance;
    QList<AddressCopy> m_copies;
};

/// A view of the instance's key; null if the key has another shape.
QStringView keyPartOf(const LayoutDescription &about, const Instance &instance, qsizetype part)
{
    KeyPattern::Parts parts;
    return about.key.match(keyBelowRoot(about, instance), parts) ? parts[part] : QStringView();
}

} // namespace

std::optional<QString> AddressCopy::textIn(const Instance &instance) const
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (about && keyPart >= 0) {
        const QStringView part = keyPartOf(*about, instance, keyPart);
        return part.isEmpty() ? std::nullopt : std::optional(about->key.textOf(keyPart, part));
    }
    if (path.isEmpty())
        return QString::fromUtf8(instance.document);
    const QByteArrayView value =
        Json::valueAt(instance.document, path, about ? about->sensitivity() : Qt::CaseSensitive);
    return isNull(value) ? std::nullopt : std::optional(Json::text(value));
}

Instance AddressCopy::withText(Instance instance, const QString &text) const
{
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (about && keyPart >= 0) {
        const QStringView part = keyPartOf(*about, instance, keyPart);
        const bool isEncoded = about->key.textOf(keyPart, part) != part;
        instance.key.replace(part.data() - instance.key.constData(), part.size(),
                             isEncoded ? QString::fromLatin1(QUrl::toPercentEncoding(text)) : text);
    } else if (path.isEmpty()) {
        instance.document = text.toUtf8();
    } else {
        const Qt::CaseSensitivity sensitivity = about ? about->sensitivity() : Qt::CaseSensitive;
        const bool isNumber =
            text.toInt() > 0
            && !Json::valueAt(instance.document, path, sensitivity).startsWith('"');
        const QByteArray json = isNumber ? QByteArray::number(text.toInt()) : Json::quoted(text);
        if (const auto changed = Json::withValueAt(instance.document, path, json, sensitivity))
            instance.document = *changed;
    }
    return instance;
}

QList<AddressCopy> addressCopiesOf(const Instance &instance)
{
    if (const LayoutDescription *about = descriptionOf(instance.registry))
        return AddressCopyFinder(*about, instance).find();
    QList<AddressCopy> copies{plainCopy(u"protocol"_s, u"protocol"_s),
                              plainCopy(u"port"_s, u"port"_s), plainCopy(u"host"_s, u"hostname"_s),
                              plainCopy(u"address"_s, u"host"_s), plainCopy(u"url"_s, u"url"_s)};
    // An owner that gives its own URL may use the other names for something else.
    copies.removeIf([&instance](const AddressCopy &copy) {
        const QByteArrayView value = Json::valueAt(instance.document, copy.path);
        const QString text = isNull(value) ? QString() : Json::text(value);
        const bool isOtherData = (copy.path == "hostname"_L1 && !isValidHost(text))
                                 || (copy.path == "port"_L1 && text.toInt() == 0 && text != u'0');
        return value.startsWith('{') || value.startsWith('[')
               || (isOtherData && !instance.url.contains(text) && isUsableUrl(instance.url))
               || (copy.path == "protocol"_L1 && !isNull(value)
                   && !instance.url.startsWith(Json::text(value) + u':', Qt::CaseInsensitive));
    });
    return copies;
}

} // namespace EtcdRegistry
