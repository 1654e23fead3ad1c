/* SPDX-License-Identifier: MIT */
/* diary: what happened and what moved, kept in the profile and shown to the
 * screens. Its timers run only after a change. It is of one user: when another
 * logs in, it begins anew.
 */
#ifndef P2P_ENGINE_DIARY_H
#define P2P_ENGINE_DIARY_H

#include "engine/core/diary/lately.h"

#define DIARY_KEY "diary" /* of its row in the table "meta" */

struct core;
struct diary;
struct status_entry;
struct swarm_tally;

enum {
    DIARY_SHOW_MS = 1000,
    DIARY_SAVE_MS = 10000, /* while bytes flow; all else is kept when shown */
};

/* `on_rates` is called when those of a person have changed. */
struct diary *diary_new(struct core *c, void (*on_rates)(struct core *c));
void diary_free(struct diary *d); /* keeps it; before the disk's port goes */

/* For these, `d` may be NULL. A time of 0, or one to come, is now. */
bool diary_add(struct diary *d, struct lately_news n); /* as lately_add() */
void diary_count(struct diary *d, const struct swarm_tally *y);
void diary_fill_member(const struct diary *d, struct row_member *row);
/* Bytes per second of transfers that were too brief for a rate of their own. */
void diary_brief_rates(const struct diary *d, uint64_t *down, uint64_t *up);
void diary_show(struct diary *d); /* both tables, at once */

/* Queue a note for the status list, which keeps it since its cause leaves no
 * other trace. Not while the user is leaving or deleting its group. */
void diary_keep_note(struct diary *d, struct status_entry note);
void diary_take_notes(struct diary *d, struct rows *out); /* initialises it */

/* Answers with ROWS_LATELY or ROWS_TRAFFIC. */
void diary_reply(struct diary *d, uint64_t request, enum rows_kind kind);

#endif /* P2P_ENGINE_DIARY_H */
