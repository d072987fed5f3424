# SPDX-License-Identifier: MIT
# Source this to find what installer/windows/dependencies.sh has built.

. "$(dirname "${BASH_SOURCE[0]}")/../environment.sh"
windows_cache=$cache/windows
export WINDOWS_PREFIX=$windows_cache/prefix
toolchain=$(realpath "$(dirname "${BASH_SOURCE[0]}")/toolchain.cmake")
mingw=x86_64-w64-mingw32
jobs=${CMAKE_BUILD_PARALLEL_LEVEL:-$(nproc)}
# Qt's moc, rcc, uic and lrelease are those of this system, so both Qts must be of one version.
host_qt=(-DQT_HOST_PATH=/usr -DQT_HOST_PATH_CMAKE_DIR="/usr/lib/$(gcc -print-multiarch)/cmake")
# The folders with the compiler's own DLLs
compiler_libraries=(/usr/lib/gcc/$mingw/*-posix /usr/$mingw/lib)
