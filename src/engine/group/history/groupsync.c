/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/groupsync.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/entries.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/groupdamage.h"
#include "engine/group/history/groupnews.h"
#include "engine/group/history/groupstate.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    GROUPSYNC_BUSY_MS = 60000, /* until a busy tracker is asked again */
    GROUPSYNC_DOUBT_MS = 5000, /* between two questions that strangers cause */
};

/* One try to make both equal. */
struct groupsync_round {
    bool is_running;
    uint32_t known; /* entries that we had at its start */
    bool has_read_all;
    bool is_other;    /* what was read last is of another history */
    bool is_settling; /* ours is handed over in place of the tracker's */
    uint32_t had;  /* entries of the tracker before the rest was handed over */
    uint32_t next; /* to hand over */
    bool is_last;  /* the page that is on its way */
};

struct groupsync {
    struct group *group;
    struct groupsync_round round;
    struct entries *reading;
    struct groupwait waiters; /* for this round */
    struct groupwait later;   /* came too late for it */
    bool is_wanted;           /* another round */
    struct timer *timer;
    int64_t doubt_ms;    /* from then on a doubt is asked about at once */
    bool is_arriving;    /* at another tracker, which may lack anything */
    int told;            /* the code of the refusal that people know of */
    bool has_told_older; /* and the tracker has not shown all since */
    bool has_told_unknown;
};

static void begin(struct groupsync *s);
static void read_from(struct groupsync *s, uint32_t from);
static void hand_over(struct groupsync *s, uint32_t from);

void groupsync_agree(struct groupsync *s)
{
    struct group *g = s->group;

    if (!groupstate_repair(g, true)) {
        return;
    }
    if (g->has_moved && g->is_listed) { /* it is the old one that agrees */
        timer_start(s->timer, 0);
        return;
    }
    if (s->is_arriving) {
        s->is_arriving = false;
        g->core->on_group_moved(g->core);
    }
    g->is_new |= g->is_parted;
    g->is_parted = false;
    if (g->is_new && g->is_listed) {
        g->is_new = false;
        timer_start(g->chores, 0);
        g->core->on_group(g->core, g);
    } else if (group_note(g, "group", "leaving") != NULL) {
        timer_start(g->chores, 0);
    }
}

static void end(struct groupsync *s, int code, const char *text)
{
    struct group *g = s->group;

    if (code == 0) {
        s->told = 0;
        groupsync_agree(s);
    } else if (code == P2P_EBUSY) {
        timer_start(s->timer, GROUPSYNC_BUSY_MS);
    }
    if (g->damage != NULL) {
        groupwait_tell(&g->needs, P2P_EIO, g->damage->text, g);
    }
    if (g->damage != NULL && code == 0) {
        code = P2P_EVERIFY;
        text = g->damage->text;
    }
    groupwait_tell(&s->waiters, code, text, g);
    s->round.is_running = false;
    if (s->is_wanted) {
        begin(s);
    }
}

/* What does not pass by itself is told, once. */
static void end_refused(struct groupsync *s, int code, const char *text)
{
    struct group *g = s->group;
    const char *tracker = session_address_at(g->core->session, g->pin);
    char why[ERR_TEXT_MAX], *sentence;

    if (code == P2P_EVERIFY) {
        sentence = mem_printf(_("%s shows a change of %s that no authorised "
                                "member signed. It is ignored."),
                              tracker, g->name);
    } else if (code == P2P_ENOTSUP) {
        sentence = mem_printf("%s: %s", g->name, core_explain(code, text, why));
    } else if (g->is_listed && (code == P2P_EACCES || code == P2P_EEXIST ||
                                code == P2P_ENOENT)) {
        sentence = mem_printf(_("%s refuses %s: %s"), tracker, g->name,
                              core_explain(code, text, why));
    } else {
        end(s, code, text);
        return;
    }
    if (s->told != code) {
        s->told = code;
        core_notice(g->core, NOTICE_WARNING, g->name, NULL, "%s", sentence);
    }
    end(s, code, sentence);
    free(sentence);
}

static void end_parted(struct groupsync *s)
{
    struct group *g = s->group;
    const char *tracker = session_address_at(g->core->session, g->pin);
    char *text = mem_printf(_("%s shows another history of %s than you know; "
                              "an owner can resolve this with 'settle'"),
                            tracker, g->name);

    if (!g->is_parted && !s->round.is_other) {
        groupnews_parted(g->core, g->name, tracker, true, g->history, NULL);
    }
    g->is_parted = true;
    end(s, P2P_EVERIFY, text);
    free(text);
}

/* ---- Handing over ------------------------------------------------------ */

static bool has_settle(const struct history *h)
{
    for (uint32_t i = 0; i < h->roster->count; i++) {
        if (h->entries[i]->act == ENTRY_SETTLE) {
            return true;
        }
    }
    return false;
}

/* The tracker has another history. It does not show that to who is no member
 * in it: then it has to find out itself whether ours is settled. */
static void dispute(struct groupsync *s)
{
    struct group *g = s->group;
    uint32_t parted = 1;

    if (s->round.is_other && g->of_tracker.history != NULL
            ? history_compare(g->of_tracker.history, g->history, &parted) ==
                  HISTORY_SETTLED
            : has_settle(g->history)) {
        s->round.is_settling = true;
        hand_over(s, parted);
    } else {
        end_parted(s);
    }
}

static void end_handed(struct groupsync *s)
{
    struct group *g = s->group;

    g->is_new = true; /* it may lack files, too */
    if (!s->round.is_settling && !s->is_arriving &&
        s->round.had < s->round.known && !s->has_told_older) {
        s->has_told_older = true;
        core_notice(g->core, NOTICE_WARNING, g->name, NULL,
                    _("%s showed an older state of %s than you know; the "
                      "missing entries were sent to it"),
                    session_address_at(g->core->session, g->pin), g->name);
    }
    end(s, 0, NULL);
}

static void on_handed(void *arg, int code, const char *text, json_t *result)
{
    struct groupsync *s = arg;

    (void)result;
    if (code == 0 && s->round.is_last) {
        end_handed(s);
    } else if (code == 0) {
        hand_over(s, s->round.next);
    } else if (s->round.is_settling &&
               (code == P2P_EAGAIN || code == P2P_EACCES)) {
        end_parted(s);
    } else if (code != P2P_EAGAIN) {
        end_refused(s, code, text);
    } else if (s->round.has_read_all) {
        dispute(s);
    } else {
        read_from(s, 0);
    }
}

static void hand_over(struct groupsync *s, uint32_t from)
{
    struct group *g = s->group;
    uint32_t all = g->history->roster->count, count;
    json_t *params;

    if (from >= all) { /* a shorter history has taken the place of ours */
        from = all - 1;
    }
    count = all - from;
    params = entries_pack(g->id, from, g->history->entries + from, &count);
    s->round.next = from + count;
    s->round.is_last = s->round.next == all;
    if (s->round.is_settling) {
        json_object_set_new(params, "more", json_boolean(!s->round.is_last));
    } else if (group_note(g, "group", "hidden") != NULL) {
        json_object_set_new(params, "hidden", json_true());
    }
    session_write(g->core->session, g->pin,
                  s->round.is_settling ? "group.settle" : "group.write", params,
                  on_handed, s);
}

/* ---- Reading ----------------------------------------------------------- */

static int take_page(void *arg, uint32_t from, struct entry **entries,
                     size_t count, struct err *e)
{
    struct groupsync *s = arg;
    int rv = groupstate_take(s->group, NULL, from, entries, count, e);

    s->round.is_other = rv == HISTORY_PARTED;
    return rv;
}

static void on_read(void *arg, int code, const char *text, json_t *result)
{
    struct groupsync *s = arg;
    struct group *g = s->group;
    int64_t count = core_json_integer(result, "count");

    s->reading = NULL;
    if (json_is_true(json_object_get(result, "hidden"))) {
        group_set_note(g, "group", "hidden", "yes");
    }
    if (code == P2P_EAGAIN && !s->round.has_read_all) {
        read_from(s, 0);
    } else if (code != 0 && (code != P2P_ENOENT || !g->is_listed)) {
        end_refused(s, code == P2P_EAGAIN ? P2P_EVERIFY : code, text);
    } else if (s->round.is_other) {
        dispute(s);
    } else if (count < s->round.known && count < g->history->roster->count) {
        s->round.had = count > 0 ? (uint32_t)count : 0;
        hand_over(s, s->round.had);
    } else {
        s->has_told_older = false;
        end(s, 0, NULL);
    }
}

static void read_from(struct groupsync *s, uint32_t from)
{
    struct group *g = s->group;
    bool is_invited = g->invitation[0] != '\0' && !g->is_listed;

    s->round.has_read_all = from == 0;
    s->reading = entries_read(&(struct entries_setup){
        .session = g->core->session,
        .pin = g->pin,
        .port = g->core->port,
        .which = is_invited ? json_pack("{s:s}", "invite", g->invitation)
                            : json_pack("{s:s}", "group_id", g->id),
        .group = g->history->roster->group,
        .from = from,
        .take = take_page,
        .on_end = on_read,
        .arg = s,
    });
}

static void begin(struct groupsync *s)
{
    uint32_t known = s->group->history->roster->count;

    s->round = (struct groupsync_round){.is_running = true, .known = known};
    s->is_wanted = false;
    s->is_arriving |= s->group->has_moved;
    s->group->has_moved = false;
    STAILQ_CONCAT(&s->waiters, &s->later);
    timer_stop(s->timer);
    if (s->group->core->is_stopping) {
        end(s, P2P_ECANCELED, NULL);
    } else if (s->group->core->session == NULL) {
        end(s, P2P_ENOTRACKER, NULL);
    } else {
        read_from(s, known - 1);
    }
}

/* ---- Reasons to do it -------------------------------------------------- */

void groupsync_start(struct groupsync *s, group_ready_cb cb, void *arg)
{
    groupwait_add(&s->later, cb, arg);
    s->is_wanted = true;
    if (!s->round.is_running) {
        begin(s);
    }
}

static void on_timer(void *arg)
{
    struct groupsync *s = arg;

    s->doubt_ms = clock_now_ms() + GROUPSYNC_DOUBT_MS;
    groupsync_start(s, NULL, NULL);
}

void groupsync_warn_unknown(struct group *g)
{
    if (!g->sync->has_told_unknown) {
        g->sync->has_told_unknown = true;
        core_notice(g->core, NOTICE_WARNING, g->name, NULL, "%s: %s", g->name,
                    entries_unknown_text());
    }
}

void groupsync_doubt(struct groupsync *s)
{
    int64_t wait = s->doubt_ms - clock_now_ms();

    if (!timer_is_running(s->timer)) {
        timer_start(s->timer, wait > 0 ? wait : 0);
    }
}

void groupsync_take(struct groupsync *s, uint32_t number, struct entry *entry)
{
    struct group *g = s->group;
    bool follows = number == g->history->roster->count;

    if (history_has(g->history, number, entry->hash) && !g->is_parted) {
        entry_free(entry);
    } else if (!follows) {
        entry_free(entry);
        groupsync_start(s, NULL, NULL);
    } else if (groupstate_take(g, NULL, number, &entry, 1, NULL) == 0) {
        groupsync_agree(s);
    } else {
        groupsync_start(s, NULL, NULL);
    }
}

void groupsync_forget(struct groupsync *s, const void *arg)
{
    groupwait_forget(&s->waiters, arg);
    groupwait_forget(&s->later, arg);
    groupwait_forget(&s->group->needs, arg);
}

struct groupsync *groupsync_new(struct group *g)
{
    struct groupsync *s = mem_calloc(1, sizeof *s);

    s->group = g;
    STAILQ_INIT(&s->waiters);
    STAILQ_INIT(&s->later);
    s->timer = timer_new(g->core->loop, on_timer, s);
    return s;
}

void groupsync_free(struct groupsync *s)
{
    const char *why = err_text(P2P_ECANCELED);

    entries_cancel(s->reading);
    if (s->group->core->session != NULL) {
        session_forget(s->group->core->session, s);
    }
    s->round.is_running = true; /* nobody who is told begins another */
    groupwait_tell(&s->waiters, P2P_ECANCELED, why, s->group);
    groupwait_tell(&s->later, P2P_ECANCELED, why, s->group);
    groupwait_tell(&s->group->needs, P2P_ECANCELED, why, s->group);
    timer_free(s->timer);
    free(s);
}
