#!/bin/sh
# SPDX-License-Identifier: MIT
# Capture a trace for a bug report. docs/network.md says what it contains.
#
#     sh trace.sh start    restart the engine and any hosted tracker with tracing
#     sh trace.sh save     write p2ptui-trace.txt, and restart both as usual
#
# The helper processes for the DHT and the router write to the same logs.
#
# A tracker on a server also reads P2P_TRACE, and writes to its usual log. From
# that log, send only the lines written since you turned tracing on, because
# earlier ones contain the full tracker address.
profile=${XDG_STATE_HOME:-$HOME/.local/state}/p2ptui/default

# Either may not be running, so a failure here is no error.
stop_both() {
    p2ptui quit
    p2p-tracker --data-dir "$profile/tracker" stop
}

case $1 in
start)
    stop_both
    # Logs written without tracing may contain the full tracker address.
    rm -f "$profile/log" "$profile/tracker/log"
    # Without XDG_RUNTIME_DIR the tracker stays out of systemd, which would drop
    # P2P_TRACE.
    env -u XDG_RUNTIME_DIR LC_ALL=C.UTF-8 P2P_TRACE=all p2ptui --background
    ;;
save)
    {
        p2ptui --version
        (cd "$profile" && grep -s '^20' log tracker/log)
    } >p2ptui-trace.txt
    stop_both
    p2ptui --background
    ;;
*)
    echo "usage: sh $0 start|save" >&2
    exit 2
    ;;
esac
