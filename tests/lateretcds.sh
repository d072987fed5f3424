#!/bin/bash
# SPDX-License-Identifier: MIT
# Runs tests of the dev preset, which must be built, with the etcds of later Debians: the first
# through v3's JSON gateway, the others through gRPC. The runs mostly wait, so they overlap.
#   tests/lateretcds.sh [options for ctest, -L etcds]
set -euo pipefail
cd "$(dirname "$0")/.."

[ $# -gt 0 ] || set -- -L etcds
wire=gateway
etcds=$(tests/etcds.sh)
declare -A logs
while read -r etcd; do
    folder=build/dev/${etcd##*/}-$wire # each ctest needs a folder of its own
    mkdir -p "$folder"
    echo 'subdirs(../tests)' >"$folder/CTestTestfile.cmake"
    ETCD_BINARY=$etcd ETCD_WIRE=$wire ctest --test-dir "$folder" --output-on-failure \
        --no-tests=error -j4 "$@" &>"$folder/log" &
    logs[$!]=$folder/log
    wire=auto
done <<<"$etcds"

status=0
for pid in "${!logs[@]}"; do
    wait "$pid" || status=1
    cat "${logs[$pid]}"
done
exit $status
