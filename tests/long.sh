#!/bin/bash
# SPDX-License-Identifier: MIT
# What takes too long for every change, and must pass before a release, in addition to .ci/run:
#   tests/long.sh [STEP...]       all steps, unless some are named
# A failed step does not stop the others.
set -euo pipefail
cd "$(dirname "$0")/.."

export SEED=${SEED-$RANDOM} # other runs use a fixed seed
export SOAK_SEED=$SEED
echo "SEED=$SEED"

steps=(release sanitizers fuzz stress etcds chaos packages windows tools quick chinese minimal trixie qt)

step_release() { tests/comparerelease.sh; }
step_sanitizers() {
    tests/peers.sh
    CI=true DEMO_PAUSE_MS=4000 tests/run.sh asan -L .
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
step_tools() { build dev tests/bench/all pictures soak; }
step_quick() { build quick all; } # finds the includes that unity builds hide
step_chinese() { tests/chinese.sh build/pictures; }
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

for step; do
    declare -F "step_$step" >/dev/null || {
        echo "tests/long.sh: unknown step '$step'. The steps are: ${steps[*]}" >&2
        exit 2
    }
done
[ $# -gt 0 ] || set -- "${steps[@]}"

. tests/support/phases.sh
phase "set-up"
installer/setup.sh --tests --packaging
. installer/environment.sh

failed=
for step; do
    phase "$step"
    # Not `( ... ) ||`, which would turn off -e inside the step.
    set +e
    (
        set -e
        "step_$step"
    )
    [ $? -eq 0 ] || failed+=" $step" phase_name+=": FAILED"
    set -e
done
phase
[ -z "$failed" ] || {
    echo "To repeat what failed: SEED=$SEED tests/long.sh$failed" >&2
    exit 1
}
