# SPDX-License-Identifier: MIT
# Source this to find the servers that installer/setup.sh has unpacked. Installed ones come first.

cache=${XDG_CACHE_HOME:-$HOME/.cache}/etcd-registry-browser
export PATH=$PATH:/usr/sbin:$cache/bin
