#!/bin/sh
# SPDX-License-Identifier: MIT
# The life of a copy in virtual time. sim_copy.c says how to run more seeds, or one.
sim=${builddir:-.}/tests/sim/sim_copy
# 1446: a selection leaves out a file that an ended update has placed.
# 3043: a repair of a version that was replaced while the engine was off.
"$sim" 220 && "$sim" 4 1446 && "$sim" 4 3043 && "$sim" --turns 20
