#!/bin/bash
# SPDX-License-Identifier: MIT
# Uses the archive without root on minimal Debian 12 and 13, which have no Qt and no fonts:
#   tests/packages/archive.sh BUILD_DIR RELEASE_DIR
# The screenshots are kept in BUILD_DIR/archive-pictures.
set -euo pipefail
. tests/packages/common.sh
build=$1 archive=$(echo "$2"/*-linux-*.tar.gz)
mkdir -p "$build/archive-pictures"

start_cluster "$build"
openssl pkcs12 -export -legacy -passout pass: -out "$certificates/legacy.p12" \
    -in "$(sed 's/.*[?&]cert=\([^&]*\).*/\1/' <<<"$ETCD_REGISTRY")" \
    -inkey "$(sed 's/.*[?&]key=\([^&]*\).*/\1/' <<<"$ETCD_REGISTRY")"
with_legacy_file=$(sed 's/&key=[^&]*//; s|cert=[^&]*|cert='"$certificates"'/legacy.p12|' <<<"$ETCD_REGISTRY")

Xvfb -displayfd 3 -ac -screen 0 1440x900x24 3>"$work/display" 2>/dev/null &
servers+=($!)
await test -s "$work/display"

# open_window NAME VARIABLE=VALUE...
open_window() {
    as_user "${@:2}" etcd-registry-browser "$ETCD_REGISTRY" --screenshot "$1.png" >"$work/table"
    grep -q payment "$work/table" || fail "the window shows no services in $1"
    cp "$tree/home/tester/$1.png" "$build/archive-pictures/"
}

for suite in bookworm trixie; do
    fresh_tree $suite
    cp "$archive" "$tree/tmp/archive.tar.gz"
    as_user bash -euc '
        tar -xf /tmp/archive.tar.gz
        mv etcd-registry-browser-* "moved 目录"
        mkdir bin && ln -s "$PWD/moved 目录"/bin/* bin/'
    root="$tree/home/tester/moved 目录"

    # Also finds a missing library of a plug-in that nothing below loads
    as_user bash -c 'find moved* -type f -name "*.so*" -exec ldd {} +' >"$work/linked"
    ! grep 'not found' "$work/linked" || fail "a library is missing on $suite"
    as_user mainjob
    as_user etcd-registry -e "$with_legacy_file" list >/dev/null

    open_window "$suite-x11" DISPLAY=":$(<"$work/display")"

    mkdir -m 700 "$tree/run/display"
    XDG_RUNTIME_DIR=$tree/run/display weston --backend=headless-backend.so --socket=wayland-0 \
        --no-config --width=1440 --height=900 &>"$work/weston.log" &
    servers+=($!)
    await test -S "$tree/run/display/wayland-0"
    in_tree "$tree" chown -R tester /run/display
    # What every desktop has. The archive needs the keyboard layouts, and must tolerate the others.
    apt_in_tree update
    apt_in_tree install fontconfig-config libegl-mesa0 xkb-data
    open_window "$suite-wayland" XDG_RUNTIME_DIR=/run/display XDG_SESSION_TYPE=wayland \
        WAYLAND_DISPLAY=wayland-0 LANGUAGE=zh_CN
    echo "The archive works on $suite."
done

if grep -qx VERSION_CODENAME=bookworm /etc/os-release; then
    glibc=$(grep -o 'glibc [0-9.]*' "$root/README")
    grep -qF "$glibc" docs/installation.md || fail "docs/installation.md does not state $glibc"
fi
