// SPDX-License-Identifier: MIT
#include "model/session/storedlanguage.h"

#include "model/session/settingsfile.h"
#include "model/session/settingsstore.h"

namespace EtcdRegistry {

using namespace Qt::StringLiterals;

QString storedLanguage()
{
    const SettingsStore store(settingsFile());
    return store.values().value(u"language"_s, u"system"_s).toString();
}

} // namespace EtcdRegistry
