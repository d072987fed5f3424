#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds and tests on another Debian: in a tree of it, which is kept in the cache with its packages
# and a compiler cache, ~/.cache/etcd-registry-browser/SUITE. This machine is left as it is.
#   tests/debian.sh [suite, trixie] [options for ctest, -L 'unit|debian']
# Where no such tree can be made, it says so and ends with 77.
set -euo pipefail
cd "$(dirname "$0")/.."
. tests/support/debiantree.sh

suite=${1-trixie}
shift || true
options=("$@")
[ $# -gt 0 ] || options=(-L 'unit|debian')

[ "$(id -u)" -ne 0 ] || installer/setup.sh --packaging
make_tree "$suite" "$cache/$suite"
# For the compiler, CMake and Node.js, where that Debian's are too old
install -D -t "$cache/$suite/usr/local/bin" "$(type -P micromamba)" || cannot_make_tree "micromamba is missing."
install -D -m 644 -t "$cache/$suite/usr/local/share/ca-certificates" /etc/ssl/certs/ca-certificates.crt
in_tree "$cache/$suite" bash -euc '
    cd /source
    MAMBA_SSL_VERIFY=/usr/local/share/ca-certificates/ca-certificates.crt installer/setup.sh --tests
    . installer/environment.sh
    . /etc/os-release
    echo "On $PRETTY_NAME: $(c++ --version | head -n 1), Qt $(qmake6 -query QT_VERSION)"
    cmake -S . -B /build -G Ninja -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_FLAGS_DEBUG= -DETCD_REGISTRY_WARNINGS_AS_ERRORS=ON >/dev/null
    cmake --build /build -- -k 0
    ctest --test-dir /build --output-on-failure -j6 "$@"
' test "${options[@]}"
