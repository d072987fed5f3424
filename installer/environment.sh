# SPDX-License-Identifier: MIT
# Source this to find what installer/setup.sh has put into the cache. Installed servers come first;
# the toolchain has only what was missing or too old.

cache=${XDG_CACHE_HOME:-$HOME/.cache}/etcd-registry-browser
export PATH=$cache/toolchain/bin:$PATH:/usr/sbin:$cache/bin
if [ -d "$cache/linux/tools" ]; then # set-up has chosen conda-forge's tools
    export PATH=$cache/linux/tools:$PATH CMAKE_TOOLCHAIN_FILE=$cache/linux/toolchain.cmake
fi
