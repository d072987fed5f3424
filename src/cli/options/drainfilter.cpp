// SPDX-License-Identifier: MIT
#include "cli/options/drainfilter.h"

#include "base/plaintext.h"
#include "model/rows/rowoverlay.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace EtcdRegistry::Cli {

/// The value of a term host=H, host==H or host:"H"; empty: there is none. Such a text inside quotes
/// is no term, but otherHostsRefusal() checks each match anyway.
static QString namedHost(const QString &filter)
{
    static const QRegularExpression term(
        uR"re((?<!\S)host(?:==?|:(?="))("?)([\w.:%\[\]-]+)\1(?!\S))re"_s,
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
    return term.match(filter).captured(2);
}

QString readDrainFilter(CommandLine &line)
{
    line.readFilter();
    const QString text = line.parser.values(u"where"_s).join(u' ');
    // An unset variable leaves such a term, which matches every instance.
    static const QRegularExpression emptyTerm(uR"((?<!\S)(!|[\w.-]+(:|!=|==?))(?!\S))"_s);
    if (const QRegularExpressionMatch empty = emptyTerm.match(text); empty.hasMatch())
        line.fail(CommandLine::tr("--where has a term without a value: %1").arg(empty.captured()));
    // The filter would search for OR or -canary as text, and so select what the user did not mean.
    if (const QStringList hints = line.options.filter.hints({}); !hints.isEmpty())
        line.fail(u"--where: "_s + hints.join(u' '));
    if (!line.options.name().isEmpty())
        return {};
    QString host = namedHost(text);
    if (host.isEmpty())
        line.fail(CommandLine::tr("%1 needs NAME, or an exact host in --where, such as "
                                  "host=10.0.0.1. Other filters can match too much.")
                      .arg(line.command));
    return host;
}

FilterReview reviewBeforeWrite(const InstanceFilter &filter, const Rows &rows)
{
    FilterReview review = filter.review(rows);
    if (const QString fault = filter.fault(); !fault.isEmpty())
        return {fault};
    if (!review.refusal.isEmpty())
        review.refusal = CommandLine::tr("Nothing was changed. %1").arg(review.refusal);
    for (QString &warning : review.warnings)
        warning.prepend("--where: "_L1);
    return review;
}

QString otherHostsRefusal(const QString &host, const QList<Instance> &matches)
{
    if (host.isEmpty())
        return {};
    const InstanceFilter exact = InstanceFilter::parse(u"host:\"%1\""_s.arg(host)).value();
    const auto other = std::ranges::find_if_not(matches, [&exact](const Instance &each) {
        return exact.matches({LiveInstance{std::make_shared<const Instance>(each)}});
    });
    if (other == matches.end())
        return {};
    return CommandLine::tr("Nothing was changed, because --where also matches %1, which is not on "
                           "the host %2. Give the whole name or address, in quotes: --where "
                           "'host=\"HOST\"'.")
        .arg(addressText(*other), plainLine(host));
}

} // namespace EtcdRegistry::Cli
