#!/bin/bash
# SPDX-License-Identifier: MIT
# Uses the archive without root on minimal Debian 11 and 13, which have no Qt and no fonts. Debian 11
# gets the glibc 2.28 of conda-forge's sysroot in place of its own.
#   tests/packages/archive.sh BUILD_DIR RELEASE_DIR
# The screenshots are kept in BUILD_DIR/archive-pictures.
set -euo pipefail
. tests/packages/common.sh
. installer/linux/environment.sh
build=$1 archive=$(echo "$2"/*-linux-*.tar.gz)
mkdir -p "$build/archive-pictures"

start_cluster "$build"
openssl pkcs12 -export -legacy -passout pass: -out "$certificates/legacy.p12" \
    -in "$(sed 's/.*[?&]cert=\([^&]*\).*/\1/' <<<"$ETCD_REGISTRY")" \
    -inkey "$(sed 's/.*[?&]key=\([^&]*\).*/\1/' <<<"$ETCD_REGISTRY")"
with_legacy_file=$(sed 's/&key=[^&]*//; s|cert=[^&]*|cert='"$certificates"'/legacy.p12|' <<<"$ETCD_REGISTRY")

Xvfb -noreset -displayfd 3 -ac -screen 0 1440x900x24 3>"$work/display" 2>/dev/null &
servers+=($!)
await test -s "$work/display"
DISPLAY=:$(<"$work/display")
export DISPLAY

# open_window NAME VARIABLE=VALUE...
open_window() {
    as_user "${@:2}" etcd-registry-browser "$ETCD_REGISTRY" --screenshot "$1.png" >"$work/table"
    grep -q payment "$work/table" || fail "the window shows no services in $1"
    cp "$tree/home/tester/$1.png" "$build/archive-pictures/"
}

focus() { xdotool search --onlyvisible --name "$1" windowfocus &>/dev/null; }
is_registered() { [[ $("$build/bin/etcd-registry" --layout native list) == *from-window* ]]; }
# Keys do nothing until the window is ready for them, so these are repeated.
open_join_form() { focus '^Join' || { focus 127.0.0.1 && xdotool key ctrl+j && false; }; }
submit() { is_registered || { focus '^Join' && xdotool key Return && false; }; }

register_in_window() {
    # The window gets SIGTERM when the pipe closes.
    exec 4> >(as_user DISPLAY="$DISPLAY" bash -c \
        'etcd-registry-browser "$ETCD_REGISTRY&ttl=3600" & read -r; kill $!; wait')
    local window=$!
    await open_join_form
    xdotool type from-window
    await submit
    exec 4>&-
    wait $window
    ! is_registered || fail "the window does not deregister"
}

use_old_glibc() {
    cp -a --remove-destination "$conda/$triplet"/sysroot/lib64/*.so* "$tree/lib/$(uname -m)-linux-gnu/"
    ln -sf "/lib/$(uname -m)-linux-gnu/ld-$glibc.so" "$tree$(patchelf --print-interpreter /bin/sh)"
    [ "$(as_user getconf GNU_LIBC_VERSION)" = "glibc $glibc" ] || fail "the tree has another glibc"
}

for suite in bullseye trixie; do
    fresh_tree $suite
    cp "$archive" "$tree/tmp/archive.tar.gz"
    as_user bash -euc '
        tar -xf /tmp/archive.tar.gz
        mv etcd-registry-browser-* "moved 目录"
        mkdir bin && ln -s "$PWD/moved 目录"/bin/* bin/'
    root="$tree/home/tester/moved 目录"

    # Also finds a missing library of a plug-in that nothing below loads
    as_user bash -c 'find moved*/{lib,plugins} -type f -name "*.so*" -exec ldd {} +' >"$work/linked"
    ! grep 'not found' "$work/linked" || fail "a library is missing on $suite"
    open_window "$suite-x11" DISPLAY="$DISPLAY"
    cp "$conda/bin/etcd" "$tree/home/tester/bin/"
    run_demo DISPLAY="$DISPLAY"
    cp "$tree/home/tester/demo.png" "$build/archive-pictures/$suite-demo.png"

    mkdir -m 700 "$tree/run/display"
    XDG_RUNTIME_DIR=$tree/run/display weston --backend=headless-backend.so --socket=wayland-0 \
        --no-config --width=1440 --height=900 &>"$work/weston.log" &
    servers+=($!)
    await test -S "$tree/run/display/wayland-0"
    in_tree "$tree" chown -R tester /run/display
    # What every desktop has. The archive needs the keyboard layouts, and must tolerate the others.
    apt_in_tree update
    apt_in_tree install fontconfig-config libegl-mesa0 xkb-data
    [ $suite != bullseye ] || use_old_glibc # last, because apt and tar do not run with it

    as_user LD_BIND_NOW=1 ETCD_REGISTRY="$ETCD_REGISTRY&wire=grpc" mainjob
    as_user etcd-registry -e "$with_legacy_file" list >/dev/null
    register_in_window
    [ -n "$(find "$tree/home/tester" -name '*.sqlite*')" ] || fail "no history is stored on $suite"
    open_window "$suite-wayland" XDG_RUNTIME_DIR=/run/display XDG_SESSION_TYPE=wayland \
        WAYLAND_DISPLAY=wayland-0 LANGUAGE=zh_CN LD_BIND_NOW=1
    echo "The archive works on $suite with $(as_user getconf GNU_LIBC_VERSION)."
done

# On this system, with a session bus and a keyring of its own
check_keychain() {
    local -x HOME=$work/home XDG_{CONFIG_HOME,DATA_HOME,RUNTIME_DIR}=$work/home
    local -x DBUS_SESSION_BUS_ADDRESS=unix:path=$work/bus
    local password=${ETCD_REGISTRY#*://*:}
    password=${password%%@*}
    mkdir -m 700 "$HOME" "$HOME/etcd-registry-browser"
    printf '{"version": 1, "profiles": [{"name": "shop", "connection": "%s"}]}\n' \
        "${ETCD_REGISTRY/:$password@/@}" >"$HOME/etcd-registry-browser/connections.json"
    dbus-daemon --session --nofork --address="$DBUS_SESSION_BUS_ADDRESS" &
    servers+=($!)
    await test -S "$work/bus"
    gnome-keyring-daemon --foreground --components=secrets --unlock <<<keyring &>/dev/null &
    servers+=($!)
    store() {
        printf %s "$password" |
            secret-tool store --label=shop user shop server etcd-registry-browser type plaintext
    }
    await store 2>/dev/null
    env -u ETCD_REGISTRY "$root/bin/etcd-registry" --profile shop list </dev/null >/dev/null ||
        fail "the password was not read from the keychain"
    echo "The archive reads the keychain."
}
check_keychain

! grep -rlF "$conda" "$root" || fail "these files name a folder of this machine"
grep -qF "glibc $glibc" docs/start/installation.md || fail "docs/start/installation.md does not state glibc $glibc"
