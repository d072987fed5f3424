// SPDX-License-Identifier: MIT
#include "layout/addresschange.h"

#include "base/address.h"
#include "base/jsonpath.h"
#include "layout/addresscopies.h"
#include "layout/contradiction.h"
#include "layout/editrules.h"
#include "layout/layouts.h"

#include <QCoreApplication>
#include <QUrl>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct AddressChangeText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::AddressChange)
};

bool isSameAddressPart(const QString &a, const QString &b)
{
    return withoutBrackets(a).compare(withoutBrackets(b), Qt::CaseInsensitive) == 0;
}

/// Reads the new address from the copies that the user changed, and writes it to the others.
/// Messages name fields but never quote them, because a URL can contain a password.
class AddressFollower
{
public:
    AddressFollower(const Instance &seen, const QByteArray &value)
        : m_seen(seen)
        , m_isNative(!descriptionOf(seen.registry))
        , m_copies(addressCopiesOf(seen))
        , m_typed(seen)
    {
        m_typed.document = value;
    }

    /// The result has only its key and document updated.
    ConsistentEdit follow()
    {
        ConsistentEdit edit{.result = m_typed};
        if (firstChanged() == m_copies.end()) // each look at a copy parses the document
            return edit;
        for (const AddressCopy &copy : m_copies) {
            if (isChanged(copy) && splitHost(copy))
                edit.followingFields += nameOf(copy);
        }
        edit.result = m_typed;
        for (const AddressCopy &copy : m_copies) {
            if (const QString problem = isChanged(copy) ? read(copy) : QString();
                !problem.isEmpty())
                return {faultAt(m_typed, copy.path, problem)};
        }
        for (const AddressCopy &copy : m_copies) {
            const std::optional<QString> text = isChanged(copy) ? std::nullopt : followed(copy);
            if (!text || text == copy.textIn(m_typed))
                continue;
            edit.result = copy.withText(edit.result, *text);
            if (copy.keyPart < 0)
                edit.followingFields += nameOf(copy);
        }
        return edit;
    }

    /// At the first address field that the user changed.
    ValueFault faultAtChange(const QString &message) const
    {
        const auto copy = firstChanged();
        return copy == m_copies.end() ? ValueFault{message} : faultAt(m_typed, copy->path, message);
    }

private:
    /// One part of the new address.
    struct Part
    {
        QString text{};     ///< empty: no changed field states it
        QString statedBy{}; ///< the name of that field
        bool isNew = false; ///< a field had another one before
    };

    static QString nameOf(const AddressCopy &copy)
    {
        return copy.path.isEmpty() ? AddressChangeText::tr("the value") : copy.path;
    }

    static QRegularExpressionMatch matchIn(const AddressCopy &copy, const Instance &instance)
    {
        const std::optional<QString> text = copy.textIn(instance);
        return text ? copy.pattern.match(*text) : QRegularExpressionMatch();
    }

    static QString portIn(const QRegularExpressionMatch &match, const QString &protocol)
    {
        const QString port = match.captured(u"port");
        const int usual = match.capturedLength(u"host") > 0 ? defaultPortOf(protocol) : -1;
        return port.isNull() && usual > 0 ? QString::number(usual) : port;
    }

    bool isChanged(const AddressCopy &copy) const
    {
        return copy.textIn(m_typed) != copy.textIn(m_seen);
    }

    QList<AddressCopy>::const_iterator firstChanged() const
    {
        return std::ranges::find_if(m_copies, [this](const auto &each) { return isChanged(each); });
    }

    QString statedPort() const ///< by any copy; empty: by none
    {
        for (const AddressCopy &copy : m_copies) {
            if (const QString port = matchIn(copy, m_typed).captured(u"port"); port.toInt() > 0)
                return port;
        }
        return {};
    }

    /// Reads a field for the host alone as joining does, which trims it and splits HOST:PORT.
    /// Returns whether that has changed it.
    bool splitHost(const AddressCopy &copy)
    {
        if (copy.form != AddressCopy::Form::Part || copy.keyPart >= 0
            || matchIn(copy, m_typed).capturedLength(u"host") == 0)
            return false;
        const QString typed = copy.textIn(m_typed).value_or(QString());
        const Address address = Address::split(typed.trimmed());
        const bool isPlain =
            address.isSplittable()
                ? (address.port.isNull() || isValidPort(address.port))
                      && (address.protocol.isNull() || isValidProtocol(address.protocol))
                : address.isHostOnly() && isValidHost(address.host);
        if (!isPlain || address.host == typed)
            return false;
        m_typed = copy.withText(m_typed, address.host);
        m_port = {address.port, nameOf(copy), !address.port.isNull()};
        m_protocol = {address.protocol.toLower(), nameOf(copy), !address.protocol.isNull()};
        return true;
    }

    /// Takes the parts that a changed copy states. Returns why that is not possible.
    QString read(const AddressCopy &copy)
    {
        const QRegularExpressionMatch now = matchIn(copy, m_typed), old = matchIn(copy, m_seen);
        if (!now.hasMatch())
            return {};
        const QString name = nameOf(copy);
        const QString protocol = now.captured(u"protocol"), host = now.captured(u"host");
        const QString port = portIn(now, protocol);
        const QString oldPort = portIn(old, old.captured(u"protocol"));
        const auto isNew = [&](QStringView part) {
            return !now.captured(part).isNull()
                   && (!old.hasMatch() || now.captured(part) != old.captured(part));
        };
        const bool lacksBrackets =
            copy.form != AddressCopy::Form::Part && host.contains(u':') && !host.startsWith(u'[');
        if (m_isNative && copy.path == "url"_L1 && protocol.isEmpty())
            return AddressChangeText::tr("url must be a URL, such as http://10.0.0.1:8080.");
        const bool isUsable = isUsableUrl(now.captured());
        if (!isUsable && isNew(u"protocol")
            && !std::ranges::all_of(protocol.split(u':'), isValidProtocol))
            return AddressChangeText::tr("%1 has an invalid protocol. Write one such as https.")
                .arg(name);
        if (isNew(u"host") && !(isUsable && copy.form != AddressCopy::Form::Part)
            && (!isValidHost(host) || lacksBrackets))
            return AddressChangeText::tr("%1 has an invalid host. Write a host name, an IPv4 "
                                         "address, or an IPv6 address in brackets.")
                .arg(name);
        if (isNew(u"port") && !isValidPort(port))
            return AddressChangeText::tr("Invalid port: %1 needs one from 1 to 65535.").arg(name);
        if (port.isEmpty() && !host.isEmpty() && !old.captured(u"port").isEmpty()
            && !statedPort().isEmpty())
            return AddressChangeText::tr("%1 has no port, but the instance has one. Add the port.")
                .arg(name);
        for (const auto &[part, text, differs] :
             {std::tuple(&m_protocol, protocol, isNew(u"protocol")),
              std::tuple(&m_host, host, isNew(u"host")),
              std::tuple(&m_port, port, port != oldPort)}) {
            if (text.isEmpty())
                continue;
            if (!part->text.isEmpty() && !isSameAddressPart(part->text, text))
                return AddressChangeText::tr("%1 and %2 would disagree about the address. Make "
                                             "them agree, or change only one of them.")
                    .arg(part->statedBy, name);
            *part = {text, name, part->isNew || differs};
        }
        return {};
    }

    /// Whether a native instance gets another port than its URL had, with or without stating it.
    bool leavesUrlPort() const
    {
        const QUrl url(m_seen.url);
        return m_isNative && !m_port.text.isEmpty()
               && m_port.text.toInt() != url.port(defaultPortOf(url.scheme()));
    }

    /// The text of an unchanged copy with the new address; no value: it stays as it is.
    std::optional<QString> followed(const AddressCopy &copy) const
    {
        const QRegularExpressionMatch match = matchIn(copy, m_typed);
        QString text = copy.textIn(m_typed).value_or(QString());
        if (text.isEmpty() || text == u'0') { // clients take both for a missing field
            const bool gainsPort = copy.path == "port"_L1 && leavesUrlPort()
                                   && QUrl(m_seen.url).port() < 0
                                   && QUrl(withValue(m_seen, m_typed.document).url).port() > 0;
            return gainsPort ? std::optional(m_port.text) : std::nullopt;
        }
        QMap<qsizetype, std::pair<qsizetype, QString>> replacements; // by their position
        const auto replace = [&](QStringView part, const QString &wanted) {
            if (match.capturedLength(part) > 0 && !wanted.isEmpty()
                && !isSameAddressPart(match.captured(part), wanted))
                replacements[match.capturedStart(part)] = {match.capturedLength(part), wanted};
        };
        const QString host = withoutBrackets(m_host.text);
        const bool hasBrackets =
            copy.form != AddressCopy::Form::Part || match.captured(u"host").startsWith(u'[');
        replace(u"protocol", m_protocol.isNew ? m_protocol.text : QString());
        replace(u"host", hasBrackets && host.contains(u':') ? u'[' + host + u']' : host);
        replace(u"port", m_port.text);
        if (const QString port = portToAdd(copy, match); !port.isEmpty())
            replacements[match.capturedEnd(u"host")] = {0, u':' + port};
        for (auto each = replacements.cend(); each != replacements.cbegin();) {
            --each;
            text.replace(each.key(), each->first, each->second);
        }
        return text;
    }

    /// For an address without a port: the port that it must state now; empty: none.
    QString portToAdd(const AddressCopy &copy, const QRegularExpressionMatch &match) const
    {
        if (copy.form != AddressCopy::Form::Address || match.capturedLength(u"host") == 0
            || !match.captured(u"port").isNull())
            return {};
        const QString protocol = match.captured(u"protocol");
        if (protocol.isEmpty())
            return leavesUrlPort() && !statedPort().isEmpty() ? m_port.text : QString();
        const QString port = m_port.text.isEmpty() && m_protocol.isNew ? statedPort() : m_port.text;
        return port == portIn(match, m_protocol.isNew ? m_protocol.text : protocol) ? QString()
                                                                                    : port;
    }

    const Instance &m_seen;
    const bool m_isNative;
    const QList<AddressCopy> m_copies;
    Instance m_typed; ///< m_seen with the user's document
    Part m_protocol;
    Part m_host;
    Part m_port;
};

/// The key for a native document with another URL. A key that is not derived from its document is
/// only an ID, unless the entry can move to the right one.
QString nativeKeyFor(const Instance &seen, const QByteArray &document, bool mayMove)
{
    using Problem = Instance::Problem;
    const Instance edited = withValue(seen, document);
    if (edited.problem != Problem::KeyMismatch || edited.url == seen.url || edited.url.isEmpty()
        || !(seen.problem == Problem::None || (seen.problem == Problem::KeyMismatch && mayMove)))
        return seen.key;
    const Result<Layout::Record> record =
        layoutOf(seen.registry)
            .encode({.name = seen.service, .nameSpace = seen.nameSpace, .document = document});
    return record && directoryOf(record->key) == directoryOf(seen.key) ? record->key : seen.key;
}

/// Converts an offset into the completed document to one into the user's.
qsizetype offsetAsTyped(qsizetype offset, const ConsistentEdit &edit, const QByteArray &typed)
{
    const QByteArray &completed = edit.result.document;
    qsizetype shift = 0;
    for (const QString &path : edit.followingFields) {
        const QByteArrayView now = Json::valueAt(completed, path, Qt::CaseInsensitive);
        if (!now.isNull() && now.data() - completed.constData() < offset)
            shift += now.size() - Json::valueAt(typed, path, Qt::CaseInsensitive).size();
    }
    return offset - shift < typed.size() ? offset - shift : -1;
}

/// Why the other fields or the key can't follow; empty: they can, or need not.
QString obstacleToFollowing(const Instance &seen, const ConsistentEdit &edit, bool mayMove)
{
    const Instance &result = edit.result;
    const bool moves = result.key != seen.key;
    if (!mayMove && moves)
        return AddressChangeText::tr(
            "The key is derived from the address, and another client keeps this instance alive. "
            "Change the address in that client's configuration, and restart it.");
    if (!mayMove && !edit.followingFields.isEmpty())
        return AddressChangeText::tr(
                   "The address would disagree with %1, and another client keeps this instance "
                   "alive. Change the address in that client's configuration, and restart it.")
            .arg(edit.followingFields.join(AddressChangeText::tr(", ")));
    if (moves
        && (!layoutOf(seen.registry).has(result.key) || !seen.siblings.isEmpty()
            || result.nameSpace != seen.nameSpace))
        return AddressChangeText::tr("The key can't follow this address. Register a new instance "
                                     "instead.");
    if (!descriptionOf(seen.registry) && !QUrl(result.url).host().isEmpty()
        && contradictsItself(result)
        && (!edit.followingFields.isEmpty() || !contradictsItself(seen)))
        return AddressChangeText::tr("url would disagree with hostname, host or port. Change url, "
                                     "and the other fields follow it.");
    return {};
}

} // namespace

ConsistentEdit consistentEdit(const Instance &seen, const QByteArray &value, bool isOurs)
{
    const Instance typed = withValue(seen, value);
    const bool losesAddress = typed.isDrained && typed.hostname.isEmpty();
    if (typed.problem == Instance::Problem::NotAnObject || losesAddress)
        return {checkEditedValue(seen, value), typed};
    AddressFollower follower(seen, value);
    ConsistentEdit edit = follower.follow();
    if (edit.fault)
        return edit;
    const bool mayMove = isOurs || !seen.hasTtl;
    const QByteArray completed = edit.result.document;
    Instance placed = seen;
    placed.key =
        descriptionOf(seen.registry) ? edit.result.key : nativeKeyFor(seen, completed, mayMove);
    edit.result = withValue(placed, completed);
    if (const QString obstacle = obstacleToFollowing(seen, edit, mayMove); !obstacle.isEmpty())
        return {follower.faultAtChange(obstacle)};
    if (placed.key != seen.key) {
        placed.problem = Instance::Problem::None; // the new key must be right, whatever the old was
        placed.url = edit.result.url;
        edit.result.createRevision = edit.result.modRevision = 0;
    }
    edit.fault = checkEditedValue(placed, completed);
    if (edit.fault)
        edit.fault->offset = offsetAsTyped(edit.fault->offset, edit, value);
    return edit;
}

std::optional<ValueFault> checkExactValue(const Instance &seen, const QByteArray &value,
                                          bool isOurs)
{
    if (seen.document == value) // as for a new key
        return checkEditedValue(seen, value);
    const ConsistentEdit edit = consistentEdit(seen, value, isOurs);
    if (edit.fault || (edit.result.key == seen.key && edit.followingFields.isEmpty()))
        return edit.fault;
    return AddressFollower(seen, value)
        .faultAtChange(AddressChangeText::tr(
            "The address would disagree with the key or with another field. Edit the instance in "
            "the list of services, where they follow the address."));
}

} // namespace EtcdRegistry
