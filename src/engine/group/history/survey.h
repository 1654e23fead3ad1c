/* SPDX-License-Identifier: MIT */
/* survey: one list from all trackers where the account is logged in. */
#ifndef P2P_ENGINE_SURVEY_H
#define P2P_ENGINE_SURVEY_H

#include "engine/core/session/session.h"

struct core;

enum {
    SURVEY_BYTES_MAX = 128 << 20 /* of memory, for the rows of a tracker */
};

/* Call `method` at each, page by page; `params` is taken, the texts are static.
 * The result has the rows of their arrays `key` in one, each with the "pin"
 * that it is from, and a label as "group". It fails when none has answered. */
void survey_start(struct core *c, const char *method, json_t *params,
                  const char *key, session_answer_cb cb, void *arg);

#endif /* P2P_ENGINE_SURVEY_H */
