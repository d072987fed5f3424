#!/bin/bash
# SPDX-License-Identifier: MIT
# Provides what the build and the demo need, and what each option needs:
#   --tests       tests/run.sh
#   --sanitizers  the asan preset and the fuzzers
#   --lint        tests/lint.sh
#   --pictures    tests/pictures.sh --chinese and the pictures of the manual: fonts
#   --valgrind    tests/stress.sh
#   --packaging   installer/release.sh, tests/package.sh and tests/debian.sh
#   --windows     installer/windows/build.sh
#   --wine        --windows, and Wine for tests/windows.sh
#   --peers       --tests, and Go, dig, Patroni and PostgreSQL for tests/peers.sh (1 GB)
# It uses Debian's packages if it can, then tools that are already installed, then conda-forge's.
# A compiler, CMake or Node.js that is too old for the project is replaced by conda-forge's.
# Options other than --tests need Debian's packages.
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
    exec brew install cmake etcd libnghttp2 ninja qtbase qtkeychain qtsvg qttools qttranslations
fi

. installer/linux/environment.sh
. installer/apt.sh
. installer/toolchain.sh

required=(
    cmake fonts-dejavu-core g++ libjemalloc-dev libnghttp2-dev libqt6sql6-sqlite ninja-build
    openssl qt6-base-dev qt6-l10n-tools qt6-qpa-plugins qt6-svg-dev qtkeychain-qt6-dev
)
# ccache and lld change the build commands: installing them later would rebuild everything.
packages=(
    ccache dpkg-dev file libsecret-1-0 lld qt6-gtk-platformtheme qt6-translations-l10n qt6-wayland
)
declare -A servers=() # the package of each program
for_tests=false needs_debian=false
for option in "$@"; do
    [ "$option" = --tests ] || needs_debian=true
    case $option in
    --tests | --peers)
        for_tests=true
        packages+=(curl dbus-daemon etcd-client fish iproute2 jq libnss-wrapper openssh-client python3 zsh)
        servers+=([gnome-keyring-daemon]=gnome-keyring [nginx]=nginx [sshd]=openssh-server)
        servers+=([prometheus]=prometheus [promtool]=prometheus)
        [ "$option" = --peers ] || continue
        packages+=(bind9-dnsutils golang-etcd-server-dev golang-go python3-etcd)
        servers+=([patroni]=patroni)
        ;;
    --sanitizers) packages+=(clang libclang-rt-dev) ;;
    --lint) packages+=(clang-format clang-tidy clazy git) ;;
    --pictures) packages+=(fonts-inter fonts-wqy-microhei) ;;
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

conda_advice="put micromamba, mamba or conda in PATH ($micromamba_url)"

stop() {
    printf '%s\n' "$@" >&2
    exit 1
}

# Whether the project can be configured with tools from any source. Sets configure_error.
can_configure() {
    [ ! -e build/dev/build.ninja ] || return 0
    command -v cmake >/dev/null || return 1
    local folder status=0
    folder=$(mktemp -d)
    configure_error=$(cmake -S . -B "$folder" -G Ninja -DBUILD_TESTING=OFF 2>&1 >/dev/null) || status=1
    rm -rf "$folder"
    return $status
}

has_etcd() { # 3.4 or later
    [[ $("${ETCD_BINARY:-etcd}" --help 2>&1) == *--log-level* ]]
}

has_openssl() { # 3.0 or later, with which the tests sign certificates
    [[ $(openssl req -help 2>&1) == *-CAkey* ]]
}

use_system_tools() {
    if has_apt && apt_has_qt; then
        uses_apt=true
        install_missing "${required[@]}" "${packages[@]}" || install_missing "${required[@]}" || return 1
        provide_toolchain || stop \
            "The build needs GCC 16 and CMake 4.4, but found GCC $(c++ -dumpversion) and $(cmake --version | sed 1q)." \
            "Put newer ones in PATH, as c++ and cmake. Or, to use conda-forge's, $conda_advice."
        has_etcd || unpack_server etcd etcd-server
        ! $for_tests || command -v etcdctl >/dev/null || unpack_server etcdctl etcd-client
    else
        can_configure || return 1
    fi
    has_etcd && { ! $for_tests || { hash etcdctl 2>/dev/null && has_openssl; }; }
}

print_apt_command() {
    local missing
    missing=$(missing_packages "$@")
    echo "    apt-get update; apt-get install --no-install-recommends ${missing//$'\n'/ }"
}

stop_with_advice() {
    local other_way="Or, without root, $conda_advice, and try again."
    [ -z "${configure_error-}" ] || echo "$configure_error" >&2
    if [ -n "${update_failed-}" ]; then
        stop "apt lacks the lists of packages that the build needs. Check your connection, or correct" \
            "the source that apt has named above in /etc/apt, and try again." "$other_way"
    elif $uses_apt && [ -z "$(missing_packages "${required[@]}")" ]; then
        stop "etcd 3.4 or later was not found, and apt could not download it. Check your connection," \
            "or put etcd and etcdctl in PATH (https://etcd.io/docs/latest/install/), and try again."
    elif $uses_apt; then
        stop "Packages are missing, and you cannot use sudo. Run this as root, then try again:" \
            "$(print_apt_command "${required[@]}" "${packages[@]}")" "$other_way"
    elif command -v dnf >/dev/null; then
        stop "Something that the build needs is missing. Run this, then try again:" \
            "    sudo dnf install ccache cmake dejavu-sans-fonts etcd gcc-c++ jemalloc-devel libnghttp2-devel ninja-build openssl qt6-linguist qt6-qtbase-devel qt6-qtsvg-devel qt6-qttranslations qt6-qtwayland qtkeychain-qt6-devel" \
            "$other_way"
    elif command -v pacman >/dev/null; then
        stop "Something that the build needs is missing. Run this, then try again:" \
            "    sudo pacman -S --needed ccache cmake etcd gcc jemalloc libnghttp2 ninja openssl qt6-base qt6-svg qt6-tools qt6-translations qt6-wayland qtkeychain-qt6 ttf-dejavu" \
            "$other_way"
    fi
    stop "The build needs GCC 16, CMake 4.4, Qt 6.4 or later and etcd 3.4 or later (the tests also OpenSSL 3), which set-up cannot get from this system's packages." \
        "To use conda-forge's (3 GB), $conda_advice, and try again." \
        "To use your own, see docs/start/installation.md."
}

if [ -n "${ETCD_BINARY-}" ] && ! has_etcd; then
    stop "ETCD_BINARY ($ETCD_BINARY) is not etcd 3.4 or later. Correct or unset it, and try again."
fi
! $for_tests || provide_node ||
    echo "The tests with npm's client need Node.js 26. Put it in PATH, or $conda_advice." >&2
uses_apt=false
if [ -d "$linux_cache/tools" ] || ! use_system_tools; then
    [ -d "$linux_cache/tools" ] || find_conda >/dev/null || stop_with_advice
    ! $needs_debian || stop "The options $* need Debian 12 or 13 with its own packages, and root or sudo."
    use_conda_tools
    echo "Using conda-forge's compiler, Qt and etcd from $linux_cache."
    exit 0
elif ! $uses_apt; then
    ! $needs_debian || stop "The options $* need Debian 12 or 13."
    exit 0
fi

# The tests skip what is still missing, and tests/run.sh names it.
if ! install_missing "${packages[@]}"; then
    ! $needs_debian || stop "Packages are missing. Run this as root, then try again:" \
        "$(print_apt_command "${packages[@]}")"
    printf '%s\n' "Continuing without optional packages. To add them, run this as root:" \
        "$(print_apt_command "${packages[@]}")" >&2
fi
for program in "${!servers[@]}"; do
    command -v "$program" >/dev/null || unpack_server "$program" "${servers[$program]}" || {
        ! $needs_debian || stop "$program could not be unpacked. Check your connection, and run this as root."
        echo "Continuing without $program." >&2
    }
done
