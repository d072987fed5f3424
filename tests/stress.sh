#!/bin/bash
# SPDX-License-Identifier: MIT
# Looks for crashes and hangs in the optimised programs, on the reference cluster: every command on
# its found, not-found, refused and unreachable paths, with freed memory poisoned and under valgrind.
# tst_stress does the work. It reads STRESS_PROGRAMS (their folder), STRESS_RUNS (of the command),
# STRESS_STARTS (of the window) and STRESS_WRAPPER. A count of 0 runs each case once.
# tst_exits then ends a program that uses the library, STRESS_EXITS times in each way.
set -euo pipefail
cd "$(dirname "$0")/.."

runs=2000 starts=100 exits=500

installer/setup.sh --tests --valgrind
. installer/environment.sh
cmake --preset ci >/dev/null
cmake --build --preset ci --target etcd-registry etcd-registry-browser
cmake --preset dev >/dev/null
cmake --build --preset dev --target integration_programs

export STRESS_PROGRAMS=$PWD/build/ci/bin QTEST_FUNCTION_TIMEOUT=3600000
STRESS_RUNS=$runs STRESS_STARTS=$starts build/dev/bin/integration_long_tests tst_stress
STRESS_EXITS=$exits build/dev/bin/integration_tests tst_exits
# valgrind cannot follow the code that PCRE2 generates
export QT_ENABLE_REGEXP_JIT=0
export STRESS_WRAPPER="valgrind --quiet --error-exitcode=99 \"--suppressions=$PWD/tests/valgrind.supp\""
STRESS_RUNS=0 build/dev/bin/integration_long_tests tst_stress command
