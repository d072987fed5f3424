#!/bin/bash
# SPDX-License-Identifier: MIT
# Runs every command of two releases on equal clusters, healthy and with dead services, with files
# that the previous release stored. It fails on any difference in exit status, JSON or
# metrics, except additions and the corrections in tests/compat/comparisoncommands.h.
#   tests/comparerelease.sh [previous commit, the last release] [new commit, the checkout]
set -euo pipefail
cd "$(dirname "$0")/.."
installer/setup.sh --tests
. installer/environment.sh
. tests/support/lastrelease.sh
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

programs=()
for commit in "${1-$last_release}" "${@:2:1}"; do
    commit=$(git rev-parse --verify "$commit^{commit}")
    program=$cache/release-$commit/etcd-registry
    if [ ! -x "$program" ]; then
        echo "Building the command of ${commit:0:8}"
        build_release "$commit" "$work/$commit" etcd-registry -DETCD_REGISTRY_GUI=OFF
        install -D "$work/$commit/build/bin/etcd-registry" "$program"
    fi
    programs+=("$program")
done

targets=(compare-release)
[ $# -gt 1 ] || programs+=(build/dev/bin/etcd-registry) targets+=(etcd-registry)
cmake --preset dev >/dev/null
cmake --build --preset dev --target "${targets[@]}"
build/dev/bin/compare-release "${programs[@]}"
