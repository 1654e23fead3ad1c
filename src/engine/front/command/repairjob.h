/* SPDX-License-Identifier: MIT */
/* repairjob: the disk work of repair.h. Each file with bit rot is copied, the
 * fetched pieces are written into the copy, and an update plan (plan.h) puts
 * the copy in the file's place. A kill therefore leaves either the corrupt file
 * or the repaired one, never a partial repair. */
#ifndef P2P_ENGINE_REPAIRJOB_H
#define P2P_ENGINE_REPAIRJOB_H

#include <stdint.h>

#include "engine/local/index/indexrow.h"
#include "util/err.h"

struct content;
struct item_record;
struct profiledb;

struct repairjob {
    struct profiledb *db;
    struct index_key row;
    struct item_record *record; /* loaded by the first step */
    /* The index of the file that is being repaired. */
    uint32_t file;
    int fd;                  /* its temporary copy, or -1 */
    uint32_t first, count;   /* the pieces to fetch next */
    struct content *fetched; /* those pieces; the next step releases it */
    unsigned repaired;
    struct err failure; /* the first error; other files are still tried */
};

/* Write the fetched pieces, and set `first` and `count` to the next ones to
 * fetch. `count` is 0 when the job is finished. Runs on a disk worker. */
void repairjob_step(struct repairjob *j);

/* Give up on the current file, for example because nobody supplies its pieces,
 * and record why. The next step continues with the next file. */
void repairjob_skip(struct repairjob *j, int code, const char *why);

void repairjob_close(struct repairjob *j);

#endif /* P2P_ENGINE_REPAIRJOB_H */
