#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds in build/conda with conda-forge's newest Qt and GCC, against an old glibc:
#   installer/linux/build.sh TARGET...
# Requires micromamba, mamba or conda, and apt for the source of QtKeychain.
set -euo pipefail
[ $# -gt 0 ] || {
    echo "usage: installer/linux/build.sh TARGET..." >&2
    exit 2
}
cd "$(dirname "$0")/../.."
. installer/linux/environment.sh
toolchain=(--toolchain "$linux_cache/toolchain.cmake" -DCMAKE_PREFIX_PATH="$keychain")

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

install_conda_packages
if [ ! -e "$keychain/done" ]; then
    rm -rf "$keychain"{,-source,-build} build/conda
    download_keychain
    build_keychain
    touch "$keychain/done"
fi
cmake --preset release -B build/conda "${toolchain[@]}" -DBUILD_TESTING=ON \
    -DETCD_REGISTRY_KEYCHAIN=ON >/dev/null
cmake --build build/conda --target "$@"
