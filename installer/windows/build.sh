#!/bin/bash
# SPDX-License-Identifier: MIT
# Cross-builds both programs for 64-bit Windows in build/windows, into a zip and an installer:
#   installer/windows/build.sh OUTPUT_DIR
# It installs its tools, and the first run also builds Qt; see dependencies.sh.
set -euo pipefail
if [ $# -ne 1 ] || [[ $1 == -* ]]; then
    echo "usage: installer/windows/build.sh OUTPUT_DIR" >&2
    exit 2
fi
mkdir -p "$1"
output=$(realpath "$1")
cd "$(dirname "$0")/../.."
here=$PWD/installer/windows build=build/windows
. "$here/environment.sh"
export LC_ALL=C.UTF-8
umask 022

installer/setup.sh --windows
"$here/dependencies.sh"
cmake --preset release -B $build -DCMAKE_TOOLCHAIN_FILE="$toolchain" "${host_qt[@]}" \
    -DBUILD_TESTING=ON >/dev/null
cmake --build $build --parallel "$jobs" --target etcd-registry etcd-registry-browser

version=$(sed -n 's/^CMAKE_PROJECT_VERSION:STATIC=//p' $build/CMakeCache.txt)
name=etcd-registry-browser-$version-windows-x86_64
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/$name

# What is loaded at run time, and so is in no table of imports
add_plugins_and_data() {
    local plugin
    for plugin in platforms/qwindows sqldrivers/qsqlite tls/qopensslbackend; do
        install -D "$WINDOWS_PREFIX/plugins/$plugin.dll" "$root/plugins/$plugin.dll"
    done
    cp "$WINDOWS_PREFIX"/bin/lib{crypto,ssl}-3-x64.dll "$root"
    install -D -m 644 -t "$root/translations" "$(qmake6 -query QT_INSTALL_TRANSLATIONS)/qtbase_zh_CN.qm"
    # Otherwise Qt would look for plug-ins in the parent folder.
    printf '[Paths]\r\nPrefix = .\r\n' >"$root/qt.conf"
}

# add_imports FILE...: the DLLs that the files need, recursively. Those not found are part of Windows.
add_imports() {
    local library folder
    for library in $($mingw-objdump -p "$@" | sed -n 's/^\tDLL Name: //p' | sort -u); do
        for folder in "$WINDOWS_PREFIX/bin" "${compiler_libraries[@]}"; do
            if [ -e "$folder/$library" ] && [ ! -e "$root/$library" ]; then
                cp "$folder/$library" "$root"
                add_imports "$root/$library"
            fi
        done
    done
}

add_licences() {
    local licences=$root/licences source package
    mkdir -p "$licences/common-licenses"
    cp -L /usr/share/common-licenses/* "$licences/common-licenses"
    {
        cat "$here/third-party.txt"
        for source in "$windows_cache"/sources/*; do
            cp "$source/tree/debian/copyright" "$licences/${source##*/}.txt"
            echo "${source##*/}=$(<"$source/version")"
        done
        for package in gcc-mingw-w64-base mingw-w64-common qt6-translations-l10n; do
            cp "/usr/share/doc/$package/copyright" "$licences/$package.txt"
            dpkg-query --show -f '${source:Package}=${source:Version}\n' $package
        done
    } >"$licences/README.txt"
}

# The uninstaller deletes only these, because the user may have chosen a folder with other files.
list_for_uninstaller() {
    find "$root" -depth -mindepth 1 -type d -printf 'RMDir "$INSTDIR/%P"\n' \
        -o -printf 'Delete "$INSTDIR/%P"\n' | tr / '\\'
}

cmake --install $build --prefix "$root" --component programs >/dev/null
add_plugins_and_data
add_imports "$root"/*.{exe,dll} "$root"/plugins/*/*.dll
$mingw-strip "$root"/*.{exe,dll} "$root"/plugins/*/*.dll
add_licences

rm -f "$output/$name.zip"
(cd "$work" && zip -qrX "$output/$name.zip" "$name")
list_for_uninstaller >"$work/files.nsh"
makensis -V2 -WX -INPUTCHARSET UTF8 -DVERSION="$version" -DROOT="$root" -DFILES="$work/files.nsh" \
    -DKILOBYTES="$(du -sk --apparent-size "$root" | cut -f1)" -DOUTPUT="$output/$name-setup.exe" \
    "$here/installer.nsi"
printf '%s\n' "$output/$name"{.zip,-setup.exe}
