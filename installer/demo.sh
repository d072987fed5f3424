#!/bin/bash
# SPDX-License-Identifier: MIT
# Installs what is missing, builds both programs and starts the window in a demo session.
# tests/run.sh uses the same build.
# Without a display it runs off screen, writes demo.png and prints the table of services.
#   --tour FOLDER   walks the guided tour by itself, off screen, and writes its pictures there
set -euo pipefail
if [ "${1-}" = --tour ]; then
    tour=${2:?--tour needs a folder}
    [[ $tour == /* ]] || tour=$PWD/$tour
fi
cd "$(dirname "$0")/.."

installer/setup.sh
. installer/environment.sh
options=(--preset dev)
[ "$(uname -s)" = Linux ] || options+=(-DBUILD_TESTING=OFF) # the tests need Linux
cmake "${options[@]}"
cmake --build --preset dev --target etcd-registry-browser etcd-registry

browser=build/dev/bin/etcd-registry-browser
display=${DISPLAY-}${WAYLAND_DISPLAY-}
if [ "$(uname -s)" = Darwin ]; then
    browser+=.app/Contents/MacOS/etcd-registry-browser
    display=always
fi
if [ -n "${tour-}" ]; then
    QT_QPA_PLATFORM=offscreen exec "$browser" --demo --tour "$tour"
fi
if [ -n "$display" ]; then
    exec "$browser" --demo
fi
echo "No display found. Running the demo off screen and writing demo.png."
QT_QPA_PLATFORM=offscreen exec "$browser" --demo --screenshot demo.png
