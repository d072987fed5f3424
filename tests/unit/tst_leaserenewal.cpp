// SPDX-License-Identifier: MIT
#include "etcd/leaserenewal.h"
#include "testmain.h"

#include <QTest>

using namespace EtcdRegistry;
using namespace std::chrono_literals;

namespace LeaseRenewalTests {

/// A reading in term 1 of a lease of 20 s.
static LeaseTime reading(std::chrono::milliseconds at, std::chrono::milliseconds left)
{
    return {.left = left, .granted = 20s, .term = 1, .observed = BootClock::time_point(at)};
}

class TestLeaseRenewal : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void needsALaterDeadline()
    {
        QCOMPARE(renewalBetween(reading(0s, 15s), reading(5s, 10s)), LeaseRenewal::NotSeen);
        QCOMPARE(renewalBetween(reading(0s, 15s), reading(5s, 19s)), LeaseRenewal::Seen);
    }

    void allowsForRoundingAndSlowResponses()
    {
        QCOMPARE(renewalBetween(reading(0s, 15s), reading(990ms, 15s)), LeaseRenewal::NotSeen);
        LeaseTime slow = reading(5s, 14s);
        QCOMPARE(renewalBetween(reading(0s, 15s), slow), LeaseRenewal::Seen);
        slow.roundTrip = 4s;
        QCOMPARE(renewalBetween(reading(0s, 15s), slow), LeaseRenewal::NotSeen);
    }

    void takesNoOverdueLeaseForRenewed()
    {
        QCOMPARE(renewalBetween(reading(0s, 1s), reading(9s, 0s)), LeaseRenewal::NotSeen);
    }

    void takesNoElectionForARenewal()
    {
        LeaseTime extended = reading(5s, 20s);
        extended.term = 2;
        QCOMPARE(renewalBetween(reading(0s, 15s), extended), LeaseRenewal::Incomparable);
        // A follower may still report the former term, and a lease has no deadline without a
        // leader.
        QCOMPARE(renewalBetween(reading(0s, 15s), reading(5s, 21s)), LeaseRenewal::Incomparable);
        QCOMPARE(renewalBetween(reading(0s, 999h), reading(5s, 19s)), LeaseRenewal::Incomparable);
    }
};

QTEST_APPLESS_MAIN(TestLeaseRenewal)

} // namespace LeaseRenewalTests

#include "tst_leaserenewal.moc"
