/* SPDX-License-Identifier: MIT */
/* webfolder: the disk operations on the folder into which a link's guests
 * upload files. They block, follow no symbolic link below the item's directory,
 * and never overwrite an existing name. Those that return int give 0, or a
 * negative error code.
 *
 *    .p2ptui-upload-LINK/ID   a part: an unfinished upload, which scans ignore
 *    [FOLDER/]GUEST/NAME      a finished upload, relative to the link's folder
 *
 * Parts are kept in the item's top directory, so that renaming the link's
 * folder does not move them. They are kept in the link's folder only if files
 * cannot be renamed from the top into it, as across a mount point.
 */
#ifndef P2P_ENGINE_WEBFOLDER_H
#define P2P_ENGINE_WEBFOLDER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct profiledb;
struct sha256;

struct webfolder {
    const char *top;    /* the item's directory */
    const char *inside; /* the link's folder relative to `top`, or NULL */
    char *path;         /* `top` and `inside` joined */
    char *parts;        /* name of the directory that holds the parts */
    const char *base;   /* parent of that directory: `top` or `path` */
    /* Open descriptors of `path` and `base`; they may be the same. */
    int fd, base_fd;
};

/* Open the link's folder. `top` and `inside` are borrowed. Call
 * webfolder_close() even if this fails. */
int webfolder_open(struct webfolder *f, const char *top, const char *inside,
                   const char *link_id);
void webfolder_close(struct webfolder *f);

/* Check that a file `directory`/`name` in the link's folder would be shared.
 * Returns P2P_EINVAL if a scan or a watch would leave it out, and P2P_EIO if
 * the ignore rules cannot be read. */
int webfolder_check_names(const struct webfolder *f, struct profiledb *db,
                          const char *directory, const char *name);

/* Returns `name` with a number, such as "IMG (2).jpg", or unchanged for number
 * 1. With `is_file` the number goes before the extension. The caller frees
 * it. */
char *webfolder_numbered(const char *name, unsigned number, bool is_file);

/* Returns an unused name for a guest's directory in the subfolder `folder`
 * (NULL: the link's folder itself). This is `guest`, numbered if an entry
 * already has that name, ignoring case. The caller frees it. */
char *webfolder_free_name(const struct webfolder *f, const char *folder,
                          const char *guest);

/* Create an empty directory named WEBFOLDER_NEW beside the parts, unless it
 * exists, and set `*stamp` as webfolder_stamp() would. webfolder_rename() then
 * moves it into place like a part. */
#define WEBFOLDER_NEW "directory"
int webfolder_make_directory(const struct webfolder *f, uint64_t *stamp);

/* Returns a number that changes when the directory at `path` is replaced by
 * another, or when the file at `path` is edited. Returns 0 if `path` is missing
 * or a symbolic link. */
uint64_t webfolder_stamp(const struct webfolder *f, const char *path);

bool webfolder_is_directory(const struct webfolder *f, const char *path);

/* Whether uploads can be moved into the subfolder `path`. False if it is
 * hidden, missing or on another mount. */
bool webfolder_takes_files(const struct webfolder *f, const char *path);

/* ---- Parts: P2P_ENOENT if one is gone or shorter than it was ---- */

/* Create the empty part `id`. The four functions after this one need a part of
 * at least `size` bytes (`offset` for a write); webfolder_check() tests only
 * that. webfolder_hash() adds the first `size` bytes to `sum`. */
int webfolder_create(const struct webfolder *f, const char *id);
int webfolder_check(const struct webfolder *f, const char *id, uint64_t size);
int webfolder_write(const struct webfolder *f, const char *id, uint64_t offset,
                    const uint8_t *data, size_t size);
int webfolder_sync(const struct webfolder *f, const char *id, uint64_t size);
int webfolder_hash(const struct webfolder *f, const char *id, uint64_t size,
                   struct sha256 *sum);

/* Move the part `id` to `path` in the link's folder; P2P_EEXIST if that name is
 * taken. webfolder_sync_name() then makes the new name durable. */
int webfolder_rename(const struct webfolder *f, const char *id,
                     const char *path);
int webfolder_sync_name(const struct webfolder *f, const char *path);

/* Delete one part, or all of them. Their directory is removed once it is
 * empty. */
void webfolder_remove(const struct webfolder *f, const char *id);
int webfolder_remove_all(const struct webfolder *f);

#endif /* P2P_ENGINE_WEBFOLDER_H */
