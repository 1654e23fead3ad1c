/* SPDX-License-Identifier: MIT */
/* massnotes: the engine's warnings that most files of a folder have changed,
 * as one note of ROWS_STATUS for each folder. `status` reports no change of
 * recent files, so the screen keeps these until they are dismissed. Pure. */
#ifndef P2P_TUI_MASSNOTES_H
#define P2P_TUI_MASSNOTES_H

struct event;
struct rows;

void massnotes_add(struct rows *notes, const struct event *warning);
void massnotes_remove(struct rows *notes, const char *group, const char *name);

/* An entry of `status` replaces the note, since the engine knows its end. */
void massnotes_remove_listed(struct rows *notes, const struct rows *status);

#endif /* P2P_TUI_MASSNOTES_H */
