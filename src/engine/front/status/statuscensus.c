/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statuscensus.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/front/changes/backlog.h"
#include "engine/front/status/statusselection.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/index/masschange_store.h"
#include "engine/local/trash/trash.h"
#include "engine/sync/follow/follow_status.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/path_check/replaced.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum {
    ASKED_MAX = 1000, /* downloads of a group that are asked why they wait */
    STILL_MS = 15000, /* without progress, before a download is a note */
    WEEK_S = 7 * 86400,
    ASK_AGAIN_S = 3600, /* since when holders are silent */
};

struct download_progress {
    uint64_t bytes;
    int64_t since_ms; /* when they last changed */
};

/* When another holder of an item was last heard of. */
struct silence {
    struct core *core;
    char hash[CARD_HASH_SIZE];
    int64_t asked, heard; /* 0: not known */
};

struct counted_rows {
    const struct index_row *first;
    unsigned count;
};

struct census_pass {
    struct core *core;
    struct rows *list;
    struct statuscensus_group *group;
    const struct catalog *catalog; /* NULL unless it is current */
    struct statuscensus *census;
    struct map *progress; /* of the census before */
    uint32_t asked;
    const char *full_directory; /* the last one that was reported as full */
    struct counted_rows alone, silent, notes[OBSTACLES];
};

static void count_row(struct counted_rows *rows, const struct index_row *row)
{
    if (rows->count++ == 0) {
        rows->first = row;
    }
}

/* Of a download that no rule looks after. */
static bool stands_still(struct census_pass *p, const struct index_row *row,
                         enum obstacle obstacle)
{
    const struct download_progress *last =
        map_get(p->progress, row->copy, INDEX_HASH);
    const int64_t now_ms = loop_now_ms(p->core->loop);
    const int64_t patience_ms = obstacle_has(obstacle, OBSTACLE_LACKS_PEERS)
                                    ? STATUSCENSUS_ALONE_MS
                                    : STILL_MS;
    const struct copy_description d = copy_describe(p->core, row);
    struct download_progress now = {d.have + copy_traffic(row).down, now_ms};

    free(d.reason);
    if (d.state == TRANSFER_QUEUED || d.state == TRANSFER_CHECKING) {
        return false;
    }
    if (last != NULL && last->bytes == now.bytes &&
        !obstacle_has(obstacle, OBSTACLE_IS_ORDERLY)) {
        now.since_ms = last->since_ms;
    }
    free(map_put(p->census->progress, row->copy, INDEX_HASH,
                 mem_dup(&now, sizeof now)));
    p->census->has_downloads |= d.state != TRANSFER_FAILED;
    return d.state == TRANSFER_FAILED || now_ms - now.since_ms >= patience_ms;
}

/* Takes `message`. */
static void add_damage(struct census_pass *p, const struct index_row *row,
                       const char *cause, char *message)
{
    char *path = mem_join(row->directory, row->file_name);
    char *operand = transfer_row_operand(
        p->core, filelist_loaded(p->core->files, row->group), row);
    const bool is_further = row->role == INDEX_FURTHER;

    status_add(p->list,
               (struct status_entry){.kind = STATUS_DAMAGED,
                                     .key = path,
                                     .group = row->group,
                                     .name = row->name,
                                     .cause = cause,
                                     .is_problem = true,
                                     .message = message,
                                     .command = status_command(
                                         "verify", row->group, operand,
                                         "--repair", is_further ? "--at" : "",
                                         is_further ? path : "", NULL)});
    free(operand);
    free(path);
}

static void add_full_disk(struct census_pass *p, const struct index_row *row,
                          const char *cause)
{
    struct trash_advice advice;
    char *message;

    if (text_equal(p->full_directory, row->directory)) {
        return;
    }
    p->full_directory = row->directory;
    advice = trash_advise(profile_db(p->core->profile), row->directory);
    message = advice.text != NULL
                  ? mem_printf(_("There is no room for downloads in %s. They "
                                 "continue when you have made some: %s."),
                               row->directory, advice.text)
                  : mem_printf(_("There is no room for downloads in %s. "
                                 "They continue when you have made some."),
                               row->directory);
    status_add(p->list, (struct status_entry){.kind = STATUS_DISK_FULL,
                                              .key = row->directory,
                                              .group = row->group,
                                              .name = row->name,
                                              .cause = cause,
                                              .is_problem = true,
                                              .message = message,
                                              .command = advice.command});
    free(advice.text);
}

/* True if it has decayed. */
static bool ask_transfer(struct census_pass *p, const struct index_row *row)
{
    const struct transfer *t = copy_shown_transfer(row);
    const enum obstacle obstacle = copy_obstacle(p->core, row);
    const bool is_unattended = row->state == INDEX_INCOMPLETE &&
                               !follow_status_covers(p->core, row) &&
                               !transfer_is_going(row->transfer);

    if (t != NULL && transfer_has_decayed(t)) {
        char *path = mem_join(row->directory, row->file_name);

        add_damage(p, row, "decayed",
                   mem_printf(_("%s has bit rot: its content changed on disk, "
                                "but its timestamps did not."),
                              path));
        free(path);
        return true;
    }
    if (obstacle_has(obstacle, OBSTACLE_NEEDS_SPACE)) {
        add_full_disk(p, row, obstacle_type(obstacle)->word);
    } else if (is_unattended && stands_still(p, row, obstacle)) {
        count_row(&p->notes[OBSTACLE_NOT_MOVING], row);
    }
    return false;
}

static void count_original(struct census_pass *p, const struct index_row *row)
{
    struct statuscensus_group *g = p->group;
    const struct catalog_file *f = NULL;
    char hash[CARD_HASH_SIZE];

    if (g->originals < STATUSCENSUS_SAMPLE) {
        memcpy(g->sample[g->originals], row->hash, INDEX_HASH);
    }
    g->originals++;
    g->watched += backlog_is_auto_shared(p->core, row);
    if (p->catalog != NULL) {
        hex_encode(row->hash, INDEX_HASH, hash);
        f = catalog_get(p->catalog, hash);
    }
    if (f != NULL && f->size > 0 && transfer_row_is_whole(row) &&
        f->copies.online + f->copies.recent <= row->is_offered) {
        count_row(f->copies.off > f->copies.recent ? &p->silent : &p->alone,
                  row);
    }
}

/* A watch or a served directory tells of its own disk (mirrorstatus.h). */
static enum obstacle judge_original(struct core *c, const struct index_row *row)
{
    const bool is_watched = row->is_watched || row->is_served;
    const struct catalog_file *newer =
        row->is_watched || !row->is_offered ? original_newer(c, row) : NULL;

    if (newer != NULL) {
        if (follow_status_updates(c, row)) { /* the rule tells of trouble */
            return OBSTACLE_NONE;
        }
        return row->is_watched ? OBSTACLE_WATCH_BEHIND : OBSTACLE_NEWER_VERSION;
    }
    if (row->is_withdrawn) {
        return row->wish == INDEX_NEWEST || additions_is_row(row)
                   ? OBSTACLE_NONE
                   : OBSTACLE_UNLISTED;
    }
    if (row->is_away) {
        /* A watch reports that itself, unless a pause keeps it from sharing. */
        return is_watched && !row->is_paused ? OBSTACLE_NONE
                                             : OBSTACLE_ORIGINAL_AWAY;
    }
    if (row->state == INDEX_DAMAGED || row->files_new > 0) {
        if (!is_watched) {
            return OBSTACLE_NOT_WATCHED;
        }
        return row->is_paused ? OBSTACLE_UNSHARED : OBSTACLE_NONE;
    }
    switch (copy_state(c, row)) {
    case TRANSFER_SHARING:
    case TRANSFER_HASHING:
    case TRANSFER_PUBLISHING:
    case TRANSFER_CHECKING:
    case TRANSFER_LOADING:
    case TRANSFER_QUEUED:
        return OBSTACLE_NONE;
    default:
        if (row->is_paused) {
            return OBSTACLE_UNSHARED;
        }
        return route_is_open(c, row->group) && !row->is_standby
                   ? OBSTACLE_NOT_OFFERED
                   : OBSTACLE_NONE;
    }
}

/* `revert --local` pauses the update, and that entry says so. */
static bool has_mass_change(struct core *c, const struct index_row *row)
{
    struct masschange_row mass;
    struct listing l;

    indexrow_listing(row, &l);
    if (!row->is_directory) {
        return false;
    }
    masschange_store_load(profile_db(c->profile), &l, &mass);
    return mass.is_open ||
           (mass.noted_until > clock_wall() && mass.restored == row->serial);
}

static enum obstacle judge(struct core *c, const struct index_row *row)
{
    const char *user = profile_user_id(c->profile);
    enum obstacle obstacle = OBSTACLE_NONE;

    if (row->is_original && text_equal(row->by, user)) {
        obstacle = judge_original(c, row);
    } else if (row->state == INDEX_DAMAGED && !row->is_away && user != NULL &&
               !additions_is_continued(c->index, row, user)) {
        obstacle = OBSTACLE_CHANGED;
    } else if (row->state == INDEX_INCOMPLETE && row->is_paused &&
               row->role == INDEX_MAIN && row->wish == INDEX_THIS_VERSION &&
               !follow_status_covers(c, row) && !has_mass_change(c, row)) {
        obstacle = OBSTACLE_PAUSED;
    } else if (row->state == INDEX_INCOMPLETE && row->is_retired &&
               row->wish == INDEX_NOT_WANTED && row->role == INDEX_MAIN &&
               !transfer_is_going(row->transfer) &&
               !follow_status_covers(c, row) &&
               transfer_row_named(c, row->group, row->name) == NULL) {
        return OBSTACLE_WITHDRAWN;
    }
    if (obstacle != OBSTACLE_NONE &&
        (transfer_is_going(row->transfer) || sharing_is_at(c, row) ||
         transfer_row_is_withdrawn(row) || transfer_row_is_hidden(c, row))) {
        return OBSTACLE_NONE;
    }
    return obstacle;
}

/* The obstacle's sentence, or else the reason that its row gives; free(). */
static char *explain(struct core *c, const struct index_row *row,
                     enum obstacle obstacle)
{
    char *why = obstacle_sentence(obstacle);

    if (obstacle == OBSTACLE_WATCH_BEHIND ||
        obstacle == OBSTACLE_NEWER_VERSION) {
        why = original_describe_behind(original_newer(c, row)->hash, NULL);
    }
    if (why == NULL) {
        why = copy_describe(c, row).reason;
    }
    if (why == NULL && obstacle == OBSTACLE_CHANGED) {
        why =
            mem_strdup(_("files were changed or removed; 'verify' names them"));
    }
    return why != NULL ? why : mem_strdup(_("see 'why'"));
}

static char *advise(const struct census_pass *p, const struct index_row *row,
                    enum obstacle_remedy remedy)
{
    char *operand = NULL, *command = NULL;

    if (remedy == REMEDY_SHARE && !additions_is_row(row)) {
        operand = mem_join(row->directory, row->file_name);
        command = status_command("share", operand, row->group, NULL);
    } else if (remedy == REMEDY_RESUME) {
        operand = transfer_row_operand(p->core, p->catalog, row);
        command = status_command("resume", row->group, operand, NULL);
    }
    free(operand);
    return command;
}

static void add_note(const struct census_pass *p, enum obstacle obstacle)
{
    const struct obstacle_type *type = obstacle_type(obstacle);
    const struct index_row *row = p->notes[obstacle].first;
    char *name = spelling_shown(row->name);
    char *some = status_first_of(name, p->notes[obstacle].count);
    char *why = explain(p->core, row, obstacle);
    struct status_entry e = {
        .kind = STATUS_UNPUBLISHED,
        .key = type->note_key != NULL ? type->note_key : type->word,
        .group = row->group,
        .name = row->name,
        .cause = type->word,
        .count = p->notes[obstacle].count,
        .is_temporary = obstacle_has(obstacle, OBSTACLE_IS_TEMPORARY),
        .command = advise(p, row, type->remedy)};

    if (type->note == NOTE_CHANGED) {
        e.kind = STATUS_CHANGED;
        e.message = mem_printf(_("Your copy of %s is not as it was shared: %s"),
                               some, why);
    } else if (type->note == NOTE_STOPPED) {
        e.kind = STATUS_BEHIND;
        e.message =
            mem_printf(_("The download of %s has stopped: %s"), some, why);
    } else if (type->note == NOTE_NOT_PUBLISHED) {
        e.message = mem_printf(_("Your changes to %s are not shared."), some);
    } else {
        e.message = mem_printf(
            _("The group does not get %s from this computer: %s"), some, why);
    }
    status_add(p->list, e);
    free(why);
    free(some);
    free(name);
}

static void look_at(struct census_pass *p, const struct index_row *row)
{
    enum obstacle obstacle = judge(p->core, row);

    if (replaced_has(row)) {
        add_damage(p, row, "replaced",
                   mem_printf(_("Most files of %s/%s were overwritten, or "
                                "replaced by unknown ones. If you did not do "
                                "that, it may be ransomware."),
                              row->directory, row->file_name));
        obstacle = OBSTACLE_NONE;
    } else if ((row->state == INDEX_DAMAGED ||
                (row->state == INDEX_INCOMPLETE && !row->is_paused &&
                 p->asked++ < ASKED_MAX)) &&
               ask_transfer(p, row)) {
        obstacle = OBSTACLE_NONE;
    }
    count_row(&p->notes[obstacle], row);
    statusselection_add(p->core, row, p->list);
    if (row->is_original) {
        if (!row->is_withdrawn && !row->is_paused) {
            count_original(p, row);
        }
    } else if (row->is_directory && row->role == INDEX_MAIN &&
               row->pending == NULL &&
               continuation_is_gone(p->core, row->group, row->by)) {
        continuation_add_status(p->core, row,
                                follow_status_covers(p->core, row), p->list);
    }
}

static void add_alone(const struct census_pass *p)
{
    char *name = spelling_shown(p->alone.first->name);

    status_add(
        p->list,
        (struct status_entry){
            .kind = STATUS_ONLY_COPY,
            .group = p->group->name,
            .name = p->alone.first->name,
            .message =
                p->alone.count == 1
                    ? mem_printf(_("No other computer has the newest version "
                                   "of %s yet."),
                                 name)
                    : mem_printf(
                          ngettext("No other computer has the newest version "
                                   "of %s and of %u more item yet.",
                                   "No other computer has the newest version "
                                   "of %s and of %u more items yet.",
                                   p->alone.count - 1),
                          name, p->alone.count - 1)});
    free(name);
}

static void on_holders(void *silence, int code, const char *text,
                       json_t *result)
{
    struct silence *s = silence;
    json_t *copy;
    size_t i;

    (void)code; /* the note has no date then */
    (void)text;
    json_array_foreach(json_array_get(json_object_get(result, "copies"), 0), i,
                       copy)
    {
        const int64_t heard = core_json_integer(copy, "heard");

        if (heard > s->heard && heard < clock_wall() - WEEK_S / 2) {
            s->heard = heard;
        }
    }
    core_touch_status(s->core);
}

/* The list of files has only counts, so the tracker is asked. 0 until then. */
static int64_t find_last_heard(const struct census_pass *p,
                               const struct index_row *row)
{
    struct silence *s = map_get_text(p->census->silences, row->group);
    char hash[CARD_HASH_SIZE];

    if (s == NULL) {
        s = mem_dup(&(struct silence){.core = p->core}, sizeof *s);
        (void)map_put_text(p->census->silences, row->group, s);
    }
    hex_encode(row->hash, INDEX_HASH, hash);
    if (strcmp(hash, s->hash) != 0) {
        memcpy(s->hash, hash, sizeof hash);
        s->asked = s->heard = 0;
    }
    if (clock_wall() - s->asked > ASK_AGAIN_S && !p->core->is_stopping &&
        route_is_open(p->core, row->group)) {
        s->asked = clock_wall();
        session_forget(p->core->session, s);
        route_call(
            p->core, row->group, "copy.list",
            json_pack("{s:s,s:[s]}", "group", row->group, "hashes", hash),
            on_holders, s);
    }
    return s->heard;
}

static void add_silent(const struct census_pass *p)
{
    const struct index_row *row = p->silent.first;
    const int64_t heard = find_last_heard(p, row);
    char *name = spelling_shown(row->name), date[UNITS_TEXT];
    char *some = status_first_of(name, p->silent.count);

    status_add(
        p->list,
        (struct status_entry){
            .kind = STATUS_ONLY_COPY,
            .key = "silent",
            .group = row->group,
            .name = row->name,
            .cause = "silent",
            .count = p->silent.count,
            .message = heard != 0
                           ? mem_printf(_("No other computer that has %s has "
                                          "been heard of since %s."),
                                        some, units_date(heard, date))
                           : mem_printf(_("No other computer that has %s has "
                                          "been heard of for a week."),
                                        some)});
    free(some);
    free(name);
}

static struct statuscensus_group *take_group(struct core *c, const char *name,
                                             struct statuscensus *census,
                                             struct map *progress)
{
    struct census_pass p = {c,
                            &census->entries,
                            mem_calloc(1, sizeof *p.group + strlen(name) + 1),
                            .catalog = filelist_is_current(c->files, name)
                                           ? filelist_loaded(c->files, name)
                                           : NULL,
                            .census = census,
                            .progress = progress};
    const struct index_row *row;
    size_t cursor = 0;

    memcpy(p.group->name, name, strlen(name));
    while ((row = index_next_copy(c->index, name, &cursor)) != NULL) {
        look_at(&p, row);
    }
    for (enum obstacle obstacle = 1; obstacle < OBSTACLES; obstacle++) {
        if (p.notes[obstacle].count > 0) {
            add_note(&p, obstacle);
        }
    }
    if (p.alone.count > 0) {
        add_alone(&p);
    }
    if (p.silent.count > 0) {
        add_silent(&p);
    }
    return p.group;
}

void statuscensus_take(struct core *c, struct statuscensus *out)
{
    struct map *progress = out->progress != NULL ? out->progress : map_new();
    struct map *silences = out->silences != NULL ? out->silences : map_new();
    const struct group *g;
    size_t cursor = 0;

    out->progress = out->silences = NULL;
    statuscensus_close(out);
    rows_init(&out->entries, ROWS_STATUS);
    out->groups = map_new();
    out->progress = map_new();
    out->silences = silences;
    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        (void)map_put_text(out->groups, group_name(g),
                           take_group(c, group_name(g), out, progress));
    }
    map_free(progress, free);
}

void statuscensus_stop(struct core *c, struct statuscensus *census)
{
    struct silence *s;
    size_t cursor = 0;

    while (census->silences != NULL && c->session != NULL &&
           (s = map_next(census->silences, &cursor, NULL, NULL)) != NULL) {
        session_forget(c->session, s);
    }
}

void statuscensus_close(struct statuscensus *census)
{
    rows_close(&census->entries);
    map_free(census->groups, free);
    map_free(census->progress, free);
    map_free(census->silences, free);
    *census = (struct statuscensus){0};
}
