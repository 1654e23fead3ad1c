# SPDX-License-Identifier: MIT
# shellcheck shell=sh
# What quickstart, the gate and their scripts share: timing, quick builds, the cache.

# timed COMMAND...: end its output with what it cost, for costliest-steps.
timed() (
    began=$(date +%s)
    ("$@")
    status=$?
    echo "duration: $(($(date +%s) - began)) s; user and system time of this shell, then of the command:"
    times
    exit $status
)

# quick_malloc COMMAND...: compilers and clang-tidy gain by it. Tests of memory must not get it.
quick_malloc() {
    GLIBC_TUNABLES=glibc.malloc.hugetlb=1:glibc.malloc.top_pad=67108864:glibc.malloc.tcache_count=1000 "$@"
}

# quick_make DIRECTORY ARGUMENT...
quick_make() {
    quick_malloc make -s "-j$(nproc 2>/dev/null || echo 1)" -C "$@"
}

# For test programs; it takes half the time of the usual linker.
quick_linker() {
    ! command -v ld.gold >/dev/null || echo -fuse-ld=gold
}

# Tests have a HOME of their own, so run-test passes this on as P2P_BUILD_CACHE.
cache_root() {
    echo "${P2P_BUILD_CACHE:-${XDG_CACHE_HOME:-${HOME:-/dev/null}/.cache}/p2ptui-build}"
}

# cache_directory NAME: make and print a directory for results that outlast a checkout.
# Its users touch a file at each use; after 30 days without one, the file goes.
cache_directory() (
    directory=$(cache_root)/$1
    if ! mkdir -p "$directory" 2>/dev/null || [ ! -w "$directory" ]; then
        directory=${builddir:-build}/cache/$1
        mkdir -p "$directory" || exit 1
    fi
    find "$directory" -type f -mtime +30 -delete
    cd "$directory" && pwd
)
