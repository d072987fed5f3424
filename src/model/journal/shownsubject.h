// SPDX-License-Identifier: MIT
#pragma once

#include <QString>

namespace EtcdRegistry {

class RegistryTitles;
struct JournalEntry;

/// subjectText() as the window spells places: "shop / orders". A plain line; any thread.
QString shownSubject(const JournalEntry &entry, const RegistryTitles &titles);

} // namespace EtcdRegistry
