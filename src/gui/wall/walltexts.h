// SPDX-License-Identifier: MIT
// What the wall says: few words, which are read from afar. Whoever presents may want to mask
// addresses, documents and what else a stranger must not read. Pure functions.
#pragma once

#include "model/facts/statustext.h"
#include "model/journal/journalentry.h"
#include "model/rows/row.h"

namespace EtcdRegistry {

class RegistryTitles;

/// The confirmed causes or, without one, how many services are in which state. `isComplete`: all
/// registries and their past are known.
StatusText headlineText(const RowsUpdate &update, bool isComplete, bool isMasked);

/// The overview's status in short: "4 instances", "1 late" or "3 up, was 4".
QString tileText(const ServiceCounts &service);
/// What changed last, and when in the steps that people count in: "last: joined 3 min ago".
QString newsText(const JournalEntry &entry, const QDateTime &now);
QString othersText(int count, int inTrouble, InstanceState sign); ///< "and 37 more, all healthy"

/// An entry of the journal as a caption.
QString captionText(const JournalEntry &entry, const RegistryTitles &titles, bool isMasked);

/// The text with "•••" for each address in it: IP addresses with their ports, and URLs.
QString withoutAddresses(QString text);

} // namespace EtcdRegistry
