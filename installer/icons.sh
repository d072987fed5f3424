#!/bin/bash
# SPDX-License-Identifier: MIT
# Regenerates the icons for Windows and macOS from the SVG. Needs librsvg2-bin, icoutils and icnsutils.
set -euo pipefail
cd "$(dirname "$0")"

name=etcd-registry-browser
sizes=$(mktemp -d)
trap 'rm -r "$sizes"' EXIT
for size in 16 32 48 128 256 512; do
    rsvg-convert -w $size -o "$sizes/$size.png" $name.svg
done
icotool -c -o windows/$name.ico "$sizes"/{16,32,48}.png --raw="$sizes/256.png"
png2icns macos/$name.icns "$sizes"/{16,32,128,256,512}.png >/dev/null
