#!/bin/bash
# SPDX-License-Identifier: MIT
# Provides a server without installing its package, which would enable and start a service:
#   installer/unpack.sh PACKAGE PROGRAM [FURTHER PACKAGE...]
# The program lands in ~/.cache/etcd-registry-browser/bin; see installer/environment.sh.
set -euo pipefail
. "$(dirname "$0")/environment.sh"

package=$1 program=$2
tree=$cache/packages/$package
echo "Unpacking $package into $tree"
rm -rf "$tree"
mkdir -p "$tree" "$cache/bin"
cd "$tree"
apt-get -qq -o APT::Sandbox::User=root download "$package" "${@:3}"
for archive in ./*.deb; do
    dpkg-deb --extract "$archive" .
done
rm ./*.deb
binary=$(PATH=$tree/usr/bin:$tree/usr/sbin command -v "$program")

if [ "$program" = sshd ]; then
    # It needs the account that the package would create, and from OpenSSH 9.8 on its helpers.
    { getent passwd "$(id -u)" && echo 'sshd:x:65533:65534::/run/sshd:/bin/false'; } >passwd
    command=(env LD_PRELOAD=libnss_wrapper.so NSS_WRAPPER_PASSWD="$tree/passwd"
        NSS_WRAPPER_GROUP=/etc/group "$binary")
    for helper in Session Auth; do
        path=$tree/usr/lib/openssh/sshd-${helper,}
        [ ! -x "$path" ] || command+=(-o "Sshd${helper}Path=\"$path\"")
    done
    binary=$tree/sshd
    printf '#!/bin/bash\nexec %s "$@"\n' "${command[*]@Q}" >"$binary"
    chmod +x "$binary"
fi
ln -sf "$binary" "$cache/bin/$program"
