#!/bin/bash
# SPDX-License-Identifier: MIT
# Builds the ci preset and measures, each against a real etcd that it starts and fills:
#   tests/bench.sh [name...]       all, unless some are named
#
#   list           `etcd-registry list`, 20,000 instances: the whole process, against curl, npm and
#                  etcdctl, with what each takes of the server's processor; and in an empty
#                  registry, against 1.5 times curl and 50 ms. BASELINE_COMMAND may name the command
#                  of another commit, to measure beside it
#   lookup-miss    `lookup` of an absent service among 100,000 instances, v2 and v3: against
#                  BASELINE_COMMAND, or else against listing them
#   scripts        `lookup`, a piped `list` and `export`, 200 and 100,000 instances beside two other
#                  registries, v2 and v3: against BASELINE_COMMAND, or else against itself
#   resolver       100 instances: pick() against 1,000 times our lookup() and npm's, and the calls of an
#                  idle resolver against one in 5 s. With BASELINE_COMMAND, also the requests of
#                  one-shot commands against that one's
#   resolvers-1k   1, 100 and 1,000 resolvers on three nodes with a password, with 1,024 open files:
#                  one login, 20 sockets, 20 threads, 1 % of a core when idle, and 1,000 current in 12
#                  times the time of 100. BASELINE_PROBE may name tests/bench/resolverprobe.cpp built
#                  with another commit, to compare the requests of one resolver
#   resolvers-npm  5, 6 and 100 resolvers and the window's model beside 1,000 npm registrations: each
#                  change after a burst of heartbeats in 3 s, and six with 1.5 times the bytes of five
#   list-100k      100,000 instances, v2 and v3: until all are in the window's model, against a raw
#                  read of the same bytes, by HTTP or gRPC
#   list-1m        1,000,000 instances against `etcdctl get --prefix`, with the server's CPU time
#                  for each: `list` in 0.9 of its time and no more memory; the window's first rows in
#                  0.2 and all in 1.2 of its time, in 800 MiB
#   list-kratos    100,000 instances of another layout, against as many of ours
#   watch-burst    50,000 changes through v3: from the last one until the window equals the server
#   watch-behind   until a watch that begins 50,000 changes ago has told them all
#   beats-10k      10,000 instances, each set anew through v2 every five seconds, for a minute: how
#                  far the window is behind
#   idle           10,000 quiet instances, v2 and v3: what the window takes of one core
#   start          until a window that is started for 200 instances has painted them, against a
#                  window of Qt's with nothing in it
#   ten-clusters   ten tabs of 10,000 instances with one lease each: memory, CPU when idle, and the
#                  slowest tab switch, against 350 MiB, 5 % of a core and 50 ms
#   overview-5k    the overview of 5,000 services at 1,000 changes a second: the longest stall,
#                  against 50 ms
#   keys-1m        the Keys view on 1,000,000 keys: until its first rows, against 1 s; then memory and
#                  stalls while it browses, shows 1.5 MB values and searches, against 50 MiB and 50 ms
#   history-1m     1,000,000 stored events: one service's history, against 100 ms, and a moment of
#                  10,000 instances, against 300 ms
#   history-growth  events and summaries of one service: 50,000 against 5,000, in 12 times the CPU
#   history-week   opening History on a week of 2,000 instances and 60,000 events: the longest stall,
#                  against 100 ms, and the time, against a tenth of the events
#   history-cron   `status --record` after 90 days of one run a minute, v2 and v3: against three times
#                  that after one day. If BASELINE_COMMAND is set, that writes the files
#   history-text   `history` as text on 236,000 events, against BASELINE_COMMAND
#   history-start  `start` with those events in the history, against an empty one
#   history-backfill  45,000 missed events, 1 and 100 to a revision: against 20,000 a second
#   filter-100k, expand-100k, select-100k, palette-100k    until the window has painted it
#   places-100k    until Ctrl+K can search 100,000 hosts, against 1 s
#   large-document  showing such a document, and the slowest key of a search in it, against 100 ms
#   changing-document  a new version of it, copying it, a key in its editor, and the next check
#   highlight-10k  comparing 10,000 highlighted instances, and highlighting every other one: the
#                  stall, against 100 ms, and the time, against 12 times that for 1,000
#   compare-20k    two sets of 20,000 instances that all differ, without etcd, against 300 ms
#   hold-10k-v3, hold-5k-v2    so many registrations held for half a minute: what that takes of one
#                  core, against 1 %, and against the npm client
#   join-10k       the CPU time of `join --count 10000` up to its first heartbeat, against
#                  BASELINE_COMMAND, or else 2.5 s
#   failover-list  v2 and v3: lists of 100 instances, one after another, while the node of three that
#                  answers is hung, then killed, then back: their p99 against 300 ms; `p50_ratio` is
#                  to those without trouble
#   failover-write v2 and v3: a join every 20 ms while the leader is killed, or hangs: the p99 of
#                  those in the four seconds from then on, against 3 s
#   leases-10k     10,000 leases with mixed TTLs, of which 50 stop: lease queries a second, against
#                  100. It fails if one of those never appears late, or a healthy one does. Only if
#                  named: leases-election kills the leader; leases-follower connects to one
#                  follower; leases-restricted has a user who may not list leases, and needs
#                  `tests/etcds.sh sid` first; leases-100k has 100,000 with four times the TTLs
#   status-follower  status on 4,000 leases through one follower, against the time that the lease
#                  budget allows for as many queries; and with every member named
#   service-week   the Down key held in the tree, on a week of 2,000 instances and 60,000 events: the
#                  longest stall against 50 ms, and the wait for the last service's past against 1 s
#   first-verdict  status on 20,000 and 100,000 instances, against etcdctl's read and BASELINE_COMMAND
#   compacted-verdict  the same on 2,000 instances with one lease each and no past, in 7 times that
#                  read
#   distant-verdict  the same on 200 instances after two deploys, with 50 ms round trips, in 10 times
#                  that read; and the window's first verdict, against BASELINE_WINDOW, which may name
#                  etcd-registry-browser of another commit
#   kratos-verdict  the same on 200 and 2,000 Kratos instances after two deploys, on loopback
#   no-quorum      `status` and `list --layout all` with two of three members killed or frozen,
#                  through the survivor and with every member named, against 5 s
#   doctor-hung    `doctor` on a frozen node, which must end within two deadlines
#   undrain-1k     the CPU time of undrain for 1,000 instances, against 12 times that for 100
#   maintenance    drain, wait --gone and undrain for one host, among 200 and 20,000 Kratos instances
#                  and native ones that come and go: against `etcdctl get --prefix`
#   checks         an idle sidecar, against 0.1 % of a core; from a wrapped crash until its key is
#                  gone, against BASELINE_COMMAND; and probe for 5,000 instances, against 500
#   recorder-20k   `watch --record --metrics --targets` for a minute, with 20,000 instances and one
#                  replacement a second: etcd_registry_up is always 1, a new target appears in 5 s,
#                  and it takes half the CPU time of BASELINE_COMMAND, if that names 1.1.0's command
#   team-week      the size in etcd of a shared week, in which 2,000 instances are replaced twice a
#                  day, against 8 MiB
#   team-heartbeats  what `watch --share` writes while 10,000 documents change every 5 s
#   team-status    a first `status` from 42,000 shared events on a compacted etcd, against replaying
#                  them from another etcd with BASELINE_COMMAND, or else with this one
#   team-memory    a sharing recorder's memory after 500,000 events, against that after half of them
#   distant-answers  `status` of distant-verdict with 1,000 shared answers, against 1.2 times that without
#   idle-guest     five minutes of an idle session with 100 registrations on the reference cluster,
#                  by etcd's metrics: failed gRPC calls, and traffic against 10 kB a second
#   shared-store   windows and commands on an etcd with 300 MB of other programs' values, and on one
#                  with 450,000 revisions: another client's slowest write, against 250 ms; expired
#                  leases; etcd's CPU time and bytes sent. OTHER_PROGRAMS may name a folder with
#                  bench_sharedstore and etcd-registry of another commit, to measure beside these
#
# Each line is a JSON object: `value` is ours (the median, where there are several runs), `ratio`
# is that divided by the figure for `against`, another's or the target. Of the event loop of the
# window's thread:
#   stall_ms            the longest gap between two turns
#   stall_cpu_ms        the most that it computed in one; the rest is waiting for a processor
#   stall_baseline_ms   the longest gap in a thread that has nothing to do, meanwhile
set -euo pipefail
cd "$(dirname "$0")/.."

names=("$@")
[ $# -gt 0 ] || names=(
    list list-100k list-kratos watch-burst watch-behind beats-10k idle start filter-100k expand-100k
    compare-20k undrain-1k recorder-20k lookup-miss scripts resolver resolvers-1k resolvers-npm
    select-100k palette-100k places-100k hold-10k-v3 hold-5k-v2 failover-list failover-write leases-10k
    status-follower first-verdict compacted-verdict distant-verdict kratos-verdict no-quorum doctor-hung
    ten-clusters overview-5k idle-guest keys-1m history-1m history-start history-backfill list-1m
    service-week history-week history-cron team-week team-heartbeats team-status team-memory distant-answers checks
    maintenance shared-store history-growth large-document changing-document highlight-10k join-10k
)

build() { cmake --build --preset ci --target "$@" >/dev/null; }

installer/setup.sh --tests
. installer/environment.sh
if [[ " ${names[*]} " =~ " "(hold-5k-v2|resolvers-npm)" " && ! -d tests/interop/node_modules ]]; then
    npm ci --prefix tests/interop --no-audit --no-fund >/dev/null
fi
cmake --preset ci >/dev/null
if [ -z "${XDG_RUNTIME_DIR-}" ]; then # Qt would complain
    XDG_RUNTIME_DIR=$(mktemp -d)
    export XDG_RUNTIME_DIR
    trap 'rm -r "$XDG_RUNTIME_DIR"' EXIT
fi
for name in "${names[@]}"; do
    case $name in
    list)
        build etcd-registry bench_list
        build/ci/bin/bench_list "$PWD/build/ci/bin/etcd-registry"
        ;;
    lookup-miss)
        build etcd-registry bench_list
        build/ci/bin/bench_list "$PWD/build/ci/bin/etcd-registry" --miss
        ;;
    scripts)
        build etcd-registry bench_list
        build/ci/bin/bench_list "$PWD/build/ci/bin/etcd-registry" --scripts
        ;;
    list-1m)
        build bench_scale
        build/ci/bin/bench_scale
        ;;
    hold-10k-v3 | hold-5k-v2 | join-10k)
        build bench_hold etcd-registry
        build/ci/bin/bench_hold "$name"
        ;;
    failover-list | failover-write)
        build bench_failover
        build/ci/bin/bench_failover "$name"
        ;;
    compare-20k)
        build bench_compare
        build/ci/bin/bench_compare
        ;;
    status-follower)
        build bench_status
        build/ci/bin/bench_status
        ;;
    first-verdict | compacted-verdict | kratos-verdict)
        build bench_verdict
        build/ci/bin/bench_verdict "$name"
        ;;
    distant-verdict | distant-answers)
        build bench_verdict etcd-registry-browser textprobe
        build/ci/bin/bench_verdict "$name"
        ;;
    no-quorum)
        build bench_noquorum
        build/ci/bin/bench_noquorum
        ;;
    doctor-hung)
        build bench_doctor
        build/ci/bin/bench_doctor
        ;;
    undrain-1k)
        build bench_undrain
        build/ci/bin/bench_undrain
        ;;
    checks)
        build bench_checks
        build/ci/bin/bench_checks
        ;;
    maintenance)
        build bench_maintenance
        build/ci/bin/bench_maintenance
        ;;
    resolver)
        build bench_resolver
        build/ci/bin/bench_resolver
        ;;
    resolvers-1k)
        build bench_gateway
        build/ci/bin/bench_gateway
        ;;
    resolvers-npm)
        build bench_bursts
        build/ci/bin/bench_bursts
        ;;
    recorder-20k)
        build bench_recorder
        build/ci/bin/bench_recorder
        ;;
    team-week | team-heartbeats | team-status | team-memory)
        build bench_team
        build/ci/bin/bench_team "$name"
        ;;
    idle-guest)
        build bench_guest
        build/ci/bin/bench_guest
        ;;
    shared-store)
        build bench_sharedstore
        build/ci/bin/bench_sharedstore ${OTHER_PROGRAMS:+"$OTHER_PROGRAMS"}
        ;;
    keys-1m)
        build bench_keys
        build/ci/bin/bench_keys
        ;;
    history-1m | history-start | history-growth | history-backfill)
        build bench_history
        build/ci/bin/bench_history "$name"
        ;;
    history-cron | history-text)
        build bench_historycommand
        build/ci/bin/bench_historycommand "$name"
        ;;
    history-week | service-week)
        build bench_historyview
        build/ci/bin/bench_historyview "$name"
        ;;
    leases-10k)
        build bench_leases
        build/ci/bin/bench_leases
        ;;
    leases-election | leases-follower | leases-restricted)
        build bench_leases
        build/ci/bin/bench_leases "--${name#leases-}"
        ;;
    leases-100k)
        build bench_leases
        build/ci/bin/bench_leases --leases 100000 --ttl-scale 4
        ;;
    large-document | changing-document | highlight-10k)
        build bench_documents
        build/ci/bin/bench_documents "$name"
        ;;
    filter-100k | expand-100k | select-100k | palette-100k | places-100k)
        build bench_views
        build/ci/bin/bench_views "$name"
        ;;
    *)
        build bench_live
        build/ci/bin/bench_live "$name"
        ;;
    esac
done
