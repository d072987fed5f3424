// SPDX-License-Identifier: MIT
#include "base/duration.h"

#include "base/typedtext.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <cmath>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using std::chrono::milliseconds;

namespace EtcdRegistry {
namespace {

class DurationParser
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::Duration)
public:
    explicit DurationParser(const DurationRules &rules)
        : m_rules(rules)
    {}

    Result<milliseconds> parse(QString text) const
    {
        text = text.simplified();
        constexpr qsizetype maxLength = 100;
        if (text.size() > maxLength)
            return invalid();
        text = withAsciiDigits(text);
        const bool isNegative = text.startsWith(u'-');
        if (isNegative || text.startsWith(u'+'))
            text.remove(0, 1);
        static const QRegularExpression thousands(uR"([1-9]\d*,\d{3}(?!\d))"_s);
        static const QRegularExpression shortClock(uR"(^\d+:\d\d$)"_s);

        if (text.contains(thousands))
            return refusal(tr("%1 is ambiguous: use no thousands separator, and a point for "
                              "decimals."));
        if (text.contains(shortClock))
            return refusal(tr("%1 is ambiguous: write units, such as 1h30m or 1m30s."));
        const Result<double> sum = sumOf(withUnits(text.replace(u',', u'.')));
        if (!sum)
            return sum.error();
        const double value = std::round(isNegative ? -*sum : *sum);
        if (value < double(m_rules.min.count()))
            return outOfRange(tr("%1 must be at least %2."), m_rules.min);
        if (value > double(m_rules.max.count()))
            return outOfRange(tr("%1 must be at most %2."), m_rules.max);
        return milliseconds(qint64(value));
    }

private:
    /// Rewrites hh:mm:ss, ISO 8601 and Chinese halves as numbers with units.
    static QString withUnits(QString text)
    {
        static const QRegularExpression clock(uR"(^(\d+):([0-5]\d):([0-5]\d(?:\.\d+)?)$)"_s);
        static const QRegularExpression iso(uR"(^P((?:[\d.]+[WD])*)(?:T((?:[\d.]+[HMS])+))?$)"_s,
                                            QRegularExpression::CaseInsensitiveOption);
        if (const auto match = iso.match(text); match.hasMatch())
            return (match.captured(1) + match.captured(2)).toLower();
        static const QRegularExpression half(uR"(^(\d*)个?半)"_s);
        return text.replace(half, uR"(\1.5)"_s).replace(clock, uR"(\1h\2m\3s)"_s);
    }

    /// In milliseconds; 0: no such unit.
    static double lengthOf(const QString &unit)
    {
        static const std::pair<QString, double> units[]{
            {u" ns "_s, 1e-6},
            {u" us µs μs "_s, 1e-3},
            {u" ms msec msecs millis millisecond milliseconds 毫秒 "_s, 1},
            {u" s sec secs second seconds 秒 秒钟 "_s, 1e3},
            {u" m min mins minute minutes 分 分钟 "_s, 60e3},
            {u" h hr hrs hour hours 小时 个小时 "_s, 3600e3},
            {u" d day days 天 "_s, 86400e3},
            {u" w week weeks 周 星期 个星期 "_s, 604800e3}};
        const QString word = u' ' + unit.toLower() + u' ';
        for (const auto &[names, length] : units) {
            if (names.contains(word))
                return length;
        }
        return 0;
    }

    Result<double> sumOf(const QString &text) const
    {
        static const QRegularExpression term(
            uR"(\G((?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?) ?(\p{L}*) ?)"_s);
        double sum = 0;
        qsizetype at = 0;
        do {
            const QRegularExpressionMatch match = term.match(text, at);
            if (!match.hasMatch())
                return invalid();
            const QString unit = match.captured(2);
            const bool isWholeText = match.capturedLength() == text.size();
            if (unit.isEmpty() && at > 0)
                return refusal(tr("%1 is ambiguous: write a unit after each number."));
            if (unit == "M"_L1 && at == 0 && !text.endsWith(u'S', Qt::CaseInsensitive))
                return refusal(tr("%1 is ambiguous: write m for minutes, or d for days."));
            const double length =
                unit.isEmpty() && isWholeText ? double(m_rules.unit.count()) : lengthOf(unit);
            if (length == 0)
                return invalid();
            sum += match.captured(1).toDouble() * length; // infinite if it overflows
            at = match.capturedEnd();
        } while (at < text.size());
        return sum;
    }

    Error refusal(const QString &sentence) const
    {
        return {.code = Error::Code::InvalidArgument, .detail = sentence.arg(m_rules.name)};
    }

    Error invalid() const
    {
        return refusal(
            m_rules.unit == 1ms
                ? tr("%1 must be a number of milliseconds, or a duration such as 500ms or 2s.")
                : tr("%1 must be a number of seconds, or a duration such as 30s, 5m or 1h30m."));
    }

    Error outOfRange(const QString &sentence, milliseconds limit) const
    {
        const QString text = limit == 1s         ? tr("1 second")
                             : limit % 1s == 0ms ? tr("%1 seconds").arg(limit / 1s)
                                                 : tr("%1 ms").arg(limit.count());
        return {.code = Error::Code::InvalidArgument, .detail = sentence.arg(m_rules.name, text)};
    }

    const DurationRules &m_rules;
};

} // namespace

Result<milliseconds> parseDuration(const QString &text, const DurationRules &rules)
{
    return DurationParser(rules).parse(text);
}

} // namespace EtcdRegistry
