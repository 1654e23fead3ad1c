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

__attribute__((format(printf, 2, 3))) static void
say(struct copy_description *row, const char *format, ...)
{
    char text[2 * ERR_TEXT_MAX];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    row->reason = mem_strdup(text);
}

static const char *missing(const struct copy_description *row,
                           char out[UNITS_TEXT])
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

static enum obstacle cause_of_alone(const struct transfer *t,
                                    const struct swarm_stats *s)
{
    char text[ERR_TEXT_MAX];
    size_t cursor = 0;

    if (announce_refusal(t->core->announce, t->row) != NULL) {
        return OBSTACLE_TOO_MANY_ITEMS;
    }
    if (s->reason == SWARM_REASON_BANNED) {
        return OBSTACLE_BANNED_SOURCE;
    }
    if (next_obstacle(t, &cursor, text) != NULL) {
        return OBSTACLE_UNREACHABLE;
    }
    /* Perhaps it is our own line: nothing is known of the others then. */
    if (route_is_connecting(t->core, t->record->group) ||
        !route_is_open(t->core, t->record->group) ||
        announce_is_unanswered(t->core->announce, t->hash)) {
        return OBSTACLE_NO_TRACKER;
    }
    return s->reason == SWARM_REASON_NO_HOLDER ? OBSTACLE_NO_HOLDER
                                               : OBSTACLE_UNREACHABLE;
}

static enum obstacle cause_of_slowness(const struct swarm_stats *s)
{
    switch (s->reason) {
    case SWARM_REASON_OWN_LIMIT:
        return speed_has_hours(&s->cause.limit) ? OBSTACLE_CLOCK
                                                : OBSTACLE_OWN_LIMIT;
    case SWARM_REASON_THEIR_LIMIT:
        return OBSTACLE_THEIR_LIMIT;
    case SWARM_REASON_THEIR_PAUSE:
        return OBSTACLE_THEIR_PAUSE;
    case SWARM_REASON_OWN_LOSS:
    case SWARM_REASON_THEIR_LOSS:
        return OBSTACLE_PACKET_LOSS;
    case SWARM_REASON_OWN_YIELD:
        return OBSTACLE_OWN_YIELD;
    case SWARM_REASON_THEIR_YIELD:
        return OBSTACLE_THEIR_YIELD;
    case SWARM_REASON_RELAYED:
        return OBSTACLE_RELAYED;
    case SWARM_REASON_SILENT:
        return OBSTACLE_SILENT;
    case SWARM_REASON_CHOKED:
        return OBSTACLE_CHOKED;
    case SWARM_REASON_DISK_SLOW:
        return OBSTACLE_DISK_SLOW;
    case SWARM_REASON_PRIORITY:
        return OBSTACLE_PRIORITY;
    default:
        return OBSTACLE_NONE;
    }
}

/* Of a stage that came with a sentence. */
static enum obstacle cause_of_stage(const struct transfer *t,
                                    const struct swarm_stats *s)
{
    if (!transfer_is_in(t, STAGE_WAITING) && t->is_damaged) {
        return OBSTACLE_DAMAGED;
    }
    if (!transfer_is_in(t, STAGE_WAITING)) {
        return transfer_stage_shown(t) == TRANSFER_FAILED ? OBSTACLE_FAILED
                                                          : OBSTACLE_STATE;
    }
    if (s->reason == SWARM_REASON_DISK_FULL) {
        return OBSTACLE_DISK_FULL;
    }
    return route_is_open(t->core, t->record->group) ? OBSTACLE_GROUP_NOT_READY
                                                    : OBSTACLE_NO_TRACKER;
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

static enum obstacle cause_of_running(const struct transfer *t,
                                      const struct swarm_stats *loaded)
{
    if (budget_find_pause(limits_budget(t->core->limits), direction_of(t),
                          t->record->group, t->record->name,
                          paused_user(t, loaded)) != NULL) {
        return OBSTACLE_OWN_PAUSE;
    }
    if (transfer_is_in(t, STAGE_LOADING) && transfer_why_is_alone(loaded)) {
        return cause_of_alone(t, loaded);
    }
    if (transfer_is_in(t, STAGE_LOADING) && t->turn.is_queued) {
        return OBSTACLE_QUEUE;
    }
    return cause_of_slowness(slow_side(t, loaded));
}

static enum obstacle cause_of(const struct transfer *t,
                              const struct swarm_stats *loaded)
{
    if (transfer_is_in(t, STAGE_LOST) && t->row->is_away) {
        return OBSTACLE_AWAY;
    }
    if (groupdamage_text(t->core, t->record->group) != NULL &&
        transfer_stage_shown(t) != TRANSFER_STOPPED) {
        return OBSTACLE_DAMAGED_HISTORY;
    }
    if (loaded->reason == SWARM_REASON_QUOTA) {
        return OBSTACLE_QUOTA;
    }
    if (t->reason != NULL) {
        return cause_of_stage(t, loaded);
    }
    if (t->is_damaged &&
        (transfer_is_in(t, STAGE_PAUSED) || transfer_is_in(t, STAGE_QUEUED))) {
        return OBSTACLE_DAMAGED;
    }
    if (transfer_stage_shown(t) == TRANSFER_PAUSED) {
        return OBSTACLE_PAUSED;
    }
    if (transfer_is_in(t, STAGE_SHARING) || transfer_is_in(t, STAGE_LOADING)) {
        return cause_of_running(t, loaded);
    }
    return OBSTACLE_NONE;
}

struct swarm_stats transfer_swarm_stats(const struct transfer *t)
{
    struct swarm_stats loaded = t->loaded; /* of the last tick */

    if (t->swarm != NULL) {
        swarm_get_stats(t->swarm, &loaded);
    }
    return loaded;
}

enum obstacle transfer_why_obstacle(const struct transfer *t)
{
    const struct swarm_stats loaded = transfer_swarm_stats(t);

    return cause_of(t, &loaded);
}

/* ---- The sentence ------------------------------------------------------- */

static void say_no_tracker(const struct transfer *t,
                           struct copy_description *row)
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
                            struct copy_description *row)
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

static void say_alone(const struct transfer *t, enum obstacle cause,
                      const struct swarm_stats *s, struct copy_description *row)
{
    char size[UNITS_TEXT];

    if (cause == OBSTACLE_BANNED_SOURCE) {
        say(row,
            _("member %s sent bad data and is banned; the missing %s arrive "
              "when somebody else has them"),
            s->cause.user, missing(row, size));
    } else if (cause == OBSTACLE_NO_TRACKER) {
        say_no_tracker(t, row);
    } else if (cause == OBSTACLE_NO_HOLDER) {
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

static void say_own_limit(const struct transfer *t, const struct swarm_cause *c,
                          struct copy_description *row)
{
    const char *what = c->user[0] != '\0' ? c->user
                       : c->is_of_item    ? _("this file")
                       : c->is_of_group   ? t->record->group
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

static void say_queued(const struct transfer *t, struct copy_description *row)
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
                        struct copy_description *row)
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

static void say_slow(const struct transfer *t, const struct swarm_stats *s,
                     struct copy_description *row)
{
    char rate[UNITS_TEXT], size[UNITS_TEXT];

    if (s->reason == SWARM_REASON_OWN_LIMIT) {
        say_own_limit(t, &s->cause, row);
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
    } else if (s->reason == SWARM_REASON_THEIR_YIELD) {
        say(row,
            _("the uplink of %s is full, so its uploads are throttled to keep "
              "latency low; other seeders are asked too"),
            s->cause.user);
    } else if (s->reason == SWARM_REASON_RELAYED) {
        say_relayed(t->core, &s->cause, row);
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
            budget_priority(limits_budget(t->core->limits), t->record->group,
                            t->record->name));
    }
}

void transfer_why_paused(const struct index_row *copy,
                         struct copy_description *row)
{
    char size[UNITS_TEXT];

    if (copy->role == INDEX_MAIN && copy->wish != INDEX_THIS_VERSION) {
        say(row, "%s",
            _("this version is no longer shared; 'get' brings the newest"));
        return;
    }
    say(row,
        copy->role == INDEX_MAIN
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

void transfer_why_away(const char *why, struct copy_description *row)
{
    say(row, _("unavailable: %s; it continues when that is back"), why);
}

static void say_damaged(const struct transfer *t, struct copy_description *row)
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
static void say_cause(const struct transfer *t, enum obstacle cause,
                      const struct swarm_stats *loaded,
                      struct copy_description *row)
{
    switch (cause) {
    case OBSTACLE_DAMAGED:
        say_damaged(t, row);
        break;
    case OBSTACLE_PAUSED:
        transfer_why_paused(t->row, row);
        break;
    case OBSTACLE_OWN_PAUSE:
        row->reason =
            pause_text_find(t->core->limits, direction_of(t), t->record->group,
                            t->record->name, paused_user(t, loaded));
        break;
    case OBSTACLE_TOO_MANY_ITEMS:
        say(row, "%s", announce_refusal(t->core->announce, t->row));
        break;
    case OBSTACLE_NO_HOLDER:
    case OBSTACLE_NO_TRACKER:
    case OBSTACLE_UNREACHABLE:
    case OBSTACLE_BANNED_SOURCE:
        say_alone(t, cause, loaded, row);
        break;
    case OBSTACLE_QUEUE:
        say_queued(t, row);
        break;
    default:
        if (obstacle_type(cause)->sentence != NULL) {
            row->reason = obstacle_sentence(cause);
        } else {
            say_slow(t, slow_side(t, loaded), row);
        }
        break;
    }
}

void transfer_why(const struct transfer *t, const struct swarm_stats *loaded,
                  struct copy_description *row)
{
    const enum obstacle cause = row->obstacle;
    char size[UNITS_TEXT];

    if (cause == OBSTACLE_NONE) {
        return;
    }
    if (cause == OBSTACLE_AWAY) {
        transfer_why_away(t->reason, row);
    } else if (cause == OBSTACLE_DAMAGED_HISTORY) {
        say(row, "%s", groupdamage_text(t->core, t->record->group));
    } else if (cause == OBSTACLE_QUOTA) {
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
