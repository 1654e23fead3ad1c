/* SPDX-License-Identifier: MIT */
/* sandbox: confines the process that decodes untrusted photos, with seccomp and
 * resource limits. It can then only read stdin, write stdout, allocate and free
 * memory, and exit. */
#ifndef P2P_THUMBNAIL_SANDBOX_H
#define P2P_THUMBNAIL_SANDBOX_H

#include <stdbool.h>

enum {
    SANDBOX_MEMORY = 512 * 1024 * 1024, /* bytes of address space */
    SANDBOX_CPU_S = 20, /* CPU seconds until SIGXCPU ends the process */
};

/* Confine the calling process, which must have only one thread. Returns false
 * if that failed; the process must then not decode anything. */
bool sandbox_enter(void);

#endif /* P2P_THUMBNAIL_SANDBOX_H */
