/* SPDX-License-Identifier: MIT */
/* visit: which files of a group its user has seen. They are known by their
 * hashes, not by a time: no clock and no tracker makes a file new or old.
 */
#ifndef P2P_ENGINE_VISIT_H
#define P2P_ENGINE_VISIT_H

#include <stdbool.h>
#include <stdint.h>

struct catalog;
struct profiledb;
struct visit;

enum visit_mark {
    VISIT_UNKNOWN,
    VISIT_NOTED, /* new, and the diary has it */
    VISIT_SEEN,
};

struct visit *visit_open(struct profiledb *db, const char *group_key);
void visit_free(struct visit *v); /* NULL is allowed. */

enum visit_mark visit_mark(const struct visit *v, const char *hash);
void visit_set_mark(struct visit *v, const char *hash, enum visit_mark mark);

int64_t visit_time(const struct visit *v); /* of the last one; 0: never */
void visit_set_time(struct visit *v, int64_t time);

/* Store what has changed. When the marks have become many, those of files that
 * are not in `k` (NULL allowed) go. */
void visit_save(struct visit *v, const struct catalog *k);

#endif /* P2P_ENGINE_VISIT_H */
