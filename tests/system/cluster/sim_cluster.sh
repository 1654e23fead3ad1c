#!/bin/sh
# SPDX-License-Identifier: MIT
# Clusters in virtual time. sim_cluster.c says how to run more seeds, or one.
exec "${builddir:-.}/tests/system/cluster/sim_cluster" 200
