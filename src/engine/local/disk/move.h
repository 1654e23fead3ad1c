/* SPDX-License-Identifier: MIT */
/* move: give a file another path, also where rename(2) fails with EXDEV, as it
 * can inside one folder: on mergerfs, or across a subvolume or a mount.
 *
 * The file is then copied under a temporary name, synced and renamed. Only
 * after that does the source go, so a crash leaves one whole file or two.
 *
 * Paths are as in beneath.h. Nothing is overwritten. All functions block, give
 * -1 with errno, and need the caller to keep other threads out of the
 * directory.
 */
#ifndef P2P_ENGINE_MOVE_H
#define P2P_ENGINE_MOVE_H

struct move_path {
    int dir;
    const char *path;
};

/* Makes the directories above `to`. EBUSY if it must be copied, and a program
 * writes to it. */
int move_file(struct move_path from, struct move_path to);

/* Of a file or a symbolic link, with its attributes, times and holes. */
int move_copy(struct move_path from, struct move_path to);

/* Replace a file that has several names by a copy, so that a change of its
 * attributes reaches no other name. Anything else is left alone. */
int move_break_link(struct move_path path);

/* Delete `from` if a crash has left it beside its whole copy `to`. */
void move_finish(struct move_path from, struct move_path to);

/* The two change places, and neither name is ever free. Not every disk can. */
int move_exchange(struct move_path a, struct move_path b);

#endif /* P2P_ENGINE_MOVE_H */
