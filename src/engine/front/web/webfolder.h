/* SPDX-License-Identifier: MIT */
/* webfolder: the folder to which a link's guests add files, on the disk. All
 * functions block, follow no symbolic link below the item, and replace nothing.
 *
 *   .p2ptui-upload-LINK/ID   a part: an unfinished upload, which no scan sees
 *   [FOLDER/]GUEST/NAME      a finished one
 *
 * Parts lie at the item's top, where a renamed folder cannot take them along;
 * in the folder only if no file can be moved from the top to there.
 */
#ifndef P2P_ENGINE_WEBFOLDER_H
#define P2P_ENGINE_WEBFOLDER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct profiledb;
struct sha256;

struct webfolder {
    const char *top;    /* of the item */
    const char *inside; /* the folder's path in that, or NULL */
    char *path;         /* both */
    char *parts;        /* the name of their directory */
    const char *base;   /* the parent of that: `top` or `path` */
    int fd, base_fd;
};

/* The texts are borrowed. Close it also after a failure. */
int webfolder_open(struct webfolder *f, const char *top, const char *inside,
                   const char *link_id);
void webfolder_close(struct webfolder *f);

/* P2P_EINVAL if a scan or a watch would not publish such a file. */
int webfolder_check_names(const struct webfolder *f, struct profiledb *db,
                          const char *directory, const char *name);

/* "IMG (2).jpg"; the name itself for 1. free() */
char *webfolder_numbered(const char *name, unsigned number, bool is_file);

/* A guest's name, with a number if an entry of `folder` (NULL: the top) has it
 * in any case; free(). */
char *webfolder_free_name(const struct webfolder *f, const char *folder,
                          const char *guest);

/* Make an empty directory beside the parts, for webfolder_rename(). */
#define WEBFOLDER_NEW "directory"
int webfolder_make_directory(const struct webfolder *f, uint64_t *stamp);

/* Tells a directory from a later one of that name, and a file from its edited
 * self. 0: neither is there. */
uint64_t webfolder_stamp(const struct webfolder *f, const char *path);

bool webfolder_is_directory(const struct webfolder *f, const char *path);

/* False for a subfolder that is hidden, gone or a mount of its own. */
bool webfolder_takes_files(const struct webfolder *f, const char *path);

/* ---- Parts: P2P_ENOENT if one is gone or shorter than it was ---- */

int webfolder_create(const struct webfolder *f, const char *id);
int webfolder_check(const struct webfolder *f, const char *id, uint64_t size);
int webfolder_write(const struct webfolder *f, const char *id, uint64_t offset,
                    const uint8_t *data, size_t size);
int webfolder_sync(const struct webfolder *f, const char *id, uint64_t size);
int webfolder_hash(const struct webfolder *f, const char *id, uint64_t size,
                   struct sha256 *sum);

/* Give it its `path`, or P2P_EEXIST; then make that name durable. */
int webfolder_rename(const struct webfolder *f, const char *id,
                     const char *path);
int webfolder_sync_name(const struct webfolder *f, const char *path);

/* The directory of the parts goes with the last. */
void webfolder_remove(const struct webfolder *f, const char *id);
int webfolder_remove_all(const struct webfolder *f);

#endif /* P2P_ENGINE_WEBFOLDER_H */
