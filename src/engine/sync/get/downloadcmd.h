/* SPDX-License-Identifier: MIT */
/* downloadcmd: download_file: read its words and its place, and place orders
 * (pending/local_copies.h).
 */
#ifndef P2P_ENGINE_DOWNLOADCMD_H
#define P2P_ENGINE_DOWNLOADCMD_H

struct core;
struct command;
struct listing;
struct manifest;

void downloadcmd_run(struct core *c, const struct command *command);

/* The same without asking a tracker: `l` counts in the command's group, and
 * `m`, which is taken, is what it names. Its path has passed
 * path_directory_add_slash(). */
void downloadcmd_known(struct core *c, const struct command *command,
                       struct manifest *m, const struct listing *l,
                       const char *publisher);

/* The directory of "dir/" or "dir/new-name", after path_directory_add_slash();
 * free(). Only the last form sets `*name`; NULL rules it out. */
char *downloadcmd_split(const char *path, const char **name);

#endif /* P2P_ENGINE_DOWNLOADCMD_H */
