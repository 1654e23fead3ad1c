/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/copy_describe.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/session/session_internal.h"
#include "engine/core/session/tracker_offline_text.h"
#include "engine/core/session/uplink.h"
#include "engine/core/session/uplink_internal.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/group_parts.h"
#include "engine/group/history/groupdamage.h"
#include "engine/group/history/route.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/store/place.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_why.h"
#include "msgq/rows.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* The state of a local copy for which no transfer is running. */
struct idle_state {
    enum transfer_state state;
    enum obstacle obstacle;
    const char *message; /* borrowed; NULL if the obstacle has its own text */
};

bool copy_is_unreadable(const struct index_row *row)
{
    return row->state == INDEX_DAMAGED && row->transfer == NULL;
}

const struct transfer *copy_shown_transfer(const struct index_row *row)
{
    return row->transfer != NULL && !row->transfer->is_waking ? row->transfer
                                                              : NULL;
}

static bool is_of_other_group(struct core *c, const struct index_row *row)
{
    const struct group *g = group_find(c, row->group);

    return g != NULL && strcmp(row->group_id, group_roster(g)->group) != 0;
}

/* For a copy that the user wants offered, but that is not. */
static struct idle_state judge_group(struct core *c,
                                     const struct index_row *row)
{
    const struct transfer_group *g = map_get_text(c->pool->groups, row->group);
    const enum obstacle waits = route_is_open(c, row->group)
                                    ? OBSTACLE_GROUP_NOT_READY
                                    : OBSTACLE_NO_TRACKER;

    if (is_of_other_group(c, row)) {
        return (struct idle_state){
            TRANSFER_WAITING, waits,
            _("it belongs to an earlier group of this name; 'forget' it")};
    }
    if (g == NULL || g->reason == NULL) {
        return (struct idle_state){.state = TRANSFER_QUEUED};
    }
    if (g->is_left) {
        return (struct idle_state){TRANSFER_STOPPED, OBSTACLE_STATE, g->reason};
    }
    return (struct idle_state){TRANSFER_WAITING, waits, g->reason};
}

static struct idle_state judge_row(struct core *c, const struct index_row *row)
{
    if (row->is_offered) {
        return (struct idle_state){.state = TRANSFER_SHARING};
    }
    if (row->is_away) {
        return (struct idle_state){.state = TRANSFER_FAILED};
    }
    if (copy_is_unreadable(row)) {
        return (struct idle_state){
            TRANSFER_FAILED, OBSTACLE_FAILED,
            _("its record is damaged; share or download it again at the "
              "same path, or 'forget' it")};
    }
    if (row->is_paused && row->state == INDEX_COMPLETE) {
        return (struct idle_state){.state = TRANSFER_STOPPED};
    }
    if (row->is_paused) {
        return (struct idle_state){TRANSFER_PAUSED, OBSTACLE_PAUSED, NULL};
    }
    if (row->state != INDEX_COMPLETE) {
        return (struct idle_state){.state = TRANSFER_QUEUED};
    }
    return judge_group(c, row);
}

static struct idle_state judge_idle(struct core *c, const struct index_row *row)
{
    struct idle_state idle = judge_row(c, row);
    const char *damage = groupdamage_text(c, row->group);

    if (row->is_away) {
        idle.obstacle = OBSTACLE_AWAY;
    } else if (damage != NULL && idle.state != TRANSFER_STOPPED &&
               idle.state != TRANSFER_FAILED) {
        idle.obstacle = OBSTACLE_DAMAGED_HISTORY;
        idle.message = damage;
    }
    return idle;
}

/* ---- A download that has not begun -------------------------------------- */

static enum obstacle pending_obstacle(const struct index_row *row)
{
    if (row->is_paused) {
        return OBSTACLE_PAUSED;
    }
    return row->pending->cause != OBSTACLE_NONE ? row->pending->cause
                                                : OBSTACLE_QUEUE;
}

char *copy_describe_tracker_wait(struct core *c, const char *group,
                                 const char *why)
{
    const struct session *s = c->session;
    struct route r = route_of(c, group);
    char *advice = NULL, *text;

    for (size_t i = 0; s != NULL && advice == NULL && i < session_count(s);
         i++) {
        const struct uplink *u = session_uplink(s, i);

        if (u != NULL && text_equal(uplink_known_pin(u), r.pin)) {
            advice = tracker_offline_advice(u);
        }
    }
    text = mem_printf(_("%s; the download is kept, and begins when the tracker "
                        "or a member who has the file can be reached%s%s"),
                      why, advice != NULL ? ". " : "",
                      advice != NULL ? advice : "");
    free(advice);
    return text;
}

/* The caller frees the result. */
static char *explain_pending(struct core *c, const struct index_row *row)
{
    const enum obstacle obstacle = pending_obstacle(row);
    const char *group = row->group[0] != '\0' ? row->group : NULL;

    if (obstacle == OBSTACLE_FAILED) {
        return mem_strdup(row->pending->detail);
    }
    if (obstacle != OBSTACLE_NO_TRACKER) {
        return mem_strdup(_(obstacle_type(obstacle)->unbegun_sentence));
    }
    if (route_is_connecting(c, group)) {
        return mem_strdup(_("connecting to the tracker"));
    }
    return copy_describe_tracker_wait(c, group, route_absence(c, group));
}

/* ---- Any row ------------------------------------------------------------ */

enum transfer_state copy_state(struct core *c, const struct index_row *row)
{
    const struct transfer *t = copy_shown_transfer(row);

    if (row->pending != NULL) {
        return obstacle_type(copy_obstacle(c, row))->unbegun_state;
    }
    return t != NULL ? transfer_state(t) : judge_row(c, row).state;
}

enum transfer_state copy_shown_state(struct core *c,
                                     const struct index_row *row)
{
    const struct transfer *t = copy_shown_transfer(row);

    return t != NULL ? transfer_shown_state(t) : copy_state(c, row);
}

enum obstacle copy_obstacle(struct core *c, const struct index_row *row)
{
    const struct transfer *t = copy_shown_transfer(row);

    if (row->pending != NULL) {
        return pending_obstacle(row);
    }
    return t != NULL ? transfer_why_obstacle(t) : judge_idle(c, row).obstacle;
}

static void describe_idle(struct core *c, const struct index_row *row,
                          struct copy_description *d)
{
    const struct idle_state idle = judge_idle(c, row);

    d->state = idle.state;
    d->obstacle = idle.obstacle;
    if (idle.obstacle == OBSTACLE_AWAY) {
        char *why = place_missing_text(row->directory, row->file_name);

        d->have = 0;
        transfer_why_away(why, d);
        free(why);
    } else if (idle.obstacle == OBSTACLE_PAUSED) {
        transfer_why_paused(row, d);
    } else {
        d->reason = mem_strdup(idle.message);
    }
}

/* A secondary copy is typically a backup, which is absent most of the time.
 * That is not shown as an error. */
static void describe_absent_backup(const struct index_row *row,
                                   struct copy_description *d)
{
    d->state =
        row->state == INDEX_INCOMPLETE ? TRANSFER_PAUSED : TRANSFER_STOPPED;
    d->obstacle = OBSTACLE_AWAY;
    d->have = row->have;
    mem_set_string(&d->reason, _("not there now"));
}

struct copy_description copy_describe(struct core *c,
                                      const struct index_row *row)
{
    const struct transfer *t = copy_shown_transfer(row);
    struct copy_description d = {.size = row->chosen_size, .have = row->have};

    if (row->pending != NULL) {
        d.obstacle = pending_obstacle(row);
        d.reason = explain_pending(c, row);
        d.state = obstacle_type(d.obstacle)->unbegun_state;
    } else if (t != NULL) {
        d = transfer_describe(t);
    } else {
        describe_idle(c, row, &d);
    }
    if (row->role == INDEX_FURTHER && row->is_away) {
        describe_absent_backup(row, &d);
    }
    if (d.cause == NULL || d.obstacle == OBSTACLE_AWAY) {
        d.cause = obstacle_word(d.obstacle, d.state);
    }
    return d;
}

struct copy_traffic copy_traffic(const struct index_row *row)
{
    const struct transfer *t = copy_shown_transfer(row);
    struct swarm_stats loaded;

    if (t == NULL) {
        return (struct copy_traffic){.down = row->taken, .up = row->given};
    }
    loaded = transfer_swarm_stats(t);
    return (struct copy_traffic){.down = loaded.total_down + row->taken,
                                 .up = loaded.total_up + t->served.total_up +
                                       t->given_before};
}
