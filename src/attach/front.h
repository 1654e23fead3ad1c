/* SPDX-License-Identifier: MIT */
/* front: the screen or script of this process, as thread p2p-attach sees it. It
 * may outlive an engine, so what it waits for can be asked of the next one.
 */
#ifndef P2P_ATTACH_FRONT_H
#define P2P_ATTACH_FRONT_H

#include <stdbool.h>
#include <stdint.h>

struct command;
struct event;
struct front;
struct link;

struct front *front_new(struct link *link); /* takes the engine's end of it */
void front_free(struct front *f);

/* From the front end's own thread: it reads nothing any more. */
void front_go(struct front *f);

/* When the descriptor is readable, call front_flush(), then front_take(). */
int front_fd(const struct front *f);
bool front_flush(struct front *f); /* true: no event waits any more */
bool front_is_gone(const struct front *f);

/* The next command, or NULL. The last one is always a COMMAND_QUIT. */
struct command *front_take(struct front *f);

void front_post(struct front *f, struct event *e); /* takes `e` */
void front_fail(struct front *f, uint64_t request, int code, const char *text);

/* `word` is for scripts, or NULL. Takes `text`. */
void front_warn(struct front *f, const char *word, char *text);

/* Takes a command that went to another process, until its answer is posted. */
void front_remember(struct front *f, struct command *c);

/* front_take() gives those again, and what is watched. With `why`, what may
 * have been done already fails with that sentence instead. */
void front_repeat(struct front *f, const char *why);

/* Or all of them fail. False when there was none. */
bool front_fail_all(struct front *f, int code, const char *why);

#endif /* P2P_ATTACH_FRONT_H */
