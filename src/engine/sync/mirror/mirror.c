/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/mirror.h"

#include <limits.h>
#ifdef __GLIBC__
#include <malloc.h>
#endif
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/place.h"
#include "engine/local/store/unpublished.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "engine/sync/mirror/serve_diff.h"
#include "engine/sync/mirror/mirror_work.h"
#include "engine/sync/mirror/mirrorplan.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/serve_question.h"
#include "engine/sync/mirror/serve_unpublished.h"
#include "engine/sync/mirror/treewatch.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/command.h"
#include "msgq/rows.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum mirror_state { MIRROR_OFF, MIRROR_ASKING, MIRROR_ON };

#define TO(s) STATE_BIT(MIRROR_##s)
static const struct state_rule mirror_rules[] = {
    [MIRROR_OFF] = {"off", TO(ASKING)},
    [MIRROR_ASKING] = {"asking", TO(ON) | TO(OFF)},
    [MIRROR_ON] = {"on", TO(OFF)},
};
#undef TO

/* ---- Its items --------------------------------------------------------- */

void mirror_each_item(struct mirror *s,
                      void (*act)(struct core *c, struct index_row *row))
{
    struct index_row *row;
    char path[PATH_MAX];
    size_t cursor = 0;

    while ((row = index_next(s->core->index, s->group, &cursor)) != NULL) {
        if (mirror_work_path(s, row, path)) {
            act(s->core, row);
        }
    }
}

bool mirror_unpublished(struct mirror *s, const struct index_row *row,
                        bool is_replaced, bool *by_us)
{
    const struct mirror_refusal why = {.stamp = itemrow_stamp(row),
                                       .cause = LEFTOUT_REFUSED,
                                       .is_replaced = true};
    char path[PATH_MAX];

    if (!mirror_work_path(s, row, path)) {
        return false;
    }
    *by_us = is_replaced ? mirror_work_is_running(s, path)
                         : mirror_work_is_withdrawing(s, path);
    if (*by_us) {
        return true;
    }
    if (is_replaced) {
        free(map_put_text(s->refused, path, mem_dup(&why, sizeof why)));
    } else {
        serve_unpublished_add(s, path, row);
        mirror_work_drop(s, path);
        mirror_work_drop_all(s); /* a new file may be a copy of it */
    }
    return true;
}

/* The last scan of all has the rest of the list. */
static void list_left_out(const struct mirror *s, struct leftout *out)
{
    const struct leftout *l = &s->answer.left_out;
    const void *key;
    size_t cursor = 0, length;

    mirroranswer_list_held(&s->answer, out);
    while (map_next(s->steps, &cursor, &key, &length) != NULL) {
        char *path = mem_strndup(key, length);

        leftout_add(out, path, LEFTOUT_BUSY);
        free(path);
    }
    for (size_t i = 0; i < l->count; i++) {
        leftout_add(out, l->entries[i].path, l->entries[i].cause);
    }
}

bool mirror_get_backlog(const struct mirror *s, const struct index_row *row,
                        struct backlog_state *out)
{
    char path[PATH_MAX];

    if (row != NULL && !mirror_work_path(s, row, path)) {
        return false;
    }
    if (s->away.code != 0) {
        out->cause = s->away_cause;
        out->reason = s->away.text;
    } else if (s->problem.code != 0) {
        out->cause = "error";
        out->reason = s->problem.text;
    } else if (row == NULL) {
        list_left_out(s, &out->left_out);
    } else if (map_get_text(s->held, path) != NULL) {
        leftout_add(&out->left_out, row->file_name, LEFTOUT_BUSY);
    }
    return true;
}

bool mirror_flush(struct mirror *s, int64_t since_ms)
{
    if (s->state.now != MIRROR_ON) {
        return s->state.now == MIRROR_OFF;
    }
    if (s->asked_ms < since_ms) {
        s->asked_ms = since_ms;
        treewatch_scan(s->watch, NULL, 0);
    }
    return mirror_work_is_flushed(s, since_ms) &&
           (s->away.code != 0 || !mirrorplan_is_transient(s->problem.code));
}

/* ---- On and off -------------------------------------------------------- */

void mirror_wait(struct mirror *s, uint64_t request)
{
    mirroranswer_wait(&s->answer, request);
    s->asked_ms = loop_now_ms(s->core->loop);
}

bool mirror_accept(struct mirror *s, const struct command *command)
{
    const char *path;

    if (s->state.now != MIRROR_ON || command->as != NULL ||
        !mounts_is_below(command->path, s->directory) ||
        (command->group != NULL && strcmp(command->group, s->group) != 0)) {
        return false;
    }
    path = command->path + strlen(s->directory);
    path += *path == '/';
    if (serve_unpublished_take(s, path)) {
        mirror_work_share(s, path, command);
        return true;
    }
    return command_has(command, COMMAND_OPTION_REPLACE) &&
           strchr(path, '/') != NULL && mirror_work_accept(s, path, command);
}

void mirror_stop(struct mirror *s, const char *why)
{
    mirroranswer_send(&s->answer, P2P_ECANCELED, why);
    if (s->state.now == MIRROR_ASKING) {
        group_forget_waiter(s->core, s);
        filelist_forget(s->core->files, s);
    }
    if (s->state.now != MIRROR_OFF) {
        state_move(&s->state, MIRROR_OFF);
    }
    timer_stop(s->retry);
    timer_stop(s->release);
    timer_stop(s->plan.timer);
    bitfield_free(s->plan.known);
    s->plan = (struct mirror_plan){.timer = s->plan.timer};
    mirror_work_end(s);
    serve_question_stop(s);
    treewatch_free(s->watch);
    s->watch = NULL;
    s->is_settled = false;
}

static void on_retry(void *arg)
{
    const struct mirror *s = arg;

    treewatch_scan(s->watch, NULL, 0);
}

/* A scan leaves free memory between the rows, which glibc would keep. */
static void on_trim(void *arg)
{
    (void)arg;
#ifdef __GLIBC__
    (void)malloc_trim(0);
#endif
}

static void collect_row(const struct mirror *s, const struct index_row *row,
                        struct dirscan_request *out)
{
    char path[PATH_MAX];

    if (mirror_work_path(s, row, path)) {
        struct rules_served *f = mem_alloc(sizeof *f + strlen(path) + 1);

        f->key = row->key;
        f->size = row->size;
        memcpy(f->path, path, strlen(path) + 1);
        free(map_put_text(out->served, path, f));
        tree_collect_path(out->published, path);
    }
}

/* Events come only from directories that a scan has accepted, so those above
 * `path` count as published. */
static void collect_if_published(struct mirror *s, const char *path,
                                 struct dirscan_request *out)
{
    char *directory = mem_join(s->directory, path),
         *name = strrchr(directory, '/');
    const struct index_row *row = NULL;

    *name++ = '\0';
    tree_collect_directories(out->published, path);
    while ((row = index_at(s->core->index, directory, name, row)) != NULL) {
        collect_row(s, row, out);
    }
    free(directory);
}

static void list_published(void *arg, const struct map *files,
                           struct dirscan_request *out)
{
    struct mirror *s = arg;
    const struct index_row *row;
    size_t cursor = 0, size;
    const void *key;

    out->published = map_new();
    out->served = map_new();
    while (files != NULL && map_next(files, &cursor, &key, &size) != NULL) {
        char *file = mem_strndup(key, size);

        collect_if_published(s, file, out);
        free(file);
    }
    while (files == NULL &&
           (row = index_next(s->core->index, s->group, &cursor)) != NULL) {
        collect_row(s, row, out);
    }
}

static void turn_on(struct mirror *s)
{
    const struct treewatch_setup setup = {
        .hub = s->core->mirrors->hub,
        .loop = s->core->loop,
        .port = s->core->port,
        .top = s->directory,
        .state_dir = s->core->state_dir,
        .on_scan = serve_diff_on_scan,
        .on_failure = serve_diff_on_failure,
        .list_published = list_published,
        .db = profile_db(s->core->profile),
        .group = s->group,
        .is_new = place_served_get(s->disks, "")->identity == 0,
        .arg = s};

    state_move(&s->state, MIRROR_ON);
    sharing_note_enclosing(s->core, s->directory);
    s->watch = treewatch_new(&setup);
    treewatch_keep_litter(s->watch, s->keeps_litter);
    if (treewatch_problem(s->watch) < 0) {
        core_notice(s->core, NOTICE_WARNING, s->group, NULL,
                    _("Changes in %s are seen once a minute: %s"), s->directory,
                    _(err_text(treewatch_problem(s->watch))));
    }
    treewatch_scan(s->watch, NULL, 0);
}

/* From here on notices keep the catalog, in which orders look for namesakes.
 * Without it the directory is served all the same. */
static void on_catalog(void *arg, int code, const char *text,
                       const struct catalog *k)
{
    (void)code;
    (void)text;
    (void)k;
    turn_on(arg);
}

static void on_group(void *arg, int code, const char *text, struct group *g)
{
    struct mirror *s = arg;

    (void)g;
    if (code != 0) {
        const bool is_asked = mirroranswer_is_due(&s->answer);

        state_move(&s->state, MIRROR_OFF);
        mirroranswer_send(&s->answer, code, text);
        if (code == P2P_EACCES || code == P2P_ENOENT) {
            if (!is_asked) {
                updatenews_end_sharing(s->core, s->group, s->directory,
                                       _("you are not in its group"));
            }
            s->on_refused(s->arg, s); /* no such group, or not ours */
        }
        return;
    }
    filelist_ask(s->core->files, s->group, FILELIST_HELD, on_catalog, s);
}

/* Begin, or look again. */
void mirror_wake(struct mirror *s)
{
    const char *user_id = profile_user_id(s->core->profile);

    s->has_asked = false;
    if (user_id == NULL || strcmp(user_id, s->user_id) != 0) {
        mirroranswer_send(&s->answer, P2P_ENOTLOGIN,
                          _("log in first: 'login USER'"));
    } else if (s->state.now == MIRROR_OFF) {
        state_move(&s->state, MIRROR_ASKING);
        group_need(s->core, s->group, on_group, s);
    } else if (s->state.now == MIRROR_ON) {
        treewatch_scan(s->watch, NULL, 0);
    }
}

/* ---- Life -------------------------------------------------------------- */

struct mirror *mirror_new(const struct mirror_setup *setup)
{
    struct mirror *s = mem_calloc(1, sizeof *s);

    s->core = setup->core;
    s->user_id = mem_strdup(setup->user_id);
    s->group = mem_strdup(setup->group);
    s->directory = mem_strdup(setup->directory);
    s->on_refused = setup->on_refused;
    s->arg = setup->arg;
    state_init(&s->state, mirror_rules, "mirror", MIRROR_OFF);
    s->disks_prefix = place_served_prefix(s->group, s->directory);
    s->disks = place_served_load(profile_db(s->core->profile), s->disks_prefix,
                                 s->directory);
    rules_note_folder(profile_db(s->core->profile), s->directory);
    s->unpublished = unpublished_load(profile_db(s->core->profile), s->group);
    s->changed_rows = map_new();
    s->refused = map_new();
    s->held = map_new();
    s->steps = map_new();
    s->names = map_new();
    TAILQ_INIT(&s->queue);
    s->told = map_new();
    s->answer = (struct mirroranswer){.core = s->core,
                                      .group = s->group,
                                      .directory = s->directory,
                                      .held = s->held};
    STAILQ_INIT(&s->answer.waits);
    s->loss = (struct mirrorloss){
        .index = s->core->index, .group = s->group, .directory = s->directory};
    s->retry = timer_new(s->core->loop, on_retry, s);
    s->release = timer_new(s->core->loop, mirror_work_on_release, s);
    s->trim = timer_new(s->core->loop, on_trim, s);
    s->plan.timer = timer_new(s->core->loop, serve_diff_on_timer, s);
    return s;
}

void mirror_forget(struct mirror *s)
{
    profiledb_delete_prefix(profile_db(s->core->profile), PROFILEDB_META,
                            s->disks_prefix, strlen(s->disks_prefix));
}

void mirror_free(struct mirror *s)
{
    mirror_stop(s, _("stopped"));
    timer_free(s->retry);
    timer_free(s->release);
    timer_free(s->trim);
    timer_free(s->plan.timer);
    map_free(s->disks, free);
    free(s->disks_prefix);
    unpublished_free(s->unpublished);
    map_free(s->changed_rows, free);
    map_free(s->refused, free);
    map_free(s->held, free);
    map_free(s->steps, NULL);
    map_free(s->names, NULL);
    map_free(s->told, free);
    mirrorloss_close(&s->loss);
    leftout_close(&s->answer.left_out);
    free(s->user_id);
    free(s->group);
    free(s->directory);
    free(s);
}

const char *mirror_user_id(const struct mirror *s)
{
    return s->user_id;
}

const char *mirror_group(const struct mirror *s)
{
    return s->group;
}

const char *mirror_directory(const struct mirror *s)
{
    return s->directory;
}

void mirror_set_keeps_litter(struct mirror *s, bool keeps_litter)
{
    s->keeps_litter = keeps_litter;
    if (s->watch != NULL) {
        treewatch_keep_litter(s->watch, s->keeps_litter);
    }
}

bool mirror_keeps_litter(const struct mirror *s)
{
    return s->keeps_litter;
}
