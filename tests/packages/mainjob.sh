#!/bin/bash
# SPDX-License-Identifier: MIT
# Lists, registers and deregisters with the etcd-registry in PATH, on the reference cluster.
set -euo pipefail
trap 'echo "FAILED: $BASH_COMMAND" >&2' ERR

[ $EUID -ne 0 ]
[[ $ETCD_REGISTRY == https://* ]]
[[ $(etcd-registry list --layout kratos) == *payment* ]]

exec 3< <(exec etcd-registry join packaged --hostname 127.0.0.1 --port 8080)
holder=$!
read -r -u 3
[[ $(etcd-registry lookup packaged --json) == *http://127.0.0.1:8080* ]]
kill $holder
wait $holder
[[ $(etcd-registry list) != *packaged* ]]

etcd-registry join packaged --hostname 127.0.0.1 --port 8081 --write-only --no-ttl >/dev/null
[[ $(etcd-registry list) == *packaged* ]]
etcd-registry leave packaged --yes >/dev/null
[[ $(etcd-registry list) != *packaged* ]]
