// SPDX-License-Identifier: MIT
// The part of InstanceFilter that finds terms which do not mean what the user intended.
#include "model/rows/instancefilter.h"

#include "base/address.h"
#include "base/json.h"
#include "base/plaintext.h"
#include "base/typedtext.h"
#include "layout/semantics.h"
#include "model/rows/fieldtext.h"
#include "model/rows/similarnames.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

namespace {

/// Whether the text has the value other than as part of a longer word or dotted number.
bool containsWholeValue(const QString &text, const QString &value)
{
    return text.contains(QRegularExpression(
        uR"((?<![a-z\d])(?<!\d\.)v?%1(?![a-z\d]))"_s.arg(QRegularExpression::escape(value)),
        QRegularExpression::CaseInsensitiveOption));
}

/// Whether the value looks like the syntax of a shell or of another program's filters.
bool hasForeignSyntax(const FilterTerm &term)
{
    static const QRegularExpression foreignSyntax(
        uR"([,;'‘’`"(){}$&~^?%\\]|^[=:]|^\[[^:]*$|\d\.[xX]$|^(is|in|eq|like)$|^/.+/i$)"_s);
    return term.isLiteral() && term.ipv6.isEmpty() && term.value().contains(foreignSyntax)
           && (!term.isWhole || term.isAbout(u"port") || term.value().contains(u'$'));
}

/// Whether the term may be meant to match the row, although it does not.
bool mayMean(const FilterTerm &term, const Row &row)
{
    if (hasForeignSyntax(term))
        return true;
    if (term.isAbout(u"state")) {
        return std::ranges::none_of(statesBySeverity, [&term](InstanceState state) {
            return state != InstanceState::Down && term.isIn(stateWord(state));
        });
    }
    const QString &value = term.value();
    const Instance instance = *row.instance;
    if (term.field.isEmpty())
        return term.isIn(otherVersionSpelling(versionOf(instance)))
               || term.isIn(stateWord(row.state)) || (term.isLiteral() && value.contains(u'='));
    if (!term.ipv6.isEmpty()) // without brackets, a port becomes part of the address
        return term.ipv6
               == canonicalIpv6(withoutBrackets(instance.hostname) + u':' + instance.port);
    if (term.addressPart) {
        const QString address = value.section("://"_L1, -1).section(u'/', 0, 0);
        return term.isLiteral() && !address.isEmpty()
               && containsWholeValue(
                   endpointsOf(instance).join(u' '),
                   term.isAbout(u"port") ? u"%1:%2"_s.arg(instance.hostname, address) : address);
    }
    if (const std::optional<QStringList> texts = term.valuesOf(row)) {
        return std::ranges::any_of(*texts, [&](const QString &text) {
            if (term.field.endsWith("version"_L1, Qt::CaseInsensitive))
                return term.isIn(otherVersionSpelling(text));
            return term.isLiteral() && (!term.isWhole || text.startsWith(u'{'))
                   && containsWholeValue(text, value);
        });
    }
    // The field may have left with the last instance that had it, so its absence proves nothing.
    const QStringList facts{QString::fromUtf8(fieldsOf(instance)), instance.key, instance.url,
                            stateWord(row.state), u"healthy up running"_s};
    const bool isFlag =
        QStringList{u"true"_s, u"false"_s, u"0"_s, u"1"_s}.contains(value); // any field may have it
    return !term.isLiteral() || term.isAbout(u"version")
           || (!isFlag && containsWholeValue(facts.join(u' '), value));
}

bool anyHasField(const FilterTerm &term, const Rows &rows)
{
    return std::ranges::any_of(rows,
                               [&term](const Row &row) { return term.valuesOf(row).has_value(); });
}

/// Empty unless the row lacks the term's field only because several have that name.
QString ambiguousFieldText(const FilterTerm &term, const Row &row)
{
    const QByteArray fields = undrainedFields(*row.instance);
    if (!term.lastName.isIn(QByteArrayView(fields)) || term.valuesOf(row))
        return {};
    const QStringList paths = fieldsNamed(fields, term.field).keys();
    return paths.size() < 2 ? QString()
                            : InstanceFilter::tr("%1 is ambiguous: write %2 or %3.")
                                  .arg(term.field, paths[0], paths[1]);
}

QString absentFieldText(const FilterTerm &term)
{
    return InstanceFilter::tr("No instance has the field %1.").arg(term.field);
}

QString termHint(const FilterTerm &term, const Rows &rows)
{
    const QString &typed = term.typed;
    const QString word = halfWidth(typed).toUpper();
    if (word == "AND"_L1 || word == "&&"_L1 || word == "&"_L1)
        return InstanceFilter::tr("Leave out %1: all terms must match anyway.").arg(typed);
    const bool isLiteral = term.isLiteral() && !word.endsWith(u'"');
    if (word == "OR"_L1 || (isLiteral && word.contains(u'|')))
        return InstanceFilter::tr("For alternatives, write /a|b/ or field:/a|b/.");
    if (word == "NOT"_L1 || word.startsWith(u'-'))
        return InstanceFilter::tr("To exclude matches, write !%1.")
            .arg(word == "NOT"_L1 ? u"a"_s : typed.sliced(1));
    if (word.contains("***"_L1))
        return InstanceFilter::tr("*** stands for a hidden secret. Search for another part.");
    if (isLiteral && word.contains(u'*'))
        return InstanceFilter::tr(
            "* is not a wildcard. Leave it out, or write a regular expression such as /a.*b/.");
    if (isLiteral && (word.contains(u'<') || word.contains(u'>')))
        return InstanceFilter::tr("< and > do not compare. Write field=value or field!=value.");
    if (word == "="_L1 || word == "=="_L1 || word == "!="_L1 || word == ":"_L1)
        return InstanceFilter::tr("Write field:value without spaces.");
    if (term.field.isEmpty() || term.negated || rows.isEmpty() || anyHasField(term, rows))
        return {};
    for (const Row &row : rows) {
        if (QString text = ambiguousFieldText(term, row); !text.isEmpty())
            return text;
    }
    return absentFieldText(term);
}

/// Whether the term is an address, whose colon only looks like that of a field.
bool isAddressTerm(const FilterTerm &term)
{
    static const QRegularExpression address(uR"(^\w+://|^[\w.-]*(\d|\.[\w-]+\.[\w-]+):\d+$)"_s);
    const QString &text = term.spellings.constLast().text.text();
    return !text.contains(u',')
           && (text.contains(address) || !canonicalIpv6(Address::split(text).host).isEmpty());
}

/// The values of a built-in field that has only a few; else empty.
QStringList possibleValues(const QString &field)
{
    if (field == "store"_L1)
        return {u"v2"_s, u"v3"_s};
    if (field == "held"_L1)
        return {u"yes"_s, u"no"_s};
    QStringList values;
    if (field == "state"_L1) {
        for (const InstanceState state : statesBySeverity)
            values += stateWord(state);
    }
    return values;
}

bool canMatchField(const FilterTerm &term, const QString &field)
{
    const QStringList values = possibleValues(field);
    return values.isEmpty()
           || std::ranges::any_of(values, [&term](const QString &each) { return term.isIn(each); });
}

/// The field that was probably meant by one that no row has; empty: none.
QString intendedField(const FilterTerm &term, const Rows &rows)
{
    const QString typed = term.field.toLower();
    const auto isNear = [&](const QString &name) { // stage!=canary does not mean the state
        return name != typed && isTypoOf(typed, name) && canMatchField(term, name);
    };
    const QStringList builtIn = builtInFields();
    if (const auto name = std::ranges::find_if(builtIn, isNear); name != builtIn.end())
        return *name;
    const QString lastName = typed.section(u'.', -1);
    QString intended;
    const auto visit = [&](const QString &path, QByteArrayView value, bool) {
        const QString lower = path.toLower();
        // The end of a path is a name too.
        for (qsizetype start = lower.size(); start > 0;) {
            start = start < 2 ? 0 : lower.lastIndexOf(u'.', start - 2) + 1;
            const QString name = lower.sliced(start);
            // The second case is a wrong parent, as in meta.zone.
            if (isNear(name) || (name == lastName && name != typed && term.isIn(Json::text(value))))
                intended = path;
        }
    };
    for (qsizetype i = 0; i < rows.size() && intended.isEmpty(); ++i)
        forEachPath(undrainedFields(*rows[i].instance), visit);
    return intended;
}

/// Whether a part of the value would be found, as in service!="pay,cart" or
/// service!=shop/pay.
bool isPartFound(const FilterTerm &term, const Rows &rows)
{
    static const QRegularExpression ofList(u"[,;]"_s), ofPath(u"[,;/]"_s);
    const QStringList parts =
        term.value().split(term.isAbout(u"service") ? ofPath : ofList, Qt::SkipEmptyParts);
    if (!term.isLiteral() || term.field.isEmpty() || parts.size() < 2)
        return false;
    return std::ranges::any_of(parts, [&](const QString &part) {
        const auto filter = InstanceFilter::parse(u"%1:\"%2\""_s.arg(term.field, part.trimmed()));
        return filter
               && std::ranges::any_of(rows, [&](const Row &row) { return filter->matches(row); });
    });
}

/// For a term that is found in none of the rows.
FilterReview reviewOfUnfound(const FilterTerm &term, const Rows &rows)
{
    static const QRegularExpression severalHosts(uR"([,;/@\s])"_s);
    if (term.isAbout(u"host") && term.isLiteral() && term.value().contains(severalHosts))
        return {
            InstanceFilter::tr("%1 must name one host, not a list, a network, a login or a URL. To "
                               "exclude two, write host!=A host!=B. For alternatives, write "
                               "host:/^(A|B):/.")
                .arg(term.typed)};
    const bool isAddress = isAddressTerm(term);
    const bool isAbsent = !term.field.isEmpty() && !isAddress && !anyHasField(term, rows)
                          && !builtInFields().contains(term.field, Qt::CaseInsensitive);
    if (const QString meant = isAbsent ? intendedField(term, rows) : QString(); !meant.isEmpty())
        return {InstanceFilter::tr("%1 resembles the field %2. Correct it, or remove the term %3.")
                    .arg(term.field, meant, term.typed)};
    const auto isMisspelt = [value = term.value().toLower()](const Row &row) {
        return isTypoOf(value, row.instance->service.toLower());
    };
    if (term.negated && term.isAbout(u"service") && term.isLiteral()) {
        if (const auto row = std::ranges::find_if(rows, isMisspelt); row != rows.end())
            return {InstanceFilter::tr("%1 excludes no instance, but resembles the service %2. "
                                       "Correct it, or remove the term.")
                        .arg(term.typed, row->instance->service)};
    }
    if (term.negated && !canMatchField(term, term.field.toLower()))
        return {InstanceFilter::tr("%1 can't exclude anything. Use one of these values: %2.")
                    .arg(term.typed, possibleValues(term.field.toLower()).join(", "_L1))};
    const bool isPlainText = isAddress || (term.isQuoted && term.field.isEmpty());
    if (term.negated && !isPlainText && (hasForeignSyntax(term) || isPartFound(term, rows)))
        return {InstanceFilter::tr("%1 excludes no instance, but may be meant to. Write one term "
                                   "for each value, and an exact value as field!=\"value\".")
                    .arg(term.typed)};
    if (isAbsent)
        return {.warnings = {absentFieldText(term)}};
    if (term.negated && possibleValues(term.field.toLower()).isEmpty())
        return {.warnings = {InstanceFilter::tr("%1 excludes no instance.").arg(term.typed)}};
    return {};
}

} // namespace

FilterReview InstanceFilter::review(const Rows &rows) const
{
    FilterReview all;
    for (const FilterTerm &term : m_terms) {
        bool isFound = false;
        for (const Row &row : rows) {
            const auto passes = [&](const FilterTerm &each) {
                return &each == &term || each.matches(row);
            };
            isFound = isFound || term.isFoundIn(row);
            if (term.field.isEmpty() || !std::ranges::all_of(m_terms, passes))
                continue;
            if (const QString text = ambiguousFieldText(term, row); !text.isEmpty())
                return {plainLine(text)};
        }
        const FilterReview own = isFound ? FilterReview() : reviewOfUnfound(term, rows);
        if (!own.refusal.isEmpty())
            return {plainLine(own.refusal)};
        for (const QString &warning : own.warnings)
            all.warnings += plainLine(warning);
    }
    all.warnings.removeDuplicates();
    return all;
}

QString InstanceFilter::doubt(const Rows &rows) const
{
    for (const Row &row : rows) {
        QList<FilterTerm> failed = m_terms;
        failed.removeIf([&](const FilterTerm &term) { return term.matches(row); });
        const auto isDoubtful = [&](const FilterTerm &term) {
            const auto isAlternative = [&](const FilterTerm &other) { // as in version=1 version=2
                return other.isExact() && !other.negated && other.field == term.field
                       && other.isFoundIn(row);
            };
            return !term.negated
                   && (mayMean(term, row) || std::ranges::any_of(m_terms, isAlternative));
        };
        if (!failed.isEmpty() && std::ranges::all_of(failed, isDoubtful))
            return tr("%1 does not match %2, but may be meant to. Separate terms "
                      "with spaces, and write an exact value as field:\"value\".")
                .arg(plainLine(failed.constFirst().typed), plainLine(row.instance->key()));
    }
    return {};
}

QStringList InstanceFilter::hints(const Rows &rows) const
{
    QStringList hints;
    for (const FilterTerm &term : m_terms)
        hints += plainLine(termHint(term, rows));
    hints.removeAll(QString());
    hints.removeDuplicates();
    return hints;
}

} // namespace EtcdRegistry
