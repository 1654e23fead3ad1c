/* SPDX-License-Identifier: MIT */
/* diskping: checks, with a timeout, whether the disk that holds a path
 * responds. A system call on a network disk whose server is gone may never
 * return. So the event loop, and jobs that work for another copy, check here
 * before they touch a copy's disk. Any thread. */
#ifndef P2P_ENGINE_DISKPING_H
#define P2P_ENGINE_DISKPING_H

#include <stdbool.h>
#include <stdint.h>

/* In milliseconds. */
enum diskping_timeout {
    DISKPING_BRIEF = 1000,    /* for a check that can be skipped */
    DISKPING_SPIN_UP = 20000, /* for needed files; the disk may be asleep */
};

/* Whether the disk of the absolute `path` responds within `timeout`. "No such
 * file" counts as a response. The timeout is spent only once: while the disk
 * stays unresponsive, later calls with that timeout fail at once. */
bool diskping_answers(const char *path, enum diskping_timeout timeout);

/* Open `directory` with O_PATH, after checking that the disk of `file` below it
 * responds within DISKPING_SPIN_UP. Returns the descriptor, or -1. */
int diskping_open(const char *directory, const char *file);

/* Whether `path` is known to be on a local disk, judging only by the kernel's
 * lookup cache. Never blocks; always false before Linux 5.12. */
bool diskping_is_local(const char *path);

/* Returns the device number if `directory` is on a file system with a server
 * (see mounts_has_server()) and no block device; otherwise 0. Blocks. */
uint64_t diskping_remote_device(const char *directory);

/* Call this when the mounts change. It forgets which devices are local, since a
 * new mount may reuse the device number of an old one. */
void diskping_note_mount(void);

/* Whether any disk has exceeded `timeout` and still does not respond. If so,
 * `*path` receives the path at which the check hangs; free() it. `path` may be
 * NULL. */
bool diskping_find_silent(enum diskping_timeout timeout, char **path);

#endif /* P2P_ENGINE_DISKPING_H */
