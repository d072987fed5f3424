#!/bin/bash
# SPDX-License-Identifier: MIT
# Takes a picture of every window and dialog in Chinese, and fails if a text in one of them has no
# translation or is cut off:
#   tests/chinese.sh FOLDER [preset]
set -euo pipefail
[ $# -ge 1 ] || {
    echo "usage: tests/chinese.sh FOLDER [preset]" >&2
    exit 2
}
mkdir -p "$1"
folder=$(realpath "$1")
preset=${2:-dev}
cd "$(dirname "$0")/.."

installer/setup.sh --tests --pictures
. installer/environment.sh
cmake --preset "$preset" >/dev/null
cmake --build --preset "$preset" --target pictures gui_long_tests
"build/$preset/bin/pictures" "$folder" --chinese
EVERY_WINDOW_CHINESE=1 "build/$preset/bin/gui_long_tests" tst_everywindow hasRoom
