#!/bin/sh
# SPDX-License-Identifier: MIT
# A short simulation in each mode, which CI runs under ASan and UBSan.
sim=${builddir:-.}/tests/sim/sim_copy
# 55: a refusal pauses a download, and so frees the reason that it is giving.
"$sim" 1 55 || exit
"$sim" --lab 4 || exit
"$sim" 10 && "$sim" --turns 3 && "$sim" --all 10 && "$sim" --months --keep 6
