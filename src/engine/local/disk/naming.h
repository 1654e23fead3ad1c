/* SPDX-License-Identifier: MIT */
/* naming: chooses a local name for each entry of a download, since the
 * downloader's file system may refuse the author's names.
 *
 * Each entry gets the first of these forms that the disk accepts and that no
 * sibling has:
 *
 *   the true name, if it is harmless           10:15 \ take.wav
 *   its escaped name (stand-in)                10:15 %5C take.wav
 *   that with :?*"<>| escaped too              10%3A15 %5C take.wav
 *   with a hash, for case collisions           10%3A15 %5C take~5d1c0a93be.wav
 *   a short one in ASCII                       10_15___take~7.wav
 */
#ifndef P2P_ENGINE_NAMING_H
#define P2P_ENGINE_NAMING_H

#include <stdbool.h>

struct err;
struct item_layout;
struct manifest;

/* Callbacks that test what the disk accepts. They behave like the functions of
 * fs_names.h. */
struct naming_disk {
    int (*reserve)(void *arg, const char *name);
    void (*release)(void *arg);
    int (*has_links)(void *arg);
    void *arg;
};

/* Returns the default local name of the item itself: its true name if that is
 * harmless, else the escaped one. The result is borrowed from `m`. */
const char *naming_usual(const struct manifest *m);

/* Whether `local` is the form of `name` for a disk that refuses some of its
 * characters. */
bool naming_is_escaped(const char *local, const char *name);

/* Choose the layout for a download called `name`. If that is naming_usual(), or
 * the end of the served path, and the disk refuses it, layout_own_name() gives
 * the replacement; any other name is kept. Pass NULL for the author's original,
 * which gets every true name that the disk accepts, harmless or not.
 *
 * Returns 0, P2P_EINVAL if the disk refuses all forms of a name, or an error
 * from `disk`. Release `*out` with layout_unref(). No I/O except through
 * `disk`.
 */
int naming_choose(const struct manifest *m, const char *name,
                  const struct naming_disk *disk, struct item_layout **out);

/* naming_choose() for the file system of `directory`. Blocks. */
int naming_choose_in(const struct manifest *m, const char *directory,
                     const char *name, struct item_layout **out, struct err *e);

#endif /* P2P_ENGINE_NAMING_H */
