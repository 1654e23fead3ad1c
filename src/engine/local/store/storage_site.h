/* SPDX-License-Identifier: MIT */
/* storage_site: the paths of an item on this computer, from which a storage is
 * opened. */
#ifndef P2P_ENGINE_STORAGE_SITE_H
#define P2P_ENGINE_STORAGE_SITE_H

struct item_layout;
struct manifest;

/* `m` is borrowed and must outlive the storage. */
struct storage_site {
    const struct manifest *m;
    struct item_layout *layout; /* the paths below `name` */
    const char *directory;      /* absolute */
    const char *name;           /* in `directory`; NULL: the manifest's name */
    const char *staging;        /* temporary name; NULL: "NAME.part" */
};

/* A local file that may have blocks of a file being downloaded. */
struct storage_source {
    char *directory;
    char *path; /* relative to `directory`; NULL: there is no source */
    /* The name of the other item that has the file, if an update of that item
     * may move it to the trash meanwhile; or NULL. */
    char *item;
};

#endif /* P2P_ENGINE_STORAGE_SITE_H */
