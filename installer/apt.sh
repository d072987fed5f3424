# SPDX-License-Identifier: MIT
# What installer/setup.sh does with apt, with or without root.

readonly lock_timeout=600 # s, for another apt that is running

has_apt() {
    command -v apt-get >/dev/null && command -v dpkg-query >/dev/null
}

# sudo is tried only once, as it may prompt for a password.
can_be_root() {
    if [ -z "${root_status-}" ]; then
        root_status=0
        [ "$(id -u)" -eq 0 ] || { command -v sudo >/dev/null && sudo true; } || root_status=1
    fi
    return "$root_status"
}

as_root() {
    if [ "$(id -u)" -eq 0 ]; then "$@"; else sudo "$@"; fi
}

# Without root, apt gets package lists of its own in the cache. A source that fails is often an
# unrelated one, so the callers check for the packages that they need.
update_lists() {
    [ -z "${updated-}" ] || return 0
    updated=yes
    if ! can_be_root; then
        local folder=$cache/apt/system
        mkdir -p "$folder/lists/partial"
        printf 'Dir::State::lists "%s/lists";\nDir::Cache "%s";\n' "$folder" "$folder" >"$folder/apt.conf"
        export APT_CONFIG=$folder/apt.conf
        apt-get -qq update 2>/dev/null || true
        return 0
    fi
    until errors=$(as_root env LC_ALL=C apt-get update 2>&1 >&3); do
        if [[ "$errors" != *"Could not get lock"* ]] || [ "$SECONDS" -gt "$lock_timeout" ]; then
            printf '%s\n' "$errors" "apt could not update all its sources. Continuing with the lists that it has." >&2
            update_failed=yes
            return 0
        fi
        sleep 2
    done 3>&1
}

# Prints those of the packages that are not installed, one a line.
missing_packages() {
    local package
    for package; do
        [[ $'\n'$(dpkg-query -W -f='${db:Status-Status}\n' "$package" 2>/dev/null) == *$'\n'installed* ]] ||
            echo "$package"
    done
}

candidate() { # PACKAGE: the version that apt would install
    LC_ALL=C apt-cache policy "$1" 2>/dev/null | sed -n 's/^ *Candidate: \([0-9].*\)/\1/p'
}

apt_has_qt() {
    local version
    if [ -z "$(missing_packages qt6-base-dev qtkeychain-qt6-dev)" ]; then
        version=$(dpkg-query -W -f='${Version}\n' qt6-base-dev | sed -n 1p)
    else
        [ -n "$(candidate etcd-server)" ] || update_lists # they are empty in a new container
        [ -n "$(candidate qtkeychain-qt6-dev)" ] || return 1
        version=$(candidate qt6-base-dev)
    fi
    dpkg --compare-versions "$version" ge 6.4
}

# Fails if one is missing, and the user cannot become root or its list could not be updated. Exits if
# the installation fails.
install_missing() {
    local missing package
    mapfile -t missing < <(missing_packages "$@")
    [ ${#missing[@]} -gt 0 ] || return 0
    can_be_root || return 1
    update_lists
    for package in ${update_failed:+"${missing[@]}"}; do
        [ -n "$(candidate "$package")" ] || return 1
    done
    echo "Installing: ${missing[*]}"
    as_root env DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=$lock_timeout \
        install --yes --no-install-recommends "${missing[@]}" || exit
}

# unpack_server PROGRAM PACKAGE: needs root only if one of its libraries is missing.
unpack_server() {
    local program=$1 packages=("$2") version libraries
    [ -n "$(candidate "$2")" ] || update_lists
    if [ "$program" = promtool ] && [ -n "$(candidate promtool)" ]; then
        packages=(promtool) # a package of its own from Debian 13 on
    fi
    if [ "$program" = patroni ]; then
        version=$(LC_ALL=C apt-cache depends postgresql | sed -n 's/.*Depends: postgresql-\([0-9]*\)$/\1/p')
        packages+=("postgresql-$version" "postgresql-client-$version")
    fi
    # The last of several alternatives has no mark of its own
    mapfile -t libraries < <(LC_ALL=C apt-cache depends "${packages[@]}" |
        awk '$1 == "Depends:" && ($2 ~ /^z?lib/ || ($2 ~ /^python3-/ && last != "|Depends:")) { print $2 }
             { last = $1 }')
    install_missing "${libraries[@]}" || return 1
    local unpack=(installer/unpack.sh "${packages[0]}" "$program" "${packages[@]:1}")
    "${unpack[@]}" || { update_lists && "${unpack[@]}"; } # old lists name files that are gone
}
