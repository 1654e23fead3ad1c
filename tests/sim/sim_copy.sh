#!/bin/sh
# SPDX-License-Identifier: MIT
# The life of a copy in virtual time: the stored stories, and some seeds of each
# mode. main.c says how to run more seeds, or one.
sim=${builddir:-.}/tests/sim/sim_copy
"$sim" --stories "${srcdir:-.}"/tests/sim/stories/*.story || exit
"$sim" --lab 60 || exit
"$sim" --keep 24 || exit
"$sim" --links 20 1000 && "$sim" --links --all 10 1000 || exit
"$sim" --months --keep 30 && "$sim" --months --all 20 || exit
"$sim" 130 && "$sim" --turns 20 && "$sim" --all 60 && "$sim" --scenes 336
