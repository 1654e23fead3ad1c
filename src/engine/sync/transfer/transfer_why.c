/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_why.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/core/state/pause_text.h"
#include "engine/group/history/groupdamage.h"
#include "engine/group/history/route.h"
#include "engine/group/reach/reach_text.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

const char *transfer_why_word(enum transfer_cause cause,
                              enum transfer_state state)
{
    static const char *const words[CAUSE_STATE] = {
        [CAUSE_NO_HOLDER] = "no_holder",
        [CAUSE_NO_TRACKER] = "no_tracker",
        [CAUSE_UNREACHABLE] = "unreachable",
        [CAUSE_BANNED_SOURCE] = "banned_source",
        [CAUSE_TOO_MANY_ITEMS] = "too_many_items",
        [CAUSE_RELAYED] = "relayed",
        [CAUSE_CHOKED] = "choked",
        [CAUSE_SILENT] = "silent",
        [CAUSE_OWN_LIMIT] = "own_limit",
        [CAUSE_CLOCK] = "clock",
        [CAUSE_THEIR_LIMIT] = "their_limit",
        [CAUSE_OWN_PAUSE] = "own_pause",
        [CAUSE_THEIR_PAUSE] = "their_pause",
        [CAUSE_OWN_YIELD] = "own_yield",
        [CAUSE_THEIR_YIELD] = "their_yield",
        [CAUSE_PACKET_LOSS] = "packet_loss",
        [CAUSE_PRIORITY] = "priority",
        [CAUSE_QUEUE] = "queue",
        [CAUSE_DISK_FULL] = "disk_full",
        [CAUSE_QUOTA] = "quota",
        [CAUSE_DISK_SLOW] = "disk_slow",
        [CAUSE_AWAY] = "away",
        [CAUSE_DAMAGED] = "damaged",
        [CAUSE_DAMAGED_HISTORY] = "damaged_history",
        [CAUSE_PAUSED] = "paused",
    };

    return cause == CAUSE_STATE ? transfer_state_word(state) : words[cause];
}

__attribute__((format(printf, 2, 3))) static void say(struct row_transfer *row,
                                                      const char *format, ...)
{
    char text[2 * ERR_TEXT_MAX];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    row->reason = mem_strdup(text);
}

static const char *missing(const struct row_transfer *row, char out[UNITS_TEXT])
{
    return units_size(row->size - row->have, out);
}

bool transfer_why_is_alone(const struct swarm_stats *s)
{
    return s->reason == SWARM_REASON_NO_HOLDER ||
           s->reason == SWARM_REASON_UNREACHED ||
           s->reason == SWARM_REASON_APART || s->reason == SWARM_REASON_BANNED;
}

/* The name of the next who is online and not reachable, with a sentence. */
static const char *next_obstacle(const struct transfer *t, size_t *cursor,
                                 char out[ERR_TEXT_MAX])
{
    const char *key, *user = NULL;

    while (user == NULL && t->swarm != NULL &&
           (key = swarm_next_unreached(t->swarm, cursor)) != NULL) {
        user = reach_explain(t->core->reach, t->record->group, key, out);
    }
    return user;
}

void transfer_why_unreached(const struct transfer *t, struct rows *out)
{
    char text[ERR_TEXT_MAX];
    const char *user;
    size_t cursor = 0;

    while (transfer_is_in(t, STAGE_LOADING) &&
           (user = next_obstacle(t, &cursor, text)) != NULL) {
        struct row_peer *row = rows_add(out);

        row->letter = ' ';
        row->user = mem_strdup(user);
        row->reason = mem_strdup(text);
        row->way = WAY_NONE;
        row->load = row->use = row->rtt_ms = -1;
    }
}

/* ---- The cause ---------------------------------------------------------- */

static enum transfer_cause cause_of_alone(const struct transfer *t,
                                          const struct swarm_stats *s)
{
    char text[ERR_TEXT_MAX];
    size_t cursor = 0;

    if (announce_refusal(t->core->announce, t->row) != NULL) {
        return CAUSE_TOO_MANY_ITEMS;
    }
    if (s->reason == SWARM_REASON_BANNED) {
        return CAUSE_BANNED_SOURCE;
    }
    if (next_obstacle(t, &cursor, text) != NULL) {
        return CAUSE_UNREACHABLE;
    }
    /* Perhaps it is our own line: nothing is known of the others then. */
    if (route_is_connecting(t->core, t->record->group) ||
        !route_is_open(t->core, t->record->group) ||
        announce_is_unanswered(t->core->announce, t->hash)) {
        return CAUSE_NO_TRACKER;
    }
    return s->reason == SWARM_REASON_NO_HOLDER ? CAUSE_NO_HOLDER
                                               : CAUSE_UNREACHABLE;
}

static enum transfer_cause cause_of_slowness(const struct swarm_stats *s)
{
    switch (s->reason) {
    case SWARM_REASON_OWN_LIMIT:
        return speed_has_hours(&s->cause.limit) ? CAUSE_CLOCK : CAUSE_OWN_LIMIT;
    case SWARM_REASON_THEIR_LIMIT:
        return CAUSE_THEIR_LIMIT;
    case SWARM_REASON_THEIR_PAUSE:
        return CAUSE_THEIR_PAUSE;
    case SWARM_REASON_OWN_LOSS:
    case SWARM_REASON_THEIR_LOSS:
        return CAUSE_PACKET_LOSS;
    case SWARM_REASON_OWN_YIELD:
        return CAUSE_OWN_YIELD;
    case SWARM_REASON_THEIR_YIELD:
        return CAUSE_THEIR_YIELD;
    case SWARM_REASON_RELAYED:
        return CAUSE_RELAYED;
    case SWARM_REASON_SILENT:
        return CAUSE_SILENT;
    case SWARM_REASON_CHOKED:
        return CAUSE_CHOKED;
    case SWARM_REASON_DISK_SLOW:
        return CAUSE_DISK_SLOW;
    case SWARM_REASON_PRIORITY:
        return CAUSE_PRIORITY;
    default:
        return CAUSE_NONE;
    }
}

/* Of a stage that came with a sentence. */
static enum transfer_cause cause_of_stage(const struct transfer *t,
                                          const struct swarm_stats *s)
{
    if (!transfer_is_in(t, STAGE_WAITING)) {
        return t->is_damaged ? CAUSE_DAMAGED : CAUSE_STATE;
    }
    if (s->reason == SWARM_REASON_DISK_FULL) {
        return CAUSE_DISK_FULL;
    }
    return route_is_open(t->core, t->record->group) ? CAUSE_STATE
                                                    : CAUSE_NO_TRACKER;
}

static enum speed_direction direction_of(const struct transfer *t)
{
    return transfer_is_in(t, STAGE_SHARING) ? SPEED_UP : SPEED_DOWN;
}

/* The member whose paused limit holds a download back, or NULL. */
static const char *paused_user(const struct transfer *t,
                               const struct swarm_stats *loaded)
{
    return direction_of(t) == SPEED_DOWN &&
                   loaded->reason == SWARM_REASON_OWN_PAUSE
               ? loaded->cause.user
               : NULL;
}

/* A complete item's own swarm may still serve those that it had. */
static const struct swarm_stats *slow_side(const struct transfer *t,
                                           const struct swarm_stats *loaded)
{
    return direction_of(t) == SPEED_UP && t->served.reason != SWARM_REASON_NONE
               ? &t->served
               : loaded;
}

static enum transfer_cause cause_of_running(const struct transfer *t,
                                            const struct swarm_stats *loaded)
{
    if (budget_find_pause(limits_budget(t->core->limits), direction_of(t),
                          t->record->group, t->record->name,
                          paused_user(t, loaded)) != NULL) {
        return CAUSE_OWN_PAUSE;
    }
    if (transfer_is_in(t, STAGE_LOADING) && transfer_why_is_alone(loaded)) {
        return cause_of_alone(t, loaded);
    }
    if (transfer_is_in(t, STAGE_LOADING) && t->turn.is_queued) {
        return CAUSE_QUEUE;
    }
    return cause_of_slowness(slow_side(t, loaded));
}

static enum transfer_cause cause_of(const struct transfer *t,
                                    const struct swarm_stats *loaded)
{
    if (transfer_is_in(t, STAGE_LOST) && t->row->is_away) {
        return CAUSE_AWAY;
    }
    if (groupdamage_text(t->core, t->record->group) != NULL &&
        transfer_stage_shown(t) != TRANSFER_STOPPED) {
        return CAUSE_DAMAGED_HISTORY;
    }
    if (loaded->reason == SWARM_REASON_QUOTA) {
        return CAUSE_QUOTA;
    }
    if (t->reason != NULL) {
        return cause_of_stage(t, loaded);
    }
    if (t->is_damaged &&
        (transfer_is_in(t, STAGE_PAUSED) || transfer_is_in(t, STAGE_QUEUED))) {
        return CAUSE_DAMAGED;
    }
    if (transfer_stage_shown(t) == TRANSFER_PAUSED) {
        return CAUSE_PAUSED;
    }
    if (transfer_is_in(t, STAGE_SHARING) || transfer_is_in(t, STAGE_LOADING)) {
        return cause_of_running(t, loaded);
    }
    return CAUSE_NONE;
}

enum transfer_cause transfer_why_cause(const struct transfer *t)
{
    struct swarm_stats loaded = t->loaded; /* of the last tick */

    if (t->swarm != NULL) {
        swarm_get_stats(t->swarm, &loaded);
    }
    return cause_of(t, &loaded);
}

enum transfer_cause transfer_why_idle_cause(struct core *c, const char *group,
                                            enum transfer_state state,
                                            const char *reason)
{
    if (groupdamage_text(c, group) != NULL && state != TRANSFER_STOPPED &&
        state != TRANSFER_FAILED) {
        return CAUSE_DAMAGED_HISTORY;
    }
    if (state == TRANSFER_PAUSED) {
        return CAUSE_PAUSED;
    }
    if (state == TRANSFER_WAITING && !route_is_open(c, group)) {
        return CAUSE_NO_TRACKER;
    }
    return reason != NULL ? CAUSE_STATE : CAUSE_NONE;
}

/* ---- The sentence ------------------------------------------------------- */

static void say_no_tracker(const struct transfer *t, struct row_transfer *row)
{
    char size[UNITS_TEXT];

    if (route_is_connecting(t->core, t->record->group)) {
        say(row, "%s", _("connecting to the tracker"));
    } else if (!route_is_open(t->core, t->record->group)) {
        say(row,
            _("neither a tracker nor a seeder can be reached: %s; the missing "
              "%s arrive when one answers"),
            route_absence(t->core, t->record->group), missing(row, size));
    } else {
        say(row, "%s", _("asking the tracker who has it"));
    }
}

static void say_unreachable(const struct transfer *t,
                            const struct swarm_stats *s,
                            struct row_transfer *row)
{
    char text[ERR_TEXT_MAX];
    size_t cursor = 0;

    if (next_obstacle(t, &cursor, text) != NULL) {
        say(row, "%s", text);
    } else if (s->reason == SWARM_REASON_APART) {
        say(row,
            _("one of you has only IPv4, the other only IPv6; a member with "
              "both can relay"));
    } else if (t->core->is_double_nat) {
        say(row, _("no seeder can be reached, and your router has no public "
                   "address; a seeder must open a port"));
    } else {
        say(row, _("no seeder can be reached; one of you must open a port"));
    }
}

static void say_alone(const struct transfer *t, enum transfer_cause cause,
                      const struct swarm_stats *s, struct row_transfer *row)
{
    char size[UNITS_TEXT];

    if (cause == CAUSE_BANNED_SOURCE) {
        say(row,
            _("member %s sent bad data and is banned; the missing %s arrive "
              "when somebody else has them"),
            s->cause.user, missing(row, size));
    } else if (cause == CAUSE_NO_TRACKER) {
        say_no_tracker(t, row);
    } else if (cause == CAUSE_NO_HOLDER) {
        say(row,
            _("nobody online has what is missing (%s); it continues when a "
              "seeder comes online"),
            missing(row, size));
    } else {
        say_unreachable(t, s, row);
    }
    if (t->stall.advice != NULL) {
        char *reason = row->reason;

        row->reason = mem_printf("%s; %s", reason, t->stall.advice);
        free(reason);
    }
}

static void say_own_limit(const struct swarm_cause *c, struct row_transfer *row)
{
    const char *what = c->user[0] != '\0' ? c->user
                       : c->is_of_item    ? _("this file")
                       : c->is_of_group   ? row->group
                                          : _("all");
    char rate[UNITS_TEXT];

    (void)units_rate(c->limit.rate, rate);
    if (c->limit.from == c->limit.to) {
        say(row,
            _("at your limit of %s for %s; it applies until you change it"),
            rate, what);
    } else {
        say(row,
            _("at your limit of %s for %s; it ends at %02d:%02d by this "
              "computer's clock"),
            rate, what, c->limit.to / 60, c->limit.to % 60);
    }
}

static void say_queued(const struct transfer *t, struct row_transfer *row)
{
    char span[UNITS_TEXT];

    if (t->turn.starts_in > 0) {
        say(row, _("starts in about %s; it is number %u in the queue"),
            units_duration(t->turn.starts_in, span), t->turn.place);
    } else {
        say(row,
            _("starts after those before it; it is number %u in the queue"),
            t->turn.place);
    }
}

static void say_relayed(const struct core *core, const struct swarm_cause *c,
                        struct row_transfer *row)
{
    const char *cure =
        core->is_double_nat
            ? _("an open port at that member's router makes it direct")
            : _("an open port at one of your two routers makes it direct");

    if (c->via[0] != '\0') {
        say(row, _("it comes from %s through %s, at that relay's speed; %s"),
            c->user, c->via, cure);
    } else {
        say(row,
            _("it comes from %s through the tracker, at that relay's speed; "
              "%s"),
            c->user, cure);
    }
}

static void say_slow(const struct core *core, const struct swarm_stats *s,
                     struct row_transfer *row)
{
    char rate[UNITS_TEXT], size[UNITS_TEXT];

    if (s->reason == SWARM_REASON_OWN_LIMIT) {
        say_own_limit(&s->cause, row);
    } else if (s->reason == SWARM_REASON_THEIR_LIMIT) {
        say(row,
            _("at the limit that %s has set, %s; other seeders are asked too"),
            s->cause.user, units_rate(s->cause.limit.rate, rate));
    } else if (s->reason == SWARM_REASON_THEIR_PAUSE) {
        say(row,
            _("member %s has paused uploads; it continues when they resume, or "
              "another seeder comes online"),
            s->cause.user);
    } else if (s->reason == SWARM_REASON_OWN_LOSS) {
        say(row, "%s",
            _("packet loss slows this upload; BBR would cope with it, but the "
              "kernel refuses; as root, run 'modprobe tcp_bbr && echo tcp_bbr "
              ">/etc/modules-load.d/bbr.conf'"));
    } else if (s->reason == SWARM_REASON_THEIR_LOSS) {
        say(row,
            _("packets from %s get lost on the way, which slows TCP; other "
              "seeders are asked too"),
            s->cause.user);
    } else if (s->reason == SWARM_REASON_OWN_YIELD) {
        say(row, "%s",
            _("your uplink is full, so uploads are throttled to keep latency "
              "low; the setting net.yield turns that off"));
    } else if (s->reason == SWARM_REASON_THEIR_YIELD) {
        say(row,
            _("the uplink of %s is full, so its uploads are throttled to keep "
              "latency low; other seeders are asked too"),
            s->cause.user);
    } else if (s->reason == SWARM_REASON_RELAYED) {
        say_relayed(core, &s->cause, row);
    } else if (s->reason == SWARM_REASON_SILENT) {
        say(row,
            _("member %s stopped sending, and will be reconnected for the "
              "missing %s"),
            s->cause.user, missing(row, size));
    } else if (s->reason == SWARM_REASON_CHOKED) {
        say(row,
            _("all seeders are serving others first (%u connected); it "
              "continues when your turn comes"),
            s->peers);
    } else if (s->reason == SWARM_REASON_DISK_SLOW) {
        say(row,
            _("the disk is slower than the network: the download waited for it "
              "%u%% of the time, and speeds up as it catches up"),
            s->cause.percent);
    } else if (s->reason == SWARM_REASON_PRIORITY) {
        say(row,
            _("a download with a priority above %u comes from the same "
              "member; this one gets faster after it"),
            row->priority);
    }
}

static void say_paused(const struct index_row *copy, struct row_transfer *row)
{
    char size[UNITS_TEXT];

    if (row->is_main && copy->wish != INDEX_THIS_VERSION) {
        say(row, "%s",
            _("this version is no longer shared; 'get' brings the newest"));
        return;
    }
    say(row,
        row->is_main
            ? _("you paused it; the missing %s wait until you resume")
            : _("the missing %s wait until you download it to this path again"),
        missing(row, size));
}

bool transfer_why_can_repair(const struct transfer *t)
{
    return t->record->complete && !t->record->is_original &&
           !additions_is_continued(t->core->index, t->row,
                                   profile_user_id(t->core->profile)) &&
           (t->row->wish == INDEX_THIS_VERSION ||
            t->row->role == INDEX_FURTHER);
}

char *transfer_why_mismatch(const struct transfer *t)
{
    if (transfer_why_can_repair(t)) {
        return transfer_advise(
            t, mem_strdup(_("its files on this computer have changed; 'verify "
                            "--repair' downloads them again, and moves yours "
                            "to the trash")));
    }
    return mem_strdup(_("its files on this computer have changed; move them "
                        "away to download it again"));
}

static void say_away(const char *why, struct row_transfer *row)
{
    say(row, _("unavailable: %s; it continues when that is back"), why);
}

void transfer_why_away(const char *why, struct row_transfer *row)
{
    row->cause = mem_strdup(transfer_why_word(CAUSE_AWAY, row->state));
    say_away(why, row);
}

void transfer_why_idle(struct core *c, const struct index_row *copy,
                       const char *reason, struct row_transfer *row)
{
    const enum transfer_cause cause =
        transfer_why_idle_cause(c, row->group, row->state, reason);

    if (cause == CAUSE_NONE) {
        return;
    }
    row->cause = mem_strdup(transfer_why_word(cause, row->state));
    if (cause == CAUSE_DAMAGED_HISTORY) {
        say(row, "%s", groupdamage_text(c, row->group));
    } else if (cause == CAUSE_PAUSED) {
        say_paused(copy, row);
    } else {
        say(row, "%s", reason);
    }
}

static void say_damaged(const struct transfer *t, struct row_transfer *row)
{
    if (t->unreadable != NULL) {
        say(row, "%s", t->unreadable);
    } else if (t->row->wish == INDEX_NEWEST && !t->row->is_original) {
        say(row, "%s",
            _("you have changed this older version; an update keeps your "
              "changes"));
    } else {
        row->reason = transfer_why_mismatch(t);
    }
}

/* For a stage that came without a sentence. */
static void say_cause(const struct transfer *t, enum transfer_cause cause,
                      const struct swarm_stats *loaded,
                      struct row_transfer *row)
{
    switch (cause) {
    case CAUSE_DAMAGED:
        say_damaged(t, row);
        break;
    case CAUSE_PAUSED:
        say_paused(t->row, row);
        break;
    case CAUSE_OWN_PAUSE:
        row->reason =
            pause_text_find(t->core->limits, direction_of(t), t->record->group,
                            t->record->name, paused_user(t, loaded));
        break;
    case CAUSE_TOO_MANY_ITEMS:
        say(row, "%s", announce_refusal(t->core->announce, t->row));
        break;
    case CAUSE_NO_HOLDER:
    case CAUSE_NO_TRACKER:
    case CAUSE_UNREACHABLE:
    case CAUSE_BANNED_SOURCE:
        say_alone(t, cause, loaded, row);
        break;
    case CAUSE_QUEUE:
        say_queued(t, row);
        break;
    default:
        say_slow(t->core, slow_side(t, loaded), row);
        break;
    }
}

void transfer_why(const struct transfer *t, const struct swarm_stats *loaded,
                  struct row_transfer *row)
{
    const enum transfer_cause cause = cause_of(t, loaded);
    char size[UNITS_TEXT];

    if (cause == CAUSE_NONE) {
        return;
    }
    row->cause = mem_strdup(transfer_why_word(cause, transfer_stage_shown(t)));
    if (cause == CAUSE_AWAY) {
        say_away(t->reason, row);
    } else if (cause == CAUSE_DAMAGED_HISTORY) {
        say(row, "%s", groupdamage_text(t->core, t->record->group));
    } else if (cause == CAUSE_QUOTA) {
        say(row,
            _("your quota on the disk is used up; make room for %s, it "
              "continues automatically"),
            missing(row, size));
    } else if (t->reason != NULL) {
        say(row, "%s", t->reason);
    } else {
        say_cause(t, cause, loaded, row);
    }
}
