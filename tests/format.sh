#!/bin/bash
# SPDX-License-Identifier: MIT
# Checks every source file against .clang-format. It needs clang-format 14, as other versions format
# differently. Without that version it warns, or fails if the variable CI is set.
set -euo pipefail
cd "$(dirname "$0")/.."

if ! clang-format --version 2>/dev/null | grep -q 'version 14\.'; then
    echo "The formatting was NOT checked. Put clang-format 14 in PATH." >&2
    [ -z "${CI-}" ] || exit 1
    exit 0
fi
git ls-files -z '*.cpp' '*.h' | xargs -0 clang-format --dry-run -Werror
