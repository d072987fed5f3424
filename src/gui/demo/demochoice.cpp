// SPDX-License-Identifier: MIT
#include "gui/demo/demochoice.h"

#include <QActionGroup>
#include <QMenu>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

DemoOptions demoOptions(const Settings &settings, int nodes, const QString &api)
{
    DemoOptions options{.etcd = settings.demoEtcd.value()};
    const int size = nodes ? nodes : settings.demoNodes.value();
    if (size == 1 || size == 3) // else as many as there is memory for
        options.nodes = size;
    const QString store = api.isEmpty() ? settings.demoApi.value() : api;
    if (store == "v2"_L1 || store == "v3"_L1)
        options.api = store == "v2"_L1 ? Api::V2 : Api::V3;
    else if (store == "auto"_L1)
        options.api.reset();
    return options;
}

DemoChoice::DemoChoice(QWidget *parent)
    : QPushButton(parent)
{
    setProperty("flat", true);
    setAccessibleName(tr("Node count and API of the demo session"));
    setMenu(new QMenu(this));
}

void DemoChoice::setSettings(Settings &settings)
{
    offer<int>({{3, tr("&Three nodes")}, {1, tr("&One node")}}, settings.demoNodes,
               demoOptions(settings).nodes);
    offer<QString>({{u"auto"_s, tr("v2 API if &supported, otherwise v3")},
                    {u"v2"_s, tr("v&2 API")},
                    {u"v3"_s, tr("v&3 API")}},
                   settings.demoApi, settings.demoApi.value());
    connect(menu()->addAction(tr("&Another etcd...")), &QAction::triggered, this,
            &DemoChoice::programRequested);
    connect(menu(), &QMenu::triggered, this, [this, &settings] { showChoice(settings); });
    showChoice(settings);
}

template <typename T>
void DemoChoice::offer(const QList<std::pair<T, QString>> &choices, Setting<T> &setting,
                       const T &chosen)
{
    auto *group = new QActionGroup(this);
    for (const auto &[value, text] : choices) {
        QAction *action = menu()->addAction(text);
        action->setCheckable(true);
        action->setChecked(value == chosen);
        group->addAction(action);
        connect(action, &QAction::triggered, this,
                [&setting, value = value] { setting.set(value); });
    }
    menu()->addSeparator();
}

void DemoChoice::showChoice(const Settings &settings)
{
    const DemoOptions options = demoOptions(settings);
    const QString nodes = options.nodes == 1 ? tr("&1 node") : tr("&3 nodes");
    setText(!options.api             ? nodes
            : options.api == Api::V2 ? tr("%1, v2 API").arg(nodes)
                                     : tr("%1, v3 API").arg(nodes));
}

} // namespace EtcdRegistry
