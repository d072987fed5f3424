#!/bin/bash
# SPDX-License-Identifier: MIT
# Checks which compiler cmake/EtcdRegistryCompiler.cmake chooses, with an imitated clang.
set -euo pipefail
module=$(realpath "$(dirname "$0")/../../cmake/EtcdRegistryCompiler.cmake")
cmake=$(type -P cmake)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
printf 'include("%s")\nmessage("chosen: ${CMAKE_CXX_COMPILER}.")\n' "$module" >choose.cmake

add_clang() { # EXIT_STATUS
    printf '#!/bin/sh\nexit %s\n' "$1" >clang++
    chmod +x clang++
}

expect() { # COMPILER ENVIRONMENT [OPTION...]
    local output
    output=$(env -i PATH="$work" "$2" "$cmake" "${@:3}" -P choose.cmake 2>&1)
    [[ $output == *"chosen: $1."* ]] || {
        echo "FAILED with ${*:2}: expected '$1', got: $output" >&2
        exit 1
    }
}

prefer=-DETCD_REGISTRY_PREFER_CLANG=ON
expect '' CXX= $prefer
add_clang 1
expect '' CXX= $prefer
add_clang 0
expect "$work/clang++" CXX= $prefer
expect '' CXX=
expect '' CXX=own $prefer
expect '' CMAKE_TOOLCHAIN_FILE=own.cmake $prefer
expect own CXX= $prefer -DCMAKE_CXX_COMPILER=own
echo "clang is chosen only if it works and no other compiler is named."
