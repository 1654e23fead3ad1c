/* SPDX-License-Identifier: MIT */
/* naming: the receiver's choice of a local name for each entry of an item.
 *
 * Each gets the first of these that the disk takes and no sibling has:
 *
 *   the true name, if it is harmless           10:15 \ take.wav
 *   its stand-in                               10:15 %5C take.wav
 *   that with :?*"<>| escaped too              10%3A15 %5C take.wav
 *   the same with a hash, for case twins       10%3A15 %5C take~5d1c0a93be.wav
 *   a short one in ASCII                       10_15___take~7.wav
 */
#ifndef P2P_ENGINE_NAMING_H
#define P2P_ENGINE_NAMING_H

struct err;
struct item_layout;
struct manifest;

/* What the disk takes: the functions of fs_names.h. */
struct naming_disk {
    int (*reserve)(void *arg, const char *name);
    void (*release)(void *arg);
    int (*has_links)(void *arg);
    void *arg;
};

/* The item's own name unless the user or the disk asks for another. */
const char *naming_usual(const struct manifest *m);

/* The layout for a download under `name`. Only the usual name may be replaced:
 * layout_own_name() tells. NULL: for the user's original, which has each true
 * name that the disk takes. No I/O but that of `disk`. */
int naming_choose(const struct manifest *m, const char *name,
                  const struct naming_disk *disk, struct item_layout **out);

/* The same for the file system of `directory`. Worker. */
int naming_choose_in(const struct manifest *m, const char *directory,
                     const char *name, struct item_layout **out, struct err *e);

#endif /* P2P_ENGINE_NAMING_H */
