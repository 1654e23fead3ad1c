/* SPDX-License-Identifier: MIT */
/* move: moves a file, even where rename(2) fails with EXDEV. That can happen
 * inside one folder: on mergerfs, or across a subvolume or a mount.
 *
 * The file is then copied under a temporary name, synced and renamed. Only
 * after that is the source deleted, so a crash leaves one complete file or two.
 *
 * Paths are as in beneath.h. A move or copy never overwrites its destination.
 * All functions block, and return 0, or -1 with errno. The caller must keep
 * other threads out of the directory.
 */
#ifndef P2P_ENGINE_MOVE_H
#define P2P_ENGINE_MOVE_H

struct move_path {
    int dir;
    const char *path;
};

/* Move a file, creating the parent directories of `to`. Fails with EBUSY if the
 * file must be copied and a program is writing to it. */
int move_file(struct move_path from, struct move_path to);

/* Copy a file, with its attributes, times and holes, or a symbolic link. The
 * parent directories of `to` are created. */
int move_copy(struct move_path from, struct move_path to);

/* Replace a file that has several hard links with a copy, so that changing its
 * attributes does not affect the other links. Anything else is left alone. */
int move_break_link(struct move_path path);

/* Change the text of a symbolic link from `old` to `new`, by one rename. Fails
 * with EEXIST if anything else is at `path`. */
int move_retarget_link(struct move_path path, const char *old, const char *new);

/* Complete a move that a crash interrupted: delete `from` if `to` is an
 * identical copy of it. */
void move_finish(struct move_path from, struct move_path to);

/* Swap `a` and `b` atomically (RENAME_EXCHANGE). Not every file system supports
 * this. */
int move_exchange(struct move_path a, struct move_path b);

/* A file that is to be moved, or else the text of a new symbolic link. */
struct move_successor {
    struct move_path file;
    const char *link;
};

/* Move the file or link at `path` to `aside`, and put `successor` in its place,
 * so that `path` exists all the time. That needs hard links and
 * move_exchange(); after a failure the caller must use two moves. A crash may
 * leave the old entry with two names, the second at `successor->file`. */
int move_displace(struct move_path path, struct move_path aside,
                  const struct move_successor *successor);

#endif /* P2P_ENGINE_MOVE_H */
