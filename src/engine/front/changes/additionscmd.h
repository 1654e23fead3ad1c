/* SPDX-License-Identifier: MIT */
/* additionscmd: the commands `share_additions` and `take_additions`. Additions
 * are files that a member has put into their copy of somebody else's folder
 * (share/additions.h).
 *
 * `take_additions` copies them into the author's folder. For each member it
 * fetches the manifest, chooses the files, downloads the missing ones
 * (glimpse.h) and places them (takejob.h). Then it publishes the folder, unless
 * that would publish other changes too.
 */
#ifndef P2P_ENGINE_ADDITIONSCMD_H
#define P2P_ENGINE_ADDITIONSCMD_H

struct catalog_file;
struct command;
struct core;
struct row_file;

void additionscmd_share(struct core *c, const struct command *command);
void additionscmd_take(struct core *c, const struct command *command);

/* Set the fields of a file list row that concern additions: `adds_to`,
 * `can_take`, `shares_additions` and `files_own`. */
void additionscmd_fill_row(struct core *c, const struct catalog_file *f,
                           struct row_file *out);

#endif /* P2P_ENGINE_ADDITIONSCMD_H */
