/* SPDX-License-Identifier: MIT */
/* lastoptions: the options that the tracker of a data directory was last
 * started with, so that `restart` can keep them.
 *
 * The file DIR/options has a command line as /proc/PID/cmdline does: words that
 * each end with a NUL.
 */
#ifndef P2P_TRACKER_LASTOPTIONS_H
#define P2P_TRACKER_LASTOPTIONS_H

#include <sys/types.h>

/* `argv` ends with NULL. A failure is logged. */
void lastoptions_save(const char *data_dir, const char *const *argv);
void lastoptions_forget(const char *data_dir);

enum { LASTOPTIONS_WORDS = 64 };

struct lastoptions {
    int argc; /* 0: none are known */
    char *argv[LASTOPTIONS_WORDS + 1];
    char *text; /* that `argv` points into; free() it */
    pid_t pid;  /* whose command line it is; 0 for the file */
};

/* Releases before 0.5 wrote no file: without one, read the command line of the
 * tracker that runs. */
void lastoptions_load(const char *data_dir, struct lastoptions *out);

/* The file that `path`, one of these options, meant to its process. It stays
 * relative if that process does not show its directory. free() it. */
char *lastoptions_path(const struct lastoptions *last, const char *path);

#endif /* P2P_TRACKER_LASTOPTIONS_H */
