// SPDX-License-Identifier: MIT
#pragma once

namespace EtcdRegistry {

/// The release, such as "1.0.0". It is not inline, so that a new version recompiles one file.
extern const char *const productVersion;

/// The User-Agent header of every request.
extern const char *const userAgent;

} // namespace EtcdRegistry
