#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds in build/conda with conda-forge's newest Qt and GCC, against an old glibc:
#   installer/linux/build.sh TARGET...
# Requires micromamba. The dependencies are kept in ~/.cache/etcd-registry-browser/linux. To get
# newer ones, delete that folder.
set -euo pipefail
[ $# -gt 0 ] || {
    echo "usage: installer/linux/build.sh TARGET..." >&2
    exit 2
}
cd "$(dirname "$0")/../.."
. installer/linux/environment.sh
toolchain=(-DCMAKE_CXX_COMPILER="$conda/bin/$triplet-g++" -DCMAKE_PREFIX_PATH="$keychain;$conda")

install_packages() {
    command -v micromamba >/dev/null || {
        echo "This build needs micromamba, which is not in PATH. See https://mamba.readthedocs.io." >&2
        exit 1
    }
    local platform
    platform=linux-$(uname -m | sed s/x86_//)
    # The package cache is private, because the archive takes the licences from it.
    CONDA_OVERRIDE_GLIBC=$glibc CONDA_PKGS_DIRS=$linux_cache/packages \
        micromamba create --yes --quiet --prefix "$conda" --override-channels --channel conda-forge \
        "gxx_$platform" "sysroot_$platform=$glibc" glib jemalloc libnghttp2 libsecret pkg-config \
        qt6-main zlib
}

# conda-forge has QtKeychain only for Qt 5. This takes its unpatched source from Debian 13, with
# private lists, so that the system's apt stays as it is.
download_keychain() (
    mkdir -p "$keychain-source/lists/partial"
    cd "$keychain-source"
    apt-get indextargets --format 'deb-src $(REPO_URI) trixie main' 'Label: Debian' | sort -u >sources.list
    apt=(apt-get -qq -o Dir::Etc::sourcelist="$PWD/sources.list" -o Dir::Etc::sourceparts=-
        -o Dir::State::lists="$PWD/lists" -o Dir::Cache="$PWD" -o APT::Sandbox::User=root)
    "${apt[@]}" update
    "${apt[@]}" source --tar-only qtkeychain
    tar -xf qtkeychain_*.orig.tar.* --strip-components=1
)

build_keychain() {
    cmake -S "$keychain-source" -B "$keychain-build" -G Ninja "${toolchain[@]}" \
        -DCMAKE_BUILD_TYPE=Release \
        -DCMAKE_INSTALL_PREFIX="$keychain" -DCMAKE_INSTALL_LIBDIR=lib -DBUILD_WITH_QT6=ON \
        -DBUILD_{TRANSLATIONS,TESTING,TEST_APPLICATION}=OFF
    cmake --build "$keychain-build" --target install
}

if [ ! -e "$linux_cache/done" ]; then
    rm -rf "$conda" "$keychain"{,-source,-build} build/conda
    install_packages
    download_keychain
    build_keychain
    touch "$linux_cache/done"
fi
cmake --preset release -B build/conda "${toolchain[@]}" -DBUILD_TESTING=ON \
    -DCMAKE_EXE_LINKER_FLAGS="-Wl,-rpath-link,$conda/lib" >/dev/null
cmake --build build/conda --target "$@"
