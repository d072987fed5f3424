// SPDX-License-Identifier: MIT
#include "model/rows/instancefilter.h"

#include "base/jsonpath.h"
#include "base/plaintext.h"
#include "base/typedtext.h"
#include "layout/layouts.h"
#include "layout/semantics.h"

#include <QCoreApplication>

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

struct InstanceFilterText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::InstanceFilter)
};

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

/// The paths of the nested fields that end with this name.
QStringList pathsEndingIn(const PackedInstance &instance, const QString &name)
{
    QStringList paths;
    const QString suffix = u'.' + name;
    if (const Result<Json::Fields> fields = Json::flattened(fieldsOf(instance))) {
        for (const Json::Field &field : *fields) {
            if (field.name.endsWith(suffix, Qt::CaseInsensitive))
                paths += field.name;
        }
    }
    return paths;
}

/// Whether the text contains the needle, which is lower-case ASCII, in any case. Blocks of the text
/// that nowhere have the needle's first and last character at the right distance are skipped as a
/// whole, by loops without an early exit, which compilers turn into vector instructions.
template <typename Char>
bool containsAscii(const Char *text, qsizetype size, QByteArrayView needle)
{
    constexpr qsizetype block = 32;
    if (needle.isEmpty())
        return true;
    const auto caseBit = [](char c) { return Char(c >= 'a' && c <= 'z' ? 0x20 : 0); };
    const auto isAt = [&](const Char *at) {
        return std::equal(needle.begin(), needle.end(), at,
                          [&](char of, Char c) { return (c | caseBit(of)) == of; });
    };
    const Char first = needle.front(), firstBit = caseBit(needle.front());
    const Char last = needle.back(), lastBit = caseBit(needle.back());
    const Char *const end = text + std::max<qsizetype>(size - needle.size() + 1, 0);
    for (; end - text >= block; text += block) {
        const Char *const back = text + needle.size() - 1;
        Char found = 0;
        for (qsizetype i = 0; i < block; ++i)
            found |=
                Char(Char(text[i] | firstBit) == first) & Char(Char(back[i] | lastBit) == last);
        for (qsizetype i = 0; found && i < block; ++i) {
            if (isAt(text + i))
                return true;
        }
    }
    for (; text < end; ++text) {
        if (isAt(text))
            return true;
    }
    return false;
}

template <typename Char>
bool isAscii(const Char *text, qsizetype size)
{
    Char all = 0;
    for (qsizetype i = 0; i < size; ++i)
        all |= text[i];
    return !(all & ~0x7f);
}

/// Calls `test` with each text in which a term without a field is looked for, until one passes:
/// the document first, as it has most of what the others have.
template <typename Test>
bool anyText(const PackedInstance &instance, Test test)
{
    const auto testText = [&](PackedInstance::Text text) {
        return instance.view(text).visit([&test](auto view) {
            if constexpr (std::is_same_v<decltype(view), QStringView>)
                return test(view);
            else
                return test(QByteArrayView(view.data(), view.size()));
        });
    };
    return test(instance.documentView()) || testText(PackedInstance::Key)
           || test(QStringView(instance.service)) || test(QStringView(instance.nameSpace))
           || testText(PackedInstance::Host) || testText(PackedInstance::Url);
}

/// A fact that instances have without a document; null: there is none of that name.
QString factText(const Row &row, const QString &name)
{
    const PackedInstance &instance = *row.instance;
    const auto is = [&name](QStringView fact) {
        return name.size() == fact.size() && name.compare(fact, Qt::CaseInsensitive) == 0;
    };
    if (is(u"state"))
        return stateWord(row.state);
    if (is(u"store"))
        return instance.api == Api::V2 ? u"v2"_s : u"v3"_s;
    if (is(u"service"))
        return instance.service;
    if (is(u"namespace"))
        return instance.nameSpace;
    if (is(u"key"))
        return instance.key();
    if (is(u"host"))
        return instance.host();
    if (is(u"port"))
        return instance.port();
    if (is(u"url"))
        return instance.url();
    return {};
}

/// "2.1" for "v2.1", and the reverse.
QString otherVersionSpelling(const QString &version)
{
    static const QRegularExpression number(uR"(^[vV]?\d)"_s);
    if (!version.contains(number))
        return version;
    return version[0].isDigit() ? QString(u'v' + version) : version.sliced(1);
}

/// Whether the text has the value other than as part of a longer word or dotted number.
bool containsWholeValue(const QString &text, const QString &value)
{
    return text.contains(QRegularExpression(
        uR"((?<![a-z\d])(?<!\d\.)v?%1(?![a-z\d]))"_s.arg(QRegularExpression::escape(value)),
        QRegularExpression::CaseInsensitiveOption));
}

} // namespace

InstanceFilter::Needle::Needle(const QString &text)
    : m_text(text)
{
    QByteArray part;
    for (const QChar each : text) {
        const QChar c = each.toCaseFolded();
        const bool ascii = c.unicode() < 0x80;
        part = ascii ? part + c.toLatin1() : QByteArray();
        m_isAscii = m_isAscii && ascii;
        if (part.size() > m_ascii.size())
            m_ascii = part;
    }
}

bool InstanceFilter::Needle::isIn(QStringView text) const
{
    const auto *const data = text.utf16();
    return containsAscii(data, text.size(), m_ascii)
           && (m_isAscii
               || (!isAscii(data, text.size()) && text.contains(m_text, Qt::CaseInsensitive)));
}

bool InstanceFilter::Needle::isIn(QByteArrayView utf8) const
{
    return containsAscii(utf8.data(), utf8.size(), m_ascii)
           && (m_isAscii
               || (!isAscii(utf8.data(), utf8.size())
                   && QString::fromUtf8(utf8).contains(m_text, Qt::CaseInsensitive)));
}

bool InstanceFilter::Needle::is(const QString &text) const
{
    return text.compare(m_text, Qt::CaseInsensitive) == 0;
}

bool InstanceFilter::Needle::begins(const QString &text) const
{
    return text.startsWith(m_text, Qt::CaseInsensitive)
           && (m_text.isEmpty() || text.size() == m_text.size()
               || !text[m_text.size()].isLetterOrNumber());
}

// The limit lets `.*x` search the largest value that etcd accepts by default.
InstanceFilter::Pattern::Pattern(const QString &text)
    : m_text(text)
    , m_regex("(*LIMIT_MATCH=2000000)"_L1 + text, QRegularExpression::CaseInsensitiveOption)
    , m_hasGivenUp(std::make_shared<std::atomic_bool>(false))
{}

void InstanceFilter::Pattern::unshare()
{
    m_regex = QRegularExpression(m_regex.pattern(), m_regex.patternOptions());
    m_lastMisses.emplace();
}

bool InstanceFilter::Pattern::isIn(QStringView text) const
{
    const bool isRemembered = m_lastMisses && !text.isEmpty(); // an unused place is empty
    if (isRemembered && (m_lastMisses->front() == text || m_lastMisses->back() == text))
        return false;
    const bool isFound = findIn(text).has_value();
    if (isRemembered && !isFound)
        m_lastMisses->back() = std::exchange(m_lastMisses->front(), text.toString());
    return isFound;
}

bool InstanceFilter::Pattern::isIn(QByteArrayView utf8) const
{
    return findInValid(QString::fromUtf8(utf8)).has_value(); // which replaces invalid bytes
}

std::optional<std::pair<qsizetype, qsizetype>>
InstanceFilter::Pattern::findIn(QStringView text) const
{
    return text.isValidUtf16() ? findInValid(text) : std::nullopt;
}

/// PCRE2's own check of the text would take about as long as the search.
std::optional<std::pair<qsizetype, qsizetype>>
InstanceFilter::Pattern::findInValid(QStringView text) const
{
    if (*m_hasGivenUp)
        return std::nullopt;
    const QRegularExpressionMatch match = m_regex.match(
        QString::fromRawData(text.data(), text.size()), 0, QRegularExpression::NormalMatch,
        QRegularExpression::DontCheckSubjectStringMatchOption);
    if (!match.isValid())
        *m_hasGivenUp = true;
    if (!match.hasMatch())
        return std::nullopt;
    return std::pair(match.capturedStart(), match.capturedLength());
}

Result<InstanceFilter> InstanceFilter::parse(const QString &text)
{
    InstanceFilter filter;
    QStringView rest = QStringView(text).trimmed();
    while (!rest.isEmpty()) {
        Term term;
        QString text = takeTerm(rest);
        term.typed = text;
        if (halfWidth(text[0]) == u'!') {
            term.negated = true;
            text.remove(0, 1);
        }
        if (text.isEmpty())
            continue; // "!" alone: the term is still being typed
        QString wanted = text;
        if (const auto match = matchField(halfWidth(text)); match.hasMatch()) {
            term.field = text.first(match.capturedLength(1)).replace(u'。', u'.');
            term.lastName = Needle(term.field.section(u'.', -1) + u'"');
            term.isPrefix = match.captured(2) != u':';
            term.negated ^= match.captured(2) == "!="_L1;
            wanted = text.sliced(match.capturedEnd());
        }
        if (isEnclosed(wanted, u'/')) {
            term.pattern = Pattern(wanted.sliced(1).chopped(1));
            if (!term.pattern.regex().isValid()) {
                return Error{.code = Error::Code::InvalidArgument,
                             .detail = InstanceFilterText::tr("Invalid regular expression %1: %2.")
                                           .arg(wanted, term.pattern.regex().errorString())};
            }
        } else if (isEnclosed(wanted, u'"')) {
            term.isWhole = !term.field.isEmpty();
            wanted = wanted.sliced(1).chopped(1);
            text = term.isWhole ? text : wanted;
        } else {
            // A port matches as a whole: else 80 would find 8080, too.
            term.isWhole =
                !wanted.isEmpty() && term.field.compare(u"port"_s, Qt::CaseInsensitive) == 0;
        }
        term.spellings.append({Needle(text), Needle(wanted)});
        if (halfWidth(text) != text)
            term.spellings.append({Needle(halfWidth(text)), Needle(halfWidth(wanted))});
        if (term.field == "state"_L1 && wanted == "healthy"_L1) // the window's word
            term.spellings.append({Needle(text), Needle(stateWord(InstanceState::Alive))});
        filter.m_terms.append(term);
    }
    return filter;
}

bool InstanceFilter::matches(const Row &row) const
{
    return std::all_of(m_terms.begin(), m_terms.end(), [&](const Term &term) {
        return matches(term, row) != term.negated && !term.pattern.hasGivenUp();
    });
}

bool InstanceFilter::dependsOnAddress(const Row &row) const
{
    const LayoutDescription *about = descriptionOf(row.instance->registry);
    const QStringList addressFields{u"host"_s, u"port"_s, u"url"_s,
                                    about ? about->drain.path : QString()};
    bool isOpen = false;
    for (const Term &term : m_terms) {
        const bool isFound = matches(term, row);
        if (!isFound
            && (term.field.isEmpty()
                || addressFields.contains(term.field.section(u'.', 0, 0), Qt::CaseInsensitive)))
            isOpen = true;
        else if (isFound == term.negated)
            return false;
    }
    return isOpen;
}

InstanceFilter InstanceFilter::unshared() const
{
    InstanceFilter copy = *this;
    for (Term &term : copy.m_terms)
        term.pattern.unshare();
    return copy;
}

QString InstanceFilter::fault() const
{
    for (const Term &term : m_terms) {
        if (term.pattern.hasGivenUp()) {
            return InstanceFilterText::tr("The regular expression /%1/ takes too long. Avoid "
                                          "nested repetition, such as (.*)*.")
                .arg(term.pattern.text());
        }
    }
    return {};
}

void InstanceFilter::fetchAhead(const Rows &rows, qsizetype i)
{
#ifdef __GNUC__
    constexpr qsizetype ahead = 8, line = 64, usualSize = 8 * line;
    if (i + ahead >= rows.size())
        return;
    const auto next = quintptr(rows[i + ahead].instance.get());
    for (qsizetype at = 0; at < usualSize; at += line)
        __builtin_prefetch(reinterpret_cast<const void *>(next + at));
#endif
}

bool InstanceFilter::matches(const Term &term, const Row &row)
{
    const PackedInstance &instance = *row.instance;
    if (!term.field.isEmpty()) {
        const QString text = term.textOf(row);
        if (!text.isNull() && term.isIn(text))
            return true;
        if (term.isWhole && term.isAbout(u"host") && term.isIn(instance.hostname()))
            return true;
        if (!text.isNull() && (term.isWhole || term.isPrefix)
            && ((term.isAbout(u"version") && term.isIn(otherVersionSpelling(text)))
                || (term.isAbout(u"url") && term.isIn(instance.host()))))
            return true;
    }
    if (!term.pattern.text().isEmpty()) {
        return term.field.isEmpty()
               && anyText(instance, [&](auto text) { return term.pattern.isIn(text); });
    }
    return std::ranges::any_of(term.spellings, [&](const Spelling &each) {
        return anyText(instance, [&](auto text) { return each.text.isIn(text); });
    });
}

QString InstanceFilter::Term::textOf(const Row &row) const
{
    QString text = fieldText(row, field);
    if (!text.isNull() || !lastName.isIn(row.instance->documentView()))
        return text;
    const QStringList paths = pathsEndingIn(*row.instance, field);
    return paths.size() == 1 ? documentText(*row.instance, paths.first()) : QString();
}

bool InstanceFilter::Term::isIn(const QString &fieldText) const
{
    if (!pattern.text().isEmpty())
        return pattern.isIn(fieldText);
    return std::ranges::any_of(spellings, [&](const Spelling &each) {
        return isWhole    ? each.value.is(fieldText)
               : isPrefix ? each.value.begins(fieldText)
                          : each.value.isIn(QStringView(fieldText));
    });
}

bool InstanceFilter::Term::isAbout(QStringView name) const
{
    return field.compare(name, Qt::CaseInsensitive) == 0;
}

bool InstanceFilter::Term::mayMean(const Row &row) const
{
    static const QRegularExpression foreignSyntax(
        uR"([,;'‘’`"(){}$&~^?%\\]|^[=:]|^\[[^:]*$|\d\.[xX]$|^(is|in|eq|like)$|^/.+/i$)"_s);
    const QString &value = spellings.constLast().value.text();
    const QString text = field.isEmpty() ? QString() : textOf(row);
    const Instance instance = *row.instance;
    const bool isLiteral = pattern.text().isEmpty();
    if (isLiteral && value.contains(foreignSyntax)
        && (!isWhole || isAbout(u"port") || value.contains(u'$')))
        return true;
    if (isAbout(u"state")) {
        return std::ranges::none_of(statesBySeverity, [this](InstanceState state) {
            return state != InstanceState::Down && isIn(stateWord(state));
        });
    }
    if (field.isEmpty())
        return isIn(otherVersionSpelling(versionOf(instance))) || isIn(stateWord(row.state))
               || (isLiteral && value.contains(u'='));
    if (field.endsWith("version"_L1, Qt::CaseInsensitive) && !text.isNull())
        return isIn(otherVersionSpelling(text));
    if (isAbout(u"url") || isAbout(u"host") || isAbout(u"port")) {
        const QString address = value.section("://"_L1, -1).section(u'/', 0, 0);
        return isLiteral && !address.isEmpty()
               && containsWholeValue(endpointsOf(instance).join(u' '),
                                     isAbout(u"port") ? u"%1:%2"_s.arg(instance.hostname, address)
                                                      : address);
    }
    if (!text.isNull())
        return isLiteral && (!isWhole || text.startsWith(u'[')) && containsWholeValue(text, value);
    // The field may have left with the last instance that had it, so its absence proves nothing.
    const QStringList facts{QString::fromUtf8(fieldsOf(instance)), instance.key, instance.url,
                            stateWord(row.state), u"healthy up running"_s};
    const bool isFlag =
        QStringList{u"true"_s, u"false"_s, u"0"_s, u"1"_s}.contains(value); // any field may have it
    return !isLiteral || isAbout(u"version")
           || (!isFlag && containsWholeValue(facts.join(u' '), value));
}

QString InstanceFilter::doubt(const Rows &rows) const
{
    for (const Row &row : rows) {
        QList<Term> failed = m_terms;
        failed.removeIf([&](const Term &term) { return matches(term, row) != term.negated; });
        const auto isDoubtful = [&](const Term &term) {
            const auto isAlternative = [&](const Term &other) { // as in version=1 version=2
                return (other.isPrefix || other.isWhole) && !other.negated
                       && other.field == term.field && matches(other, row);
            };
            return !term.negated
                   && (term.mayMean(row) || std::ranges::any_of(m_terms, isAlternative));
        };
        if (!failed.isEmpty() && std::ranges::all_of(failed, isDoubtful))
            return InstanceFilterText::tr(
                       "%1 does not match %2, but may be meant to. Separate terms "
                       "with spaces, and write an exact value as field:\"value\".")
                .arg(plainLine(failed.constFirst().typed), plainLine(row.instance->key()));
    }
    return {};
}

QList<std::pair<qsizetype, qsizetype>> InstanceFilter::matchesIn(const QString &text) const
{
    static const QStringList shownFields{QString(), u"service"_s, u"namespace"_s, u"host"_s,
                                         u"url"_s};
    QList<std::pair<qsizetype, qsizetype>> parts;
    for (const Term &term : m_terms) {
        if (term.negated || !shownFields.contains(term.field, Qt::CaseInsensitive))
            continue;
        if (!term.pattern.text().isEmpty()) {
            if (const auto part = term.pattern.findIn(text); part && part->second > 0)
                parts += *part;
            continue;
        }
        for (const Spelling &spelling : term.spellings) {
            const QString &wanted = spelling.value.text();
            if (const qsizetype start = text.indexOf(wanted, 0, Qt::CaseInsensitive); start >= 0)
                parts.emplaceBack(start, wanted.size());
        }
    }
    return parts;
}

bool InstanceFilter::dependsOnState() const
{
    return std::ranges::any_of(m_terms, [](const Term &term) { return term.isAbout(u"state"); });
}

bool InstanceFilter::asksFor(InstanceState state) const
{
    return std::ranges::any_of(m_terms, [state](const Term &term) {
        return !term.negated && term.isAbout(u"state") && term.isIn(stateWord(state));
    });
}

QString InstanceFilter::Term::hint(const Rows &rows) const
{
    const QString word = halfWidth(typed).toUpper();
    if (word == "AND"_L1 || word == "&&"_L1 || word == "&"_L1)
        return InstanceFilterText::tr("Leave out %1: all terms must match anyway.").arg(typed);
    const bool isLiteral = pattern.text().isEmpty() && !word.endsWith(u'"');
    if (word == "OR"_L1 || (isLiteral && word.contains(u'|')))
        return InstanceFilterText::tr("For alternatives, write /a|b/ or field:/a|b/.");
    if (word == "NOT"_L1 || word.startsWith(u'-'))
        return InstanceFilterText::tr("To exclude matches, write !%1.")
            .arg(word == "NOT"_L1 ? u"a"_s : typed.sliced(1));
    if (word.contains("***"_L1))
        return InstanceFilterText::tr("*** stands for a hidden secret. Search for another part.");
    if (isLiteral && word.contains(u'*'))
        return InstanceFilterText::tr(
            "* is not a wildcard. Leave it out, or write a regular expression such as /a.*b/.");
    if (isLiteral && (word.contains(u'<') || word.contains(u'>')))
        return InstanceFilterText::tr("< and > do not compare. Write field=value or field!=value.");
    if (word == "="_L1 || word == "=="_L1 || word == "!="_L1 || word == ":"_L1)
        return InstanceFilterText::tr("Write field:value without spaces.");
    const auto hasField = [this](const Row &row) { return !textOf(row).isNull(); };
    if (field.isEmpty() || negated || rows.isEmpty() || std::ranges::any_of(rows, hasField))
        return {};
    for (const Row &row : rows) {
        if (const QStringList paths = pathsEndingIn(*row.instance, field); paths.size() > 1)
            return InstanceFilterText::tr("%1 is ambiguous: write %2 or %3.")
                .arg(field, paths[0], paths[1]);
    }
    return InstanceFilterText::tr("No instance has the field %1.").arg(field);
}

QStringList InstanceFilter::hints(const Rows &rows) const
{
    QStringList hints;
    for (const Term &term : m_terms)
        hints += plainLine(term.hint(rows));
    hints.removeAll(QString());
    hints.removeDuplicates();
    return hints;
}

QString documentText(const PackedInstance &instance, const QString &field)
{
    const QByteArray fields = fieldsOf(instance);
    QByteArrayView value = Json::valueAt(fields, field);
    if (value.isNull())
        value = Json::valueAt(fields, field, Qt::CaseInsensitive);
    const bool nested = value.startsWith('{') || value.startsWith('[');
    return value.isNull()    ? QString()
           : value == "null" ? u""_s
           : nested          ? QString::fromUtf8(Json::compact(value))
                             : Json::text(value);
}

QString fieldText(const Row &row, const QString &field)
{
    if (const QString fact = factText(row, field); !fact.isNull())
        return fact;
    const QString text = documentText(*row.instance, field);
    if (text.isNull() && field.compare("held"_L1, Qt::CaseInsensitive) == 0)
        return row.ours ? u"yes"_s : u"no"_s; // a document's own field of the name goes before
    if (text.isNull() && field.compare("layout"_L1, Qt::CaseInsensitive) == 0)
        return row.instance->registry.layout();
    return text;
}

QString columnText(const Row &row, const QString &field)
{
    // The state has a fixed column, so this one is for documents that have such a field.
    return field == "state"_L1 ? documentText(*row.instance, field) : fieldText(row, field);
}

} // namespace EtcdRegistry
