// SPDX-License-Identifier: MIT
#include "etcd/leaseid.h"

#include <QRandomGenerator>

#include <atomic>

namespace EtcdRegistry {

// Other releases read this format: a signature (20 bits), the WriteMode (2), the interval (5) and a
// serial number (37). In the IDs that etcd generates, the signature's last four bits begin a
// timestamp, and are not zero before 2039.
constexpr qint64 leaseSignature = 0x65720;
constexpr int signatureShift = 44, modeShift = 42, intervalShift = 37;
constexpr qint64 modeMask = 3, intervalMask = 31, serialMask = (1LL << intervalShift) - 1;
// An unmarked lease inherits these bits from its predecessor. etcd's own IDs count in them.
constexpr qint64 lineageMask = (1LL << 28) - 1;

qint64 newLeaseId(const LeaseMark &mark)
{
    qint64 random = QRandomGenerator::system()->generate64() >> 1 | 1;
    if (random >> signatureShift == leaseSignature)
        random >>= 1;
    if (mark.mode == WriteMode::Join)
        return mark.predecessor == 0 ? random
                                     : (random & ~lineageMask) | (mark.predecessor & lineageMask);
    // Counted, because a million random numbers of this size would collide.
    static std::atomic<qint64> serial = random & serialMask;
    const qint64 interval = mark.interval.count() <= intervalMask ? mark.interval.count() : 0;
    return leaseSignature << signatureShift | qint64(mark.mode) << modeShift
           | interval << intervalShift | (++serial & serialMask);
}

LeaseMark markOf(qint64 lease)
{
    if (lease >> signatureShift != leaseSignature)
        return {};
    return {WriteMode(lease >> modeShift & modeMask),
            std::chrono::seconds(lease >> intervalShift & intervalMask)};
}

bool isSuccessor(qint64 lease, qint64 former)
{
    // A marked lease belongs to a restore or a single write, neither of which is a new process.
    return lease >> signatureShift == leaseSignature
           || (former > lineageMask && ((lease ^ former) & lineageMask) == 0);
}

} // namespace EtcdRegistry
