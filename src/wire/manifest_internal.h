/* SPDX-License-Identifier: MIT */
/* manifest_internal: the "p2p names" of a manifest, from stand-in paths to true
 * names; for manifest*.c and filetree.c alone. */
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

/* The table of `info` as a map from path to true name, NULL when it has none;
 * map_free(*out, free). `name` is the item's. P2P_EINVAL when a true name does
 * not lead to its stand-in: "holiday.jpg" must not land as "run.desktop". */
int manifest_names_read(const struct bencode *info, const char *name,
                        struct map **out, struct err *e);

/* The true form of a link's target: `target` itself when that is the same, else
 * new memory. NULL when it is longer than MANIFEST_PATH_MAX. */
char *manifest_names_target(const struct map *names, char *target);

/* Read "p2p base" and "p2p path" of a manifest that has its names. */
int manifest_names_read_origin(struct manifest *m, const struct bencode *info,
                               struct err *e);

/* Write those of our own keys that the source has. */
void manifest_names_write(struct buf *b, const struct manifest_source *s);

/* Finds names of a directory that differ only in case. It begins as zeros. */
struct manifest_twins {
    /* While the names are ASCII and ascend without case too, there are none. */
    struct manifest_name {
        const char *text; /* borrowed */
        size_t length;
    } * sorted;
    size_t count;
    struct map *folded; /* after that */
};

/* False when it has a twin. */
bool manifest_twins_add(struct manifest_twins *t, const char *name,
                        size_t length);
void manifest_twins_close(struct manifest_twins *t);

#endif /* P2P_WIRE_MANIFEST_INTERNAL_H */
