/* SPDX-License-Identifier: MIT */
/* mirroranswer: the "serve" commands that wait for a directory, and the figures
 * that they are answered with.
 */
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

/* A change that waits until its file is closed and quiet. */
struct mirror_hold {
    int64_t since_ms;
    uint64_t size;
    bool is_new;        /* the file has no item yet */
    bool needs_journal; /* at the last scan */
    bool is_told;
    char path[];
};

struct mirroranswer {
    struct core *core;
    const char *group, *directory; /* borrowed */
    const struct map *held;        /* borrowed: path -> struct mirror_hold */
    STAILQ_HEAD(, mirroranswer_wait) waits;
    unsigned files;    /* of the last scan */
    unsigned refusals; /* how many of those are not shared */
    unsigned failures; /* entries that the scan could not take */
    uint64_t bytes;
    struct leftout left_out;
};

/* Start the figures anew; takes the left_out of `found`. */
void mirroranswer_count(struct mirroranswer *a, struct dirscan *found);
void mirroranswer_refuse(struct mirroranswer *a,
                         const struct dirscan_file *file,
                         enum leftout_cause cause);

/* A file that is shared was among those past the limit of the scan. False when
 * there were none. */
bool mirroranswer_count_unseen(struct mirroranswer *a, uint64_t size);

unsigned mirroranswer_count_served(const struct mirroranswer *a);
void mirroranswer_list_held(const struct mirroranswer *a, struct leftout *out);

void mirroranswer_wait(struct mirroranswer *a, uint64_t request);
bool mirroranswer_is_due(const struct mirroranswer *a); /* somebody waits */

/* Answer all that wait: with the figures when `code` is 0. */
void mirroranswer_send(struct mirroranswer *a, int code, const char *text);

#endif /* P2P_ENGINE_MIRRORANSWER_H */
