// SPDX-License-Identifier: MIT
#pragma once

#include "demo/democluster.h"
#include "model/session/settings.h"

#include <QPushButton>

namespace EtcdRegistry {

/// What the user has chosen for demo sessions. `nodes` and `api` ("auto", "v2" or "v3") take the
/// place of it, unless they are 0 and empty.
DemoOptions demoOptions(const Settings &settings, int nodes = 0, const QString &api = {});

/// The choice of nodes and store for the next demo session, in a menu. It is remembered.
class DemoChoice : public QPushButton
{
    Q_OBJECT
public:
    explicit DemoChoice(QWidget *parent = nullptr);

    void setSettings(Settings &settings); ///< call it once; they must outlive this object

Q_SIGNALS:
    void programRequested(); ///< the user wants to name the etcd that is started

private:
    template <typename T>
    void offer(const QList<std::pair<T, QString>> &choices, Setting<T> &setting, const T &chosen);
    void showChoice(const Settings &settings);
};

} // namespace EtcdRegistry
