#!/bin/bash
# SPDX-License-Identifier: MIT
# Counts the tests that the last ctest of a preset skipped, with the reasons, and fails where one was
# skipped for want of what `tests/peers.sh` installs:
#   tests/skipped.sh [preset, dev]
set -euo pipefail
cd "$(dirname "$0")/.."

log=build/${1-dev}/Testing/Temporary/LastTest.log
# "SKIP   : TestRun::signals(node) python3 is not installed", and the place in a line of its own
skipped=$(grep -a '^SKIP ' "$log" | sed 's/^SKIP *: //' | sort || true)
if [ -z "$skipped" ]; then
    echo "No test was skipped."
    exit 0
fi
echo "$(wc -l <<<"$skipped") tests were skipped:"
sed 's/^/  /' <<<"$skipped"
if missing=$(grep -E 'is not installed|There is no dbus-daemon|there is no ssh' <<<"$skipped"); then
    echo "These need not have been: tests/peers.sh installs what they miss." >&2
    echo "$missing" >&2
    exit 1
fi
