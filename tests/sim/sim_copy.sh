#!/bin/sh
# SPDX-License-Identifier: MIT
# The life of a copy in virtual time. sim_copy.c says how to run more seeds, or one.
sim=${builddir:-.}/tests/sim/sim_copy
# 1446: a selection leaves out a file that an ended update has placed.
"$sim" 220 && "$sim" 4 1446
