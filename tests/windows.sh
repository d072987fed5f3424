#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the Windows packages, and runs them and the unit tests under Wine:
#   tests/windows.sh [LINUX_BUILD_DIR]
# That folder has bin/etcd-registry and bin/reference-cluster. Without it, they are built in build/ci.
# The packages, screenshots and logs are kept in build/windows.
set -euo pipefail
linux=${1:+$(realpath "$1")}
cd "$(dirname "$0")/.."
. installer/windows/environment.sh

installer/setup.sh --tests --wine
if [ -z "$linux" ]; then
    linux=build/ci
    cmake --preset ci >/dev/null
    cmake --build --preset ci --target etcd-registry reference-cluster
fi
rm -rf build/windows/packages
installer/windows/build.sh build/windows/packages
cmake --build build/windows --parallel "$jobs" --target console-driver unit_tests

tests/packages/windows.sh "$linux" build/windows
tests/packages/windowsunit.sh build/windows
