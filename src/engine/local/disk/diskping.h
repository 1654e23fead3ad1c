/* SPDX-License-Identifier: MIT */
/* diskping: does the disk of a path answer? A call to a network disk whose
 * server is gone may never return. So the loop, and work for another copy, ask
 * here before they touch a copy's disk. For any thread.
 */
#ifndef P2P_ENGINE_DISKPING_H
#define P2P_ENGINE_DISKPING_H

#include <stdbool.h>
#include <stdint.h>

/* In milliseconds. */
enum diskping_timeout {
    DISKPING_BRIEF = 1000,    /* for a look that can be left out */
    DISKPING_SPIN_UP = 20000, /* for wanted files: the disk may be asleep */
};

/* Any answer counts, also that the absolute `path` is missing. A timeout is
 * waited for once: while the disk stays silent, later calls fail at once. */
bool diskping_answers(const char *path, enum diskping_timeout timeout);

/* An O_PATH descriptor of `directory` if the wanted `file` below it answers,
 * or -1. */
int diskping_open(const char *directory, const char *file);

/* Whether the kernel's cache shows that `path` needs no server. Never blocks;
 * always false before Linux 5.12. */
bool diskping_is_local(const char *path);

/* The device number of a disk that has a server, else 0. Blocks. */
uint64_t diskping_remote_device(const char *directory);

/* A new mount may have got the device number of an old one. */
void diskping_note_mount(void);

/* Whether a disk that has missed `timeout` is still silent. `path` (or NULL)
 * then gets where it begins; free(). */
bool diskping_find_silent(enum diskping_timeout timeout, char **path);

#endif /* P2P_ENGINE_DISKPING_H */
