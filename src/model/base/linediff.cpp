// SPDX-License-Identifier: MIT
#include "model/base/linediff.h"

#include "model/base/linematch.h"
#include "model/base/valuetext.h"

#include <QCoreApplication>

#include <algorithm>
#include <vector>

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

namespace {

struct LineDiffText
{
    Q_DECLARE_TR_FUNCTIONS(EtcdRegistry::LineDiff)
};

QList<DiffLine> allLines(const QStringList &before, const QStringList &after)
{
    const std::vector<int> matches =
        matchLines({before.begin(), before.end()}, {after.begin(), after.end()});
    QList<DiffLine> lines;
    qsizetype next = 0;
    const auto addUpTo = [&](qsizetype end) {
        for (; next < end; ++next)
            lines.append({DiffLine::Kind::Added, after[next]});
    };
    for (qsizetype i = 0; i < before.size(); ++i) {
        const int match = matches[size_t(i)];
        addUpTo(match);
        next += match >= 0;
        lines.append(
            {match < 0 ? DiffLine::Kind::Removed : DiffLine::Kind::Same, before[i], match + 1});
    }
    addUpTo(after.size());
    return lines;
}

/// The differences that the lines of a ValueText do not show.
QList<DiffLine> hiddenChanges(const QByteArray &before, const QByteArray &after)
{
    QList<DiffLine> notes;
    const auto compare = [&](bool (*has)(const QByteArray &), const QString &gained,
                             const QString &lost) {
        if (has(before) != has(after))
            notes.append({DiffLine::Kind::Skipped, has(after) ? gained : lost});
    };
    compare(ValueText::hasByteOrderMark, LineDiffText::tr("(a byte order mark is added)"),
            LineDiffText::tr("(the byte order mark is removed)"));
    compare(ValueText::hasWindowsLineEnds, LineDiffText::tr("(Windows line ends are added)"),
            LineDiffText::tr("(the Windows line ends are removed)"));
    return notes;
}

QList<DiffLine> shortened(const QList<DiffLine> &all, qsizetype context)
{
    constexpr qsizetype maxLines = 4000;
    const auto isChange = [](const DiffLine &line) { return line.kind != DiffLine::Kind::Same; };
    QList<DiffLine> lines;
    int skipped = 0;
    const auto endSkipping = [&] {
        if (const int count = std::exchange(skipped, 0); count > 0) {
            lines.append({DiffLine::Kind::Skipped,
                          count == 1 ? LineDiffText::tr("(1 line not shown)")
                                     : LineDiffText::tr("(%Ln lines not shown)", nullptr, count)});
        }
    };
    for (qsizetype i = 0; i < all.size(); ++i) {
        if (lines.size() < maxLines
            && std::any_of(all.begin() + std::max<qsizetype>(i - context, 0),
                           all.begin() + std::min(i + context + 1, all.size()), isChange)) {
            endSkipping();
            lines.append(all[i]);
        } else {
            ++skipped;
        }
    }
    endSkipping();
    return lines;
}

} // namespace

QString DiffLine::marked() const
{
    return (kind == Kind::Removed ? "- "_L1 : kind == Kind::Added ? "+ "_L1 : "  "_L1) + text;
}

QList<DiffLine> lineDiff(const QByteArray &before, const QByteArray &after, Secrets secrets,
                         int context)
{
    using Format = ValueText::Format;
    const Format first = ValueText::formatOf(before), second = ValueText::formatOf(after);
    const bool isHex = first == Format::Hex || second == Format::Hex;
    if (isHex && secrets == Secrets::Masked)
        return lineDiff(maskValue(before), maskValue(after), Secrets::Shown, context);
    const auto linesOf = [isHex](const QByteArray &value, Format format) {
        return value.isEmpty()
                   ? QStringList()
                   : ValueText::textOf(value, isHex ? Format::Hex : format).split(u'\n');
    };
    const QStringList old = linesOf(before, first), current = linesOf(after, second);
    QList<DiffLine> lines = allLines(old, current);
    if (secrets == Secrets::Masked) { // only now, so that a changed secret shows as changed
        const auto masked = [](const QStringList &exact) {
            return QString::fromUtf8(maskValue(exact.join(u'\n').toUtf8())).split(u'\n');
        };
        const QStringList maskedOld = masked(old), maskedCurrent = masked(current);
        qsizetype i = 0, j = 0;
        for (DiffLine &line : lines) {
            if (line.kind != DiffLine::Kind::Added)
                line.text = maskedOld.value(i++);
            if (line.kind != DiffLine::Kind::Removed)
                line.text = maskedCurrent.value(j++);
        }
    }
    return (isHex ? QList<DiffLine>() : hiddenChanges(before, after)) + shortened(lines, context);
}

} // namespace EtcdRegistry
