#!/bin/bash
# SPDX-License-Identifier: MIT
# Provides the programs for the tests labelled `peers`, without enabling a service. Then:
#   tests/run.sh dev -L peers
set -euo pipefail
cd "$(dirname "$0")/.."

installer/setup.sh --peers
. installer/environment.sh
npm ci --prefix tests/interop/peers --ignore-scripts --no-audit --no-fund

# Debian has neither CoreDNS nor Traefik
if command -v coredns >/dev/null && command -v traefik >/dev/null; then
    exit 0
elif ! command -v micromamba >/dev/null; then
    echo "Install micromamba, or put coredns and traefik in PATH." >&2
    exit 1
fi
micromamba create --quiet --yes --prefix "$cache/conda" --override-channels --channel conda-forge \
    coredns traefik
mkdir -p "$cache/bin"
ln -sf "$cache"/conda/bin/{coredns,traefik} "$cache/bin"
