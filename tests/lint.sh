#!/bin/bash
# SPDX-License-Identifier: MIT
#   tests/lint.sh [commit]
# Runs clang-tidy and clazy's level 1 on the lines of src and tests that changed since a commit, by
# default the last release. The dev preset must be built. A file that has passed is remembered by
# its content, in the cache, and is not checked again.
#   tests/lint.sh --format
# Checks every source file against .clang-format. It needs clang-format 14, as other versions format
# differently. Without that version it warns, or fails if the variable CI is set.
set -euo pipefail
cd "$(dirname "$0")/.."

if [ "${1-}" = --format ]; then
    if clang-format --version 2>/dev/null | grep -q 'version 14\.'; then
        git ls-files -z '*.cpp' '*.h' | xargs -0 clang-format --dry-run -Werror || {
            echo "To fix the formatting: git ls-files '*.cpp' '*.h' | xargs clang-format -i" >&2
            exit 1
        }
    else
        echo "The formatting was NOT checked. Put clang-format 14 in PATH; on Debian 12, run installer/setup.sh --lint." >&2
        [ -z "${CI-}" ] || exit 1
    fi
    exit 0
fi

installer/setup.sh --lint
. installer/environment.sh
. tests/support/lastrelease.sh

base=$(git rev-parse --verify "${1-$last_release}^{commit}")
commands=build/dev/compile_commands.json
[ -f $commands ] || {
    echo "$commands is missing: build the dev preset first." >&2
    exit 2
}
work=build/lint
exec 9>$work.lock && flock 9 # .ci/run starts a run ahead of time
rm -rf $work
mkdir -p $work "$cache/lint"

# "FILE FIRST LAST" for each range of new lines. Test data and users' programs are not our style.
paths=(src/\*.{cpp,h} tests/\*.{cpp,h} ':!tests/unit/data' ':!tests/compat/*/*')
{
    git diff -M -U0 --no-prefix "$base" -- "${paths[@]}" | awk '
        /^\+\+\+ / { file = $2 }
        /^@@ / { count = split($3, new, ",") > 1 ? new[2] : 1
                 if (count > 0) print file, new[1] + 0, new[1] + count - 1 }'
    git ls-files --others --exclude-standard -- "${paths[@]}" | sed 's/$/ 1 999999/'
} >$work/changed

# Most of the time goes into Qt's headers, so the files of a library or test folder share a unit.
salt=$({ echo "$base" && cat .clang-tidy tests/lint.sh && clang-tidy --version; } | sha1sum)
for file in $(cut -d' ' -f1 $work/changed | uniq); do
    unit=$(cut -d/ -f1,2 <<<"$file")
    if [[ $file == *_none.cpp ]] || grep -qE '^int main\(|int LLVMFuzzerTestOneInput' "$file"; then
        unit=${file%.*}
    fi
    unit=$work/${unit//\//-}
    echo "#include \"$PWD/$file\"" >>"$unit.all"
    stamp=$cache/lint/$({ echo "$salt $file" && cat "$file"; } | sha1sum | cut -d' ' -f1)
    [ ! -e "$stamp" ] || continue
    tail -n 1 "$unit.all" >>"$unit.cpp"
    echo "$file $stamp" >>"$unit.stamps"
done

# The include paths and definitions of all targets together, one word a line
{
    printf '%s\n' -std=c++2b -fPIC -Wall -Wextra -Wno-missing-field-initializers -Wno-unused-const-variable
    grep -oE ' -(I|D|isystem )[^ ]+' $commands | grep -vE 'QT_(GUI|WIDGETS)_LIB' |
        sed 's/ //g; s/\\//g' | sort -u
} >$work/flags

check() {
    local unit=${1%.cpp} flags status=0 file stamp
    mapfile -t flags <"$work/flags"
    [[ $unit != *-gui* && $unit != *-bench* ]] || flags+=(-DQT_GUI_LIB -DQT_WIDGETS_LIB)
    clang-tidy --quiet --warnings-as-errors='-*' "$1" -- "${flags[@]}" &>"$unit.log" || status=1
    clazy-standalone -checks=level1 -ignore-dirs='(.*_autogen|/usr)/.*' "$1" -- "${flags[@]}" \
        &>>"$unit.log" || status=1
    if [ $status -ne 0 ] && ! cmp -s "$unit.all" "$1"; then
        # A file may rely on the includes of one that is remembered. The cache must not decide.
        cp "$unit.all" "$1"
        check "$1"
        return
    elif [ $status -ne 0 ]; then
        echo "$1 could not be checked; see $unit.log"
        grep -m 10 'error:' "$unit.log"
        return 1
    fi
    sed "s|^$PWD/||" "$unit.log" | awk -F '[: ]' '
        NR == FNR { n = ++ranges[$1]; first[$1, n] = $2; last[$1, n] = $3; next }
        / warning: / { for (i = 1; i <= ranges[$1]; ++i)
                           if ($2 >= first[$1, i] && $2 <= last[$1, i]) print }' "$work/changed" - |
        sort -u | tee "$unit.found"
    while read -r file stamp; do
        # A finding in a header may depend on the source that instantiates it
        grep -qE "^($file|[^:]*\.h):" "$unit.found" || touch "$stamp"
    done <"$unit.stamps"
    [ ! -s "$unit.found" ]
}
export -f check
export work
find $work -name '*.cpp' -printf '%s %p\n' | sort -rn | cut -d' ' -f2 |
    xargs -r -n1 -P "$(nproc)" bash -c 'check "$1"' check
echo "No findings in the $(cut -d' ' -f1 $work/changed | uniq | wc -l) files changed since ${base:0:7}."
