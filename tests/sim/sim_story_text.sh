#!/bin/sh
# SPDX-License-Identifier: MIT
# The printed story of a seed replays to the same result. A story that is wrong,
# or cannot be played, fails with its line and the cause.
sim=${builddir:-.}/tests/sim/sim_copy
work=$(mktemp -d) || exit
trap 'rm -rf "$work"' EXIT
story=$work/story

fail() {
    echo "FAILED: $*"
    exit 1
}

# Runs the simulation, and leaves its output in out, and its trace in $1.
trace() {
    to=$work/$1
    shift
    "$sim" "$@" >"$work/out" 2>"$work/log"
    status=$?
    sed -n 's/^the files are in \(\/.*p2p-sim-.*\)/\1/p' "$work/log" | xargs -r rm -rf
    [ $status != 77 ] || { cat "$work/out"; exit 77; }
    [ $status = 0 ] || { cat "$work/log"; fail "sim_copy $*"; }
    grep '^ *[0-9]* ms: ' "$work/log" >"$to" || fail "sim_copy $* has no trace"
}

# Each of these seeds has a kill.
replay() {
    trace seed --print "$@"
    cp "$work/out" "$story"
    grep -q '^kill$' "$story" || fail "$* has no kill; choose another seed"
    trace replay --story "$story"
    diff "$work/seed" "$work/replay" || fail "the story of $* plays differently"
}

replay 1 31
trace other --story "$story" seed-31 1000
! cmp -s "$work/seed" "$work/other" || fail "another schedule changes nothing"
replay --all 1 24
replay --keep 1 31
replay --months --all 1 5
replay --lab 1 31

# refused MESSAGE LINE...: the lines follow the first two of a story.
refused() {
    message=$1
    shift
    printf '%s\n' 'story wrong' 'publish add a' "$@" >"$story"
    ! "$sim" --stories "$story" >"$work/log" 2>&1 || fail "this passes: $*"
    grep -q "story:$message" "$work/log" || fail "not '$message': $(cat "$work/log")"
}

refused "3: 'dance' is unknown" 'dance'
refused "3: 'pass 3' does not fit 'pass TIME'" 'pass 3'
refused "3: 'publish' is incomplete" 'publish'
refused '3: get has no option --fast' '$ get album --fast'
refused "3: 'fine' is no outcome" '$ get album => fine'
refused "3: .* is outside the story's directory" '$ get album ../'
refused "3: 'delete /tmp' does not fit" 'delete /tmp'
refused "3: 'setup' must come before" 'setup stick'
refused '3: two stories are called wrong' 'story wrong'
refused '3: the story next has no act' 'story next'

refused '3: .*the answer is ok' '$ get album => fails'
refused '3: .*the answer is not_found' '$ get other-album'
refused '4: .*does not hold' '$ get album' 'expect not home/album is v0'
refused '3: .*does not hold' 'until exists home/album'
refused '3: .*never holds' 'kill when exists home/album'
refused "3: .*a copy cannot be 'mian'" 'expect not copy home/album is mian'
refused '3: .*cannot do that' 'delete home/album/a'
refused '3: .*the album has no file b' 'publish delete b'
refused '3: .*needs a stick' 'unplug'
refused '4: .*needs a hold that has caught' 'hold manifests' 'release manifests'
refused '4: .*a hold has caught nothing' 'hold publication' '$ get album'
refused '5: .*no such command is open' '$ get album &get' 'await get' 'ctrl-c get'
refused '4: .*killed before the act had its result' 'kill within 1 steps' '$ get album'
refused '4: .*ends while command 1 is open' 'seeder off' '$ get album &'
