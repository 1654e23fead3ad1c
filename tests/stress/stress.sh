#!/bin/sh
# SPDX-License-Identifier: MIT
# stress.sh [ARGUMENT...]: run stress.py as "make check" would in an instrumented build.
tests=$(cd "$(dirname "$0")/.." && pwd)
export builddir="${builddir:-$tests/../build}" INSTRUMENTED=
exec sh "$tests/run-test" sh "$tests/run-python" "$tests/stress/stress.py" "$@"
