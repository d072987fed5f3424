#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the Linux packages of a release, validates them, and uses each as its users would:
#   tests/package.sh [preset, ci]
# The archive and the Debian packages are tested in minimal Debian trees, which requires root.
set -euo pipefail
cd "$(dirname "$0")/.."

preset=${1-ci}
build=build/$preset
release=$(mktemp -d)
trap 'rm -rf "$release"' EXIT

installer/setup.sh --tests
. installer/environment.sh
installer/release.sh --linux --preset "$preset" "$release"
cmake --build --preset "$preset" --target reference-cluster
(cd "$release" && sha256sum --check --quiet SHA256SUMS)
lintian --fail-on error "$release"/*.deb
desktop-file-validate installer/*.desktop
appstreamcli validate --no-net installer/*.metainfo.xml

for test in library archive debian; do
    tests/packages/$test.sh "$build" "$release" || [ $? -eq 77 ] # 77: it has printed why it cannot run
done
