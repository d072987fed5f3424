// SPDX-License-Identifier: MIT
#include "gui/settings/appearance.h"

#include "gui/actions/actions.h"
#include "gui/style/measures.h"
#include "gui/style/motion.h"
#include "gui/style/theme.h"
#include "gui/style/zoom.h"
#include "model/base/timetext.h"
#include "model/session/settings.h"

#include <QAction>
#include <QActionGroup>
#include <QApplication>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

void applyAppearance(const Settings &settings)
{
    showTimesInUtc(settings.utc.value());
    Motion::setOff(!settings.motion.value());
    Measures::setCompact(settings.compact.value());
    Theme::zoom(*qApp, settings.zoom.value());
    const auto widgets = Theme::widgets();
    for (const QPointer<QWidget> &widget : widgets) {
        QEvent timesHaveChanged(QEvent::LocaleChange);
        if (widget)
            QCoreApplication::sendEvent(widget, &timesHaveChanged);
        if (widget)
            widget->update();
    }
}

void setUpSchemes(const Actions &actions, Settings &settings)
{
    auto *schemes = new QActionGroup(actions.parent());
    const QString current = settings.scheme.value();
    for (const auto &[action, name, scheme] :
         {std::tuple{actions["schemeSystem"_L1], "system"_L1, Theme::Scheme::System},
          std::tuple{actions["schemeLight"_L1], "light"_L1, Theme::Scheme::Light},
          std::tuple{actions["schemeDark"_L1], "dark"_L1, Theme::Scheme::Dark}}) {
        schemes->addAction(action);
        action->setChecked(name == current);
        QObject::connect(action, &QAction::triggered, schemes,
                         [&settings, name = name, scheme = scheme] {
                             settings.scheme.set(name);
                             Theme::apply(*qApp, scheme);
                         });
    }
}

} // namespace EtcdRegistry
