// SPDX-License-Identifier: MIT
// What the wall says: few words, which are read from afar. Whoever presents may want to mask
// addresses, documents and what else a stranger must not read. Pure functions.
#pragma once

#include "model/journal/journalentry.h"
#include "model/rows/row.h"

namespace EtcdRegistry {

class RegistryTitles;
class Session;

bool isCurrentAndComplete(const Session &session); ///< else no service counts as healthy

struct WallHeadline
{
    std::optional<InstanceState> sign;
    QString text;
    QString brief{}; ///< of an alarm: it begins with how many services are down and degraded
};

/// The banner's sentence, if there is an alarm or a question. See isCurrentAndComplete().
WallHeadline headlineText(RowsUpdate update, bool isComplete, bool isMasked);

/// The overview's status in short, such as "1 late" or "3 up, was 4", and then shorter forms.
QStringList tileTexts(const ServiceCounts &service);
QString signCountsText(const QList<InstanceState> &signs);        ///< of small tiles: "44 healthy"
QString othersText(int count, int inTrouble, InstanceState sign); ///< "and 37 more, all healthy"

/// The places of namesakes, as briefly as they differ. If masking has made some equal, with
/// numbers.
QStringList distinctPlaces(const QStringList &places);

/// An entry of the journal as a caption.
QString captionText(const JournalEntry &entry, const RegistryTitles &titles, bool isMasked);

/// The text with "•••" for each address in it: IP addresses with their ports, and URLs.
QString withoutAddresses(QString text);

} // namespace EtcdRegistry
