/* SPDX-License-Identifier: MIT */
/* play: performs stories. A seed chooses an act, writes it as a line, and has
 * that line performed like a stored one. So the code that chooses (random/) may
 * read the world but not change it, and the code that performs draws no number
 * but the schedule's. */
#ifndef P2P_TESTS_SIM_PLAY_H
#define P2P_TESTS_SIM_PLAY_H

#include "sim/sim.h"
#include "sim/story/story.h"

/* ---- play.c ---- */

void story_begin(const struct story_setup *setup);

/* Add a line to the transcript, and perform it. */
void story_do(const char *format, ...) __attribute__((format(printf, 1, 2)));

/* Start the engine in a process of its own, and call `life` there. Returns true
 * after a kill, and false once the story has ended. */
bool story_live(void (*life)(void));

void story_play(const struct story *s); /* from its set-up to its end */

/* ---- acts.c ---- */

bool act_needs_engine(enum act_kind kind);
void act_perform(const struct story_act *a);

/* ---- command_acts.c ---- */

void act_command(const struct story_act *a);
void act_await(const struct story_act *a);
void act_cancel(const struct story_act *a);
void act_get_marked(const struct story_act *a);
unsigned act_find_request(const char *label);

/* ---- file_acts.c ---- */

/* The absolute form of a story's path; free() it. */
char *story_path(const char *path);

void act_write(const struct story_act *a);
void act_delete(const struct story_act *a);
void act_move_or_copy(const struct story_act *a);
void act_chmod(const struct story_act *a);

/* ---- changes.c ---- */

unsigned changes_find_path(const char *path); /* its index in album_paths */

/* The content that the first words of "add" or "write" describe. */
int changes_new_content(const struct phrase *p);
enum { CONTENT_WORDS = 3 };

void changes_apply(const struct phrase *change, int *contents);
void act_publish(const struct story_act *a);

/* ---- conditions.c ---- */

bool condition_holds(const struct story_act *a);
void condition_explain(const struct story_act *a); /* in the trace */

/* ---- holds.c ---- */

void holds_begin(enum hold hold);
void holds_end(enum hold hold);
bool holds_is_on(enum hold hold);
bool holds_has_caught(enum hold hold);
void holds_check_caught(void); /* each one that is on */

/* Returns whether the hold is on, for work that is tried again by itself. */
bool holds_catch(enum hold hold);

/* If the hold is on, call sim_later() when it ends, and return true. */
bool holds_defer(enum hold hold, const void *lane, void (*cb)(void *arg),
                 void *arg);

#endif /* P2P_TESTS_SIM_PLAY_H */
