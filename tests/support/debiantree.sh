# SPDX-License-Identifier: MIT
# Minimal Debian systems in folders, for tests that must not depend on this machine or change it.

. "$(dirname "${BASH_SOURCE[0]}")/apt.sh"

# Exits with 77, the status of a test that cannot run here.
cannot_make_tree() {
    echo "NOT tested in a Debian tree: $1" >&2
    exit 77
}

# make_tree SUITE FOLDER: bootstraps the suite, unless the folder exists.
make_tree() {
    local suite=$1 tree=$2 mirror
    [ "$(id -u)" -eq 0 ] || cannot_make_tree "that requires root."
    command -v debootstrap >/dev/null || cannot_make_tree "debootstrap is not installed."
    unshare --mount true || cannot_make_tree "nothing can be mounted here."
    if [ ! -d "$tree" ]; then
        mirror=$(debian_mirror)
        [ -n "$mirror" ] || cannot_make_tree "apt's sources name no Debian archive."
        mkdir -p "$(dirname "$tree")"
        rm -rf "$tree.new"
        debootstrap --variant=minbase \
            --keyring=/usr/share/keyrings/debian-archive-keyring.gpg \
            "$suite" "$tree.new" "$mirror" >"$tree.log" ||
            cannot_make_tree "debootstrap failed; see $tree.log."
        apt-config dump | grep -E '^Acquire::(http|https)' >"$tree.new/etc/apt/apt.conf.d/host" || true
        printf '#!/bin/sh\nexit 101\n' >"$tree.new/usr/sbin/policy-rc.d" # no service is started
        chmod +x "$tree.new/usr/sbin/policy-rc.d"
        mv "$tree.new" "$tree"
    fi
    cp /etc/resolv.conf "$tree/etc/"
}

# in_tree FOLDER COMMAND...: runs the command there as root, with the checkout read-only at /source.
# Its mounts and processes end with it.
in_tree() {
    unshare --mount --pid --fork --kill-child bash -euc '
        mkdir -p "$0/source"
        mount --bind "$PWD" "$0/source"
        mount -o remount,ro,bind "$0/source"
        mount -t proc proc "$0/proc"
        mount --rbind /dev "$0/dev"
        exec chroot "$0" env -i HOME=/root PATH=/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C.UTF-8 "$@"
    ' "$@"
}
