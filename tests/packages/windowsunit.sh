#!/bin/bash
# SPDX-License-Identifier: MIT
# Runs the unit tests of a Windows build under Wine, and lists those that skip themselves:
#   tests/packages/windowsunit.sh BUILD_DIR [CLASS...]
# The output of each class is kept in BUILD_DIR/unit-logs.
set -euo pipefail
. tests/packages/wine.sh
build=$1 logs=$1/unit-logs
shift
rm -rf "$logs"
mkdir "$logs"

export WINEPATH=$(printf 'Z:%s;' "$WINDOWS_PREFIX/bin" "${compiler_libraries[@]}")
export OPENSSL_CONF=Z:$windows_cache/sources/openssl/tree/apps/openssl.cnf
install -D -m 644 -t "$WINDOWS_PREFIX/translations" "$(qmake6 -query QT_INSTALL_TRANSLATIONS)/qtbase_zh_CN.qm"
# openssl.exe cannot use Chinese paths, and the temporary folder is in the profile.
wine reg add 'HKCU\Environment' /v TMP /d 'C:\windows\temp' /f >/dev/null
# Without arguments, the program prints its classes and fails.
classes=${*:-$(wine "$build/bin/unit_tests.exe" 2>&1 | grep -o 'tst_[a-z0-9]*' || true)}
[ -n "$classes" ] || fail "unit_tests.exe does not start"

failed=
for class in $classes; do
    # Without a console, Qt Test would send its standard output to the debugger.
    timeout 900 wine "$build/bin/unit_tests.exe" "$class" -o "$logs/$class.log,txt" </dev/null ||
        failed+=" $class"
    echo "$class: $(grep -a '^Totals' "$logs/$class.log" || echo 'no result')"
done
grep -ahE '^(SKIP|FAIL!)' "$logs"/*.log || true
cat "$logs"/*.log | awk '/^Totals/ { passed += $2; failed += $4; skipped += $6 }
    END { printf "Unit tests under Wine: %d passed, %d failed, %d skipped.\n", passed, failed, skipped }'
[ -z "$failed" ] || fail "${failed# }; see $logs"
