# SPDX-License-Identifier: MIT
# Source this to find what installer/linux/build.sh has installed.

. "$(dirname "${BASH_SOURCE[0]}")/../environment.sh"
glibc=2.28 # the newest version that the archive may require
linux_cache=$(realpath -m "$cache/linux")
conda=$linux_cache/conda
keychain=$linux_cache/keychain
triplet=$(uname -m)-conda-linux-gnu
