#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds both examples outside the checkout in each documented way, and runs them:
#   tests/packages/library.sh BUILD_DIR RELEASE_DIR
# FetchContent gets the last commit, without uncommitted changes.
set -euo pipefail
. tests/packages/common.sh
build=$1 release=$2

cp -r tests/compat/consumer "$work/project"
cp -r examples/{service,consumer} "$work/project/"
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

last_line_is() { [ "$(tail -n 1 "$2")" = "$1" ]; }

start_cluster "$build"
connection="${ETCD_REGISTRY%%\?*}/shop/eu?${ETCD_REGISTRY#*\?}&ttl=42"
for way in installed-package git subdirectory; do
    "$work/$way/deletedcontext" "$connection"

    "$work/$way/consumer/consumer" "$connection" 2>"$work/$way.picks" &
    consumer=$!
    "$work/$way/service/service" "$connection" 2>"$work/$way.url" &
    service=$!
    servers+=($consumer $service)
    await test -s "$work/$way.url"
    url=$(<"$work/$way.url")
    [[ $url == http://*:8080 ]] || fail "$url"
    await grep -qF "one of 1 is at \"$url\"" "$work/$way.picks"
    "$build/bin/etcd-registry" -e "$connection" export >"$work/export"
    grep -qE '"services/shop/eu/orders/.*"ttl": ?42\b' "$work/export" ||
        fail "not the connection's namespace and TTL: $(<"$work/export")"
    kill $service
    wait $service
    await last_line_is "no instance is in traffic" "$work/$way.picks"
    kill $consumer
    [ -z "$("$build/bin/etcd-registry" -e "$connection" list 2>/dev/null)" ] || fail "still registered"
    echo "The library works: $way."
done
