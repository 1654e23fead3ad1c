/* SPDX-License-Identifier: MIT */
/* versionfiles: finds by Merkle root where the files of any version of an item
 * are on this computer: in its copies or in its trash. The table is a snapshot,
 * and is for one worker at a time. */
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

/* Build the table. `copy` is the record of the item's row, from which its
 * bases, secondary copies and trash are found. For an item without a row, it
 * needs only the group, the name and the listing. */
struct versionfiles *versionfiles_open(struct profiledb *db,
                                       const struct item_record *copy);
void versionfiles_free(struct versionfiles *v); /* NULL is allowed. */

/* The location of a file, for beneath_open(). The strings of a result belong to
 * the table. */
struct versionfile {
    const char *directory, *path;
};

/* Add a location for `root`, which is tried before the others. `where` is
 * copied. */
void versionfiles_add(struct versionfiles *v, const uint8_t root[32],
                      struct versionfile where);

/* Also add the trash of the earlier authors' items that `copy` continues. Never
 * use this when serving another member. */
void versionfiles_add_inherited(struct versionfiles *v, struct profiledb *db,
                                const struct item_record *copy);

/* Returns a file that should have the content of `f`, which must not be empty;
 * or NULL. Files in the trash are checked only by size, and those of a copy by
 * their stamps, so the caller must verify what it reads. */
const struct versionfile *versionfiles_find(struct versionfiles *v,
                                            const struct manifest_file *f);

/* Whether there is a file with the content of `f`. Unlike versionfiles_find(),
 * it hashes the candidates that were checked only by size. */
bool versionfiles_verify(struct versionfiles *v, const struct manifest_file *f);

/* Returns the real path of a verified file in the trash on `disk` with the
 * content of `f`, for free(); or NULL. Each file is returned only once, so that
 * the caller may move it. */
char *versionfiles_take_trashed(struct versionfiles *v,
                                const struct manifest_file *f, dev_t disk);

/* Report that the file found for `f` has other content, so that the next
 * versionfiles_find() looks for another. */
void versionfiles_reject(struct versionfiles *v, const struct manifest_file *f);

/* Whether there is a file with this size and abbreviated root. That is good
 * enough only for counting. */
bool versionfiles_has(struct versionfiles *v,
                      const uint8_t root[VERSIONFILES_SHORT_ROOT],
                      uint64_t size);

#endif /* P2P_ENGINE_VERSIONFILES_H */
