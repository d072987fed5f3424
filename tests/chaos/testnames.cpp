// SPDX-License-Identifier: MIT
#include "testnames.h"

#include <QHash>

#include <mutex>

#include <dlfcn.h>
#include <netdb.h>

static std::mutex testNamesMutex;
static QHash<QByteArray, QByteArrayList> testNames; // clazy:exclude=non-pod-global-static

void EtcdRegistry::setTestName(const QByteArray &name, const QByteArrayList &addresses)
{
    const std::lock_guard lock(testNamesMutex);
    testNames.insert(name, addresses);
}

/// Takes the place of the C library's function, for Qt as well.
// NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name)
extern "C" int getaddrinfo(const char *name, const char *service, const addrinfo *hints,
                           addrinfo **result)
{
    static const auto real =
        reinterpret_cast<decltype(&getaddrinfo)>(dlsym(RTLD_NEXT, "getaddrinfo"));
    if (!QByteArray(name).endsWith(".test"))
        return real(name, service, hints, result);
    const std::lock_guard lock(testNamesMutex);
    addrinfo numeric{};
    numeric.ai_flags = AI_NUMERICHOST;
    numeric.ai_socktype = SOCK_STREAM;
    *result = nullptr;
    addrinfo **next = result; // glibc frees a list entry by entry, so lists can be joined
    for (const QByteArray &address : testNames.value(name)) {
        if (real(address.constData(), service, &numeric, next) == 0)
            next = &(*next)->ai_next;
    }
    return *result ? 0 : EAI_NONAME;
}
