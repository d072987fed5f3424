#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds both programs with build.sh, and packs them with their libraries into a relocatable archive:
#   installer/linux/archive.sh OUTPUT_DIR
# Requires micromamba and installer/setup.sh --packaging.
set -euo pipefail
[ $# -eq 1 ] || {
    echo "usage: installer/linux/archive.sh OUTPUT_DIR" >&2
    exit 2
}
output=$1 here=$(dirname "$0")
build=$here/../../build/conda
. "$here/environment.sh"
"$here/build.sh" etcd-registry-browser documentation
export LC_ALL=C.UTF-8
umask 022

name=$("$build/bin/etcd-registry" --version | sed 's/.* /etcd-registry-browser-/')-linux-$(uname -m)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
root=$work/$name
licences=$root/share/doc/etcd-registry-browser/third-party
libraries=$conda/lib
plugins=$("$conda/bin/qmake6" -query QT_INSTALL_PLUGINS)
translations=$("$conda/bin/qmake6" -query QT_INSTALL_TRANSLATIONS)

# Every system has glibc, and its own modules need its own version.
readonly from_system='^(.*ld-linux.*|lib(c|dl|m|pthread|resolv|rt|util))\.so'

fail() {
    echo "The archive was not built: $1" >&2
    exit 1
}

# bundle FOLDER FILE...: copies files into the archive, and records them for their licences.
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
    # No OpenGL plug-in: it would load the system's Mesa, which crashes beside other libraries.
    for plugin in \
        platforms/libq{offscreen,wayland,xcb}.so \
        platforminputcontexts/lib{compose,ibus}platforminputcontextplugin.so \
        wayland-decoration-client/libbradient.so wayland-shell-integration/libxdg-shell.so \
        iconengines/libqsvgicon.so imageformats/libqsvg.so \
        sqldrivers/libqsqlite.so tls/libqopensslbackend.so; do
        bundle "plugins/${plugin%/*}" "$plugins/$plugin"
    done
    # The system's libsecret might not load beside the archive's GLib.
    bundle lib "$libraries"/lib{ssl.so.3,crypto.so.3,secret-1.so.0}
    bundle share/translations "$translations/qtbase_zh_CN.qm"
    bundle share/fonts /usr/share/fonts/truetype/wqy/wqy-microhei.ttc
    install -m 644 "$here/fonts.conf" "$root/share/fonts/"
}

bundle_linked_libraries() {
    local library path
    { grep '\.so' "$work/bundled" && find "$root/libexec" -type f -executable; } |
        xargs -d '\n' ldd | awk '$2 == "=>" { print $1, $3 }' | sort -u >"$work/linked"
    while read -r library path; do
        [[ ! $library =~ $from_system ]] || continue
        [[ $path == "$linux_cache"/* ]] || fail "$library is not in $linux_cache."
        bundle lib "$path"
    done <"$work/linked"
}

# Run paths, unlike environment variables, do not affect ssh and the other programs that ours start.
relocate() {
    local file
    elf_files >"$work/elf"
    while read -r file; do
        patchelf --set-rpath "\$ORIGIN/$(realpath --relative-to="${file%/*}" "$root/lib")" "$file"
    done <"$work/elf"

    # The libraries look for settings, keyboard layouts and modules in conda's folder. This points
    # them to the system's folders, and pads each C string to its former length.
    CONDA=$conda xargs -d '\n' -a "$work/elf" perl -0 -pi -e '
        next if index($_, $ENV{CONDA}) < 0;
        my $length = length;
        s{\Q$ENV{CONDA}\E/ssl}{/usr/lib/ssl}g;
        s{\Q$ENV{CONDA}\E(?=/etc|/var)}{}g;
        s{\Q$ENV{CONDA}\E}{/usr}g;
        $_ .= "\0" x ($length - length);'
}

# credit PACKAGE VERSION FROM LICENCE FILE...
credit() {
    printf '%-26s %-28s %-12s %s\n' "${@:1:4}" >>"$licences/README"
    mkdir "$licences/$1"
    cp -rL "${@:5}" "$licences/$1/"
}

field() { sed -n "s/^    \"$2\": \"\(.*\)\",\?$/\1/p" "$1"; } # RECORD NAME

add_licences() {
    local record package folder texts
    install -D -m 644 "$here/third-party.txt" "$licences/README"
    cp -rL /usr/share/common-licenses "$licences/"
    sed -n "s|^$conda/\(.*\)|\"\1\"|p" "$work/bundled" |
        grep -lFf - "$conda"/conda-meta/*.json >"$work/records"
    while read -r record; do
        package=$(field "$record" name) folder=$(field "$record" extracted_package_dir)
        case $package in
        libsqlite) texts=() ;;
        libgcc | libstdcxx) texts=("$folder"/share/licenses/*/*) ;;
        libfreetype6) texts=(/usr/share/doc/libfreetype6/copyright) ;; # its package has none
        *) texts=("$folder"/info/licenses/*) ;;
        esac
        credit "$package" "$(field "$record" version)-$(field "$record" build)" conda-forge \
            "$(field "$record" license)" "$folder/info/recipe" "${texts[@]}"
    done <"$work/records"
    credit qtkeychain "$(realpath "$keychain/lib/libqt6keychain.so" | sed 's/.*\.so\.//')" Debian \
        BSD-3-Clause "$keychain-source/COPYING"
    credit fonts-wqy-microhei "$(dpkg-query --show -f '${Version}' fonts-wqy-microhei)" Debian \
        Apache-2.0 /usr/share/doc/fonts-wqy-microhei/copyright
}

check_glibc() {
    local newest
    newest=$({ echo "$glibc" && elf_files | xargs -d '\n' objdump -p |
        sed -n 's/^ *0x.* GLIBC_//p'; } | sort -V | tail -n 1)
    [ "$newest" = "$glibc" ] || fail "it would require glibc $newest instead of $glibc."
}

install_programs
bundle_plugins_and_data
bundle_linked_libraries
relocate
check_glibc
add_licences
cat >"$root/README" <<END
Run bin/etcd-registry-browser or bin/etcd-registry. This folder can be moved anywhere.
It requires glibc $glibc or later.
The manual and the licences are in share/doc/etcd-registry-browser.
END

mkdir -p "$output"
tar -C "$work" --sort=name --owner=0 --group=0 --numeric-owner -czf "$output/$name.tar.gz" "$name"
echo "$output/$name.tar.gz"
