/* SPDX-License-Identifier: MIT */
/* storage_site: where an item lies. */
#ifndef P2P_ENGINE_STORAGE_SITE_H
#define P2P_ENGINE_STORAGE_SITE_H

#include <stdint.h>

struct item_layout;
struct item_record;
struct manifest;

/* `m` is borrowed and must outlive the storage. */
struct storage_site {
    const struct manifest *m;
    struct item_layout *layout; /* the paths below `name` */
    const char *directory;      /* absolute */
    const char *name;           /* NULL: that of the manifest */
};

/* What an update starts from. It never changes, so any thread may read it. */
struct storage_base {
    struct item_record *record; /* a copy of the stored one */
    /* For each file, one of the base or UINT32_MAX. A file that is built in
     * NAME.part replaces that one. */
    uint32_t *files;
};

#endif /* P2P_ENGINE_STORAGE_SITE_H */
