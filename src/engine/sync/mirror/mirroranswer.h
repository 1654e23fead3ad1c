/* SPDX-License-Identifier: MIT */
/* mirroranswer: the reply to `serve`. Keeps the commands that wait for a served
 * directory to be published, and the file counts that they are answered
 * with. */
#ifndef P2P_ENGINE_MIRRORANSWER_H
#define P2P_ENGINE_MIRRORANSWER_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "msgq/leftout.h"

struct core;
struct dirscan;
struct dirscan_file;
struct map;

/* A change that is postponed (held) until its file is closed and quiet. */
struct mirror_hold {
    int64_t since_ms;
    uint64_t size;
    bool is_new;        /* the file has no item yet */
    bool needs_journal; /* sidecar_is_needed() at the last scan */
    bool is_told;
    char path[];
};

struct mirroranswer {
    struct core *core;
    const char *group, *directory; /* borrowed */
    const struct map *held;        /* borrowed: path -> struct mirror_hold */
    STAILQ_HEAD(, mirroranswer_wait) waits;
    unsigned files;    /* found by the last full scan */
    unsigned refusals; /* how many of those are not shared */
    unsigned failures; /* left out by the scan because of an error or a limit */
    uint64_t bytes;
    struct leftout left_out;
};

/* Reset the counts from a full scan. Takes over found->left_out. */
void mirroranswer_count(struct mirroranswer *a, struct dirscan *found);
/* Count a scanned file as not shared, for the reason `cause`. */
void mirroranswer_refuse(struct mirroranswer *a,
                         const struct dirscan_file *file,
                         enum leftout_cause cause);

/* Count a shared file of `size` bytes as served although the scan hit its file
 * limit before reaching it. Returns false, and counts nothing, if no file is
 * counted as over that limit. */
bool mirroranswer_count_unseen(struct mirroranswer *a, uint64_t size);

/* The number of scanned files, less the refused ones and the new ones that are
 * still held. */
unsigned mirroranswer_count_served(const struct mirroranswer *a);
/* Add the held files to `out`, as LEFTOUT_BUSY. */
void mirroranswer_list_held(const struct mirroranswer *a, struct leftout *out);

/* Make the command `request` wait for mirroranswer_send(). */
void mirroranswer_wait(struct mirroranswer *a, uint64_t request);
/* Whether any command is waiting. */
bool mirroranswer_is_due(const struct mirroranswer *a);

/* Answer all waiting commands: with the counts if `code` is 0, else with that
 * error and `text`. */
void mirroranswer_send(struct mirroranswer *a, int code, const char *text);

#endif /* P2P_ENGINE_MIRRORANSWER_H */
