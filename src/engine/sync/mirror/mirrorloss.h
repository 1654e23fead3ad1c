/* SPDX-License-Identifier: MIT */
/* mirrorloss: has a served directory lost most or many files within a day? Its
 * files are separate items, so masschange.h cannot tell. Not stored. */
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

    struct map *lost;    /* path -> the file that was served there */
    struct map *arrived; /* a set: sizes and dates of the new files */
    int64_t since;       /* the first loss; seconds since 1970 */
    uint32_t all;        /* files that are served */
    uint32_t most;       /* files that are lost, once they are noted; or 0 */
    uint32_t replaced;   /* files since then; one may count several times */
};

/* `file` is about to replace the item `row` at `path`. One may be NULL. */
void mirrorloss_note(struct mirrorloss *l, const char *path,
                     const struct dirscan_file *file,
                     const struct index_row *row);

/* Set `most`. Call it when all changes are published. */
void mirrorloss_judge(struct mirrorloss *l);

void mirrorloss_close(struct mirrorloss *l); /* Nothing is lost afterwards. */

#endif /* P2P_ENGINE_MIRRORLOSS_H */
