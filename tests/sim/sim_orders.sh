#!/bin/sh
# SPDX-License-Identifier: MIT
# A rule, two jobs and a `get` fetch one item to different directories. In each
# of the 24 orders, the jobs and `get` end with the same files.
sim=${builddir:-.}/tests/sim/sim_copy
stories=$(mktemp) || exit
trap 'rm -f "$stories"' EXIT

command_of() {
    case $1 in
    rule) echo "follow family album --into other/archive $selection" ;;
    job1) echo 'follow family album --once --into other/job1/ --only a' ;;
    job2) echo 'follow family album --once --into other/job2/' ;;
    get) echo 'get album stick/' ;;
    esac
}

# story ASKER...: all of them are sent before the seeder comes online.
story() {
    echo "story $1-$2-$3-$4${selection:+-selecting}"
    printf '%s\n' 'setup stick no-ending schedules=4' 'publish add a b c' 'seeder off'
    for asker; do
        echo "\$ $(command_of "$asker") &$asker"
        echo 'run up to 20 steps within 1s'
    done
    printf '%s\n' 'seeder on' 'await rule' 'await job1' 'await job2' \
        "await get${selection:+ => any}" rest \
        'expect other/job1/album has only a' 'expect other/job2/album is v0'
    # A rule gives its selection to the main copy, which may be that of `get`.
    [ -n "$selection" ] || echo 'expect stick/album is v0'
}

# orders CHOSEN REST: the stories that begin with the words of CHOSEN.
orders() (
    # shellcheck disable=SC2086
    [ -n "$2" ] || story $1
    for next in $2; do
        orders "$1 $next" "$(echo "$2" | sed "s/$next//" | xargs)"
    done
)

for selection in '' '--exclude c'; do
    orders '' 'rule job1 job2 get'
done >"$stories"
[ "$(grep -c '^story ' "$stories")" = 48 ] || exit 99
"$sim" --stories "$stories"
