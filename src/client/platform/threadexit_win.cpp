// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include <cxxabi.h>

/// When a thread exits, MinGW runs one handler that destroys its thread_local objects, and one that
/// frees their memory. They run in the order of their first use, which is normally the wrong one:
/// the destructors, ours and Qt's, would read freed memory. So this uses the first handler before
/// any thread_local is accessed.
extern "C" [[gnu::constructor(101)]] void etcdRegistryOrderThreadExit()
{
    abi::__cxa_thread_atexit([](void *) {}, nullptr, nullptr);
}

#endif
