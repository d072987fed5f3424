#!/bin/bash
# SPDX-License-Identifier: MIT
# Installs what is missing, builds a preset (dev unless another is named) and runs its tests:
#   tests/run.sh [preset] [options for ctest...]
# Without options for ctest, it builds and runs only the first tier.
# The environment variable ETCD_BINARY names another etcd than that in PATH, as tests/etcds.sh has.
set -euo pipefail
cd "$(dirname "$0")/.."

preset=${1-dev}
shift || true
first_tier=$(($# == 0))
((!first_tier)) || set -- -LE 'long|peers' # the peers need tests/peers.sh: tests/long.sh runs them

installer/setup.sh --tests
[ "$preset" != asan ] || installer/setup.sh --sanitizers
. installer/environment.sh
tests/etcds.sh sid &>/dev/null ||
    echo "Note: the newest etcd is not available here (tests/etcds.sh says why). All tests use the one in PATH." >&2
# The npm client that we share registries with; those tests are skipped where node is not present
if command -v npm >/dev/null; then
    stamp=tests/interop/node_modules/.package-lock.json
    if [ ! "$stamp" -nt tests/interop/package-lock.json ]; then
        npm ci --prefix tests/interop --no-audit --no-fund ||
            echo "The npm client could not be fetched: its tests will be skipped." >&2
    fi
fi

cmake --preset "$preset"
target=all
((!first_tier)) || target=first_tier
cmake --build --preset "$preset" --target $target

etcd=${ETCD_BINARY:-etcd}
echo "Tests with $(command -v "$etcd" || echo "no etcd: $etcd"), $("$etcd" --version | head -n 1)"
# Poisons freed memory, in glibc and jemalloc: the sanitizers cannot see a bad access inside Qt.
export MALLOC_PERTURB_=165 GLIBC_TUNABLES=glibc.malloc.tcache_count=0 MALLOC_CONF=junk:true
status=0
ctest --preset "$preset" "$@" || status=$?
tests/skipped.sh "$preset" || status=1
((!first_tier)) ||
    echo "The slow tests of the second tier were left out. To run them: tests/run.sh $preset -L long"
((status == 0)) || echo "FAILED: see the output of ctest above." >&2
exit $status
