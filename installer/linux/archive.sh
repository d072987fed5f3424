#!/bin/bash
# SPDX-License-Identifier: MIT
# Packs the programs of a build and this Debian system's libraries into a relocatable archive:
#   installer/linux/archive.sh BUILD_DIR OUTPUT_DIR
# Requires installer/setup.sh --packaging.
set -euo pipefail
[ $# -eq 2 ] || {
    echo "usage: installer/linux/archive.sh BUILD_DIR OUTPUT_DIR" >&2
    exit 2
}
build=$1 output=$2 here=$(dirname "$0")
export LC_ALL=C
umask 022

name=$("$build/bin/etcd-registry" --version | sed 's/.* /etcd-registry-browser-/')-linux-$(uname -m)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/$name
licences=$root/share/doc/etcd-registry-browser/third-party
libraries=$(qmake6 -query QT_INSTALL_LIBS)
plugins=$(qmake6 -query QT_INSTALL_PLUGINS)

# Every system has the C and C++ run-time libraries, and its own modules need its own versions.
readonly from_system='^(ld-linux.*|lib(c|dl|m|pthread|resolv|rt|gcc_s|stdc\+\+))\.so'

# bundle FOLDER FILE...: copies system files into the archive, and records them for their licences.
bundle() {
    local folder=$root/$1 file
    shift
    for file; do
        install -D -m 644 -t "$folder" "$file"
        realpath "$file" >>"$work/bundled"
    done
}

elf_files() {
    find "$root"/{lib,libexec,plugins} -type f \( -name '*.so*' -o -executable \)
}

install_programs() {
    cmake --install "$build" --prefix "$root" --component programs --strip >/dev/null
    mv "$root/bin" "$root/libexec" # so that qt.conf is not in a folder on the user's PATH
    install -D -t "$root/bin" "$here/etcd-registry-browser"
    ln -s ../libexec/etcd-registry "$root/bin/"
    printf '[Paths]\nPrefix = ..\nPlugins = plugins\nTranslations = share/translations\n' \
        >"$root/libexec/qt.conf"
}

# What is loaded at run time, and so is invisible to ldd
bundle_plugins_and_data() {
    local plugin
    # No OpenGL plug-in: it would load the system's Mesa, which crashes beside older libraries.
    for plugin in \
        platforms/libq{offscreen,wayland-generic,xcb}.so \
        platforminputcontexts/lib{compose,ibus}platforminputcontextplugin.so \
        wayland-shell-integration/libxdg-shell.so \
        iconengines/libqsvgicon.so imageformats/libqsvg.so \
        sqldrivers/libqsqlite.so tls/libqopensslbackend.so; do
        bundle "plugins/${plugin%/*}" "$plugins/$plugin"
    done
    # A newer system's libsecret would not load beside the archive's GLib.
    bundle lib "$libraries"/lib{ssl.so.3,crypto.so.3,secret-1.so.0}
    bundle lib/ossl-modules "$libraries/ossl-modules/legacy.so" # for old PKCS#12 files
    bundle share/translations "$(qmake6 -query QT_INSTALL_TRANSLATIONS)/qtbase_zh_CN.qm"
    bundle share/fonts /usr/share/fonts/truetype/wqy/wqy-microhei.ttc
    install -m 644 "$here/fonts.conf" "$root/share/fonts/"
}

bundle_linked_libraries() {
    local library path
    elf_files | xargs -d '\n' ldd | awk '$2 == "=>" { print $1, $3 }' | sort -u >"$work/linked"
    while read -r library path; do
        [[ $library =~ $from_system ]] || bundle lib "$path"
    done <"$work/linked"
}

# Run paths, unlike environment variables, do not affect ssh and the other programs that ours start.
relocate() {
    local file modules=$libraries/ossl-modules
    # OpenSSL has no relative setting for its modules, so the path is replaced by one as long.
    local padding=${libraries//?//}
    sed -i "s|$modules|\$ORIGIN${padding:7}/ossl-modules|g" "$root/lib/libcrypto.so.3"
    elf_files >"$work/elf"
    while read -r file; do
        patchelf --set-rpath "\$ORIGIN/$(realpath --relative-to="${file%/*}" "$root/lib")" "$file"
    done <"$work/elf"
}

add_licences() {
    local package
    # dpkg knows some files of the merged /usr only by their old paths.
    sort -u "$work/bundled" | sed 's|^/usr|*|' | xargs -d '\n' dpkg-query --search |
        sed 's/: .*//' | sort -u >"$work/packages"
    mkdir -p "$licences"
    cp -rL /usr/share/common-licenses "$licences/"
    {
        cat "$here/third-party.txt"
        while read -r package; do
            cp "/usr/share/doc/${package%:*}/copyright" "$licences/${package%:*}.copyright"
            dpkg-query --show -f '${Package;-44} ${source:Package}=${source:Version}\n' "$package"
        done <"$work/packages"
    } >"$licences/README"
}

newest_required() {
    elf_files | xargs -d '\n' objdump -p | sed -n "s/^ *0x.* $1_\([0-9.]*\)$/\1/p" | sort -V | tail -n 1
}

install_programs
bundle_plugins_and_data
bundle_linked_libraries
relocate
add_licences
cat >"$root/README" <<END
Run bin/etcd-registry-browser or bin/etcd-registry. This folder can be moved anywhere.
It requires glibc $(newest_required GLIBC) and a libstdc++ with GLIBCXX_$(newest_required GLIBCXX), or later versions.
The manual and the licences are in share/doc/etcd-registry-browser.
END

mkdir -p "$output"
tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner -czf "$output/$name.tar.gz" "$name"
echo "$output/$name.tar.gz"
