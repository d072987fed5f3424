#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the ci preset, and runs a client against three real nodes that fail on a random schedule.
# Each run prints its seed; the same seed repeats the same faults.
#
#   tests/chaos.sh [--minutes 15] [--seed N] [--peer ours|npm|both] [--api v2|v3|both]
#                  [--registrations 1000] [--layout kratos ...] [--network]
# The client keeps registrations alive, and an observer records each absence of a key. The table has
# the registrations that were absent while there was a quorum, their longest and total absence, and
# the longest time from the return of quorum until all were back. The npm client supports only v2.
# With --network, the client reaches the reference cluster through one name and a balancer, and
# meets up to three faults at once: partitions, silent connections, latency, a changed DNS record
# and authentication changes. No registration may be absent, and a live view must be correct 10 s
# after each episode.
#
#   tests/chaos.sh --soak view [--minutes 10] [--seed N] [--api v2|v3|both]
# A live view under churn must show what the nodes have.
#
#   tests/chaos.sh --soak hold [--minutes 60] [--seed N]
# A client keeps 300 registrations alive, and joins, leaves, lists and watches in both APIs. Every
# 30 s it counts failed operations, lost heartbeats, missing keys and differences between the view
# and a listing; all must be 0. Its descriptors and connections must not grow in the second half of
# the run. Memory is judged only after 30 minutes, and so only in a run of an hour.
#
# To see the client's log, set
#   QT_LOGGING_RULES="etcdregistry.*=true" QT_MESSAGE_PATTERN="%{time h:mm:ss.zzz} %{message}"
set -euo pipefail

usage() {
    sed -n '3,/^set/{/^#/s/^# \{0,1\}//p}' "$0" >&2
    exit 2
}

soak='' minutes='' seed=$RANDOM api='' options=()
while [ $# -gt 0 ]; do
    if [ "$1" = --network ]; then
        options+=("$1")
        shift
        continue
    fi
    [ $# -gt 1 ] || usage
    case $1 in
    --soak) soak=$2 ;;
    --minutes) minutes=$2 ;;
    --seed) seed=$2 ;;
    --api) api=$2 ;;
    --peer | --registrations | --layout) options+=("$1" "$2") ;;
    *) usage ;;
    esac
    shift 2
done
case $soak in
'') target=chaos ;;
view) target=integration_long_tests && [ ${#options[@]} -eq 0 ] || usage ;;
hold) target=soak && [ -z "${options[*]}$api" ] || usage ;;
*) usage ;;
esac

cd "$(dirname "$0")/.."
installer/setup.sh --tests
. installer/environment.sh
if [[ " ${options[*]} " =~ " --peer "(npm|both)" " && ! -d tests/interop/node_modules ]]; then
    npm ci --prefix tests/interop --no-audit --no-fund
fi
cmake --preset ci >/dev/null
cmake --build --preset ci --target $target >/dev/null

case $soak in
'') build/ci/bin/chaos --seed "$seed" ${api:+--api "$api"} "${options[@]}" --seconds $((${minutes:-15} * 60)) ;;
view)
    export SOAK_SEED=$seed SOAK_MINUTES=${minutes:-10}
    export QTEST_FUNCTION_TIMEOUT=$(((SOAK_MINUTES + 5) * 60000)) # the default is five minutes
    api=${api#both}
    build/ci/bin/integration_long_tests tst_livesoak "staysEqual${api:+:$api}"
    ;;
hold) build/ci/bin/soak --seconds $((${minutes:-60} * 60)) --seed "$seed" ;;
esac
