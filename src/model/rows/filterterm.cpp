// SPDX-License-Identifier: MIT
#include "model/rows/filterterm.h"

#include "base/address.h"
#include "base/typedtext.h"
#include "layout/layouts.h"
#include "layout/semantics.h"
#include "model/rows/fieldtext.h"

#include <QHostAddress>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// The index of the slash or quote that closes the one at `from`; -1: there is none.
qsizetype closing(QStringView text, qsizetype from)
{
    for (qsizetype at = from + 1; at < text.size(); ++at) {
        const QChar c = text[from].unicode() < 0x80 ? text[at] : halfWidth(text[at]);
        if (c == halfWidth(text[from]) && text[at - 1] != u'\\')
            return at;
    }
    return -1;
}

bool isBracket(QChar c)
{
    return c == u'/' || halfWidth(c) == u'"';
}

/// Matches a field name and its operator at the start of a half-width term.
QRegularExpressionMatch matchField(const QString &term)
{
    static const QRegularExpression field(uR"(^(?|([\w.-]+)(!=|==?)|([^/": ][^: ]*)(:)))"_s,
                                          QRegularExpression::UseUnicodePropertiesOption);
    return field.match(term);
}

/// Cuts the next term off the text: a regular expression or a quoted text ends with its slash or
/// quote, any other term at a blank. An unfinished one is a text like any other.
QString takeTerm(QStringView &text)
{
    const qsizetype start = halfWidth(text[0]) == u'!' ? 1 : 0;
    const qsizetype blank =
        std::ranges::find_if(text, [](QChar c) { return c.isSpace(); }) - text.begin();
    const QString word = halfWidth(text.first(blank).sliced(start).toString());
    qsizetype end = -1;
    if (text.size() > start && isBracket(text[start])) {
        end = closing(text, start);
    } else if (const auto value = start + matchField(word).capturedLength();
               value > start + 1 && value < blank && isBracket(text[value])) {
        end = closing(text, value);
        const bool isValue = end + 1 == text.size() || (end > 0 && text[end + 1].isSpace());
        if (!isValue || end == value + 1) // a path, or the two slashes of a URL
            end = -1;
    }
    end = end < 0 ? blank : end + 1;
    const QString term = text.first(end).toString();
    text = text.sliced(end).trimmed();
    return term;
}

bool isEnclosed(const QString &text, QChar in)
{
    return text.size() > 2 && isBracket(text.front()) && halfWidth(text.front()) == in
           && halfWidth(text.back()) == in;
}

void readAddress(FilterTerm &term)
{
    if (term.isAbout(u"host"))
        term.addressPart = PackedInstance::Host;
    else if (term.isAbout(u"port"))
        term.addressPart = PackedInstance::Port;
    else if (term.isAbout(u"url"))
        term.addressPart = PackedInstance::Url;
    if (!term.addressPart || !term.isLiteral())
        return;
    if (const Address address = Address::split(term.value());
        address.protocol.isNull() && address.user.isNull() && address.path.isNull()) {
        term.ipv6 = canonicalIpv6(address.host);
        term.ipv6Port = address.port;
    }
    // A layout may compose an endpoint from several fields, but does not split such a word.
    static const QRegularExpression word(uR"([\w.-]+)"_s);
    term.addressWord =
        Needle(term.ipv6.isEmpty() ? word.match(term.value().section("://"_L1, -1)).captured()
                                   : term.ipv6.section(u':', 0, 0));
}

/// A drain must not change what is found, or the same filter would not undo it.
QByteArrayView searchedDocument(const PackedInstance &instance)
{
    const QByteArrayView undrained = instance.undrainedDocumentView();
    return undrained.isEmpty() ? instance.documentView() : undrained;
}

template <typename Test>
bool testText(const PackedInstance &instance, PackedInstance::Text text, Test test)
{
    return instance.view(text).visit([&test](auto view) {
        if constexpr (std::is_same_v<decltype(view), QStringView>)
            return test(view);
        else
            return test(QByteArrayView(view.data(), view.size()));
    });
}

/// Calls `test` with each text in which a term without a field is looked for, until one passes:
/// the document first, as it has most of what the others have.
template <typename Test>
bool anyText(const PackedInstance &instance, Test test)
{
    return test(searchedDocument(instance)) || testText(instance, PackedInstance::Key, test)
           || test(QStringView(instance.service)) || test(QStringView(instance.nameSpace))
           || testText(instance, PackedInstance::Host, test)
           || testText(instance, PackedInstance::Url, test);
}

struct EndpointViews
{
    QAnyStringView url, host, hostname, port;
};

bool isAtEndpoint(const FilterTerm &term, const EndpointViews &at)
{
    const auto isIn = [&term](QAnyStringView text) { return term.isIn(text.toString()); };
    if (term.addressPart == PackedInstance::Port)
        return !at.port.isNull() && isIn(at.port);
    if (!term.ipv6.isEmpty()) {
        const bool isSame = canonicalIpv6(at.hostname.toString()) == term.ipv6
                            && (term.ipv6Port.isNull() || at.port == term.ipv6Port);
        if (isSame || term.isExact()) // as a text, fd00::1 would begin fd00::1:2
            return isSame;
    }
    if (term.addressPart == PackedInstance::Host)
        return isIn(at.host) || (term.isWhole && isIn(at.hostname));
    return isIn(at.url) || (term.isExact() && isIn(at.host));
}

bool isAtFurtherEndpoint(const FilterTerm &term, const PackedInstance &instance)
{
    const auto hasWord = [&term](auto text) { return term.addressWord.isIn(text); };
    if (!hasWord(searchedDocument(instance)) && !testText(instance, PackedInstance::Key, hasWord))
        return false;
    const LayoutDescription *about = descriptionOf(instance.registry);
    if (!about || !about->endpoints.isSet())
        return false;
    const QString first = instance.url();
    return std::ranges::any_of(endpointsOf(instance), [&](const QString &url) {
        if (url == first)
            return false;
        const Address address = Address::split(url);
        const QString host = Layout::addressOf(address.host, address.port);
        return isAtEndpoint(term, {url, host, address.host, address.port});
    });
}

/// No value: the instance lacks the term's field.
std::optional<bool> isInField(const FilterTerm &term, const Row &row)
{
    using Text = PackedInstance::Text;
    const PackedInstance &instance = *row.instance;
    if (term.addressPart) {
        const bool hasPart = !instance.view(*term.addressPart).isNull();
        const EndpointViews first{instance.view(Text::Url), instance.view(Text::Host),
                                  instance.view(Text::Hostname), instance.view(Text::Port)};
        if ((hasPart && isAtEndpoint(term, first)) || isAtFurtherEndpoint(term, instance))
            return true;
        if (hasPart)
            return false;
    }
    const std::optional<QStringList> values = term.valuesOf(row);
    if (!values)
        return std::nullopt;
    const bool isVersion = term.isExact() && term.isAbout(u"version");
    return term.value().isEmpty() // it asks only for the field, which may be an empty list
           || std::ranges::any_of(*values, [&](const QString &text) {
                  return term.isIn(text) || (isVersion && term.isIn(otherVersionSpelling(text)));
              });
}

} // namespace

std::optional<FilterTerm> FilterTerm::take(QStringView &rest)
{
    FilterTerm term;
    QString text = takeTerm(rest);
    term.typed = text;
    if (halfWidth(text[0]) == u'!') {
        term.negated = true;
        text.remove(0, 1);
    }
    if (text.isEmpty())
        return std::nullopt;
    QString wanted = text;
    if (const auto match = matchField(halfWidth(text)); match.hasMatch()) {
        term.field = text.first(match.capturedLength(1)).replace(u'。', u'.');
        term.lastName = Needle(term.field.section(u'.', -1) + u'"');
        term.isPrefix = match.captured(2) != u':';
        term.negated ^= match.captured(2) == "!="_L1;
        wanted = text.sliced(match.capturedEnd());
    }
    if (isEnclosed(wanted, u'/')) {
        term.pattern = SearchPattern(wanted.sliced(1).chopped(1));
    } else if (isEnclosed(wanted, u'"')) {
        term.isQuoted = true;
        term.isWhole = !term.field.isEmpty();
        wanted = wanted.sliced(1).chopped(1);
        text = term.isWhole ? text : wanted;
    } else {
        // A port matches as a whole: else 80 would find 8080, too.
        term.isWhole = !wanted.isEmpty() && term.isAbout(u"port");
    }
    term.spellings.append({Needle(text), Needle(wanted)});
    if (halfWidth(text) != text)
        term.spellings.append({Needle(halfWidth(text)), Needle(halfWidth(wanted))});
    if (term.field == "state"_L1 && wanted == "healthy"_L1) // the window's word
        term.spellings.append({Needle(text), Needle(stateWord(InstanceState::Alive))});
    term.isJson = wanted.contains(u'"') || wanted.contains(term.isLiteral() ? "["_L1 : "\\["_L1);
    readAddress(term);
    return term;
}

bool FilterTerm::isFoundIn(const Row &row) const
{
    if (!field.isEmpty()) {
        // As a text, version=2.1 would also be found in the query string version=2.10.
        if (const std::optional<bool> isFound = isInField(*this, row);
            isFound && (*isFound || isExact()))
            return *isFound;
    }
    const PackedInstance &instance = *row.instance;
    if (!isLiteral())
        return field.isEmpty() && anyText(instance, [&](auto text) { return pattern.isIn(text); });
    return std::ranges::any_of(spellings, [&](const Spelling &each) {
        return anyText(instance, [&](auto text) { return each.text.isIn(text); });
    });
}

std::optional<QStringList> FilterTerm::valuesOf(const Row &row) const
{
    return fieldValues(row, field, lastName, isJson);
}

bool FilterTerm::isIn(const QString &fieldText) const
{
    if (!isLiteral())
        return pattern.isIn(fieldText);
    return std::ranges::any_of(spellings, [&](const Spelling &each) {
        return isWhole    ? each.value.is(fieldText)
               : isPrefix ? each.value.begins(fieldText)
                          : each.value.isIn(QStringView(fieldText));
    });
}

bool FilterTerm::isAbout(QStringView name) const
{
    return field.compare(name, Qt::CaseInsensitive) == 0;
}

QString canonicalIpv6(const QString &host)
{
    if (!host.contains(u':'))
        return {};
    const QHostAddress address(withoutBrackets(host));
    return address.protocol() == QHostAddress::IPv6Protocol ? address.toString() : QString();
}

QString otherVersionSpelling(const QString &version)
{
    static const QRegularExpression number(uR"(^[vV]?\d)"_s);
    if (!version.contains(number))
        return version;
    return version[0].isDigit() ? QString(u'v' + version) : version.sliced(1);
}

} // namespace EtcdRegistry
