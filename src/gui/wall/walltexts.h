// SPDX-License-Identifier: MIT
// What the wall says: few words, which are read from afar. Whoever presents may want to mask
// addresses, documents and what else a stranger must not read. Pure functions.
#pragma once

#include "model/journal/journalentry.h"
#include "model/rows/row.h"

namespace EtcdRegistry {

/// "4 instances" or, if one is in trouble, "1 of 4 late"; or its shortageText().
QString tileText(const ServiceCounts &service);
/// What changed last, and when in the steps that people count in: "last: joined 3 min ago".
QString newsText(const JournalEntry &entry, const QDateTime &now);
QString othersText(int count, int inTrouble); ///< "and 37 more, all well"

/// An entry of the journal as a caption.
QString captionText(const JournalEntry &entry, bool isMasked);

/// The text with "•••" for each address in it: IP addresses with their ports, and URLs.
QString withoutAddresses(QString text);

} // namespace EtcdRegistry
