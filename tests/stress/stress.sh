#!/bin/sh
# SPDX-License-Identifier: MIT
# stress.sh [ARGUMENT...]: run stress.py as "make check" would; --help lists the arguments.
tests=$(cd "$(dirname "$0")/.." && pwd)
export builddir="${builddir:-$tests/../build}"
exec sh "$tests/run-test" sh "$tests/run-python" "$tests/stress/stress.py" "$@"
