/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "msgq/event.h"

#include <stddef.h>
#include <stdlib.h>

#include "msgq/rowfield.h"
#include "util/clock.h"
#include "util/mem.h"

#define PART(kind_of, word, field)                          \
    {                                                       \
        .type = ROWFIELD_##kind_of, .key = (word),          \
        .offset = offsetof(struct event, field), .count = 1 \
    }

/* One of the values 0 to `last`. */
#define ENUM(word, field, last)                                              \
    {                                                                        \
        .type = ROWFIELD_ENUM, .key = (word),                                \
        .offset = offsetof(struct event, field), .count = (size_t)(last) + 1 \
    }

#define HISTORY(word, field)                                            \
    {                                                                   \
        .type = ROWFIELD_U32S, .key = (word),                           \
        .offset = offsetof(struct event, field), .count = EVENT_HISTORY \
    }

static const struct rowfield fields[] = {
    PART(I32, "code", code),
    PART(TEXT, "text", text),
    ENUM("level", level, NOTICE_ERROR),
    PART(TEXT, "warning", warning),
    PART(TEXT, "came", user),
    PART(I64, "time", time),
    PART(TEXT, "group", group),
    PART(TEXT, "name", name),
    ENUM("part", part, EVENT_CHANGES),
    PART(TEXT, "gone", gone),
    PART(TEXT, "without_copy", without_copy),
    ENUM("phase", progress.phase, TRANSFER_PUBLISHING),
    PART(U64, "done", progress.done),
    PART(U64, "total", progress.total),
    PART(U64, "rate", progress.rate),
    PART(I64, "eta", progress.eta),
    PART(U32, "peers", progress.peers),
    PART(BOOL, "connected", session.connected),
    PART(BOOL, "logged_in", session.logged_in),
    PART(BOOL, "has_note", session.has_note),
    PART(BOOL, "runs_on", session.runs_on),
    PART(BOOL, "hosts", session.hosts),
    PART(BOOL, "can_undo", session.can_undo),
    PART(BOOL, "double_nat", session.is_double_nat),
    PART(TEXT, "tracker", session.tracker),
    PART(TEXT, "user", session.user),
    PART(TEXT, "problem", session.problem),
    PART(U32, "trackers_up", session.trackers_up),
    PART(U32, "trackers_total", session.trackers_total),
    PART(U16, "listen_port", session.listen_port),
    ENUM("callable", session.callable, CALLABLE_STRICT),
    PART(U64, "limit_down_now", limit_down.now),
    PART(U64, "limit_down_rate", limit_down.rate),
    PART(U16, "limit_down_from", limit_down.from),
    PART(U16, "limit_down_to", limit_down.to),
    PART(U64, "limit_down_measured", limit_down.measured),
    PART(U64, "limit_up_now", limit_up.now),
    PART(U64, "limit_up_rate", limit_up.rate),
    PART(U16, "limit_up_from", limit_up.from),
    PART(U16, "limit_up_to", limit_up.to),
    PART(U64, "limit_up_measured", limit_up.measured),
    PART(BOOL, "limit_down_paused", limit_down.is_paused),
    PART(BOOL, "limit_up_paused", limit_up.is_paused),
    PART(BOOL, "all_paused", is_all_paused),
    PART(U64, "rate_down", rate_down),
    PART(U64, "rate_up", rate_up),
    PART(U64, "disk_free", disk_free),
    PART(TEXT, "senders", pieces.senders),
    HISTORY("rates_down", pieces.rates_down),
    HISTORY("rates_up", pieces.rates_up),
    {.type = ROWFIELD_END},
};

const struct rowfield *event_fields(void)
{
    return fields;
}

struct event *event_new(enum event_kind kind)
{
    struct event *e = mem_calloc(1, sizeof(*e));

    e->kind = kind;
    return e;
}

struct event *event_notice(enum notice_level level)
{
    struct event *e = event_new(EVENT_NOTICE);

    e->level = level;
    e->time = clock_wall();
    return e;
}

void event_free(struct event *e)
{
    uint32_t i;

    if (e == NULL) {
        return;
    }
    free(e->text);
    free(e->warning);
    free(e->user);
    free(e->group);
    free(e->name);
    free(e->gone);
    free(e->without_copy);
    rows_close(&e->rows);
    free(e->session.tracker);
    free(e->session.user);
    free(e->session.problem);
    free(e->pieces.have);
    free(e->pieces.copies);
    free(e->pieces.source);
    free(e->pieces.senders);
    free(e->pieces.arriving);
    for (i = 0; i < e->pieces.bad_count; i++) {
        free(e->pieces.bad[i].user);
    }
    free(e->pieces.bad);
    free(e);
}

void event_drop(void *message)
{
    event_free(message);
}
