#!/bin/bash
# SPDX-License-Identifier: MIT
# Runs installer/setup.sh on imitated systems that lack the build's tools. Nothing is installed.
set -euo pipefail
cd "$(dirname "$0")/../.."
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
mkdir "$work/source"
cp -r installer "$work/source"
sed -i 's|:/usr/sbin||' "$work/source/installer/environment.sh" # on some systems, that is /usr/bin

program() { # NAME BODY
    printf '#!/bin/bash\n%s\n' "$2" >"$system/bin/$1"
    chmod +x "$system/bin/$1"
}

new_system() { # NAME
    system=$work/$1
    mkdir -p "$system/bin"
    for name in awk cat chmod dirname env grep ln mkdir mktemp realpath rm sed sort uname; do
        ln -s "$(type -P $name)" "$system/bin"
    done
    program id 'echo 1000'
}

add_apt() { # QT_VERSION
    program apt-get 'exit 100'
    program dpkg-query 'exit 1'
    program dpkg '[[ $2 == 6.[4-9]* ]]'
    program apt-cache "echo '  Candidate: $1'"
}

add_conda() { # NAME
    program "$1" 'echo "$0 $*"; while [ "$1" != --prefix ]; do shift; done; mkdir -p "$2"/{bin,lib/gcc/target/16}
        echo "-lc %{!static:-rpath $2/lib}" >"$2/lib/gcc/target/16/specs"'
}

add_toolchain() { # GCC_VERSION CMAKE_VERSION
    program c++ "echo $1"
    program cmake "echo cmake version $2"
}

expect() { # STATUS PATTERN [OPTION...]
    local output status=0
    output=$(env -i HOME="$system" PATH="$system/bin" "$work/source/installer/setup.sh" "${@:3}" 2>&1) ||
        status=$?
    if [ $status -ne "$1" ] || [[ $output != $2 ]]; then
        echo "FAILED on ${system##*/}: expected status $1 and '$2', got $status and: $output" >&2
        exit 1
    fi
}

new_system no-sudo
add_apt 6.4.2
expect 1 '*as root*apt-get update; apt-get install*g++*openssl*qt6-base-dev*micromamba*'
program sudo 'exit 1'
expect 1 '*as root*apt-get install*qt6-base-dev*'
add_conda micromamba
expect 1 '*need Debian*' --lint
expect 0 '*micromamba create*--override-channels --channel conda-forge*qt6-main*'
program node 'echo v26.0.0'
expect 0 'Using conda-forge*' --tests # it is not installed again
[[ $(env -i HOME="$system" bash -c '. installer/environment.sh; cat "$CMAKE_TOOLCHAIN_FILE"') == *conda-linux-gnu-g++* ]]

new_system old-qt
add_apt 6.2.4
expect 1 '*Qt 6.4 or later*micromamba*'
program mamba 'exit 1'
expect 1 '*mamba failed*'
add_conda mamba
expect 0 '*mamba create*'

new_system old-toolchain
add_apt 6.4.2
program dpkg-query '[[ $* == *Version* ]] && echo 6.4.2 || echo installed'
program etcd 'echo --log-level'
add_toolchain 16.1.0 4.10.0
expect 0 ''
add_toolchain 12 4.4.0
expect 1 '*GCC 16 and CMake 4.4*found GCC 12*micromamba*'
add_toolchain 16 3.25.1
expect 1 '*GCC 16 and CMake 4.4*micromamba*'
add_toolchain 9 4.4.0
add_conda micromamba
expect 0 'Installing*micromamba create*gxx_impl_linux-*=16'
[[ $(env -i HOME="$system" bash -c '. installer/environment.sh; cat "$(type -P c++)"') == *conda-linux-gnu-g++* ]]
[ "$(cat "$system"/.cache/*/toolchain/*/lib/gcc/target/16/specs)" = '-lc ' ]

new_system dead-source
add_apt 6.4.2
add_toolchain 16 4.4.0
program id 'echo 0'
program etcd 'echo --log-level'
program apt-get '[[ $* != *update ]] || { echo "E: The repository has no Release file." >&2; exit 100; }; echo "apt-get $*"'
expect 0 'E: The repository*Continuing*apt-get*install*qt6-base-dev*'
program apt-cache '[ "$2" = g++ ] || echo "  Candidate: 6.4.2"'
expect 1 'E: The repository*apt lacks the lists*/etc/apt*micromamba*'
rm "$system/bin/cmake"
program apt-cache 'echo "  Candidate: (none)"'
expect 1 'E: The repository*apt lacks the lists*/etc/apt*micromamba*'
add_conda micromamba
expect 0 'E: The repository*micromamba create*'

new_system fedora
program dnf ''
expect 1 '*sudo dnf install*gcc-c++*qt6-qtbase-devel*'
program cmake 'echo "Qt6 was not found" >&2; exit 1'
expect 1 'Qt6 was not found*sudo dnf install*'
program cmake ''
program etcd 'echo --listen-client-urls' # 3.3
expect 1 '*sudo dnf install*etcd*'
program etcd 'echo --log-level'
expect 0 ''
expect 1 '*sudo dnf install*openssl*' --tests
program etcdctl ''
program openssl 'echo -x509' # 1.1
expect 1 '*sudo dnf install*openssl*' --tests
program openssl 'echo -x509 -CAkey'
program node 'echo v18.20.4'
expect 0 '*need Node.js 26*micromamba*' --tests
program node 'echo v26.0.0'
expect 0 '' --tests

new_system arch
program pacman ''
expect 1 '*sudo pacman -S*qt6-base*'
add_conda conda
expect 0 '*conda create*'
echo "Set-up has no dead end on these systems."
