/* SPDX-License-Identifier: MIT */
/* errand: a task (task.h) about a group, and the steps that such tasks share:
 * calls to the tracker, signing, and the password. Each step names the next; an
 * error on the way answers the command and ends it.
 */
#ifndef P2P_ENGINE_ERRAND_H
#define P2P_ENGINE_ERRAND_H

#include <jansson.h>
#include <stdbool.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/history/act.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "trust/invitation.h"
#include "trust/roster.h"
#include "trust/words.h"
#include "util/err.h"

struct errand;
typedef void (*errand_step)(struct errand *e);

typedef void (*errand_handler)(struct core *c, const struct command *command);

struct errand {
    struct task task;
    errand_step next;
    errand_handler handler;       /* of errand_dispatch() */
    char pin[SESSION_PIN_SIZE];   /* of the tracker that it calls */
    char name[TEXT_NAME_MAX + 1]; /* of its group there */
    /* What the steps bring. */
    struct group *group; /* found anew for each step */
    char group_id[CARD_ID_SIZE];
    struct err trouble;      /* why errand_view() has only what was kept */
    json_t *result;          /* of errand_call() and errand_read() */
    struct history *history; /* of errand_read() */
    struct key *master;      /* of errand_unlock() */
    char numbers[NUMBERS_SIZE];
    char numbers_group[ENTRY_HASH_SIZE];
    int numbers_code;
    /* For the steps themselves. */
    struct card person;
    struct invitation line;
    unsigned round;
    errand_step answer;  /* the last step, where the caller chooses it */
    errand_step ending;  /* if set, a last step that needs no group */
    errand_step defer;   /* if set, takes a failure of route_must_defer() */
    errand_step on_stop; /* if set, runs before a stop is answered */
    bool has_suspended;
    char outcome[ERR_TEXT_MAX / 2]; /* words for the answer */
    struct rows rows;               /* of the answer */
};

/* Give any command to its handler, with the label of the group that it means.
 * One that is not known here is first looked for at all trackers. */
void errand_dispatch(struct core *c, const struct command *command,
                     errand_handler handler);

struct errand *errand_new(struct core *c, const struct command *command);

/* The same for one that names a group; NULL when it is refused. */
struct errand *errand_about_group(struct core *c,
                                  const struct command *command);

/* Answer, with `rows` when all went well, and end. errand_done() is a step. */
void errand_done(struct errand *e);
void errand_end(struct errand *e, int code, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Find the command's group, as new as the tracker has it; or, only to look at
 * it, as new as it can be had. `e` may be NULL. */
void errand_open(struct errand *e, errand_step next);
void errand_view(struct errand *e, errand_step next);

/* The same, but a tracker that is known to be away gets only a moment. */
void errand_glance(struct errand *e, errand_step next);

/* From now on it is about the group of `history`. False: it has ended. */
bool errand_adopt(struct errand *e);

/* Am I that much in the group? Who is the command's user there? Else the errand
 * has ended. */
bool errand_may(struct errand *e, enum roster_role least);
const struct roster_member *errand_member(struct errand *e);

/* `params` and `which` (entries.h) are taken. */
void errand_call(struct errand *e, const char *method, json_t *params,
                 errand_step next);
void errand_write(struct errand *e, const char *method, json_t *params,
                  errand_step next);
void errand_read(struct errand *e, json_t *which, errand_step next);

void errand_act(struct errand *e, const struct act_order *order,
                errand_step next);
void errand_unlock(struct errand *e, errand_step next);
void errand_certify(struct errand *e, errand_step next);

/* The five numbers of `person` in the group with this first entry. */
void errand_numbers(struct errand *e, const char *group, errand_step next);

/* Callbacks for whatever else it waits for, after `next` was set. */
void errand_go_on(void *errand);
void errand_resume(void *errand, int code, const char *text);
void errand_answered(void *errand, int code, const char *text, json_t *result);

#endif /* P2P_ENGINE_ERRAND_H */
