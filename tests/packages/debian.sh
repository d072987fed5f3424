#!/bin/bash
# SPDX-License-Identifier: MIT
# Installs the Debian packages on a minimal system, and upgrades the packages of the first and the
# last release:
#   tests/packages/debian.sh BUILD_DIR RELEASE_DIR
set -euo pipefail
. tests/packages/common.sh
. tests/support/lastrelease.sh
build=$1 release=$2
suite=$(. /etc/os-release && echo "$VERSION_CODENAME")
readonly first_release=056c473

build_old_package() { # COMMIT: leaves it in the cache
    local package=$cache/release-$1-$suite/old.deb
    [ ! -f "$package" ] || return 0
    build_release "$1" "$work/$1" package
    install -D -m 644 "$work/$1"/build/etcd-registry-browser_*.deb "$package"
}

is_installed() {
    [ "$(in_tree "$tree" dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]
}

user_data() {
    (cd "$tree/home/tester" && find .config .local -type f -exec sha256sum {} + | sort)
}

build_old_package $first_release
build_old_package $last_release
start_cluster "$build"
fresh_tree "$suite"
cp "$release"/etcd-registry_*.deb "$tree/tmp/command.deb"
cp "$release"/etcd-registry-browser_*.deb "$tree/tmp/browser.deb"
version=$("$build/bin/etcd-registry" --version)
apt_in_tree update

echo "The command alone"
apt_in_tree install /tmp/command.deb
! is_installed libqt6gui6 || fail "the command depends on Qt Gui"
as_user mainjob
apt_in_tree remove etcd-registry

for old_release in $first_release $last_release; do
    echo "Upgrade from $old_release"
    cp "$cache/release-$old_release-$suite/old.deb" "$tree/tmp/"
    apt_in_tree install /tmp/old.deb
    old_version=$(as_user etcd-registry --version)
    install -D -t "$tree/home/tester/.config/etcd-registry-browser" \
        tests/compat/$first_release/{connections.json,etcd-registry-browser.conf}
    install -D -t "$tree/home/tester/.local/share/etcd-registry-browser/etcd-registry-browser/journal" \
        tests/compat/$first_release/journal.jsonl
    in_tree "$tree" chown -R tester /home/tester
    profiles=$(as_user etcd-registry profiles --output names)
    [[ $profiles == *"Shop live"* ]] || fail "$old_release does not read its saved connections"
    data=$(user_data)
    apt_in_tree install /tmp/browser.deb
    [ "$(as_user etcd-registry --version)" = "$version" ] || fail "the command was not upgraded"
    [ "$(user_data)" = "$data" ] || fail "the upgrade changed the user's files"
    [ "$(as_user etcd-registry profiles --output names)" = "$profiles" ] || fail "saved connections are lost"
    for package in ca-certificates libqt6sql6-sqlite openssh-client qt6-wayland; do
        is_installed $package || fail "$package was not installed"
    done
    as_user mainjob
    as_user QT_QPA_PLATFORM=offscreen etcd-registry-browser "$ETCD_REGISTRY" --screenshot window.png >"$work/table"
    grep -q payment "$work/table" || fail "the window shows no services"

    echo "Both packages, and either without the other"
    apt_in_tree install /tmp/command.deb
    apt_in_tree remove etcd-registry
    as_user etcd-registry --version
    apt_in_tree install /tmp/command.deb
    apt_in_tree remove etcd-registry-browser
    as_user etcd-registry --version
    apt_in_tree remove etcd-registry

    echo "Upgrade to both packages at once, and back"
    apt_in_tree install /tmp/old.deb
    apt_in_tree install /tmp/command.deb /tmp/browser.deb
    [ "$(as_user etcd-registry --version)" = "$version" ] || fail "the command was not upgraded"
    apt_in_tree install --allow-downgrades /tmp/old.deb
    [ "$(as_user etcd-registry --version)" = "$old_version" ] || fail "the downgrade failed"
    apt_in_tree purge etcd-registry-browser
    ! is_installed etcd-registry || apt_in_tree purge etcd-registry
    ! in_tree "$tree" dpkg-divert --list | grep etcd-registry || fail "a diversion remains"
    ! find "$tree/usr" -name '*etcd-registry*' | grep . || fail "files remain"
done

echo "The demo"
apt_in_tree install /tmp/browser.deb etcd-server
run_demo QT_QPA_PLATFORM=offscreen
echo "The Debian packages work."
