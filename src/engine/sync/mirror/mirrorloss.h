/* SPDX-License-Identifier: MIT */
/* mirrorloss: detects that most of a served directory's files, or many old
 * ones, were changed or deleted within a day, so that `status` can warn of it.
 * masschange.h does this for a folder, but cannot here, because each file is a
 * separate item. The state is kept in memory only. */
#ifndef P2P_ENGINE_MIRRORLOSS_H
#define P2P_ENGINE_MIRRORLOSS_H

#include <stdint.h>

struct dirscan_file;
struct index;
struct index_row;
struct map;

struct mirrorloss {
    const struct index *index; /* these three are borrowed */
    const char *group, *directory;

    struct map *lost;    /* path -> struct lost_file */
    struct map *arrived; /* a set: size and mtime of each new file */
    int64_t since;       /* time of the first loss, in seconds since 1970 */
    uint32_t all;        /* files that are served */
    uint32_t most;     /* the number of lost files to warn of; 0: no warning */
    uint32_t replaced; /* changes and deletions since `since`, with repeats */
};

/* Record that `file` is about to replace the item `row` at `path`. `file` is
 * NULL for a deletion, and `row` for a new file. */
void mirrorloss_note(struct mirrorloss *l, const char *path,
                     const struct dirscan_file *file,
                     const struct index_row *row);

/* Decide whether the losses deserve a warning, and update `most`. Call it when
 * all changes are published. */
void mirrorloss_judge(struct mirrorloss *l);

/* Forget all losses and free their memory. `l` can be used again. */
void mirrorloss_close(struct mirrorloss *l);

#endif /* P2P_ENGINE_MIRRORLOSS_H */
