/* SPDX-License-Identifier: MIT */
/* newscmd: what is new in all my groups: the commands, the table that screens
 * get by itself, and what of it goes into the diary.
 */
#ifndef P2P_ENGINE_NEWSCMD_H
#define P2P_ENGINE_NEWSCMD_H

#include <jansson.h>

struct command;
struct core;
struct newscmd;
struct row_group;

enum {
    NEWSCMD_SOON_MS = 300, /* gathers the changes of a burst */
};

/* `on_counts` is called when what newscmd_fill_group() says has changed. */
struct newscmd *newscmd_new(struct core *c, void (*on_counts)(struct core *c));
void newscmd_free(struct newscmd *n);

/* For these, `n` may be NULL. */
void newscmd_changed(struct newscmd *n); /* files, or which one is watched */
void newscmd_greet(struct newscmd *n);   /* a screen has come, or its user */
void newscmd_presence(struct newscmd *n, json_t *notice);
void newscmd_mark_seen(struct newscmd *n, const char *group, const char *hash);
void newscmd_fill_group(const struct newscmd *n, struct row_group *row);

/* COMMAND_NEWS, _SEEN, _SEARCH and _LATELY. */
void newscmd_run(struct core *c, const struct command *command);
void newscmd_traffic(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_NEWSCMD_H */
