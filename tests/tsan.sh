#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds what works in several threads with the thread sanitizer, and runs its tests: decoding,
# sorting and filtering in a pool, and what is shared under a mutex.
# Left out is what only queued signals hand from thread to thread, and whatever starts a process:
# with a Qt that was built without it the sanitizer understands neither.
set -euo pipefail
cd "$(dirname "$0")/.."

installer/setup.sh --tests --sanitizers
. installer/environment.sh
cmake -S . -B build/tsan -G Ninja -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_COMPILER=clang++ \
    -DETCD_REGISTRY_GUI=OFF \
    -DCMAKE_CXX_FLAGS="-fsanitize=thread -DTHREAD_SANITIZED -O1 -g1" \
    -DCMAKE_EXE_LINKER_FLAGS=-fsanitize=thread >/dev/null
cmake --build build/tsan --target thread_tests
export TSAN_OPTIONS="ignore_noninstrumented_modules=1 suppressions=$PWD/tests/tsan.supp"
program=build/tsan/bin/thread_tests
classes=$($program 2>&1 | grep -o 'tst_.*' || true) # its usage lists them
status=0
for class in ${classes:?"$program names no test class"}; do
    $program "$class" -silent || status=1
done
exit $status
