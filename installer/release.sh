#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds every package of a release into an empty folder, with their checksums in SHA256SUMS:
#   installer/release.sh [--linux] [--preset NAME] OUTPUT_DIR
#   --linux   only the Debian packages and the Linux archive
#   --preset  the CMake preset of the Debian packages; the default is release
# Run it on the oldest supported Debian. The archive needs micromamba.
set -euo pipefail

linux_only=false preset=release
while [ $# -gt 1 ]; do
    case $1 in
    --linux) linux_only=true ;;
    --preset) preset=$2 && shift ;;
    *) break ;;
    esac
    shift
done
if [ $# -ne 1 ] || [[ $1 == -* ]]; then
    echo "usage: installer/release.sh [--linux] [--preset NAME] OUTPUT_DIR" >&2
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
. installer/environment.sh
cmake --preset "$preset" >/dev/null
cmake --build --preset "$preset" --target etcd-registry-browser documentation
cpack --config "build/$preset/CPackConfig.cmake" -B "$output" >/dev/null
rm -r "$output/_CPack_Packages"
installer/linux/archive.sh "$output"
$linux_only || installer/windows/build.sh "$output"

cd "$output"
sums=$(sha256sum -- *)
tee SHA256SUMS <<<"$sums"
