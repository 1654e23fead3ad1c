/* SPDX-License-Identifier: MIT */
/* namesakes: unambiguous names in terminal output, for when several of the
 * user's groups or items have the same name. These functions query the engine,
 * since a reply has only group labels and bare item names. friendline.h does
 * the same for commands that somebody else will run. */
#ifndef P2P_TUI_NAMESAKES_H
#define P2P_TUI_NAMESAKES_H

struct friendline;
struct row_transfer;
struct rows;

/* The `follow` command for the download `t`: the words after "p2ptui", quoted
 * for a shell. The caller frees the result. */
char *namesakes_follow(const struct friendline *engine,
                       const struct row_transfer *t);

/* In the "group" column of `table`, rewrite groups that share a name as
 * NAME@OWNER. */
void namesakes_show_titles(const struct friendline *engine, struct rows *table);

/* Rewrite such groups in the string `*text`, which may be reallocated. `*text`
 * may be NULL. */
void namesakes_show_titles_in(const struct friendline *engine, char **text);

#endif /* P2P_TUI_NAMESAKES_H */
