#!/bin/bash
# SPDX-License-Identifier: MIT
# Cross-builds Qt, OpenSSL and nghttp2 for Windows from Debian's source packages, in
# ~/.cache/etcd-registry-browser/windows. The first run takes about an hour of processor time.
# A finished step is not repeated, and an interrupted one continues. To get newer sources, delete
# that folder.
set -euo pipefail
. "$(dirname "$0")/environment.sh"

mkdir -p "$windows_cache"/{apt/lists/partial,apt/cache,build,done,logs,sources} "$WINDOWS_PREFIX"
cd "$windows_cache"
exec 9>lock
flock 9

# These lists of source packages are private, so that the system's apt stays as it is.
apt_options=(
    -o Dir::Etc::sourcelist="$PWD/apt/sources.list" -o Dir::Etc::sourceparts=-
    -o Dir::State::lists="$PWD/apt/lists" -o Dir::Cache="$PWD/apt/cache" -o APT::Sandbox::User=root
)

# download PACKAGE: unpacks the newest version that the mirror has into sources/PACKAGE/tree.
download() {
    local package=$1 version
    apt-get indextargets --format 'deb-src $(REPO_URI) $(RELEASE) $(COMPONENT)' \
        'Origin: Debian' 'Component: main' | sort -u >apt/sources.list
    apt-get "${apt_options[@]}" update
    mkdir -p "sources/$package"
    cd "sources/$package"
    for version in $(apt-cache "${apt_options[@]}" showsrc --only-source "$package" |
        sed -n 's/^Version: //p' | sort -urV); do
        apt-get "${apt_options[@]}" source --download-only --only-source "$package=$version" || continue
        rm -rf tree
        dpkg-source --extract "${package}_${version#*:}.dsc" tree
        echo "$version" >version
        return
    done
    echo "No version of the source package $package could be downloaded." >&2
    return 1
}

configure_openssl() {
    mkdir -p build/openssl
    cd build/openssl
    CC=gcc-posix CFLAGS=-O1 ../../sources/openssl/tree/Configure mingw64 shared no-tests no-engine \
        no-module --cross-compile-prefix=$mingw-
    make build_generated
    # Qt loads the libraries at run time, so it needs only these.
    mkdir -p "$WINDOWS_PREFIX/include/openssl"
    cp include/openssl/*.h ../../sources/openssl/tree/include/openssl/*.h "$WINDOWS_PREFIX/include/openssl"
}

# OpenSSL loads settings and modules from these folders, so only administrators may write there.
# openssl.exe is for the unit tests.
build_openssl() {
    local folder='C:/Program Files/Common Files/SSL'
    make -C build/openssl -j "$jobs" OPENSSLDIR="$folder" MODULESDIR="$folder/ossl-modules" \
        ENGINESDIR="$folder/engines-3" apps/openssl.exe
    install -D -t "$WINDOWS_PREFIX/bin" build/openssl/{lib{crypto,ssl}-3-x64.dll,apps/openssl.exe}
}

# Debian removes Qt's copy of SQLite.
add_sqlite() {
    mkdir -p build/sqlite3 sources/qt6-base/tree/src/3rdparty/sqlite
    (cd build/sqlite3 && ../../sources/sqlite3/tree/configure && make sqlite3.c)
    cp build/sqlite3/sqlite3.[ch] sources/qt6-base/tree/src/3rdparty/sqlite
}

# direct2d must stay on, or Qt drops its DirectWrite font engine. Debian removes what tabletevent needs.
configure_qt() {
    cmake -S sources/qt6-base/tree -B build/qt -G Ninja \
        -DCMAKE_TOOLCHAIN_FILE="$toolchain" -DCMAKE_INSTALL_PREFIX="$WINDOWS_PREFIX" "${host_qt[@]}" \
        -DQT_QMAKE_TARGET_MKSPEC=win32-g++ -DQT_QMAKE_DEVICE_OPTIONS=CROSS_COMPILE=$mingw- \
        -DCMAKE_BUILD_TYPE=Release -DQT_USE_DEFAULT_CMAKE_OPTIMIZATION_FLAGS=ON \
        -DCMAKE_{C,CXX}_FLAGS_RELEASE="-O1 -DNDEBUG" \
        -DBUILD_SHARED_LIBS=ON -DBUILD_WITH_PCH=ON -DQT_BUILD_{EXAMPLES,TESTS}=OFF \
        -DINPUT_opengl=no -DINPUT_openssl=runtime -DFEATURE_sql_sqlite=ON \
        -DFEATURE_{androiddeployqt,windeployqt,pkg_config,dbus,xml,concurrent,printsupport,vulkan}=OFF \
        -DFEATURE_{schannel,tabletevent,direct2d1_1,sql_odbc,sqlmodel,jpeg,gif,pdf,system_zlib}=OFF \
        -DFEATURE_{textodfwriter,textmarkdownreader,textmarkdownwriter,tuiotouch}=OFF
}

build_qt() {
    cmake --build build/qt --parallel "$jobs"
    cmake --install build/qt
}

# With clock_gettime, this version leaves time_now_sec undefined. It also asks for the policies of a
# CMake that is no longer supported.
build_nghttp2() {
    cmake -S sources/nghttp2/tree -B build/nghttp2 -G Ninja \
        -DCMAKE_TOOLCHAIN_FILE="$toolchain" -DCMAKE_INSTALL_PREFIX="$WINDOWS_PREFIX" \
        -DCMAKE_BUILD_TYPE=Release -DENABLE_LIB_ONLY=ON -DENABLE_DOC=OFF -DHAVE_CLOCK_GETTIME=0 \
        -DCMAKE_POLICY_VERSION_MINIMUM=3.5
    cmake --build build/nghttp2 --parallel "$jobs"
    cmake --install build/nghttp2
}

step() {
    local name=${1//_/-}${2:+-$2}
    [ ! -e "done/$name" ] || return 0
    echo "Windows dependencies: $name"
    # Bash ignores -e in a command whose status is tested.
    set +e
    (set -e; "$@") >"logs/$name.log" 2>&1
    local status=$?
    set -e
    if [ $status -ne 0 ]; then
        tail -n 30 "logs/$name.log" >&2
        echo "The step $name failed. Its output is in $PWD/logs/$name.log." >&2
        exit 1
    fi
    touch "done/$name"
}

for package in qt6-base openssl sqlite3 nghttp2; do
    step download $package
done
step configure_openssl
step add_sqlite
step configure_qt
step build_qt
step build_nghttp2
step build_openssl
