/* SPDX-License-Identifier: MIT */
/* manifest_internal: reads and writes p2ptui's own keys in a manifest, chiefly
 * "p2p names", the table from escaped paths (stand-ins; util/name_escape.h) to
 * true names. Only for manifest*.c and filetree.c. */
#ifndef P2P_WIRE_MANIFEST_INTERNAL_H
#define P2P_WIRE_MANIFEST_INTERNAL_H

#include <stdbool.h>
#include <stddef.h>

struct bencode;
struct buf;
struct err;
struct manifest;
struct manifest_source;
struct map;

/* Read the "p2p names" of `info` as a map from path to true name. *out is NULL
 * if there is no table; else map_free(*out, free). `name` is the item's name.
 * Returns 0, or P2P_EINVAL if the table is malformed or a true name does not
 * escape to its stand-in: a file listed as "holiday.jpg" must not be saved as
 * "run.desktop". */
int manifest_names_read(const struct bencode *info, const char *name,
                        struct map **out, struct err *e);

/* A link's target with true names in place of stand-ins. Returns `target`
 * itself if nothing changes, else new memory; NULL if the result would exceed
 * MANIFEST_PATH_MAX. */
char *manifest_names_target(const struct map *names, char *target);

/* Read "p2p base", "p2p path", "p2p ancestors", "p2p computer" and "p2p
 * continues" into `m`, whose true name must already be set. Returns 0, or
 * P2P_EINVAL for an invalid base or path. */
int manifest_names_read_origin(struct manifest *m, const struct bencode *info,
                               struct err *e);

/* Append the "p2p ..." keys for which `s` has values. */
void manifest_names_write(struct buf *b, const struct manifest_source *s);

/* Detects names in one directory that differ only in case (twins). Zero it to
 * start. */
struct manifest_twins {
    /* Fast path: as long as the names are ASCII and ascend even when case is
     * ignored, there can be no twins, and they are only collected here. */
    struct manifest_name {
        const char *text; /* borrowed */
        size_t length;
    } * sorted;
    size_t count;
    struct map *folded; /* case-folded names, once the fast path has failed */
};

/* Add a name, which is borrowed. Returns false if it is the twin of an earlier
 * one. */
bool manifest_twins_add(struct manifest_twins *t, const char *name,
                        size_t length);
void manifest_twins_close(struct manifest_twins *t);

#endif /* P2P_WIRE_MANIFEST_INTERNAL_H */
