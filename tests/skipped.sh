#!/bin/bash
# SPDX-License-Identifier: MIT
# Names the tests that the last ctest of a preset skipped, with the reasons. If CI is set, it fails
# where one was skipped because a program is missing.
#   tests/skipped.sh [preset, dev]
set -euo pipefail
cd "$(dirname "$0")/.."

build=build/${1-dev}
log=$build/Testing/Temporary/LastTest.log
# "SKIP   : TestRun::signals(node) python3 is not installed", and the place in a line of its own
skipped=$(grep -a '^SKIP ' "$log" | sed 's/^SKIP *: //' | sort || true)
if grep -q '^ETCD_REGISTRY_KEYCHAIN:BOOL=OFF' "$build/CMakeCache.txt"; then
    skipped+=${skipped:+$'\n'}"Keychain QtKeychain is not installed, or is turned off"
fi
if [ -z "$skipped" ]; then
    echo "No test was skipped."
    exit 0
fi
echo "$(wc -l <<<"$skipped") tests were skipped:"
# Each reason once, with its functions
sed -E 's/^[A-Za-z0-9]+::Test([A-Za-z0-9]+::[A-Za-z0-9]+)\(.*\) /\1 /' <<<"$skipped" | uniq | awk '
    { name = $1; sub(/^[^ ]+ /, ""); names[$0] = names[$0] " " name }
    END { for (reason in names) print "  " reason ":" names[reason] }' | sort | fold -s -w 100
if [ -n "${CI-}" ] && missing=$(grep -E 'is not installed|There is no dbus-daemon|there is no ssh' <<<"$skipped"); then
    echo "In CI, no program may be missing. installer/setup.sh --tests and tests/peers.sh provide them." >&2
    echo "$missing" >&2
    exit 1
fi
