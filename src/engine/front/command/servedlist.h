/* SPDX-License-Identifier: MIT */
/* servedlist: answers `contents` of a served directory with the rows that a
 * folder would have. */
#ifndef P2P_ENGINE_SERVEDLIST_H
#define P2P_ENGINE_SERVEDLIST_H

struct command;
struct core;

/* The command names the directory, and `prefix` is its flat one
 * (catalog_paths.h). A list without paths gives flat names. */
void servedlist_run(struct core *c, const struct command *command,
                    const char *prefix);

#endif /* P2P_ENGINE_SERVEDLIST_H */
