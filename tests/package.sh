#!/bin/bash
# SPDX-License-Identifier: MIT
# Makes the packages of a preset that is built, holds them against lintian (no error), validates what
# belongs to the desktop, installs them into a folder of their own and tries what is there:
#   tests/package.sh [preset, ci]
set -euo pipefail
cd "$(dirname "$0")/.."

installer/setup.sh --packaging
build=$PWD/build/${1-ci}
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT

rm -f "$build"/*.deb
(cd "$build" && cpack >/dev/null)
packages=("$build"/*.deb)
lintian --fail-on error "${packages[@]}"

mkdir -p "$root"/var/lib/dpkg/{info,triggers,updates}
touch "$root/var/lib/dpkg/status"
# Nothing of a distribution is there, so nothing that the packages depend on
dpkg --root="$root" --force-depends --force-not-root --force-script-chrootless \
    --log="$root/log" --install "${packages[@]}" >/dev/null 2>&1

usr=$root/usr
desktop-file-validate "$usr"/share/applications/*.desktop
appstreamcli validate --no-net "$usr"/share/metainfo/*.xml
"$usr/bin/etcd-registry" --version
"$usr/bin/etcd-registry-browser" --version
cmake -S examples/service -B "$root/example" -DCMAKE_PREFIX_PATH="$usr" >/dev/null
cmake --build "$root/example" >/dev/null
ls "$root/example/service" >/dev/null
echo "Installed: $(cd "$build" && echo ./*.deb)"
