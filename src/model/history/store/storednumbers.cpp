// SPDX-License-Identifier: MIT
#include "model/history/store/storednumbers.h"

#include <array>

namespace EtcdRegistry {

QString withStoredNumbers(QString sql)
{
#define NAMED(value) std::pair(QLatin1StringView(#value), int(value))
    // A name comes before those with which it begins.
    static constexpr std::array numbers{NAMED(GapReason::Unreadable),
                                        NAMED(GapReason::TooOld),
                                        NAMED(GapReason::Pending),
                                        NAMED(Ending::Vanished),
                                        NAMED(Ending::Unknown),
                                        NAMED(Ending::Replaced),
                                        NAMED(Ending::Open),
                                        NAMED(Ending::Left),
                                        NAMED(Beginning::Renewed),
                                        NAMED(Beginning::Listed),
                                        NAMED(Beginning::JoinedUnseen),
                                        NAMED(Beginning::Joined),
                                        NAMED(Beginning::ChangedUnseen),
                                        NAMED(Beginning::Changed)};
#undef NAMED
    if (sql.contains(u"::")) {
        for (const auto &[name, number] : numbers)
            sql.replace(name, QString::number(number));
    }
    return sql;
}

} // namespace EtcdRegistry
