/* SPDX-License-Identifier: MIT */
/* storedlist: the names of a profile's groups and items, read from its files
 * while no engine runs. It is for Tab, so it locks and changes nothing, and
 * leaves out what it cannot read.
 */
#ifndef P2P_ENGINE_STOREDLIST_H
#define P2P_ENGINE_STOREDLIST_H

struct rows;

/* ROWS_FILES of `group`, with names only. With NULL, ROWS_GROUPS, each with
 * the least role. Release `out` with rows_close(). */
void storedlist_read(const char *state_dir, const char *group,
                     struct rows *out);

#endif /* P2P_ENGINE_STOREDLIST_H */
