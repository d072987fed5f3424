// SPDX-License-Identifier: MIT
#include "gui/style/restyle.h"

#include <QApplication>
#include <QPointer>
#include <QWidget>

#include <set>
#include <vector>

namespace EtcdRegistry::Theme {

namespace {

class ChangeEventQueue : public QObject
{
public:
    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const QEvent::Type type = event->type();
        const bool isChange = type == QEvent::FontChange || type == QEvent::PaletteChange
                              || type == QEvent::StyleChange;
        if (!isChange || !watched->isWidgetType())
            return false;
        if (m_seen.emplace(watched, type).second)
            m_events.emplace_back(watched, type);
        return true;
    }

    void deliver() const
    {
        for (const auto &[widget, type] : m_events) {
            QEvent event(type);
            if (widget)
                QCoreApplication::sendEvent(widget, &event);
        }
    }

private:
    std::set<std::pair<const QObject *, QEvent::Type>> m_seen;
    std::vector<std::pair<QPointer<QObject>, QEvent::Type>> m_events;
};

} // namespace

void restyle(const std::function<void()> &change)
{
    ChangeEventQueue queue;
    qApp->installEventFilter(&queue);
    change();
    qApp->removeEventFilter(&queue);
    queue.deliver();
}

} // namespace EtcdRegistry::Theme
