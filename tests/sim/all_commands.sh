#!/bin/sh
# SPDX-License-Identifier: MIT
# all_commands.sh [SEEDS]: of the first seeds of `sim_copy --all`, exactly those in failing_seeds
# fail, each with its message. Without SEEDS it runs all that the list covers.
list=$(dirname "$0")/failing_seeds
seeds=${1:-$(sed -n 's/^seeds //p' "$list")}
work=$(mktemp -d) || exit
trap 'rm -rf "$work"' EXIT

"${builddir:-.}/tests/sim/sim_copy" --all "$seeds" >"$work/log" 2>&1
status=$?
grep -v '^FAILED: ' "$work/log"
[ $status -ne 77 ] || exit 77
if ! grep -q "^$seeds seeds, " "$work/log"; then
    grep '^FAILED: ' "$work/log"
    echo "FAIL: the run has not ended, or a command has never succeeded"
    exit 1
fi

sed -n 's/^FAILED: seed \([0-9]*\): /\1 /p' "$work/log" >"$work/found"
awk -v seeds="$seeds" '/^[0-9]/ && $1 < seeds + 0 { sub(/ [^ ]+/, ""); print }' "$list" >"$work/listed"
diff "$work/listed" "$work/found" >"$work/difference" && exit
sed -n -e 's/^< /FAIL: listed, but does not fail so: seed /p' \
    -e 's/^> /FAIL: not listed: seed /p' "$work/difference"
exit 1
