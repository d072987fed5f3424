#!/bin/bash
# SPDX-License-Identifier: MIT
# Lists the texts of the sources and JSON resources that have no finished translation, and fails if
# there are any.
#   tests/translations.sh [--update]
# --update also adds them to resources/translations/*.ts, and removes texts that are no longer used.
# LINGUIST_TOOLS names the folder of lupdate, if it is neither Debian's nor in PATH.
set -euo pipefail
cd "$(dirname "$0")/.."
if [ $# -gt 1 ] || [ "${1---update}" != --update ]; then
    echo "usage: tests/translations.sh [--update]" >&2
    exit 2
fi
PATH=${LINGUIST_TOOLS:-/usr/lib/qt6/bin}:$PATH
export LC_ALL=C.UTF-8
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# extract CONTEXT FIELDS FILE...: lupdate cannot read JSON, but a JSON string is also a C++ string.
extract() {
    grep -ohE "\"($2)\": *\"([^\"\\\\]|\\\\.)+\"" "${@:3}" |
        sed -E "s/^\"[A-Za-z]+\": *(.*)/QT_TRANSLATE_NOOP(\"$1\", \\1);/"
}
{
    extract Tour text resources/tour/tour.json
    extract EtcdRegistry::LayoutDescription 'hazard|if[A-Z][A-Za-z]+|note|reason' \
        resources/layouts/*.json
} >"$scratch/resources.cpp"

# After an enum with an underlying type, lupdate can lose track of the namespace.
cp -r src "$scratch"
find "$scratch/src" -type f -exec sed -i -E 's/(enum (class )?\w+) : [[:alnum:]_:]+/\1/' {} +

status=0
for file in resources/translations/*.ts; do
    updated=$scratch/${file##*/}
    cp "$file" "$updated"
    lupdate -silent -locations none -no-obsolete -disable-heuristic similartext \
        -I "$scratch/src" -I "$scratch/src/client" "$scratch/src" ui "$scratch/resources.cpp" \
        -ts "$updated" 2>"$scratch/warnings" || status=1
    # After a warning, lupdate may file a text under a context in which it is never looked up.
    if [ -s "$scratch/warnings" ]; then
        sed "s|$scratch/||" "$scratch/warnings"
        status=1
    fi
    [ $# -eq 0 ] || cp "$updated" "$file"
    awk -F '[<>]' -v file="$file" '
        $2 == "name" { context = $3 }
        $2 == "source" { source = $3 }
        $2 ~ /^translation type="unfinished"/ { print context ": " source; missing++ }
        END { print file ": " missing + 0 " missing"; exit missing > 0 }' "$updated" || status=1
done
if [ $status -ne 0 ]; then
    echo "See RELEASING.md for how to update the translations." >&2
fi
exit $status
