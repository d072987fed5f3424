// SPDX-License-Identifier: MIT
#include "gui/window/notifier.h"

#include "base/plaintext.h"
#include "gui/browser/browser.h"
#include "gui/page/sessionpage.h"
#include "gui/window/notification.h"
#include "model/base/shortener.h"

using namespace Qt::StringLiterals;

namespace EtcdRegistry {

Notifier::Notifier(QObject *parent)
    : QObject(parent)
{
    m_delay.setSingleShot(true);
    m_gap.setSingleShot(true);
    connect(&m_delay, &QTimer::timeout, this, &Notifier::post);
    connect(&m_gap, &QTimer::timeout, this, [this] {
        m_burst.clear();
        m_notification = 0;
    });
}

void Notifier::add(SessionPage *page, const Alert &alert)
{
    const QString cluster = page->name();
    m_burst[{plainLine(cluster), alert.service}] = {alert, page};
    // An incident whose services have all recovered must not head the notification.
    for (auto each = m_burst.begin();
         alert.kind == Alert::Kind::ServiceRecovered && each != m_burst.end();) {
        QStringList &down = each->second.down;
        const bool isOver = each->first.first == plainLine(cluster) && down.removeOne(alert.service)
                            && down.isEmpty();
        each = isOver ? m_burst.erase(each) : std::next(each);
    }
    m_gap.start(burstGap);
    if (!m_delay.isActive())
        m_delay.start(delay);
}

static QStringList shortServiceNames(QStringList names)
{
    constexpr qsizetype maxLength = 60;
    const Shortener others(names);
    for (QString &name : names)
        name = others.shortened(name, [](const QString &form) { return form.size() <= maxLength; });
    return names;
}

/// One line per kind of alert and cluster, the worst first. The banner's sentences follow it.
QStringList Notifier::lines() const
{
    constexpr qsizetype maxNames = 5, maxSentences = 3;
    std::map<std::pair<Alert::Kind, QString>, QStringList> groups, sentences;
    for (const auto &[subject, alert] : m_burst) {
        groups[{alert.kind, subject.first}].append(alert.cause.isEmpty() ? plainLine(subject.second)
                                                                         : alert.cause);
        if (!alert.sentence.isEmpty())
            sentences[{alert.kind, subject.first}] += plainLine(alert.sentence);
    }
    QStringList lines;
    for (const auto &[group, services] : groups) {
        const QString &cluster = group.second;
        QString names = shortServiceNames(services.mid(0, maxNames)).join(u", ");
        if (services.size() > maxNames)
            names = tr("%1 and %Ln more", nullptr, int(services.size() - maxNames)).arg(names);
        switch (group.first) {
        case Alert::Kind::QuorumLost:
            lines.append(tr("Quorum lost on %1").arg(cluster));
            break;
        case Alert::Kind::Unreachable:
            lines.append(tr("Connection to %1 lost").arg(cluster));
            break;
        case Alert::Kind::Cause:
            lines += QStringList{tr("Incident on %1").arg(cluster)} + services.mid(0, maxNames);
            break;
        case Alert::Kind::ServiceDown:
            lines.append(tr("Down on %1: %2").arg(cluster, names));
            break;
        case Alert::Kind::RegistrationLost:
            lines.append(tr("Your registration was lost on %1: %2").arg(cluster, names));
            break;
        case Alert::Kind::ServiceRecovered:
            lines.append(tr("Recovered on %1: %2").arg(cluster, names));
            break;
        case Alert::Kind::ClusterRecovered:
            lines.append(tr("%1 is available again").arg(cluster));
            break;
        }
        lines += sentences[group].mid(0, maxSentences);
    }
    return lines;
}

void Notifier::post()
{
    const QStringList all = lines();
    const QString title = all.value(0), text = all.mid(1).join(u'\n');
    Q_EMIT posted(title, text);
    std::optional<Entry> worst;
    bool isCritical = false;
    for (const auto &[subject, entry] : m_burst) {
        isCritical |= entry.isCritical();
        if (!worst || entry.kind < worst->kind)
            worst = entry;
        else if (entry.kind == worst->kind && entry.page == worst->page)
            worst->services += entry.services;
    }
    const Notification notification{title, text, isCritical,
                                    [this, target = worst.value_or(Entry())] { open(target); }};
    showNotification(notification, m_notification, this, [this, title](std::optional<uint> id) {
        if (id) {
            m_notification = *id;
            return;
        }
        Q_EMIT failed(tr("%1. No desktop notification was shown: check that a notification service "
                         "is running.")
                          .arg(title));
    });
}

void Notifier::open(const Entry &entry)
{
    if (!entry.page || entry.page->state() != SessionPage::State::Open)
        return;
    Q_EMIT pageRequested(entry.page);
    Browser *browser = entry.page->browser();
    if (entry.services.isEmpty())
        browser->showNodes();
    else if (entry.services.size() == 1)
        browser->choose(Scope::of(entry.services.constFirst()));
    else if (entry.kind <= Alert::Kind::ServiceDown)
        browser->setPage(Browser::Page::Problems);
    else
        browser->setScope({});
    QWidget *window = entry.page->window();
    window->setWindowState(window->windowState() & ~Qt::WindowMinimized);
    window->raise();
    window->activateWindow();
}

} // namespace EtcdRegistry
