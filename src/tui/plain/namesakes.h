/* SPDX-License-Identifier: MIT */
/* namesakes: how a terminal names the user's groups and items when several have
 * one name. It asks the engine, since an answer has only labels and bare names.
 * friendline.h does the same for commands that somebody else will run. */
#ifndef P2P_TUI_NAMESAKES_H
#define P2P_TUI_NAMESAKES_H

struct friendline;
struct row_transfer;
struct rows;

/* The command that follows this download, quoted for a shell; free(). */
char *namesakes_follow(const struct friendline *engine,
                       const struct row_transfer *t);

/* In the column of groups, show those of one name as NAME@OWNER. */
void namesakes_show_titles(const struct friendline *engine, struct rows *table);

/* The same for the labels in `*text`, which may be NULL. */
void namesakes_show_titles_in(const struct friendline *engine, char **text);

#endif /* P2P_TUI_NAMESAKES_H */
