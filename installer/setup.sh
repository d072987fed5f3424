#!/bin/bash
# SPDX-License-Identifier: MIT
# Installs the Debian packages that the build and the demo need, and those of each option:
#   --tests       tests/run.sh
#   --sanitizers  the asan preset and the fuzzers
#   --lint        tests/format.sh and tests/lint.sh
#   --pictures    tests/chinese.sh: a Chinese font
#   --valgrind    tests/stress.sh
#   --packaging   installer/release.sh, tests/package.sh and tests/debian.sh
#   --windows     installer/windows/build.sh
#   --wine        --windows, and Wine for tests/windows.sh
#   --peers       --tests, and Go, dig, Patroni and PostgreSQL for tests/peers.sh (1 GB)
# It never enables or starts a service: servers are only unpacked, by installer/unpack.sh.
set -euo pipefail
cd "$(dirname "$0")/.."

# This comes first, because the Bash of macOS is too old for the rest.
if [ "$(uname -s)" = Darwin ]; then
    if ! command -v brew >/dev/null; then
        echo "Homebrew is not installed. Install it from https://brew.sh, then try again." >&2
        exit 1
    fi
    [ $# -eq 0 ] || echo "The options are ignored: tests and packages need Debian." >&2
    exec brew install cmake etcd libnghttp2 ninja qt qtkeychain
fi

# ccache and lld change the build commands: installing them later would rebuild everything.
packages=(
    cmake dpkg-dev file fonts-dejavu-core g++ libjemalloc-dev libnghttp2-dev libsecret-1-0
    libqt6sql6-sqlite ninja-build qt6-base-dev qt6-qpa-plugins qt6-svg-dev qtkeychain-qt6-dev
    qt6-l10n-tools qt6-translations-l10n ccache lld
)
declare -A servers=([etcd]=etcd-server) # the package of each program
for option in "$@"; do
    case $option in
    --tests | --peers)
        packages+=(curl dbus-daemon etcd-client fish libnss-wrapper openssh-client openssl zsh)
        servers+=([gnome-keyring-daemon]=gnome-keyring [nginx]=nginx [sshd]=openssh-server)
        servers+=([prometheus]=prometheus [promtool]=prometheus)
        command -v npm >/dev/null || packages+=(nodejs npm)
        [ "$option" = --peers ] || continue
        packages+=(bind9-dnsutils golang-etcd-server-dev golang-go python3-etcd)
        servers+=([patroni]=patroni)
        ;;
    --sanitizers) packages+=(clang libclang-rt-dev) ;;
    --lint) packages+=(clang clang-format clang-tidy clazy git) ;;
    --pictures) packages+=(fonts-wqy-microhei) ;;
    --valgrind) packages+=(valgrind) ;;
    --packaging)
        packages+=(
            appstream debootstrap desktop-file-utils fonts-wqy-microhei git libsecret-tools
            lintian patchelf weston xdotool xvfb
        )
        ;;
    --windows | --wine)
        packages+=(g++-mingw-w64-x86-64-posix librsvg2-bin make nsis perl tcl zip)
        [ "$option" = --wine ] || continue
        packages+=(fonts-liberation fonts-wine fonts-wqy-microhei netpbm unzip wine wine64 xdotool xvfb)
        ;;
    *)
        echo "usage: installer/setup.sh [--tests] [--sanitizers] [--lint] [--pictures] [--valgrind] [--packaging] [--windows] [--wine] [--peers]" >&2
        exit 2
        ;;
    esac
done

if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
    cat <<END
This system has no apt, so nothing was installed. Install the equivalents of these Debian packages:
    ${packages[*]} ${servers[*]}
Qt must be 6.4 or later, with Core, DBus, Network, Svg, Widgets and, for the tests, Test.
The translations need Qt Linguist's lrelease.
END
    exit 0
fi

readonly lock_timeout=600 # s, for another apt that is running

as_root() {
    if [ "$(id -u)" -eq 0 ]; then
        "$@"
    elif command -v sudo >/dev/null; then
        sudo "$@"
    else
        echo "sudo is not installed. Run this as root, then try again: $*" >&2
        return 1
    fi
}

update_lists() {
    [ -z "${updated-}" ] || return 0
    until errors=$(as_root env LC_ALL=C apt-get update 2>&1 >&3); do
        if [[ "$errors" != *"Could not get lock"* ]] || [ "$SECONDS" -gt "$lock_timeout" ]; then
            echo "$errors" >&2
            exit 1
        fi
        sleep 2
    done 3>&1
    updated=yes
}

install_missing() {
    local package missing=()
    for package in "$@"; do
        [[ $'\n'$(dpkg-query -W -f='${db:Status-Status}\n' "$package" 2>/dev/null) == *$'\n'installed* ]] ||
            missing+=("$package")
    done
    [ ${#missing[@]} -gt 0 ] || return 0
    echo "Installing: ${missing[*]}"
    update_lists
    as_root env DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=$lock_timeout \
        install --yes --no-install-recommends "${missing[@]}"
}

install_missing "${packages[@]}"

. installer/environment.sh
for program in "${!servers[@]}"; do
    command -v "$program" >/dev/null && continue
    update_lists
    further=()
    if [ "$program" = promtool ] && [ -n "$(apt-cache pkgnames promtool)" ]; then
        servers[promtool]=promtool # a package of its own from Debian 13 on
    fi
    if [ "$program" = patroni ]; then
        version=$(LC_ALL=C apt-cache depends postgresql | sed -n 's/.*Depends: postgresql-\([0-9]*\)$/\1/p')
        further=("postgresql-$version" "postgresql-client-$version")
    fi
    # The last of several alternatives has no mark of its own
    mapfile -t libraries < <(LC_ALL=C apt-cache depends "${servers[$program]}" "${further[@]}" |
        awk '$1 == "Depends:" && ($2 ~ /^z?lib/ || ($2 ~ /^python3-/ && last != "|Depends:")) { print $2 }
             { last = $1 }')
    install_missing "${libraries[@]}"
    installer/unpack.sh "${servers[$program]}" "$program" "${further[@]}"
done
