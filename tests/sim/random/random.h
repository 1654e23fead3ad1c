/* SPDX-License-Identifier: MIT */
/* random: the code that makes up the story of a seed. It draws from the acts'
 * own stream, and hands each line to story_do(). */
#ifndef P2P_TESTS_SIM_RANDOM_H
#define P2P_TESTS_SIM_RANDOM_H

#include "sim/story/play.h"

/* ---- seed.c ---- */

/* These complete a set-up that has the mode, and play the seed's story. */
void seed_play(struct story_setup setup);
void seed_play_scene(struct story_setup setup);

/* So an act's choices do not depend on how many the earlier acts have made. */
void seed_begin_act(void);
void seed_publish(void);
void seed_touch_copy(void); /* edit, delete, move or copy something */
void seed_plug(bool is_in); /* unless it is so already */

/* ---- ordered_seed.c ---- */

void ordered_seed_play(struct story_setup setup);

/* ---- draft.c: the next version ---- */

/* Its files so far. New contents have numbers only until draft_publish(). */
extern int draft[SIM_PATHS_MAX];

void draft_begin(void);
void draft_add(unsigned path, const char *content); /* such as "large" */
void draft_add_any(unsigned path, bool is_similar);
void draft_edit(unsigned path);
void draft_delete(unsigned path);
void draft_move(unsigned from, unsigned to);
void draft_copy(unsigned from, unsigned to);
bool draft_has_changes(void);
void draft_publish(void); /* if it has any */

/* The words of "add" or "write" for a random content; valid until the next. */
const char *draft_choose_content(bool is_similar);
unsigned draft_choose_path(void); /* hidden only after author.c has added one */

/* ---- commands.c ---- */

/* One to three commands, each while the one before may still be at work. */
void commands_send_some(void);

/* One form of any command. If that has several commands, the engine rests
 * between them. */
void commands_send_one(void);

/* ---- months.c and author.c ---- */

void months_act(void);
void months_finish(void);
void author_publish(void);
void author_publish_hidden(void);

/* ---- lab_seed.c, and study.c: the lab's author ---- */

void lab_seed_play(struct story_setup setup);

void study_begin(bool is_large); /* publishes the first version */
void study_change(void);
unsigned study_add_photo(void); /* returns the newest photo's path */
void study_add_backlog(void);
void study_replace_dump(void);

/* ---- ../scenes.c ---- */

void scenes_prepare(struct story_setup *setup);
void scenes_play(void);

#endif /* P2P_TESTS_SIM_RANDOM_H */
