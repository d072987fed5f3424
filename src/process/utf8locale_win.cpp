// SPDX-License-Identifier: MIT
#ifdef _WIN32
#include "process/utf8locale.h"

namespace EtcdRegistry {

// On Windows, Qt does not depend on the locale's encoding.
Utf8Locale::Utf8Locale() = default;
Utf8Locale::~Utf8Locale() = default;

} // namespace EtcdRegistry

#endif
