#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the example outside the checkout in each documented way, and runs it:
#   tests/packages/library.sh BUILD_DIR RELEASE_DIR
# FetchContent gets the last commit, without uncommitted changes.
set -euo pipefail
. tests/packages/common.sh
build=$1 release=$2

cp -r tests/compat/consumer "$work/project"
cp -r examples/service "$work/project/"
dpkg-deb --extract "$release"/libetcd-registry-client-dev_*.deb "$work/package"

# consume NAME CMAKE_OPTION...
consume() {
    cmake -S "$work/project" -B "$work/$1" -G Ninja "${@:2}" >/dev/null
    cmake --build "$work/$1" >"$work/log" || fail "$(<"$work/log")"
    cmake --install "$work/$1" --prefix "$work/$1/installed" >/dev/null
    ! find "$work/$1" -name '*-src' -prune -o \( -name 'CPack*' -o -name installed \
        -o -name 'libetcd-registry-model.a' \) -print | grep . || fail "$1 adds more than the client"
}
consume installed-package -DCMAKE_PREFIX_PATH="$work/package/usr"
consume git -DGIT_URL="file://$PWD" -DGIT_TAG="$(git rev-parse HEAD)"
consume subdirectory -DCHECKOUT="$PWD"

start_cluster "$build"
connection="${ETCD_REGISTRY%%\?*}/shop/eu?${ETCD_REGISTRY#*\?}&ttl=42"
for way in installed-package git subdirectory; do
    "$work/$way/deletedcontext" "$connection"

    "$work/$way/service/service" "$connection" 2>"$work/$way.key" &
    service=$!
    servers+=($service)
    await test -s "$work/$way.key"
    grep -q ^services/shop/eu/example/ "$work/$way.key" || fail "$(<"$work/$way.key")"
    "$build/bin/etcd-registry" -e "$connection" export >"$work/export"
    grep -qE '"ttl": ?42\b' "$work/export" || fail "not the connection's TTL: $(<"$work/export")"
    kill $service
    wait $service
    [ -z "$("$build/bin/etcd-registry" -e "$connection" list 2>/dev/null)" ] || fail "still registered"
    echo "The library works: $way."
done
