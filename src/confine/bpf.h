/* SPDX-License-Identifier: MIT */
/* bpf: macros for the classic BPF instructions of our seccomp filters. */
#ifndef P2P_CONFINE_BPF_H
#define P2P_CONFINE_BPF_H

#include <linux/audit.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <stddef.h>

/* The AUDIT_ARCH value of this build, or 0 if it is unsupported. Only
 * little-endian ones are listed, because LOAD() reads the first 32 bits of a
 * 64-bit system call argument, which must be its low half. */
#if defined __x86_64__ && defined __LP64__
#define OWN_ARCH AUDIT_ARCH_X86_64
#elif defined __i386__
#define OWN_ARCH AUDIT_ARCH_I386
#elif defined __AARCH64EL__
#define OWN_ARCH AUDIT_ARCH_AARCH64
#elif defined __ARMEL__
#define OWN_ARCH AUDIT_ARCH_ARM
#else
#define OWN_ARCH 0
#endif

#define LOAD(field) \
    BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, field))
#define SKIP_UNLESS(value, count) \
    BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, (value), 0, (count))
#define ALLOW BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW)
#define FAIL(number) BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | (number))

#endif /* P2P_CONFINE_BPF_H */
