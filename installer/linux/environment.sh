# SPDX-License-Identifier: MIT
# Source this to install or find conda-forge's compiler, Qt and etcd. The Linux archive is built
# with them, and so is everything else where the system's packages cannot be used.
# To get newer versions, delete ~/.cache/etcd-registry-browser/linux.

. "$(dirname "${BASH_SOURCE[0]}")/../environment.sh"
glibc=2.28 # the newest version that the archive may require
linux_cache=$(realpath -m "$cache/linux")
conda=$linux_cache/conda
keychain=$linux_cache/keychain
triplet=$(uname -m)-conda-linux-gnu
conda_platform=linux-$(uname -m | sed s/x86_//)
micromamba_url=https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html

# Prints the path of a program that can install from conda-forge, or fails.
find_conda() {
    type -P micromamba || type -P mamba || type -P conda
}

# create_conda_environment FOLDER PACKAGE...: exits if it fails.
create_conda_environment() {
    local program
    program=$(find_conda) || {
        echo "This needs micromamba, mamba or conda in PATH. See $micromamba_url" >&2
        exit 1
    }
    rm -rf "$1"
    "$program" create --yes --quiet --prefix "$1" --override-channels --channel conda-forge "${@:2}" || {
        echo "${program##*/} failed. Check your connection and free disk space, then try again." >&2
        exit 1
    }
}

# CMake keeps its first compiler, so this resets the build folders whose cache lacks the text.
forget_compilers() { # TEXT
    local file
    for file in build/{dev,quick,release,ci}/CMakeCache.txt; do
        [ ! -e "$file" ] || grep -qF "$1" "$file" || rm -r "$file" "${file%/*}/CMakeFiles"
    done
}

install_conda_packages() {
    local packages=("gxx_$conda_platform>=16" "sysroot_$conda_platform=$glibc" ccache 'cmake>=4.4' curl
        'etcd>=3.4' glib jemalloc libnghttp2 libsecret ninja openssl pkg-config 'qt6-main>=6.4' zlib)
    [ "$(cat "$conda/packages.txt" 2>/dev/null)" != "${packages[*]}" ] || return 0
    echo "Installing conda-forge's compiler, Qt and etcd into $linux_cache (about 3 GB)."
    rm -rf "$keychain"
    mkdir -p "$linux_cache/packages"
    # The package cache is private, because the archive takes the licences from it.
    CONDA_OVERRIDE_GLIBC=$glibc CONDA_PKGS_DIRS=$linux_cache/packages \
        create_conda_environment "$conda" "${packages[@]}"
    cat >"$linux_cache/toolchain.cmake" <<END
set(CMAKE_CXX_COMPILER "$conda/bin/$triplet-g++")
list(APPEND CMAKE_PREFIX_PATH "$conda")
set(CMAKE_EXE_LINKER_FLAGS_INIT "\"-Wl,-rpath-link,$conda/lib\"")
set(LLD OFF CACHE FILEPATH "The system's lld may be too old for this compiler")
set(ETCD_REGISTRY_KEYCHAIN OFF CACHE BOOL "conda-forge has QtKeychain only for Qt 5")
END
    echo "${packages[*]}" >"$conda/packages.txt"
}

# From now on, installer/environment.sh selects these tools.
use_conda_tools() {
    local program
    install_conda_packages
    mkdir -p "$linux_cache/tools" "$cache/bin"
    for program in ccache cmake ctest etcd etcdctl ninja openssl; do
        ln -sf "$conda/bin/$program" "$linux_cache/tools/"
    done
    for program in curl etcd; do # used only if the system has none
        ln -sf "$conda/bin/$program" "$cache/bin/"
    done
    forget_compilers linux/toolchain.cmake
}
