/* SPDX-License-Identifier: MIT */
/* storedlist: the names of a profile's groups and items, read from its files
 * while no engine runs. It serves Tab completion, so it locks and changes
 * nothing, and skips whatever it cannot read. */
#ifndef P2P_ENGINE_STOREDLIST_H
#define P2P_ENGINE_STOREDLIST_H

struct rows;

/* Fill `out` with the ROWS_FILES of `group`, with only the names set. If
 * `group` is NULL, fill it with ROWS_GROUPS, all with the lowest role. Release
 * `out` with rows_close(). */
void storedlist_read(const char *state_dir, const char *group,
                     struct rows *out);

#endif /* P2P_ENGINE_STOREDLIST_H */
