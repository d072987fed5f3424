#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds, installs and tests with conda-forge's newest Qt and GCC; see installer/linux/build.sh.
#   tests/newestqt.sh [options for ctest, the unit and window tests]
set -euo pipefail
cd "$(dirname "$0")/.."
. installer/linux/environment.sh
[ $# -gt 0 ] || set -- -L 'unit|gui'

installer/linux/build.sh etcd-registry-browser documentation unit_programs gui_programs fuzz
echo "Qt $("$conda/bin/qmake6" -query QT_VERSION), GCC $("$conda/bin/$triplet-g++" -dumpversion)"

# Installed programs must find libraries that are outside the system's folders.
prefix=$(mktemp -d)
trap 'rm -rf "$prefix"' EXIT
cmake --install build/conda --prefix "$prefix" --component programs >/dev/null
for program in "$prefix"/bin/*; do
    QT_QPA_PLATFORM=offscreen "$program" --version
    libraries=$(ldd "$program")
    if grep -i libqt <<<"$libraries" | grep -vF "$linux_cache"; then
        echo "The installed ${program##*/} loads other libraries than it was built with." >&2
        exit 1
    fi
done

ctest --test-dir build/conda --output-on-failure --no-tests=error -j6 "$@"
