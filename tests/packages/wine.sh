# SPDX-License-Identifier: MIT
# A new Wine installation and a screen, which end with the script. The name of the Windows user, and
# so of the profile folder, has a space and Chinese characters.

. tests/packages/common.sh
. installer/windows/environment.sh

export LC_ALL=C.UTF-8 USER='张 三' WINEPREFIX=$work/wine
export WINEDEBUG=-all,err+all,err-ntlm,err-winediag # those two only miss a program for NTLM
# Wine must neither download its add-ons nor add entries to the desktop's menu.
export WINEDLLOVERRIDES=mscoree,mshtml,winemenubuilder.exe=
unset LANGUAGE WAYLAND_DISPLAY
profile=$WINEPREFIX/drive_c/users/$USER

# Windows programs can fail without a message.
set -E
trap 'echo "Status $? from: $BASH_COMMAND" >&2' ERR

# Without -noreset, the server restarts after its last client, and drops one that comes meanwhile.
Xvfb -noreset -displayfd 3 -fbdir "$work" -screen 0 1440x900x24 3>"$work/display" 2>/dev/null &
servers+=($!)
trap 'wineserver --kill || true; kill "${servers[@]}" 2>/dev/null || true; wait; rm -rf --one-file-system "$work"' EXIT
await test -s "$work/display"
export DISPLAY=:$(<"$work/display")

ETCD_NEWEST_BINARY=${ETCD_NEWEST_BINARY:-$(tests/etcds.sh sid)} # found through HOME
export ETCD_NEWEST_BINARY

# Otherwise Wine links Documents and other folders to those of the real user.
export HOME=$work/home
mkdir "$HOME" "$WINEPREFIX"
wineserver --persistent
wine wineboot --init &>"$work/wineboot.log" || fail "Wine does not start: $(<"$work/wineboot.log")"
wine winecfg -v win10
# Wine lacks the font of Windows' user interface, and would use one with serifs.
for font in 'MS Shell Dlg' 'MS Shell Dlg 2' 'Segoe UI' Tahoma; do
    wine reg add 'HKCU\Software\Wine\Fonts\Replacements' /v "$font" /d 'WenQuanYi Micro Hei' /f >/dev/null
done
wine reg add 'HKCU\Software\Wine\Fonts\Replacements' /v 'Courier New' /d 'DejaVu Sans Mono' /f >/dev/null
