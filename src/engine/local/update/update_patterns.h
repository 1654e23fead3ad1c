/* SPDX-License-Identifier: MIT */
/* update_patterns: tells the rules which .p2pignore files a download is about
 * to bring, replace or delete. The caller must commit the database before it
 * changes any file. For workers. */
#ifndef P2P_ENGINE_UPDATE_PATTERNS_H
#define P2P_ENGINE_UPDATE_PATTERNS_H

#include <stdbool.h>

struct buf;
struct err;
struct item_record;
struct manifest;
struct plan_top;
struct profiledb;

struct update_patterns_task {
    struct profiledb *db;
    const struct manifest *previous; /* the version that the copy has */
    const struct item_record *wanted;
};

/* Before the packed `steps` (planfile.h) carry out the task. Returns 0, P2P_EIO
 * if it is unknown what is private so far, or P2P_ECANCELED if the engine is
 * ending. */
int update_patterns_note_plan(const struct update_patterns_task *task,
                              const struct plan_top *home,
                              const struct buf *steps, struct err *e);

/* After them. */
void update_patterns_end_plan(struct profiledb *db,
                              const struct item_record *wanted);

/* Before the staging of a new download is renamed as a whole. Returns whether
 * it has a .p2pignore. */
bool update_patterns_note_download(struct profiledb *db,
                                   const struct item_record *wanted);

#endif /* P2P_ENGINE_UPDATE_PATTERNS_H */
