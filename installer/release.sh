#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds every package of a release into an empty folder, with their checksums in SHA256SUMS:
#   installer/release.sh [--preset NAME] OUTPUT_DIR
#   --preset  the CMake preset; the default is release
# Run it on the oldest supported Debian, whose glibc the archive then requires.
set -euo pipefail

preset=release
if [ $# -eq 3 ] && [ "$1" = --preset ]; then
    preset=$2
    shift 2
fi
if [ $# -ne 1 ] || [[ $1 == -* ]]; then
    echo "usage: installer/release.sh [--preset NAME] OUTPUT_DIR" >&2
    exit 2
fi
mkdir -p "$1"
output=$(realpath "$1")
if [ -n "$(ls -A "$output")" ]; then
    echo "$output is not empty. Choose another folder, so that no old file gets into the release." >&2
    exit 2
fi
cd "$(dirname "$0")/.."

installer/setup.sh --packaging
cmake --preset "$preset" >/dev/null
cmake --build --preset "$preset" --target etcd-registry-browser documentation
cpack --config "build/$preset/CPackConfig.cmake" -B "$output" >/dev/null
rm -r "$output/_CPack_Packages"
installer/linux/archive.sh "build/$preset" "$output" >/dev/null

cd "$output"
sums=$(sha256sum -- *)
tee SHA256SUMS <<<"$sums"
