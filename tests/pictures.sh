#!/bin/bash
# SPDX-License-Identifier: MIT
#   tests/pictures.sh FOLDER
# Takes a picture of every window and dialog for each of {light, dark} x {100, 200 %} x {English, the
# pseudo-language} x {1024 x 700, 800 x 500}, and makes sheets of them if ImageMagick is installed.
#   tests/pictures.sh --chinese FOLDER
# Takes them in Chinese, and fails if a text is untranslated or truncated.
#   tests/pictures.sh --manual
# Replaces the pictures in docs, with the font Inter at scale 2.
set -euo pipefail
mode=every
[[ ${1-} != --* ]] || { mode=${1#--} && shift; }
case $mode:$# in
every:1 | chinese:1) mkdir -p "$1" && folder=$(realpath "$1") ;;
manual:0) ;;
*)
    echo "usage: tests/pictures.sh [--chinese] FOLDER | --manual" >&2
    exit 2
    ;;
esac
cd "$(dirname "$0")/.."

build() { # TARGET...
    . installer/environment.sh
    cmake --preset dev >/dev/null
    cmake --build --preset dev --target "$@"
}

case $mode in
every)
    installer/setup.sh --tests
    build pictures
    build/dev/bin/pictures "$folder"
    command -v montage >/dev/null || exit 0
    for look in "$folder"/start-{light,dark}-*.png; do
        look=${look#"$folder"/start-}
        montage -label '%t' "$folder"/*-"$look" -tile 5x -geometry 640x+8+8 "$folder/$look"
    done
    ;;
chinese)
    installer/setup.sh --tests --pictures
    build pictures gui_long_tests
    build/dev/bin/pictures "$folder" --chinese
    EVERY_WINDOW_CHINESE=1 build/dev/bin/gui_long_tests tst_everywindow hasRoom
    ;;
manual)
    installer/setup.sh --pictures
    build docpictures etcd-registry-browser
    tour=$(mktemp -d)
    trap 'rm -rf "$tour"' EXIT
    export FONTCONFIG_FILE=$PWD/tests/gui/docfonts.conf QT_SCALE_FACTOR=2
    export QT_QPA_PLATFORM=offscreen:configfile=$tour/screen.json # dialogs fit themselves to it
    echo '{"screens": [{"name": "large", "width": 3840, "height": 2160}]}' >"$tour/screen.json"
    build/dev/bin/docpictures docs
    build/dev/bin/docpictures docs --chinese
    XDG_CONFIG_HOME=$tour build/dev/bin/etcd-registry-browser --demo --tour "$tour"
    for picture in docs/tour/*.png; do
        cp "$tour/${picture##*/}" "$picture"
    done
    ;;
esac
