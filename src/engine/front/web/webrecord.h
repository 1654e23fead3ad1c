/* SPDX-License-Identifier: MIT */
/* webrecord: a record of the files that a link gives in one version of its
 * item. Comparing the next version with it tells whether the link's path still
 * holds the same file or folder, or was reused for another. No I/O.
 *
 * A record is JSON, since it is stored with its link:
 *
 *   version    the hash of the version that it was taken from
 *   is_file    the path is a single file
 *   is_empty   the path has no files; the other fields describe the last ones
 *   names      {PATH: true} for the files
 *   contents   {CONTENT: {PATH: true}} for those that are not empty, each with
 *              the paths outside the link that have the same content
 *
 * PATH and CONTENT are the first 8 bytes, in hex, of the SHA-256 of a true path
 * and of a Merkle root. A folder with many files is sampled. A missing field
 * means that it is not known.
 */
#ifndef P2P_ENGINE_WEBRECORD_H
#define P2P_ENGINE_WEBRECORD_H

#include <jansson.h>
#include <stdbool.h>

struct manifest;

enum { WEBRECORD_ID_DIGITS = 16 };

enum webrecord_verdict {
    WEBRECORD_SAME,     /* files may have been edited, added or deleted */
    WEBRECORD_NO_PATH,  /* the version lacks the path */
    WEBRECORD_MOVED,    /* most files have moved to other paths */
    WEBRECORD_REPLACED, /* no file remains, by name or by content */
};

/* In these functions, `path` is a file or folder of `m`; NULL is the whole
 * item. */

/* Make `record` describe `path` in `m`. */
void webrecord_take(json_t *record, const char *path, const struct manifest *m);

/* Compare `path` in the later version `m` with `record`. A record that was
 * never taken can only give WEBRECORD_SAME or WEBRECORD_NO_PATH. */
enum webrecord_verdict webrecord_compare(const json_t *record, const char *path,
                                         const struct manifest *m);

/* Whether `path` in `m` has content that `record` does not know. */
bool webrecord_has_new_content(const json_t *record, const char *path,
                               const struct manifest *m);

bool webrecord_is_of(const json_t *record, const char *hash);
bool webrecord_is_empty(const json_t *record);

/* Add a file's true path to `uploads`, a set in the form of `names`. */
void webrecord_add_upload(json_t *uploads, const char *true_path);
/* Remove from `uploads` the files that `path` has in `m`. Returns whether there
 * were any. */
bool webrecord_take_uploads(json_t *uploads, const char *path,
                            const struct manifest *m);

#endif /* P2P_ENGINE_WEBRECORD_H */
