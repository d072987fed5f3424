# SPDX-License-Identifier: MIT
# For scripts that compare with an earlier release. They need the git history.

readonly last_release=b1d3cee1 # 1.5.0

# build_release COMMIT FOLDER TARGET [options for CMake...]: unoptimised, in FOLDER/build
build_release() {
    mkdir -p "$2"
    git archive "$1" | tar -x -C "$2"
    cmake -S "$2" -B "$2/build" --preset release -DCMAKE_CXX_FLAGS_RELEASE=-O0 \
        -DETCD_REGISTRY_HARDENED=OFF -DCMAKE_EXE_LINKER_FLAGS=-static-libstdc++ "${@:4}" >/dev/null
    cmake --build "$2/build" --target "$3" >/dev/null
}
