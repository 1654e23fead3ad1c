/* SPDX-License-Identifier: MIT */
/* storage_site: where an item lies. */
#ifndef P2P_ENGINE_STORAGE_SITE_H
#define P2P_ENGINE_STORAGE_SITE_H

struct item_layout;
struct manifest;

/* `m` is borrowed and must outlive the storage. */
struct storage_site {
    const struct manifest *m;
    struct item_layout *layout; /* the paths below `name` */
    const char *directory;      /* absolute */
    const char *name;           /* NULL: that of the manifest */
    const char *staging;        /* beside it; NULL: "NAME.part" */
};

/* A file on this computer that may have blocks of one that is downloaded. */
struct storage_source {
    char *directory;
    char *path; /* beneath that; NULL: there is none */
};

#endif /* P2P_ENGINE_STORAGE_SITE_H */
