#!/bin/sh
# SPDX-License-Identifier: MIT
# The life of a copy in virtual time. sim_copy.c says how to run more seeds, or one.
exec "${builddir:-.}/tests/sim/sim_copy" 220
