// SPDX-License-Identifier: MIT
// The thread sanitizer takes every clone() for a fork(), and aborts if the child shares its memory,
// as that of a QProcess does. This gives the child a copy.
#ifdef THREAD_SANITIZED

#include <linux/sched.h>

// NOLINTNEXTLINE(bugprone-reserved-identifier,readability-identifier-naming)
extern "C" int __interceptor_clone(int (*function)(void *), void *stack, int flags, void *argument,
                                   int *parentId, void *storage, int *childId);

extern "C" __attribute__((visibility("default"))) int clone(int (*function)(void *), void *stack,
                                                            int flags, void *argument,
                                                            int *parentId, void *storage,
                                                            int *childId)
{
    return __interceptor_clone(function, stack, flags & ~CLONE_VM, argument, parentId, storage,
                               childId);
}

#endif
