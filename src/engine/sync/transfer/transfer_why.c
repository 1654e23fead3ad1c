/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_why.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include "engine/core/state/core.h"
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

__attribute__((format(printf, 3, 4))) static void
say(struct row_transfer *row, const char *cause, const char *format, ...)
{
    char text[2 * ERR_TEXT_MAX];
    va_list args;

    va_start(args, format);
    (void)vsnprintf(text, sizeof text, format, args);
    va_end(args);
    row->cause = mem_strdup(cause);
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

static void say_alone(const struct transfer *t, const struct swarm_stats *s,
                      struct row_transfer *row)
{
    char size[UNITS_TEXT], text[ERR_TEXT_MAX];
    size_t cursor = 0;

    if (s->reason == SWARM_REASON_BANNED) {
        say(row, "banned_source",
            _("member %s sent bad data and is banned; the missing %s arrive "
              "when somebody else has them"),
            s->cause.user, missing(row, size));
    } else if (next_obstacle(t, &cursor, text) != NULL) {
        say(row, "unreachable", "%s", text);
    } else if (route_is_connecting(t->core, t->record->group)) {
        say(row, "no_tracker", "%s", _("connecting to the tracker"));
    } else if (!route_is_open(t->core, t->record->group)) {
        /* Perhaps it is our own line: nothing is known of the others then. */
        say(row, "no_tracker",
            _("neither a tracker nor a seeder can be reached: %s; the missing "
              "%s arrive when one answers"),
            route_absence(t->core, t->record->group), missing(row, size));
    } else if (announce_is_unanswered(t->core->announce, t->hash)) {
        say(row, "no_tracker", "%s", _("asking the tracker who has it"));
    } else if (s->reason == SWARM_REASON_NO_HOLDER) {
        say(row, "no_holder",
            _("nobody online has what is missing (%s); it continues when a "
              "seeder comes online"),
            missing(row, size));
    } else if (s->reason == SWARM_REASON_APART) {
        say(row, "unreachable",
            _("one of you has only IPv4, the other only IPv6; a member with "
              "both can relay"));
    } else if (t->core->is_double_nat) {
        say(row, "unreachable",
            _("no seeder can be reached, and your router has no public "
              "address; a seeder must open a port"));
    } else {
        say(row, "unreachable",
            _("no seeder can be reached; one of you must open a port"));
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
        say(row, "own_limit",
            _("at your limit of %s for %s; it applies until you change it"),
            rate, what);
    } else {
        say(row, "clock",
            _("at your limit of %s for %s; it ends at %02d:%02d by this "
              "computer's clock"),
            rate, what, c->limit.to / 60, c->limit.to % 60);
    }
}

static bool say_own_pause(const struct transfer *t, enum speed_direction d,
                          const char *user, struct row_transfer *row)
{
    char *text = pause_text_find(t->core->limits, d, t->record->group,
                                 t->record->name, user);

    if (text != NULL) {
        row->cause = mem_strdup("own_pause");
        row->reason = text;
    }
    return text != NULL;
}

static void say_queued(const struct transfer *t, struct row_transfer *row)
{
    char span[UNITS_TEXT];

    if (t->turn.starts_in > 0) {
        say(row, "queue", _("starts in about %s; it is number %u in the queue"),
            units_duration(t->turn.starts_in, span), t->turn.place);
    } else {
        say(row, "queue",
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
        say(row, "relayed",
            _("it comes from %s through %s, at that relay's speed; %s"),
            c->user, c->via, cure);
    } else {
        say(row, "relayed",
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
        say(row, "their_limit",
            _("at the limit that %s has set, %s; other seeders are asked too"),
            s->cause.user, units_rate(s->cause.limit.rate, rate));
    } else if (s->reason == SWARM_REASON_THEIR_PAUSE) {
        say(row, "their_pause",
            _("member %s has paused uploads; it continues when they resume, or "
              "another seeder comes online"),
            s->cause.user);
    } else if (s->reason == SWARM_REASON_OWN_LOSS) {
        say(row, "packet_loss", "%s",
            _("packet loss slows this upload; BBR would cope with it, but the "
              "kernel refuses; as root, run 'modprobe tcp_bbr && echo tcp_bbr "
              ">/etc/modules-load.d/bbr.conf'"));
    } else if (s->reason == SWARM_REASON_THEIR_LOSS) {
        say(row, "packet_loss",
            _("packets from %s get lost on the way, which slows TCP; other "
              "seeders are asked too"),
            s->cause.user);
    } else if (s->reason == SWARM_REASON_OWN_YIELD) {
        say(row, "own_yield", "%s",
            _("your uplink is full, so uploads are throttled to keep latency "
              "low; the setting net.yield turns that off"));
    } else if (s->reason == SWARM_REASON_THEIR_YIELD) {
        say(row, "their_yield",
            _("the uplink of %s is full, so its uploads are throttled to keep "
              "latency low; other seeders are asked too"),
            s->cause.user);
    } else if (s->reason == SWARM_REASON_RELAYED) {
        say_relayed(core, &s->cause, row);
    } else if (s->reason == SWARM_REASON_SILENT) {
        say(row, "silent",
            _("member %s stopped sending, and will be reconnected for the "
              "missing %s"),
            s->cause.user, missing(row, size));
    } else if (s->reason == SWARM_REASON_CHOKED) {
        say(row, "choked",
            _("all seeders are serving others first (%u connected); it "
              "continues when your turn comes"),
            s->peers);
    } else if (s->reason == SWARM_REASON_DISK_SLOW) {
        say(row, "disk_slow",
            _("the disk is slower than the network: the download waited for it "
              "%u%% of the time, and speeds up as it catches up"),
            s->cause.percent);
    } else if (s->reason == SWARM_REASON_PRIORITY) {
        say(row, "priority",
            _("a download with a priority above %u comes from the same "
              "member; this one gets faster after it"),
            row->priority);
    }
}

/* The word for the sentence that a stage came with. */
static const char *stage_cause(const struct transfer *t,
                               const struct swarm_stats *s)
{
    if (!transfer_is_in(t, STAGE_WAITING)) {
        return t->is_damaged ? "damaged"
                             : transfer_state_word(transfer_stage_shown(t));
    }
    if (s->reason == SWARM_REASON_DISK_FULL) {
        return "disk_full";
    }
    return route_is_open(t->core, t->record->group) ? "waiting" : "no_tracker";
}

static void say_paused(const struct index_row *copy, struct row_transfer *row)
{
    char size[UNITS_TEXT];

    if (row->is_main && copy->wish != INDEX_THIS_VERSION) {
        say(row, "paused", "%s",
            _("this version is no longer shared; 'get' brings the newest"));
        return;
    }
    say(row, "paused",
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

void transfer_why_away(const char *why, struct row_transfer *row)
{
    say(row, "away", _("unavailable: %s; it continues when that is back"), why);
}

void transfer_why_idle(struct core *c, const struct index_row *copy,
                       const char *reason, struct row_transfer *row)
{
    const char *damage = groupdamage_text(c, row->group);

    if (damage != NULL && row->state != TRANSFER_STOPPED &&
        row->state != TRANSFER_FAILED) {
        say(row, "damaged_history", "%s", damage);
    } else if (row->state == TRANSFER_PAUSED) {
        say_paused(copy, row);
    } else if (row->state == TRANSFER_WAITING &&
               !route_is_open(c, row->group)) {
        say(row, "no_tracker", "%s", reason);
    } else if (reason != NULL) {
        say(row, transfer_state_word(row->state), "%s", reason);
    }
}

void transfer_why(const struct transfer *t, const struct swarm_stats *loaded,
                  struct row_transfer *row)
{
    const char *damage = groupdamage_text(t->core, t->record->group);
    const char *refusal = announce_refusal(t->core->announce, t->row);
    char size[UNITS_TEXT];

    if (transfer_is_in(t, STAGE_LOST) && t->row->is_away) {
        transfer_why_away(t->reason, row);
    } else if (damage != NULL && transfer_stage_shown(t) != TRANSFER_STOPPED) {
        say(row, "damaged_history", "%s", damage);
    } else if (loaded->reason == SWARM_REASON_QUOTA) {
        say(row, "quota",
            _("your quota on the disk is used up; make room for %s, it "
              "continues automatically"),
            missing(row, size));
    } else if (t->reason != NULL) {
        say(row, stage_cause(t, loaded), "%s", t->reason);
    } else if (t->is_damaged && (transfer_is_in(t, STAGE_PAUSED) ||
                                 transfer_is_in(t, STAGE_QUEUED))) {
        char *mismatch = transfer_why_mismatch(t);

        say(row, "damaged", "%s",
            t->unreadable != NULL ? t->unreadable
            : t->row->wish == INDEX_NEWEST && !t->row->is_original
                ? _("you have changed this older version; an update keeps your "
                    "changes")
                : mismatch);
        free(mismatch);
    } else if (transfer_stage_shown(t) == TRANSFER_PAUSED) {
        say_paused(t->row, row);
    } else if (transfer_is_in(t, STAGE_SHARING)) {
        if (!say_own_pause(t, SPEED_UP, NULL, row)) {
            say_slow(t->core,
                     t->served.reason != SWARM_REASON_NONE ? &t->served
                                                           : loaded,
                     row);
        }
    } else if (!transfer_is_in(t, STAGE_LOADING) ||
               say_own_pause(t, SPEED_DOWN,
                             loaded->reason == SWARM_REASON_OWN_PAUSE
                                 ? loaded->cause.user
                                 : NULL,
                             row)) {
        return;
    } else if (transfer_why_is_alone(loaded) && refusal != NULL) {
        say(row, "too_many_items", "%s", refusal);
    } else if (transfer_why_is_alone(loaded)) {
        say_alone(t, loaded, row);
    } else if (t->turn.is_queued) {
        say_queued(t, row);
    } else {
        say_slow(t->core, loaded, row);
    }
}
