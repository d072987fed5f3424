// SPDX-License-Identifier: MIT
#include "gui/problems/problemlist.h"

#include <span>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

constexpr auto notesFold = "notes"_L1;

static QList<ColumnModel<QStringList>::ColumnSpec> findingColumns()
{
    QList<ColumnModel<QStringList>::ColumnSpec> columns;
    for (const QString &title :
         {ProblemList::tr("Affected"), ProblemList::tr("Registry"), ProblemList::tr("Problem")})
        columns.append(
            {.title = title, .text = [column = columns.size()](const QStringList &cells) {
                 return cells.at(column);
             }});
    return columns;
}

static QString kindName(Problem::Kind kind)
{
    const QStringList names{ProblemList::tr("Alarm"), ProblemList::tr("Warning"),
                            ProblemList::tr("Question"), ProblemList::tr("Not checked"),
                            ProblemList::tr("Note")};
    return names.at(int(kind));
}

static IncidentRow unlistedRow(const QString &id, qsizetype count)
{
    return {.id = id + "\nunlisted"_L1,
            .style = IncidentRow::Style::Wide,
            .title =
                ProblemList::tr("%L1 more are not listed. The exported table has all.").arg(count)};
}

ProblemList::ProblemList(QWidget *parent)
    : IncidentTable(Form::Problems, u"problems"_s, tr("Problems"), parent)
    , m_findings(findingColumns())
{
    connect(this, &IncidentTable::foldsChanged, this, &ProblemList::showRows);
}

void ProblemList::setProblems(const std::shared_ptr<const Problems> &problems)
{
    m_problems = problems;
    showRows();
}

void ProblemList::add(QList<IncidentRow> &lines, const Problem &problem, const QString &parent)
{
    QString id = parent + u'\n' + problem.id;
    while (m_ofRow.contains(id))
        id += u'+';
    m_ofRow.insert(id, {&problem});
    lines += IncidentRow{
        .id = id,
        .style = parent.isEmpty() ? IncidentRow::Style::Entry : IncidentRow::Style::Part,
        .isOpen = problem.parts.empty()
                      ? std::nullopt
                      : std::optional(isOpen(id, problem.kind != Problem::Kind::Warning)),
        .sign = problem.sign,
        .began = problem.since,
        .title = problem.title,
        .place = problem.place,
        .effect = problem.effect,
        .kind = parent.isEmpty() ? kindName(problem.kind) : QString()};
    if (lines.constLast().isOpen.value_or(false))
        addParts(lines, problem);
}

/// The first few, and a link for the others.
void ProblemList::addParts(QList<IncidentRow> &lines, const Problem &problem)
{
    constexpr qsizetype firstParts = 3;
    const QString id = lines.constLast().id;
    const QString link = id + "\nmore"_L1;
    const std::vector<Problem> &parts = problem.parts;
    const bool showsAll = std::ssize(parts) <= firstParts + 1 || isOpen(link);
    const qsizetype shown = showsAll ? std::min<qsizetype>(std::ssize(parts), maxRows) : firstParts;
    for (const Problem &part : std::span(parts).first(size_t(shown)))
        add(lines, part, id);
    const qsizetype rest = std::ssize(parts) - shown;
    if (rest == 0)
        return;
    if (showsAll) {
        lines += unlistedRow(id, rest);
        return;
    }
    const QString title = problem.services.isEmpty() ? tr("%L1 more findings")
                          : parts.at(firstParts).sign == InstanceState::Late
                              ? tr("%L1 more degraded services")
                              : tr("%L1 more services");
    lines += IncidentRow{
        .id = link, .style = IncidentRow::Style::Link, .isOpen = false, .title = title.arg(rest)};
}

void ProblemList::showRows()
{
    using Kind = Problem::Kind;
    QMap<Kind, QList<const Problem *>> sections;
    for (const Problem &each : m_problems->rows)
        sections[each.isExplained ? Kind::Warning : each.kind] += &each;
    m_ofRow.clear();
    QList<IncidentRow> lines;
    for (auto section = sections.cbegin(); section != sections.cend(); ++section) {
        const qsizetype count = section->size();
        IncidentRow heading{.id = kindName(section.key()),
                            .style = IncidentRow::Style::Heading,
                            .title = section.key() == Kind::Question ? tr("Was this intended?")
                                                                     : kindName(section.key())};
        if (section.key() == Kind::Note) {
            heading.id = notesFold;
            heading.isOpen = isOpen(notesFold);
            heading.title = count == 1 ? tr("1 note") : tr("%L1 notes").arg(count);
        }
        if (section.key() >= Kind::Question) {
            m_ofRow.insert(heading.id, *section);
            lines += heading;
        }
        if (!heading.isOpen.value_or(true))
            continue;
        for (qsizetype i = 0; i < std::min(count, maxRows); ++i)
            add(lines, *section->at(i));
        if (count > maxRows)
            lines += unlistedRow(heading.id, count - maxRows);
    }
    setRows(lines);
}

const Problem *ProblemList::problemAt(int row) const
{
    const IncidentRow line = rows().value(row);
    return line.isWide() ? nullptr : m_ofRow.value(line.id).value(0);
}

QList<const Problem *> ProblemList::selected() const
{
    QList<const Problem *> all;
    for (const int row : selectedRows())
        all += m_ofRow.value(rows().at(row).id);
    return all;
}

bool ProblemList::select(const QList<ServiceId> &services)
{
    const auto isAbout = [&services](const Problem &each) {
        return each.services.contains(services.value(0));
    };
    const auto wanted = std::ranges::find_if(m_problems->rows, isAbout);
    if (wanted == m_problems->rows.end())
        return false;
    if (wanted->kind == Problem::Kind::Note)
        setOpen(notesFold, true);
    for (int row = 0; row < rows().size(); ++row) {
        if (problemAt(row) == &*wanted)
            selectRow(row);
    }
    return true;
}

const TableModel &ProblemList::findings()
{
    const RowsUpdate &update = *m_problems->sources.rows;
    const RegistryTitles titles(update.services);
    QList<ListedFinding> all = RowFindings::ofServices(update) + m_problems->sources.findings;
    std::ranges::stable_sort(all, std::greater(),
                             [](const ListedFinding &each) { return each.finding.severity; });
    QList<QStringList> cells;
    for (const ListedFinding &each : std::as_const(all)) {
        const Finding &finding = each.finding;
        const QString registry = finding.service.isEmpty() ? QString()
                                 : finding.nameSpace.isEmpty()
                                     ? titles.registry(each.registry)
                                     : titles.location(each.registry, finding.nameSpace);
        cells.append(QStringList{each.subject(), registry, finding.what});
    }
    m_findings.setRows(cells);
    return m_findings;
}

void ProblemList::exportRows()
{
    exportTable(findings(), {0, 1, 2});
}

} // namespace EtcdRegistry
