// SPDX-License-Identifier: MIT
#include "gui/journal/latestevent.h"

#include "base/plaintext.h"
#include "gui/style/fonts.h"
#include "model/journal/shownsubject.h"
#include "model/rows/registrytitles.h"
#include "model/session/session.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

LatestEvent::LatestEvent(Session &session, QWidget *parent)
    : ElidedLabel(parent)
    , m_session(session)
{
    setObjectName(u"latestEvent"_s);
    setTextFormat(Qt::PlainText);
    setFont(Theme::smallFont(font()));
    setForegroundRole(QPalette::PlaceholderText);
    setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    connect(&session.journal(), &JournalModel::appended, this, &LatestEvent::add);
}

bool LatestEvent::isRepeatedChange(const JournalEntry &entry)
{
    constexpr qint64 pauseSeconds = 30;
    constexpr qsizetype maxKeys = 10'000;
    if (entry.kind != JournalEntry::Kind::Changed || entry.ownChange != OwnChange::None)
        return false;
    if (m_changes.size() >= maxKeys)
        m_changes.clear();
    const QDateTime previous = std::exchange(m_changes[entry.key], entry.time);
    return previous.isValid() && previous.secsTo(entry.time) < pauseSeconds;
}

void LatestEvent::add(const QList<JournalEntry> &entries)
{
    const JournalEntry *latest = nullptr;
    for (const JournalEntry &each : entries)
        latest = isRepeatedChange(each) ? latest : &each;
    if (!latest)
        return;
    JournalEntry entry = *latest;
    entry.error.reset(); // the banner has it
    setText(u"%1  %2: %3"_s.arg(recentTimeText(entry.time),
                                shownSubject(entry, RegistryTitles(m_session.services())),
                                plainLine(entry.text())));
}

} // namespace EtcdRegistry
