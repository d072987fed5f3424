#!/bin/bash
# SPDX-License-Identifier: MIT
# What takes too long for every change, and must pass before a release, in addition to .ci/run.
set -euo pipefail
cd "$(dirname "$0")/.."
. tests/support/phases.sh

phase "set-up"
installer/setup.sh --packaging
tests/peers.sh

phase "every test with sanitizers, peers included"
DEMO_PAUSE_MS=4000 ./tests/run.sh asan -L .
./tests/skipped.sh asan

phase "fuzzers"
./tests/fuzz.sh

phase "stress and valgrind"
./tests/stress.sh

phase "later etcds"
./tests/lateretcds.sh

phase "optimised build: chaos and packages"
cmake --preset ci -DCMAKE_SKIP_INSTALL_ALL_DEPENDENCY=ON >/dev/null
cmake --build --preset ci --target installer/all chaos
ctest --preset ci -R 'tst_chaos$'
./tests/package.sh

phase "Windows packages and unit tests, under Wine"
./tests/windows.sh

phase "benchmarks and tools compile"
cmake --build --preset dev --target tests/bench/all pictures soak

phase "every window in Chinese"
./tests/chinese.sh build/pictures

phase "without the window, gRPC and the keychain"
cmake --preset dev -B build/minimal \
    -DETCD_REGISTRY_GUI=OFF -DETCD_REGISTRY_GRPC=OFF -DETCD_REGISTRY_KEYCHAIN=OFF >/dev/null
cmake --build build/minimal --target unit_tests fuzz integration_tests
ctest --test-dir build/minimal --output-on-failure -j8 -L unit
ctest --test-dir build/minimal --output-on-failure -R 'tst_registry$'
libraries=$(ldd build/minimal/bin/etcd-registry)
if grep -E 'nghttp2|keychain' <<<"$libraries"; then
    echo "The command line tool depends on a library that it was built without." >&2
    exit 1
fi

phase "Debian 13"
tests/debian.sh trixie || [ $? -eq 77 ] # 77: it cannot run here, and has printed why
