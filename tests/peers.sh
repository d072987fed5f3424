#!/bin/bash
# SPDX-License-Identifier: MIT
# Provides the programs for the tests labelled `peers`, without enabling a service. Then:
#   tests/run.sh dev -L peers
set -euo pipefail
cd "$(dirname "$0")/.."

installer/setup.sh --peers
. installer/environment.sh
npm ci --prefix tests/interop/peers --ignore-scripts --no-audit --no-fund

# Debian lacks these, or has only old versions
programs=(coredns traefik kubectl kube-apiserver)
if hash "${programs[@]}" 2>/dev/null; then
    exit 0
elif ! command -v micromamba >/dev/null; then
    echo "Install micromamba, or put ${programs[*]} in PATH." >&2
    exit 1
fi
micromamba create --quiet --yes --prefix "$cache/conda" --override-channels --channel conda-forge \
    coredns traefik kubernetes-client kubernetes-server
mkdir -p "$cache/bin"
for program in "${programs[@]}"; do
    ln -sf "$cache/conda/bin/$program" "$cache/bin"
done
