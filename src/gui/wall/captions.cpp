// SPDX-License-Identifier: MIT
#include "gui/wall/captions.h"

#include "gui/style/measures.h"
#include "gui/wall/wallline.h"
#include "gui/wall/walltexts.h"

#include <QRegularExpression>
#include <QVBoxLayout>

#include <algorithm>

namespace EtcdRegistry {

static constexpr qint64 shownFor = 20'000;   // ms
static constexpr qint64 fadesFor = 1500;     // ms, at the end of that
static constexpr qint64 leastBetween = 1000; // ms: faster changes can't be read

/// Drops the oldest items, but changes by other programs first.
template <typename Item, typename EntryOf>
static void keepNotable(QList<Item> &items, qsizetype count, EntryOf entryOf)
{
    const auto isChange = [](const JournalEntry &entry) {
        return entry.kind == JournalEntry::Kind::Changed && entry.ownChange == OwnChange::None;
    };
    while (items.size() > count) {
        const auto change = std::ranges::find_if(std::as_const(items), isChange, entryOf);
        items.erase(change == items.cend() ? items.cbegin() : change);
    }
}

Captions::Captions(QWidget *parent)
    : QWidget(parent)
{
    auto *layout = Measures::withoutGaps(new QVBoxLayout(this));
    for (WallLine *&line : m_lines)
        layout->addWidget(line = new WallLine(this));
    m_timer.setInterval(100);
    connect(&m_timer, &QTimer::timeout, this, &Captions::show);
}

void Captions::add(const QList<JournalEntry> &entries, const RegistryTitles &titles)
{
    m_titles = titles;
    for (const JournalEntry &entry : entries) {
        if (!isHeartbeat(entry))
            m_waiting += entry;
        keepNotable(m_waiting, std::ssize(m_lines), std::identity());
    }
    show();
}

bool Captions::isHeartbeat(const JournalEntry &entry)
{
    if (entry.kind != JournalEntry::Kind::Changed || entry.ownChange != OwnChange::None) {
        if (entry.kind == JournalEntry::Kind::Left || entry.kind == JournalEntry::Kind::Expired
            || entry.kind == JournalEntry::Kind::Gone)
            m_changedFields.remove(entry.key);
        return false;
    }
    static const QRegularExpression time(
        QStringLiteral(R"re(^"?(\d{10,}(\.\d+)?|\d{4}-\d\d-\d\d[T ]\d\d:.*)"?$)re"));
    QSet<QString> &known = m_changedFields[entry.key];
    const qsizetype before = known.size();
    for (const FieldChange &field : entry.difference.fields) {
        if (!time.match(QString::fromUtf8(field.after)).hasMatch())
            known += field.name;
    }
    return known.size() == before;
}

void Captions::note(const QString &action)
{
    m_changed.start();
    m_captions.append({{}, m_changed, tr("Started: %1").arg(action)});
    show();
}

void Captions::setMasked(bool isMasked)
{
    m_isMasked = isMasked;
    show();
}

void Captions::show()
{
    if (!m_waiting.isEmpty() && (!m_changed.isValid() || m_changed.elapsed() >= leastBetween)) {
        m_changed.start();
        for (const JournalEntry &entry : std::as_const(m_waiting))
            m_captions.append({entry, m_changed});
        m_waiting.clear();
        keepNotable(m_captions, std::ssize(m_lines), &Caption::entry);
    }
    m_captions.removeIf([](const Caption &each) { return each.since.elapsed() >= shownFor; });

    qsizetype at = m_captions.size() - qsizetype(m_lines.size()); // the last line has the newest
    for (auto *line : std::as_const(m_lines)) {
        if (at++ < 0) {
            line->say({}, {});
            continue;
        }
        const Caption &caption = m_captions[at - 1];
        if (!caption.note.isEmpty())
            line->say({}, caption.note);
        else
            line->say(caption.entry.isTrouble() ? std::optional(InstanceState::Late) : std::nullopt,
                      captionText(caption.entry, m_titles, m_isMasked));
        const double left = double(shownFor - caption.since.elapsed()) / fadesFor;
        line->setOpacity(m_isMoving ? std::clamp(left, 0.0, 1.0) : 1);
    }
    if (m_captions.isEmpty())
        m_timer.stop();
    else if (!m_timer.isActive())
        m_timer.start();
}

} // namespace EtcdRegistry
