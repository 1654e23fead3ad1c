/* SPDX-License-Identifier: MIT */
/* backlog: what waits for a front end that does not read, because it is stopped
 * or slow. Pure.
 *
 * A table or picture takes the place of the one that it repeats, and of notices
 * the newest are kept. Answers are never lost: who has many waiting is not
 * listened to. Nor are the parts of a table, of which few are under way.
 */
#ifndef P2P_ATTACH_BACKLOG_H
#define P2P_ATTACH_BACKLOG_H

#include <stdbool.h>

struct backlog;
struct event;

enum { BACKLOG_NOTICES = 1000, BACKLOG_REPLIES = 64 };

/* `drop` releases a message: an event, or the text of one. */
struct backlog *backlog_new(void (*drop)(void *message));
void backlog_free(struct backlog *b);

/* Takes `message`, which stands for `e`. */
void backlog_add(struct backlog *b, const struct event *e, void *message);

/* The oldest, or NULL. After backlog_shift() it is the caller's. */
void *backlog_first(const struct backlog *b);
void backlog_shift(struct backlog *b);

bool backlog_is_full(const struct backlog *b); /* of answers */

#endif /* P2P_ATTACH_BACKLOG_H */
