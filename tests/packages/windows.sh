#!/bin/bash
# SPDX-License-Identifier: MIT
# Installs, uses and uninstalls the Windows packages under Wine, against the reference cluster:
#   tests/packages/windows.sh LINUX_BUILD_DIR WINDOWS_BUILD_DIR
# The Linux command is the independent observer. Screenshots are kept in WINDOWS_BUILD_DIR/pictures.
set -euo pipefail
. tests/packages/wine.sh
linux=$(realpath "$1") build=$(realpath "$2")
pictures=$build/pictures
rm -rf "$pictures"
mkdir "$pictures"
start_cluster "$linux"
cd "$work"

local_data=$profile/AppData/Local
installed=$local_data/Programs/etcd-registry-browser
data=$local_data/etcd-registry-browser
shortcut="$profile/AppData/Roaming/Microsoft/Windows/Start Menu/Programs/etcd-registry-browser.lnk"
uninstall_key='HKCU\Software\Microsoft\Windows\CurrentVersion\Uninstall\etcd-registry-browser'
cli=$(winepath -w "$installed/etcd-registry.exe")
gui=$(winepath -w "$installed/etcd-registry-browser.exe")

# The Windows programs may use only gRPC, and read the certificates from the profile folder.
cp -r "$certificates" "$profile/我的 证书"
observed=$ETCD_REGISTRY
ETCD_REGISTRY=${ETCD_REGISTRY//"$certificates/"/"C:\\users\\$USER\\我的 证书\\"}'&wire=grpc'

observe() { "$linux/bin/etcd-registry" -e "$observed" "$@"; }
is_listed() { [[ $(observe list) == *"$1"* ]]; }
is_absent() {
    local names
    names=$(observe list) && [[ $names != *"$1"* ]]
}
is_closed() { ! (: <>"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }
expect() { [[ $2 == *"$1"* ]] || fail "expected $1 in: $2"; }
passed() { echo "Under Wine: $1"; }

# drive COMMAND...: starts it in a console of its own. send EVENT STATUS: ends it, with that status.
drive() {
    rm -f event
    wine "$build/bin/console-driver.exe" event "$@" &>driven.log </dev/null &
    driven=$!
}
send() {
    echo "$1" >event.new && mv event.new event
    expect_exit "$2" "after $1"
}
has_exited() { ! kill -0 "$driven" 2>/dev/null; }
has_joined() {
    ! has_exited || fail "the program has exited"
    is_listed "$1"
}
expect_exit() {
    local status=0
    await has_exited
    wait "$driven" || status=$?
    [ $status -eq "$1" ] || fail "status $status $2"
}

find_window() { window=$(xdotool search --onlyvisible --name "$1" 2>/dev/null | head -n 1) && [ -n "$window" ]; }
focus() {
    await find_window "$1"
    xdotool windowfocus --sync "$window"
    sleep 1
}
picture() { xwdtopnm -quiet "$work/Xvfb_screen0" | pnmtopng >"$pictures/$1.png"; }
fail() {
    echo "FAILED: $1" >&2
    [ ! -s driven.log ] || cat driven.log >&2
    picture failure
    exit 1
}

check_install() {
    wine "$build"/packages/*-setup.exe /S
    [ -e "$shortcut" ] || fail "there is no Start menu entry"
    expect "$USER" "$cli"
    wine reg query "$uninstall_key" /v UninstallString >/dev/null || fail "there is no uninstall entry"
    unzip -q "$build"/packages/*.zip -d unpacked
    diff -r -x uninstall.exe unpacked/* "$installed" || fail "the zip and the installer differ"
    expect "$(observe --version)" "$(wine unpacked/*/etcd-registry.exe --version)"
    passed "silent installation into $(winepath -w "$installed"), and the zip"
}

check_commands() {
    diff <(wine "$cli" list --layout all | sort) <(observe list --layout all | sort) || fail "the lists differ"
    expect payment "$(wine "$cli" list --layout kratos)"
    ! wine "$cli" -e "$(sed -E 's/&(cert|key)=[^&]*//g' <<<"$ETCD_REGISTRY")" list &>refused.log ||
        fail "the cluster needs no client certificate"
    expect certificate "$(<refused.log)"

    wine "$cli" join edited --hostname 127.0.0.1 --port 8081 --no-ttl --field 'team=支付 组' >/dev/null
    expect '支付 组' "$(observe lookup edited --json)"
    wine "$cli" edit edited --field version=2.0 --yes >/dev/null
    expect '"version":"2.0"' "$(observe lookup edited --json | tr -d ' ')"
    wine "$cli" leave edited --yes >/dev/null
    is_absent edited || fail "leave has left the key"
    passed "list, join, edit and leave over gRPC with a client certificate"
}

check_pkcs12() {
    local folder="$profile/我的 证书"
    openssl pkcs12 -export -legacy -passout pass:口令 -in "$folder/client.pem" -inkey "$folder/client.key" \
        -out "$folder/client.p12"
    expect payment "$(ETCD_REGISTRY_PASSPHRASE=口令 wine "$cli" list \
        -e "$(sed 's/&key=[^&]*//; s/client\.pem/client.p12/' <<<"$ETCD_REGISTRY")")"
    passed "a PKCS#12 file with an old cipher and a passphrase"
}

# The TTL is long, so only the program can have removed the key.
check_termination() {
    local event
    for event in ctrl-c ctrl-break close log-off; do
        drive "$cli" -e "$ETCD_REGISTRY&ttl=600" join held --hostname 127.0.0.1 --port 8082
        await has_joined held
        if [ $event = log-off ]; then
            wine wineboot --end-session
            expect_exit 0 "after logging off"
        else
            send $event 0
        fi
        is_absent held || fail "$event does not deregister"
        passed "$event deregisters"
    done
}

# The server is a grandchild. A killed program cannot deregister, so that key must expire.
check_children() {
    local event port
    cp "$WINDOWS_PREFIX/bin/openssl.exe" unpacked/*/
    printf '@"%s" s_server -nocert -www -accept 127.0.0.1:%%PORT%%\r\n' \
        "$(winepath -w unpacked/*/openssl.exe)" >server.cmd
    for event in ctrl-c kill; do
        drive "$cli" -e "$ETCD_REGISTRY&ttl=5" join parent --hostname 127.0.0.1 --slack 1s -- cmd /c server.cmd
        await has_joined parent
        port=$(observe lookup parent --json | sed -n 's/.*"port": *\([0-9]*\).*/\1/p')
        ! is_closed "$port" || fail "the child does not listen"
        echo $event >event.new && mv event.new event
        await has_exited
        await is_closed "$port"
        await is_absent parent
        passed "child processes end after $event"
    done
}

check_window() {
    local without_password view
    without_password=$(sed 's|\(//[^:]*\):[^@]*@|\1@|' <<<"$ETCD_REGISTRY")
    password=$(sed 's|^[^:]*://[^:]*:\([^@]*\)@.*|\1|' <<<"$ETCD_REGISTRY")
    mkdir -p "$data"
    printf '{"version": 1, "profiles": [{"name": "生产 Shop", "connection": "%s"}]}\n' \
        "${without_password//\\/\\\\}" >"$data/connections.json"
    ! wine "$cli" --profile '生产 Shop' list &>/dev/null </dev/null || fail "no password is needed"

    drive "$gui" --profile '生产 Shop'
    focus '^Sign in - '
    xdotool type "$password"
    xdotool key alt+k
    sleep 1
    picture password
    xdotool key Return
    await wine "$cli" --profile '生产 Shop' list &>/dev/null </dev/null
    focus '(Shop|127.0.0.1).*etcd registry browser'
    xdotool windowmove "$window" 0 0 windowsize "$window" 1440 900
    for view in 1-services 2-instances 4-problems 5-nodes 6-keys 8-history; do
        xdotool key "ctrl+${view%%-*}"
        sleep 3
        picture "${view#*-}"
    done
    xdotool key ctrl+q
    expect_exit 0 "after quitting the window"
    [ -s "$data/etcd-registry-browser.conf" ] || fail "the settings are not in the profile folder"
    [ -n "$(find "$data" -name '*.sqlite*')" ] || fail "the history is not in the profile folder"
    ! grep -rqF "$password@" "$data" || fail "the password is in a file"
    expect etcd-registry-browser/password "$(wine reg query 'HKCU\Software\Wine\Credential Manager')"

    expect payment "$(LANGUAGE=zh_CN wine "$gui" --profile '生产 Shop' --scheme dark --select payment \
        --screenshot "Z:$pictures/chinese-dark.png")"
    passed "the window saves a password in the Credential Manager, and both programs use it"

    ! wine "$gui" --demo --screenshot demo.png &>demo.log || fail "the demo runs without etcd.exe"
    expect 'Download etcd.exe' "$(<demo.log)"
    passed "the demo explains how to get etcd.exe"
}

check_window_log_off() {
    drive "$gui" "$ETCD_REGISTRY&ttl=600"
    focus '(Shop|127.0.0.1).*etcd registry browser'
    sleep 3
    xdotool key ctrl+j
    focus '^Join'
    xdotool type from-window
    sleep 1
    picture join
    xdotool key Return
    await has_joined from-window
    wine wineboot --end-session
    await has_exited
    is_absent from-window || fail "the window does not deregister at log-off"
    passed "the window registers, and deregisters at log-off"
}

# Each node is frozen for longer than the TTL, so one of them is the node in use. Then one is killed.
check_failover() {
    local node watcher
    drive "$cli" -e "$ETCD_REGISTRY&ttl=8" join survivor --hostname 127.0.0.1 --port 8083
    await has_joined survivor
    "$linux/bin/etcd-registry" -e "$observed" watch survivor >events.log 2>/dev/null &
    watcher=$!
    servers+=($watcher)
    for node in "$NODE1_PID" "$NODE2_PID" "$NODE3_PID"; do
        kill -STOP "$node"
        sleep 12
        kill -CONT "$node"
        sleep 3
    done
    kill -KILL "$NODE1_PID"
    sleep 12
    expect survivor "$(wine "$cli" list)"
    wine "$cli" edit survivor --field version=3 --yes >/dev/null
    await grep -q changed events.log
    ! grep -E 'expired|left|gone' events.log || fail "the registration was lost in a failover"
    send ctrl-c 0
    is_absent survivor || fail "the key remains after a failover"
    kill $watcher
    passed "a registration survives the failure of each node"
}

check_uninstall() {
    drive "$cli" watch
    sleep 3
    ! wine "$build"/packages/*-setup.exe /S || fail "the installer ignores a running program"
    send kill 137
    wine "$build"/packages/*-setup.exe /S
    expect payment "$(wine "$cli" --profile '生产 Shop' list)"
    passed "reinstalling waits for running programs, and keeps the user's data"

    wine "$installed/uninstall.exe" /S # It continues in a temporary copy.
    await test ! -e "$installed"
    await eval '! wine reg query "$uninstall_key" &>/dev/null'
    [ ! -e "$shortcut" ] || fail "the Start menu entry remains"
    [ -e "$data/connections.json" ] || fail "the user's data was deleted"
    passed "uninstalling removes the folder, the Start menu entry and the registry key"
}

for check in ${CHECKS:-install commands pkcs12 termination children window window_log_off failover uninstall}; do
    "check_$check"
done
