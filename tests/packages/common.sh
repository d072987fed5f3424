# SPDX-License-Identifier: MIT
# For the scripts in this folder: a temporary folder, servers that end with the script, and trees.

. tests/support/debiantree.sh

work=$(mktemp -d)
servers=()
trap 'kill "${servers[@]}" 2>/dev/null || true; wait; rm -rf --one-file-system "$work"' EXIT

fail() {
    echo "FAILED: $1" >&2
    exit 1
}

# await COMMAND...: until it succeeds. The limit only ends a test that hangs.
await() {
    local limit=$((SECONDS + ${AWAIT_SECONDS:-300}))
    until "$@"; do
        [ $SECONDS -lt $limit ] || fail "timed out: $*"
        sleep 0.2
    done
}

# start_cluster BUILD_DIR: the reference cluster. Sets ETCD_REGISTRY and certificates, their folder.
start_cluster() {
    "$1/bin/reference-cluster" </dev/null >"$work/cluster" &
    servers+=($!)
    await grep -qs '^# Ready' "$work/cluster"
    . "$work/cluster"
    certificates=$(dirname "$(sed 's/.*[?&]ca=\([^&]*\).*/\1/' <<<"$ETCD_REGISTRY")")
}

# fresh_tree SUITE: sets tree to a new minimal Debian, with a user who has the cluster's certificates.
fresh_tree() {
    make_tree "$1" "$cache/clean-$1"
    tree=$(mktemp -d -p "$work")
    cp -a "$cache/clean-$1/." "$tree"
    mkdir -p "$tree$certificates"
    cp -r "$certificates/." "$tree$certificates"
    in_tree "$tree" useradd --create-home tester
    in_tree "$tree" chown -R tester "$certificates"
    install -m 755 tests/packages/mainjob.sh "$tree/usr/local/bin/mainjob"
}

# as_user [VARIABLE=VALUE...] COMMAND...: in the home folder of the tree's user
as_user() {
    in_tree "$tree" setpriv --reuid tester --regid tester --clear-groups env -C /home/tester \
        HOME=/home/tester PATH=/home/tester/bin:/usr/local/bin:/usr/bin:/bin \
        ETCD_REGISTRY="$ETCD_REGISTRY" "$@"
}

# run_demo VARIABLE=VALUE...: with the programs and the etcd in the user's PATH. Writes demo.png.
run_demo() {
    as_user env -u ETCD_REGISTRY "$@" etcd-registry-browser --demo --screenshot demo.png >"$work/table"
    grep -qE '^Kratos +checkout +6$' "$work/table" || fail "the demo shows: $(<"$work/table")"
}

apt_in_tree() {
    in_tree "$tree" env DEBIAN_FRONTEND=noninteractive apt-get -y --no-install-recommends \
        -o Dpkg::Options::=--force-unsafe-io "$@" &>"$work/apt.log" || {
        cat "$work/apt.log"
        fail "apt-get $*"
    }
}
