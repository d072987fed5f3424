// SPDX-License-Identifier: MIT
#include "etcd/leaseid.h"

#include <QRandomGenerator>

#include <atomic>

namespace EtcdRegistry {

// Other releases read this format: a signature (20 bits), the WriteMode (2), the interval (5) and a
// serial number (37). In the IDs that etcd generates, the signature's last four bits begin a
// timestamp, and are not zero before 2039. The mode Join means a hand-over to v2, or a failure if
// a FailureReason stands in place of the interval, or a test if `testInterval` does (format 3).
constexpr qint64 leaseSignature = 0x65720;
constexpr int signatureShift = 44, modeShift = 42, intervalShift = 37;
constexpr qint64 modeMask = 3, intervalMask = 31, serialMask = (1LL << intervalShift) - 1;
constexpr qint64 testInterval = intervalMask;
// The serial numbers of scenarios, and of tests in the other modes, begin with these eight bits.
// Those of other leases begin with a zero.
constexpr qint64 simulationTag = 0xb5, testTag = 0xb6;
constexpr int tagShift = intervalShift - 8;
// A join's lease, and that of a failure or a test, inherit these bits from their predecessor.
// etcd's own IDs count in them.
constexpr qint64 lineageMask = (1LL << 28) - 1;
// In a join's lease, the 16 bits above those are a checksum of the others (format 3).
constexpr int checksumShift = 28;
constexpr qint64 checksumMask = 0xffffLL << checksumShift;

static qint64 withChecksum(qint64 lease)
{
    const qint64 rest = lease & ~checksumMask;
    const quint64 fibonacciHash = (quint64(rest) * 0x9e3779b97f4a7c15U) >> 48;
    return rest | qint64(fibonacciHash << checksumShift);
}

qint64 newLeaseId(const LeaseMark &mark)
{
    qint64 random = QRandomGenerator::system()->generate64() >> 1 | 1;
    if (random >> signatureShift == leaseSignature)
        random >>= 1;
    if (mark.mode == WriteMode::Join && !mark.isHandedOver) {
        const qint64 lineage = (mark.predecessor == 0 ? random : mark.predecessor) & lineageMask;
        const qint64 meaning = mark.isTest ? testInterval : qint64(mark.failure);
        const qint64 lease = meaning == 0
                                 ? withChecksum((random & ~lineageMask) | lineage)
                                 : leaseSignature << signatureShift | meaning << intervalShift
                                       | (random & serialMask & ~lineageMask) | lineage;
        return lease == mark.predecessor ? newLeaseId(mark) : lease;
    }
    // Counted, because a million random numbers of this size would collide.
    static std::atomic<qint64> serial = random & serialMask;
    const qint64 interval = mark.interval.count() <= intervalMask ? mark.interval.count() : 0;
    const qint64 tag = mark.isTest ? testTag : mark.isSimulated ? simulationTag : 0;
    const qint64 number = tag != 0 ? tag << tagShift | (++serial & ((1LL << tagShift) - 1))
                                   : ++serial & (serialMask >> 1);
    return leaseSignature << signatureShift | qint64(mark.mode) << modeShift
           | interval << intervalShift | number;
}

LeaseMark markOf(qint64 lease)
{
    if (lease >> signatureShift != leaseSignature)
        return {};
    const auto mode = WriteMode(lease >> modeShift & modeMask);
    const qint64 interval = lease >> intervalShift & intervalMask;
    if (mode == WriteMode::Join && interval > 0 && interval <= qint64(FailureReason::Command))
        return {.failure = FailureReason(interval)};
    if (mode == WriteMode::Join && interval == testInterval)
        return {.isTest = true};
    const qint64 tag = (lease & serialMask) >> tagShift;
    return {.mode = mode,
            .interval = std::chrono::seconds(interval),
            .isSimulated = mode == WriteMode::Restore && tag == simulationTag,
            .isHandedOver = mode == WriteMode::Join,
            .isTest = mode != WriteMode::Join && tag == testTag};
}

bool isJoinLease(qint64 lease)
{
    const LeaseMark mark = markOf(lease);
    return (lease != 0 && lease == withChecksum(lease)) || mark.failure != FailureReason::None
           || (mark.isTest && mark.mode == WriteMode::Join);
}

bool isSuccessor(qint64 lease, qint64 former)
{
    // A restore, a single write and a hand-over are no new process.
    const LeaseMark mark = markOf(lease);
    return mark.mode != WriteMode::Join || mark.isHandedOver
           || (former > lineageMask && ((lease ^ former) & lineageMask) == 0);
}

} // namespace EtcdRegistry
