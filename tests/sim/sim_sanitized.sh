#!/bin/sh
# SPDX-License-Identifier: MIT
# A short simulation in each mode, which CI runs under ASan and UBSan.
sim=${builddir:-.}/tests/sim/sim_copy
"$sim" --stories "${srcdir:-.}"/tests/sim/stories/refusals.story || exit
"$sim" --lab 4 || exit
"$sim" 10 && "$sim" --turns 3 && "$sim" --all 10 && "$sim" --months --keep 6
