/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/survey.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/route.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "util/mem.h"

enum { SURVEY_VALUE = 80 /* bytes that a JSON value takes, about */ };

struct survey {
    struct core *core;
    const char *method, *key;
    json_t *params, *rows;
    unsigned open;
    bool is_answered;
    session_answer_cb cb;
    void *arg;
};

/* What one tracker is asked. */
struct survey_part {
    struct survey *survey;
    char pin[SESSION_PIN_SIZE];
    int64_t from;
    size_t bytes;
};

static void end(struct survey *s, int code, const char *text)
{
    json_t *result = json_pack("{s:o}", s->key, s->rows);

    if (s->is_answered) {
        s->cb(s->arg, 0, NULL, result);
    } else {
        s->cb(s->arg, code, text, NULL);
    }
    json_decref(result);
    json_decref(s->params);
    free(s);
}

/* The parser has limited the depth. */
static size_t weigh(json_t *value) /* NOLINT(misc-no-recursion) */
{
    size_t bytes = SURVEY_VALUE + json_string_length(value), i;
    const char *key;
    json_t *one;

    json_array_foreach(value, i, one)
    {
        bytes += weigh(one);
    }
    json_object_foreach(value, key, one)
    {
        bytes += strlen(key) + weigh(one);
    }
    return bytes;
}

static void take_rows(struct survey_part *p, json_t *rows)
{
    struct survey *s = p->survey;
    const char *pin =
        p->pin[0] != '\0' ? p->pin : session_pin(s->core->session);
    json_t *one;
    size_t i;

    json_array_foreach(rows, i, one)
    {
        if (json_object_set_new(one, "pin", json_string(pin)) == 0) {
            route_relabel(s->core, pin, one);
            json_array_append(s->rows, one);
        }
    }
    p->bytes += weigh(rows);
}

static void on_page(void *arg, int code, const char *text, json_t *result)
{
    struct survey_part *p = arg;
    struct survey *s = p->survey;
    json_t *rows = json_object_get(result, s->key), *params;
    int64_t next = core_json_integer(result, "next");

    take_rows(p, rows);
    if (next > p->from && json_array_size(rows) > 0 &&
        p->bytes < SURVEY_BYTES_MAX) {
        p->from = next;
        params = json_deep_copy(s->params);
        json_object_set_new(params, "from", json_integer(next));
        session_call_to(s->core->session, p->pin, s->method, params, on_page,
                        p);
        return;
    }
    free(p);
    s->is_answered |= code == 0;
    if (--s->open == 0) {
        end(s, code, text);
    }
}

static void ask(struct survey *s, const char *pin)
{
    struct survey_part *p = mem_calloc(1, sizeof *p);

    p->survey = s;
    snprintf(p->pin, sizeof p->pin, "%s", pin);
    s->open++;
    session_call_to(s->core->session, pin, s->method, json_deep_copy(s->params),
                    on_page, p);
}

static void on_gathered(void *arg, int code, const char *text, json_t *result)
{
    struct survey *s = arg;
    const struct identity *own = profile_identity(s->core->profile);

    (void)result;
    if (code != 0) {
        end(s, code, text);
        return;
    }
    for (size_t i = 0; own != NULL && i < own->count; i++) {
        if (session_is_in_at(s->core->session, own->deposits[i].pin)) {
            ask(s, own->deposits[i].pin);
        }
    }
    if (s->open == 0) {
        ask(s, ""); /* which is waited for, or says what is wrong */
    }
}

void survey_start(struct core *c, const char *method, json_t *params,
                  const char *key, session_answer_cb cb, void *arg)
{
    struct survey *s = mem_alloc(sizeof *s);

    *s = (struct survey){.core = c,
                         .method = method,
                         .key = key,
                         .params = params,
                         .rows = json_array(),
                         .cb = cb,
                         .arg = arg};
    session_gather(c->session, on_gathered, s);
}
