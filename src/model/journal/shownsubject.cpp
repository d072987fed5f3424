// SPDX-License-Identifier: MIT
#include "model/journal/shownsubject.h"

#include "model/journal/journalentry.h"
#include "model/rows/registrytitles.h"

namespace EtcdRegistry {

QString shownSubject(const JournalEntry &entry, const RegistryTitles &titles)
{
    if (const std::optional<ServiceId> service = entry.serviceId())
        return titles.placeAndName(*service);
    return entry.registry.isNull() ? subjectText(entry) : titles.label(entry.registry);
}

} // namespace EtcdRegistry
