#!/bin/bash
# SPDX-License-Identifier: MIT
# What takes too long for every change, and so is not in .ci/run:
#   tests/long.sh [STEP...]       all steps, unless some are named
#   tests/long.sh gate            the steps that must pass before packages are published
# A failed step does not stop the others.
set -euo pipefail
cd "$(dirname "$0")/.."
. tests/support/steps.sh

export SEED=${SEED-$RANDOM} # other runs use a fixed seed
export SOAK_SEED=$SEED

script=tests/long.sh
gate=(translations release slow optimised sanitizers threads fuzz stress etcds chaos packages)
steps=("${gate[@]}" windows quick chinese minimal trixie qt)

step_translations() { tests/translations.sh; }
step_release() { tests/comparerelease.sh; }
step_slow() { CI=true tests/run.sh dev -L long -LE 'guards|monkey'; }
step_optimised() { build ci all; } # gcc finds some faults only when it optimises
step_sanitizers() {
    tests/peers.sh
    CI=true DEMO_PAUSE_MS=4000 tests/run.sh asan -L .
}
# Only resolvers, and work in a thread pool or under a mutex: Qt is not instrumented, so the
# sanitizer does not understand queued signals.
step_threads() {
    local program=build/tsan/bin/thread_tests classes class status=0
    local -A functions=([tst_live]=listsAgainAfterACompaction [tst_liveproof]=findsARestoredStore
        [tst_secure]=tokenIsRenewed)
    installer/setup.sh --sanitizers
    cmake -S . -B build/tsan -G Ninja -DCMAKE_BUILD_TYPE=Debug -DCMAKE_CXX_COMPILER=clang++ \
        -DETCD_REGISTRY_GUI=OFF -DCMAKE_CXX_FLAGS="-fsanitize=thread -DTHREAD_SANITIZED -O1 -g1" \
        -DCMAKE_EXE_LINKER_FLAGS=-fsanitize=thread >/dev/null
    cmake --build build/tsan --target thread_tests
    export TSAN_OPTIONS="ignore_noninstrumented_modules=1 suppressions=$PWD/tests/tsan.supp"
    classes=$($program 2>&1 | grep -o 'tst_.*' || true) # its usage lists them
    for class in ${classes:?"$program names no test class"}; do
        # shellcheck disable=SC2086 # no function means all
        $program "$class" ${functions[$class]-} -silent || status=1
    done
    return $status
}
step_fuzz() { tests/fuzz.sh; }
step_stress() { tests/stress.sh; }
step_etcds() {
    build dev all
    tests/lateretcds.sh
}
step_chaos() {
    build ci chaos
    ctest --preset ci -R 'tst_chaos$'
}
step_packages() { tests/package.sh; }
step_windows() { tests/windows.sh; }
step_quick() { build quick all; } # finds the includes that unity builds hide
step_chinese() { tests/pictures.sh --chinese build/pictures; }
step_minimal() {
    cmake --preset dev -B build/minimal \
        -DETCD_REGISTRY_GUI=OFF -DETCD_REGISTRY_GRPC=OFF -DETCD_REGISTRY_KEYCHAIN=OFF >/dev/null
    cmake --build build/minimal --target unit_programs fuzz integration_tests
    ctest --test-dir build/minimal --output-on-failure -j8 -L unit
    ctest --test-dir build/minimal --output-on-failure -R 'tst_registry$'
    libraries=$(ldd build/minimal/bin/etcd-registry)
    if grep -E 'nghttp2|keychain' <<<"$libraries"; then
        echo "The command line tool depends on a library that it was built without." >&2
        return 1
    fi
}
step_qt() { tests/newestqt.sh; }
step_trixie() { tests/debian.sh trixie || [ $? -eq 77 ]; } # 77: it has printed why it cannot run

build() { # PRESET TARGET...
    cmake --preset "$1" >/dev/null
    cmake --build --preset "$1" --target "${@:2}"
}

[ "$*" != gate ] || set -- "${gate[@]}"
check_step_names "$@"
[ $# -gt 0 ] || set -- "${steps[@]}"
echo "SEED=$SEED"
installer/setup.sh --tests --packaging
. installer/environment.sh
run_steps "$@"
