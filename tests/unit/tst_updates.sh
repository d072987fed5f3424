#!/bin/bash
# SPDX-License-Identifier: MIT
#   tst_updates.sh COMPILER
# Checks that a build with our precompiled headers follows an update of a system header, which keeps
# the old date of its package.
set -euo pipefail
modules=$(realpath "$(dirname "$0")/../../cmake")
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
mkdir system
export CPLUS_INCLUDE_PATH=$work/system CCACHE_DIR=$work/ccache

cat >CMakeLists.txt <<EOF
cmake_minimum_required(VERSION 4.4)
project(sample LANGUAGES CXX)
list(APPEND CMAKE_MODULE_PATH "$modules")
add_library(etcd-registry-options INTERFACE)
add_library(EtcdRegistry::Options ALIAS etcd-registry-options)
include(EtcdRegistryBuildSpeed)
find_package(Qt6 REQUIRED COMPONENTS Core)
include(EtcdRegistryUpdates)
etcd_registry_precompile(sample HEADERS <packaged.h>)
add_executable(sample main.cpp)
target_link_libraries(sample PRIVATE EtcdRegistry::Options)
target_precompile_headers(sample REUSE_FROM pch-sample)
EOF

install_header() { # VALUE DATE
    echo "constexpr int packaged = $1;" >system/packaged.h
    touch -d "$2" system/packaged.h
}

expect() { # VALUE
    local status=0
    cmake --build build >log 2>&1 || { cat log >&2 && exit 1; }
    build/sample || status=$?
    [ $status = "$1" ] || { echo "FAILED: expected $1, got $status" >&2 && exit 1; }
}

install_header 1 2020-01-01
echo 'int main() { return packaged; }' >main.cpp
cmake -S . -B build -G Ninja -DCMAKE_CXX_COMPILER="$1" >/dev/null
expect 1

install_header 1 2019-01-01
echo 'int main() { return packaged + 10; }' >main.cpp
expect 11

install_header 2 2021-01-01
expect 12

expect 12
! grep -E 'Building|Linking' log || { echo "FAILED: it was built again without a change" >&2 && exit 1; }
echo "The build follows updates of system headers."
