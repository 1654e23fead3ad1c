/* SPDX-License-Identifier: MIT */
/* diff: compares two versions of an item by the files' unescaped paths and
 * Merkle roots. It takes linear time and does no I/O. Dates and modes are
 * ignored. */
#ifndef P2P_ENGINE_DIFF_H
#define P2P_ENGINE_DIFF_H

#include <stdint.h>

struct manifest;

#define DIFF_NONE UINT32_MAX

enum diff_kind {
    DIFF_SAME,
    DIFF_NEW,     /* only in the new version */
    DIFF_CHANGED, /* other content at the same path */
    DIFF_MOVED,   /* the same content at another path; never an empty file */
    DIFF_REMOVED, /* only in the old version */
    DIFF_KINDS,
};

/* What became of one file of a version. The numbers are indexes of files in the
 * other version. A file moves to one path at most, and only if its own path
 * loses that content. */
struct diff_file {
    enum diff_kind kind;
    uint32_t at_path; /* the file with the same path, or DIFF_NONE */
    /* The file with the same content, for DIFF_SAME and DIFF_MOVED; else
     * DIFF_NONE. */
    uint32_t content;
};

struct diff {
    struct diff_file *old_files, *new_files;
    /* Links and empty directories, which are never DIFF_MOVED. */
    enum diff_kind *old_extras, *new_extras;
    uint32_t files[DIFF_KINDS], extras[DIFF_KINDS]; /* how many of each kind */
    uint64_t bytes; /* of the new and changed files */
};

/* Compare two manifests. An item that is a single file has no path in common
 * with a folder, but its content may count as moved. */
struct diff *diff_new(const struct manifest *old, const struct manifest *new);
void diff_free(struct diff *d); /* NULL is allowed. */

/* Files, links and empty directories together. */
struct diff_counts {
    uint32_t of[DIFF_KINDS];
};
struct diff_counts diff_count(const struct diff *d);

/* Returns a text like "10 new, 1 changed, 2 removed", for free(). */
char *diff_describe(const struct diff_counts *counts);

#endif /* P2P_ENGINE_DIFF_H */
