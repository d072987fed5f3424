# SPDX-License-Identifier: MIT
# The compiler, CMake and Node.js for a system whose libraries are new enough, but not these tools.

# has_version MINIMUM COMMAND...: whether the first number that the command prints is at least that
has_version() {
    [[ $("${@:2}" 2>/dev/null) =~ [0-9]+(\.[0-9]+)* ]] &&
        printf '%s\n' "$1" "${BASH_REMATCH[0]}" | sort --version-sort --check=quiet
}

has_compiler() { [ -n "${CXX-}" ] || has_version 16 c++ -dumpversion; } # CMake checks a named one
has_cmake() { has_version 4.4 cmake --version; }
has_node() { has_version 26 node --version; }

# install_tool PACKAGE=VERSION PROGRAM...: from conda-forge, to where installer/environment.sh finds it
install_tool() {
    local prefix=$cache/toolchain/${1%=*} program
    find_conda >/dev/null || return 1
    echo "Installing conda-forge's ${1/=/ } into $prefix."
    echo "To use it in your own shell, run: . installer/environment.sh"
    create_conda_environment "$prefix" "$1"
    mkdir -p "$cache/toolchain/bin"
    for program in "${@:2}"; do
        ln -sf "$prefix/bin/$program" "$cache/toolchain/bin/"
    done
    hash -r
}

# Its programs must run without the cache. So they use the system's libraries and libgcc_s, contain
# the C++ runtime, and get no run path.
install_compiler() {
    local package=gxx_impl_$conda_platform
    local prefix=$cache/toolchain/$package
    install_tool "$package=16" || return 1
    sed --in-place 's/%{!static:-rpath [^}]*}//' "$prefix"/lib/gcc/*/*/specs
    mkdir "$prefix/system"
    echo "GROUP ( /lib/$(uname -m)-linux-gnu/libgcc_s.so.1 -lgcc )" >"$prefix/system/libgcc_s.so"
    printf '#!/bin/bash\nexec %q --sysroot=/ -static-libstdc++ -L%q "$@"\n' \
        "$prefix/bin/$triplet-g++" "$prefix/system" >"$cache/toolchain/bin/c++"
    chmod +x "$cache/toolchain/bin/c++"
    forget_compilers "$cache/toolchain/bin/c++"
}

provide_toolchain() {
    { has_compiler || install_compiler; } && { has_cmake || install_tool cmake=4.4 cmake cpack ctest; }
}

provide_node() {
    has_node || install_tool nodejs=26 node npm
}
