/* SPDX-License-Identifier: MIT */
/* preload: for libraries that are preloaded into the programs. */
#ifndef P2P_TESTS_PRELOAD_H
#define P2P_TESTS_PRELOAD_H

#include <dlfcn.h>

/* The function that ours replaces. In an instrumented program that is the
 * sanitizer's, which a direct system call would bypass. */
#define NEXT(name) ((__typeof__(name) *)dlsym(RTLD_NEXT, #name))

#endif
