/* SPDX-License-Identifier: MIT */
/* sample: a few files of a directory, by which it is recognized after it has
 * been moved or copied. Blocks. */
#ifndef P2P_ENGINE_RULES_SAMPLE_H
#define P2P_ENGINE_RULES_SAMPLE_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/pack.h"

struct map;

/* Append the path, inode, ctime and checksum of each sampled file. */
void sample_take(const char *top, struct buf *out);
/* The same for a few files of at least a few bytes, below the directory `dir`:
 * those of its entry `name`, of a set of entries, or of all that are not
 * skipped. */
void sample_take_entry(int dir, const char *name, struct buf *out);
void sample_take_entries(int dir, const struct map *names, struct buf *out);
typedef bool (*sample_skip_cb)(const void *arg, const char *path,
                               bool is_directory);
void sample_take_others(int dir, sample_skip_cb skips, const void *arg,
                        struct buf *out);
/* Append a file that cannot be read any more. Its size and mtime identify it.
 */
void sample_add_stamp(const char *name, uint64_t size, int64_t mtime_ns,
                      struct buf *out);

struct unpack sample_unpack(const struct buf *sample);
/* Returns the path of the next file, or NULL at the end. */
const char *sample_next_path(struct unpack *sample);

struct sample_match {
    /* Counts of sampled files: all, those whose path exists, and those that
     * have the same inode or the same checksum. */
    unsigned all, present, equal;
    /* Of the equal ones. Renaming a file changes its ctime and nothing else,
     * while renaming its directory leaves it untouched. */
    unsigned same_inode, unchanged, renamed;
    unsigned top_all, top_present; /* of those that lie in no subdirectory */
    int64_t newest_ns;             /* the sample's latest ctime */
};

/* Whether the sample has files outside its subdirectories, and all are missing.
 */
bool sample_lacks_top_files(const struct sample_match *n);

/* Look for the sampled files in `top`. */
struct sample_match sample_compare(const char *top, struct unpack sample);
struct sample_match sample_compare_at(int dir, const struct buf *sample);
/* The same for one of many samples. `listing`, unless it is NULL, keeps what
 * has been read of `dir`; free() its values. */
struct sample_match sample_compare_listed(int dir, const struct buf *sample,
                                          struct map *listing);
/* Whether any sampled file is equal. */
bool sample_has_any(int dir, const struct buf *sample);
/* Whether the file `name` equals the first sampled one, whatever its name. */
bool sample_has_file(int dir, const char *name, const struct buf *sample);
/* Whether no sampled file has been touched. */
bool sample_is_current(int dir, const struct buf *sample);

/* Whether it is certain that no sampled file is left below `top`, under any
 * name. This may walk the whole folder. */
bool sample_is_gone(const char *top, struct unpack sample);

#endif /* P2P_ENGINE_RULES_SAMPLE_H */
