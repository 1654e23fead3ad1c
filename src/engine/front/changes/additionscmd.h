/* SPDX-License-Identifier: MIT */
/* additionscmd: "share_additions" and "take_additions" (share/additions.h).
 *
 *   take, for each member: manifest -> choose -> glimpse -> place (takejob.h);
 *   then the folder is published, unless that would publish more
 */
#ifndef P2P_ENGINE_ADDITIONSCMD_H
#define P2P_ENGINE_ADDITIONSCMD_H

struct catalog_file;
struct command;
struct core;
struct row_file;

void additionscmd_share(struct core *c, const struct command *command);
void additionscmd_take(struct core *c, const struct command *command);

void additionscmd_fill_row(struct core *c, const struct catalog_file *f,
                           struct row_file *out);

#endif /* P2P_ENGINE_ADDITIONSCMD_H */
