// SPDX-License-Identifier: MIT
#pragma once

#include "base/bootclock.h"

#include <deque>

namespace EtcdRegistry {

/// Allows at most limit() queries in any second. Ordinary queries are spread out and leave a tenth
/// unused, so that urgent ones rarely wait. Pure logic without a clock.
class QueryBudget
{
public:
    enum class Urgency { Ordinary, Urgent };

    int limit() const { return m_limit; }
    void setLimit(int perSecond) { m_limit = perSecond; } ///< at least 1
    /// Whether a query may be sent now; if so, it is counted.
    bool take(BootClock::time_point now, Urgency urgency);

private:
    int m_limit = 1;
    std::deque<BootClock::time_point> m_sent; ///< within the last second
    BootClock::time_point m_paidUntil;
};

} // namespace EtcdRegistry
