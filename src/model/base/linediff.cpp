// SPDX-License-Identifier: MIT
#include "model/base/linediff.h"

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

/// By the longest common subsequence; if that would take too long, all lines count as changed.
void appendChanges(QList<DiffLine> &lines, const QStringList &before, const QStringList &after)
{
    constexpr qsizetype maxCells = 1'000'000;
    const qsizetype width = after.size() + 1;
    const bool isSmall = (before.size() + 1) * width <= maxCells;
    std::vector<int> common(isSmall ? (before.size() + 1) * width : 0);
    for (qsizetype i = before.size() - 1; isSmall && i >= 0; --i) {
        for (qsizetype j = after.size() - 1; j >= 0; --j) {
            const qsizetype at = i * width + j;
            common[at] = before[i] == after[j] ? common[at + width + 1] + 1
                                               : std::max(common[at + width], common[at + 1]);
        }
    }
    for (qsizetype i = 0, j = 0; i < before.size() || j < after.size();) {
        const bool hasBoth = i < before.size() && j < after.size();
        const qsizetype at = i * width + j;
        if (hasBoth && isSmall && before[i] == after[j]) {
            lines.append({DiffLine::Kind::Same, before[i++]});
            ++j;
        } else if (hasBoth ? !isSmall || common[at + width] >= common[at + 1] : i < before.size()) {
            lines.append({DiffLine::Kind::Removed, before[i++]});
        } else {
            lines.append({DiffLine::Kind::Added, after[j++]});
        }
    }
}

QList<DiffLine> shortened(const QList<DiffLine> &all)
{
    constexpr qsizetype context = 6, maxLines = 4000;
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

QList<DiffLine> lineDiff(const QByteArray &before, const QByteArray &after, Secrets secrets)
{
    using Format = ValueText::Format;
    const Format first = ValueText::formatOf(before), second = ValueText::formatOf(after);
    const bool isHex = first == Format::Hex || second == Format::Hex;
    if (isHex && secrets == Secrets::Masked)
        return lineDiff(maskValue(before), maskValue(after), Secrets::Shown);
    const auto linesOf = [isHex](const QByteArray &value, Format format) {
        return value.isEmpty()
                   ? QStringList()
                   : ValueText::textOf(value, isHex ? Format::Hex : format).split(u'\n');
    };
    const QStringList old = linesOf(before, first), current = linesOf(after, second);
    const qsizetype head = std::ranges::mismatch(old, current).in1 - old.begin();
    const qsizetype tail =
        std::mismatch(old.rbegin(), old.rend() - head, current.rbegin(), current.rend() - head)
            .first
        - old.rbegin();
    QList<DiffLine> lines;
    for (qsizetype i = 0; i < head; ++i)
        lines.append({DiffLine::Kind::Same, old[i]});
    appendChanges(lines, old.sliced(head, old.size() - head - tail),
                  current.sliced(head, current.size() - head - tail));
    for (qsizetype i = old.size() - tail; i < old.size(); ++i)
        lines.append({DiffLine::Kind::Same, old[i]});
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
    return shortened(lines);
}

} // namespace EtcdRegistry
