/* SPDX-License-Identifier: MIT */
/* lastoptions: the options that the tracker of a data directory was last
 * started with, so that `restart` can reuse them.
 *
 * The file DIR/options holds the command line in the format of
 * /proc/PID/cmdline: each word ends with a NUL.
 */
#ifndef P2P_TRACKER_LASTOPTIONS_H
#define P2P_TRACKER_LASTOPTIONS_H

/* Save `argv`, which ends with NULL. A failure is only logged. */
void lastoptions_save(const char *data_dir, const char *const *argv);
void lastoptions_forget(const char *data_dir);

enum { LASTOPTIONS_WORDS = 64 };

struct lastoptions {
    int argc; /* 0 if no options are known */
    char *argv[LASTOPTIONS_WORDS + 1];
    char *text; /* the memory that `argv` points into; free() it */
};

void lastoptions_load(const char *data_dir, struct lastoptions *out);

#endif /* P2P_TRACKER_LASTOPTIONS_H */
