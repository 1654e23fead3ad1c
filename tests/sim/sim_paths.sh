#!/bin/sh
# SPDX-License-Identifier: MIT
# `get`, `follow --once`, a rule and `info` reach the same verdict about a path.
sim=${builddir:-.}/tests/sim/sim_copy
stories=$(mktemp) || exit
trap 'rm -f "$stories"' EXIT

# situation VERDICT PLACE ACT...: what happens to the copy while the engine is off.
situation() {
    verdict=$1 place=$2
    shift 2
    for asker in get once rule info; do
        echo "story $asker-finds-$verdict"
        echo 'setup stick no-ending schedules=3'
        echo 'publish add a b'
        if [ $asker = rule ]; then
            echo "\$ follow family album --into $place"
        else
            echo "\$ get album $place/"
        fi
        printf '%s\n' rest 'commit profile' kill "$@"
        case $asker in
        get) echo "\$ get album $place/ &" ;;
        once) echo "\$ follow family album --into $place --once &" ;;
        info) echo '$ info album &' ;;
        esac
        printf '%s\n' rest "expect verdict $verdict" 'end faults' rest
    done
}

{
    situation deleted other 'delete other/album'
    situation directory-gone other 'delete other'
    situation disk-absent stick unplug
} >"$stories"
"$sim" --stories "$stories"
