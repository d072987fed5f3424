// SPDX-License-Identifier: MIT
#include "gui/wall/captions.h"

#include "base/json.h"
#include "gui/style/measures.h"
#include "gui/wall/wallline.h"
#include "gui/wall/walltexts.h"
#include "model/base/changednumbers.h"
#include "model/history/store/changerater.h"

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

/// The changed fields as a document, which is all that the journal keeps of one.
static QByteArray changedPart(const QList<FieldChange> &changes, QByteArray FieldChange::*side)
{
    Json::Fields fields;
    for (const FieldChange &change : changes) {
        if (change.name.isNull())
            return change.*side;
        if (!(change.*side).isNull())
            fields.append({change.name, change.*side});
    }
    return Json::object(fields);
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
    if (entry.kind != JournalEntry::Kind::Changed || entry.ownChange != OwnChange::None
        || entry.isAboutSiblings()) {
        if (entry.kind == JournalEntry::Kind::Left || entry.kind == JournalEntry::Kind::Expired
            || entry.kind == JournalEntry::Kind::Gone)
            m_changedFields.remove(entry.key);
        return false;
    }
    const Difference &difference = entry.difference;
    const QList<FieldChange> &fields =
        difference.exact.isEmpty() ? difference.fields : difference.exact;
    QSet<QString> &known = m_changedFields[entry.key];
    const auto isKnown = [&known](const FieldChange &field) { return known.contains(field.name); };
    if (std::ranges::all_of(fields, isKnown))
        return true;
    const QByteArray before = changedPart(fields, &FieldChange::before);
    const QByteArray after = changedPart(fields, &FieldChange::after);
    // A new rater, because its cache is valid only for whole documents.
    if (ChangeRater().rate(entry.registry, entry.key.toUtf8(), before, after).weight
        == ChangeWeight::Major)
        return false;
    for (const FieldChange &field : fields)
        known += field.name;
    return changedNumbers(before, after).has_value();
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
