// SPDX-License-Identifier: MIT
#include "gui/history/periodpicker.h"

#include "gui/style/measures.h"
#include "model/base/timetext.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QDateTimeEdit>
#include <QLabel>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

constexpr int defaultPeriod = 2;

PeriodPicker::PeriodPicker(QWidget *parent)
    : QWidget(parent)
    , m_choice(new QComboBox)
    , m_times(new QWidget)
    , m_from(new QDateTimeEdit)
    , m_to(new QDateTimeEdit)
{
    m_choice->setObjectName(u"historyPeriod"_s);
    m_choice->setAccessibleName(tr("Period"));
    const auto add = [this](const QString &text, std::chrono::seconds length) {
        m_choice->addItem(text, qint64(length.count()));
    };
    add(tr("Last 15 minutes"), 15min);
    add(tr("Last hour"), 1h);
    add(tr("Last 24 hours"), 24h);
    add(tr("Last 7 days"), std::chrono::days(7));
    add(tr("Everything"), 0s);
    m_choice->addItem(tr("Between two times"));
    m_choice->setCurrentIndex(defaultPeriod);
    connect(m_choice, &QComboBox::currentIndexChanged, this, &PeriodPicker::showChoice);

    m_from->setObjectName(u"historyFrom"_s);
    m_from->setAccessibleName(tr("Start of the period"));
    m_to->setObjectName(u"historyTo"_s);
    m_to->setAccessibleName(tr("End of the period"));
    for (QDateTimeEdit *edit : {m_from, m_to}) {
        edit->setDisplayFormat(u"yyyy-MM-dd HH:mm"_s);
        edit->setCalendarPopup(true);
        edit->setKeyboardTracking(false);
        connect(edit, &QDateTimeEdit::dateTimeChanged, this, [this, edit] {
            // The other time gives way, so that the period is never empty.
            if (m_from->dateTime() < m_to->dateTime())
                Q_EMIT changed();
            else if (edit == m_from)
                m_to->setDateTime(m_from->dateTime().addDuration(1h));
            else
                m_from->setDateTime(m_to->dateTime().addDuration(-1h));
        });
    }
    auto *times = new QHBoxLayout(m_times);
    times->addWidget(m_from);
    times->addWidget(new QLabel(tr("to", "between two times")));
    times->addWidget(m_to);
    auto *layout = new QHBoxLayout(this);
    layout->addWidget(m_choice);
    layout->addWidget(m_times);
    for (QBoxLayout *each : {times, layout})
        Measures::withoutGaps(each)->setSpacing(Measures::gap());
    m_times->hide();
    setFocusProxy(m_choice);
}

bool PeriodPicker::isTyped() const
{
    return !m_choice->currentData().isValid();
}

void PeriodPicker::showChoice()
{
    m_times->setVisible(isTyped());
    if (isTyped()) {
        QDateTime end = shownTime(QDateTime::currentDateTime().addDuration(1h));
        end.setTime({end.time().hour(), 0});
        for (QDateTimeEdit *edit : {m_from, m_to}) {
            const QSignalBlocker blocker(edit);
            edit->setTimeSpec(end.timeSpec());
            edit->setDateTime(edit == m_to ? end : end.addDays(-1));
        }
    }
    Q_EMIT changed();
}

QDateTime PeriodPicker::from() const
{
    if (isTyped())
        return m_from->dateTime();
    const qint64 seconds = m_choice->currentData().toLongLong();
    return seconds > 0 ? QDateTime::currentDateTime().addSecs(-seconds) : QDateTime();
}

QDateTime PeriodPicker::to() const
{
    return isTyped() && m_to->dateTime() < QDateTime::currentDateTime() ? m_to->dateTime()
                                                                        : QDateTime();
}

QString PeriodPicker::text() const
{
    return isTyped() ? tr("%1 to %2").arg(dateTimeText(from()), dateTimeText(m_to->dateTime()))
                     : m_choice->currentText();
}

void PeriodPicker::include(const QDateTime &time)
{
    const qint64 age = time.secsTo(QDateTime::currentDateTime());
    int index = isTyped() ? defaultPeriod : m_choice->currentIndex();
    const auto isTooShort = [&] {
        const qint64 seconds = m_choice->itemData(index).toLongLong();
        return seconds > 0 && seconds <= age;
    };
    while (isTooShort())
        ++index;
    m_choice->setCurrentIndex(index);
}

} // namespace EtcdRegistry
