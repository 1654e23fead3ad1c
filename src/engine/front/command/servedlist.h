/* SPDX-License-Identifier: MIT */
/* servedlist: answers `contents` of a served directory with the rows that a
 * folder would have. */
#ifndef P2P_ENGINE_SERVEDLIST_H
#define P2P_ENGINE_SERVEDLIST_H

struct command;
struct core;

/* `prefix` is the directory's (util/name_fold.h). */
void servedlist_run(struct core *c, const struct command *command,
                    const char *prefix);

#endif /* P2P_ENGINE_SERVEDLIST_H */
