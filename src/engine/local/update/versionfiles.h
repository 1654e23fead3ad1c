/* SPDX-License-Identifier: MIT */
/* versionfiles: where the files of any version of an item lie on this computer,
 * by root: in its copies, or in its trash. A snapshot, for one worker at a
 * time.
 */
#ifndef P2P_ENGINE_VERSIONFILES_H
#define P2P_ENGINE_VERSIONFILES_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

struct item_record;
struct manifest_file;
struct profiledb;
struct versionfiles;

enum { VERSIONFILES_SHORT_ROOT = 8 /* bytes */ };

/* `copy` is the record of its row; bases and trash are found from that.
 * Without a row, it has only group, name and listing. */
struct versionfiles *versionfiles_open(struct profiledb *db,
                                       const struct item_record *copy);
void versionfiles_free(struct versionfiles *v); /* NULL is allowed. */

/* Borrowed from `v`; for beneath_open(). */
struct versionfile {
    const char *directory, *path;
};

/* One more, which is tried first; `where` is copied. */
void versionfiles_add(struct versionfiles *v, const uint8_t root[32],
                      struct versionfile where);

/* Also the trash of the items that `copy` continues: never for a member. */
void versionfiles_add_inherited(struct versionfiles *v, struct profiledb *db,
                                const struct item_record *copy);

/* `f` is not empty. The trash is judged by size and a copy by its stamps, so
 * the reader verifies. NULL when there is none. */
const struct versionfile *versionfiles_find(struct versionfiles *v,
                                            const struct manifest_file *f);

/* Whether there is one, after hashing those that were judged by size. */
bool versionfiles_verify(struct versionfiles *v, const struct manifest_file *f);

/* The real path of a verified one in the trash on that disk; each is given
 * once. NULL when there is none; free(). */
char *versionfiles_take_trashed(struct versionfiles *v,
                                const struct manifest_file *f, dev_t disk);

/* What was found for `f` has other bytes: the next call finds another. */
void versionfiles_reject(struct versionfiles *v, const struct manifest_file *f);

/* For counting only. */
bool versionfiles_has(struct versionfiles *v,
                      const uint8_t root[VERSIONFILES_SHORT_ROOT],
                      uint64_t size);

#endif /* P2P_ENGINE_VERSIONFILES_H */
