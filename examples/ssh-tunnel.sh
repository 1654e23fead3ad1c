#!/bin/sh
# SPDX-License-Identifier: MIT
# Make the tracker on this computer reachable through a server, with ssh -R.
# Put in your own login and server. The server must accept TCP port 16666, and
# have the lines of ssh-tunnel-sshd.conf in its sshd_config.
#
# Run this again after a reboot or a lost connection.
#
# The tracker sees every member at 127.0.0.1. So it cannot coordinate hole
# punching, and its per-address limits apply to all members together. Their
# files pass through the tunnel and your tracker's relay, whose speed limit
# "p2ptui host relay 5M" raises.
set -e
ssh -fN -o ExitOnForwardFailure=yes -o ServerAliveInterval=15 \
    -R :16666:127.0.0.1:16666 you@server.example.org
p2ptui host start server.example.org:16666
