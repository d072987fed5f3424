// SPDX-License-Identifier: MIT
#include "model/rows/instancefilter.h"

#include "layout/layouts.h"

#include <algorithm>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

Result<InstanceFilter> InstanceFilter::parse(const QString &text)
{
    InstanceFilter filter;
    for (QStringView rest = QStringView(text).trimmed(); !rest.isEmpty();) {
        const std::optional<FilterTerm> term = FilterTerm::take(rest);
        if (!term)
            continue;
        if (const QRegularExpression &regex = term->pattern.regex();
            !term->isLiteral() && !regex.isValid()) {
            return Error{
                .code = Error::Code::InvalidArgument,
                .detail = tr("Invalid regular expression %1: %2.")
                              .arg(term->spellings.constFirst().value.text(), regex.errorString())};
        }
        filter.m_terms.append(*term);
    }
    return filter;
}

bool InstanceFilter::matches(const Row &row) const
{
    return std::all_of(m_terms.begin(), m_terms.end(), [&](const FilterTerm &term) {
        return term.matches(row) && !term.pattern.hasGivenUp();
    });
}

bool InstanceFilter::dependsOnAddress(const Row &row) const
{
    const LayoutDescription *about = descriptionOf(row.instance->registry);
    const QString drained = u'.' + (about ? about->drain.path : QString()) + u'.';
    bool isOpen = false;
    for (const FilterTerm &term : m_terms) {
        const QString field = u'.' + term.field + u'.';
        const bool readsAddress = term.addressPart || drained.contains(field, Qt::CaseInsensitive)
                                  || field.startsWith(drained, Qt::CaseInsensitive);
        const bool isFound = term.isFoundIn(row);
        // A term whose field is absent is searched as text, as is 10.0.0.1:80.
        if (readsAddress || (!isFound && (term.field.isEmpty() || !term.valuesOf(row))))
            isOpen = true;
        else if (isFound == term.negated)
            return false;
    }
    return isOpen;
}

InstanceFilter InstanceFilter::unshared() const
{
    InstanceFilter copy = *this;
    for (FilterTerm &term : copy.m_terms)
        term.pattern.unshare();
    return copy;
}

QString InstanceFilter::fault() const
{
    for (const FilterTerm &term : m_terms) {
        if (term.pattern.hasGivenUp()) {
            return tr("The regular expression /%1/ takes too long. Avoid "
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

QList<std::pair<qsizetype, qsizetype>> InstanceFilter::matchesIn(const QString &text) const
{
    static const QStringList shownFields{QString(), u"service"_s, u"namespace"_s, u"host"_s,
                                         u"url"_s};
    QList<std::pair<qsizetype, qsizetype>> parts;
    for (const FilterTerm &term : m_terms) {
        if (term.negated || !shownFields.contains(term.field, Qt::CaseInsensitive))
            continue;
        if (!term.isLiteral()) {
            if (const auto part = term.pattern.findIn(text); part && part->second > 0)
                parts += *part;
            continue;
        }
        for (const FilterTerm::Spelling &spelling : term.spellings) {
            const QString &wanted = spelling.value.text();
            if (const qsizetype start = text.indexOf(wanted, 0, Qt::CaseInsensitive); start >= 0)
                parts.emplaceBack(start, wanted.size());
        }
    }
    return parts;
}

bool InstanceFilter::dependsOnState() const
{
    return std::ranges::any_of(m_terms,
                               [](const FilterTerm &term) { return term.isAbout(u"state"); });
}

bool InstanceFilter::asksFor(InstanceState state) const
{
    return std::ranges::any_of(m_terms, [state](const FilterTerm &term) {
        return !term.negated && term.isAbout(u"state") && term.isIn(stateWord(state));
    });
}

} // namespace EtcdRegistry
