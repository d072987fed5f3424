// SPDX-License-Identifier: MIT
#include "model/session/storedlanguage.h"

#include "model/session/settingsstore.h"

#include <QSettings>

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QString storedLanguage()
{
    const QString program = u"etcd-registry-browser"_s;
    const SettingsStore store(QSettings(program, program).fileName());
    return store.values().value(u"language"_s, u"system"_s).toString();
}

} // namespace EtcdRegistry
