/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/sharecmd.h"

#include <dirent.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/random.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/share.h"
#include "engine/local/store/item.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/share/namesake.h"
#include "engine/sync/share/publication.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_adopt.h"
#include "engine/sync/share/sharing_ignore.h"
#include "engine/sync/share/sharing_publish.h"
#include "engine/sync/share/sharing_select.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/share/torrentdiff.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/leftout.h"
#include "net/loop.h"
#include "trust/roster.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/manifest.h"

static void start_hashing(struct sharecmd *s, const char *root_pem);
static void cancel(void *sharing);

static void on_progress(void *arg, uint64_t done, uint64_t total)
{
    sharing_tell_progress(arg, TRANSFER_HASHING, done, total);
}

/* Publish what was hashed, as the item `equal` (taken) unless that is NULL.
 * A watch needs an item of our own: naming an orphan as the base gives the same
 * files another hash. */
static void offer(struct sharecmd *s, struct manifest *equal)
{
    if (equal != NULL && s->watches && sharing_base(s) == NULL &&
        sharing_is_orphan(s->core, s->group, equal->hash)) {
        s->parent = equal;
        s->hash_again(s);
        return;
    }
    if (equal != NULL) {
        manifest_free(s->manifest);
        s->manifest = equal;
    }
    sharing_publish(s);
}

static char *new_leaves_path(const struct core *c)
{
    char unique[17];

    random_hex(8, unique);
    return mem_printf("%s/leaves-%s.new", c->state_dir, unique);
}

/* Exchange the present result with the one that is put aside. */
static void swap_first(struct sharecmd *s)
{
    struct sharing_first aside = s->first;

    s->first =
        (struct sharing_first){aside.namesake, s->manifest,    s->stamps,
                               s->good,        s->leaves_path, s->report};
    s->manifest = aside.manifest;
    s->stamps = aside.stamps;
    s->good = aside.good;
    s->leaves_path = aside.leaves_path;
    s->report = aside.report;
}

/* An item with our files and some litter, as release 0.1 shared it, or in other
 * pieces, may be what lies here: hashing in its way tells. */
static void on_namesake(void *arg, struct manifest *m)
{
    struct sharecmd *s = arg;

    if (m == NULL || manifest_same_content(m, s->manifest)) {
        offer(s, m);
        return;
    }
    s->first.namesake = m;
    s->piece_length = m->piece_length;
    swap_first(s);
    s->leaves_path = new_leaves_path(s->core);
    start_hashing(s, m->root_pem);
}

static void on_hashed_again(struct sharecmd *s)
{
    struct manifest *equal = NULL;

    if (s->manifest != NULL &&
        manifest_same_content(s->manifest, s->first.namesake)) {
        equal = manifest_ref(s->first.namesake);
    } else {
        swap_first(s);
    }
    sharing_close_first(&s->first);
    offer(s, equal);
}

/* The item that is here under this name, or NULL. */
static const struct index_row *held_row(const struct sharecmd *s)
{
    return !s->is_served
               ? transfer_row_named(s->core, s->group, s->manifest->name)
           : s->has_old ? index_get(s->core->index, s->replaces)
                        : NULL;
}

static void search_namesake(struct sharecmd *s, const struct index_row *row)
{
    bool is_served = s->is_served;
    struct manifest *held =
        row != NULL ? transfer_read_manifest(s->core, row) : NULL;
    struct namesake_setup setup = {
        .core = s->core,
        .group = s->group,
        .own = s->manifest,
        .held = held,
        .is_catalog_fresh = is_served, /* mirror.c has asked */
        .allows_litter = s->report.litter > 0,
        .allows_private = s->has_private,
        .allows_other_pieces = s->piece_length == 0 && !is_served,
        .on_done = on_namesake,
        .arg = s,
    };

    if (is_served && held != NULL &&
        setup.held->files[0].is_executable !=
            s->manifest->files[0].is_executable) {
        offer(s, NULL); /* a new version, whatever its content */
    } else {
        namesake_start(&setup, &s->search);
    }
    manifest_free(held);
}

static void find_namesake(void *arg)
{
    struct sharecmd *s = arg;
    const struct index_row *row = held_row(s);

    if (s->is_looking && !sharing_go_on(s)) {
        return;
    }
    s->is_looking = transfer_read_first(s->core, row, find_namesake, s);
    if (!s->is_looking) {
        search_namesake(s, row);
    }
}

/* A .torrent that was made for the group keeps its hash, so that the program
 * which made it is in the same swarm. Any other only vouches for the data. */
static void follow_model(struct sharecmd *s)
{
    struct err e = {0};

    if (torrentdiff_check(s->model, s->manifest, &e) < 0) {
        sharing_end(s, e.code, e.text);
        return;
    }
    if (!manifest_is_for(s->model, s->manifest->root_pem)) {
        manifest_free(s->model);
        s->model = NULL;
        find_namesake(s);
        return;
    }
    /* libtorrent gives files the names of the file tree. */
    s->has_layout = s->model->has_standins && !s->manifest->has_standins;
    manifest_free(s->manifest);
    s->manifest = manifest_ref(s->model);
    if (inquiry_fits(&s->listing, s->manifest)) {
        sharing_adopt(s);
    } else {
        sharing_publish(s);
    }
}

/* A single file has nothing else to publish. */
static void refuse_decayed(struct sharecmd *s)
{
    sharing_end(
        s, P2P_EIO,
        _("it has bit rot; 'verify --repair' or a member's copy brings the "
          "good content, and 'share --replace' publishes this one"));
}

static void on_hashed(void *arg, int code, const char *why, struct manifest *m,
                      struct storage_stamp *stamps)
{
    struct sharecmd *s = arg;

    s->share = NULL;
    s->manifest = m;
    s->stamps = stamps;
    /* Only a command, such as revert, has changed the files by itself. */
    sharing_reserve(s,
                    COPYLOCK_UPDATE | (s->task != NULL ? COPYLOCK_RECORD : 0));
    if (s->first.namesake != NULL && code != P2P_ECANCELED) {
        on_hashed_again(s);
    } else if (code != 0) {
        sharing_end(s, code, why);
    } else if (!m->is_directory && s->report.left_out_count > 0) {
        refuse_decayed(s);
    } else if (s->is_wanted != NULL && !s->is_wanted(s->arg)) {
        sharing_end(s, P2P_EVERIFY, _("the file is being written"));
    } else if (s->refuses_changes && !sharing_is_unchanged(s)) {
        sharing_end(s, P2P_ERANGE, NULL);
    } else if (s->model != NULL) {
        follow_model(s);
    } else if (s->parent != NULL &&
               sharing_is_orphan(s->core, s->group, s->parent->hash)) {
        manifest_free(s->parent); /* to the tracker it is a first version */
        s->parent = NULL;
        offer(s, NULL);
    } else if (sharing_is_unchanged(s)) {
        offer(s, manifest_ref(sharing_base(s)));
    } else if (sharing_base(s) != NULL && !s->is_served) {
        offer(s, NULL);
    } else {
        find_namesake(s);
    }
}

static bool split_path(struct sharecmd *s, const char *path);

static void on_report(void *arg, const char *path, struct leftout *left_out,
                      struct leftout *lost, uint32_t hidden)
{
    struct sharecmd *s = arg;

    free(s->path);
    free(s->directory);
    free(s->name);
    (void)split_path(s, path); /* never the root directory */
    sharing_reserve(s, COPYLOCK_FILES);
    if (s->on_left_out != NULL) {
        s->on_left_out(s->arg, left_out);
    }
    for (size_t i = 0; s->on_end == NULL && i < left_out->advice_count; i++) {
        core_warn(s->core, s->request, left_out->advice[i].word, s->group, "%s",
                  left_out->advice[i].text);
    }
    if (!s->is_served) {
        core_touch_status(s->core); /* for the findings of its rules */
    }
    s->has_private = false;
    for (enum leftout_cause c = LEFTOUT_NONE; c < LEFTOUT_CAUSES; c++) {
        s->has_private |= rules_is_private(c) && left_out->totals[c] > 0;
    }
    s->report = (struct receipt_report){
        .left_out = leftout_text(left_out),
        .lost = leftout_text(lost),
        .left_out_count = left_out->total,
        .litter = left_out->totals[LEFTOUT_LITTER],
        .hidden = hidden,
        .request = s->request,
    };
}

static const struct index_key *find_known(void *arg, uint64_t size,
                                          size_t count,
                                          const struct storage_stamp *first)
{
    struct sharecmd *s = arg;

    s->is_former = false;
    return s->on_end == NULL && sharing_find_former(s, size, count, first)
               ? &index_get(s->core->index, s->former)->key
               : NULL;
}

static const char *find_name(void *arg, const char *path)
{
    struct sharecmd *s = arg;

    if (s->item_name == NULL && s->model == NULL) {
        s->item_name = sharing_find_alias(s, path);
    }
    return s->item_name;
}

static const struct index_key *find_base(void *arg, const char *path)
{
    struct sharecmd *s = arg;
    const struct index_row *row;

    if (s->model != NULL || s->first.namesake != NULL) {
        return NULL;
    }
    if (!s->is_served) {
        const char *name =
            s->item_name != NULL ? s->item_name : strrchr(path, '/') + 1;

        row = sharing_find_own(s->core, s->group, name, path);
        s->had_copy_here |=
            sharing_find_copy_at(s->core, s->group, name, path) != NULL;
        if (row == NULL && s->takes_over) {
            row = sharing_find_own(s->core, s->group, name, NULL);
        }
        if (row != NULL && s->recent == NULL) { /* it is no watch's scan */
            struct listing l;

            indexrow_listing(row, &l);
            tasks_end(s->core,
                      (struct task_scope){.need = TASK_VERSION, .item = &l});
        }
        s->has_old = row != NULL;
        s->was_shared |= s->has_old || sharing_find_behind(s->core, s->group,
                                                           name, path) != NULL;
        if (row != NULL) {
            memcpy(s->replaces, row->hash, sizeof s->replaces);
        }
    }
    row = s->has_old ? index_get(s->core->index, s->replaces) : NULL;
    if (row != NULL && !sharing_is_of_group(s->core, row)) {
        return NULL;
    }
    s->is_former = false;
    memcpy(s->former, s->replaces, sizeof s->former);
    return row != NULL ? &row->key : NULL;
}

static bool is_substitute(void *arg)
{
    const struct sharecmd *s = arg;

    return s->is_substitute || (s->takes_over && !s->had_copy_here);
}

static void on_base(void *arg, const struct manifest *base,
                    struct item_layout *layout)
{
    struct sharecmd *s = arg;

    manifest_free(s->base);
    s->base = manifest_ref(base);
    layout_unref(s->layout);
    s->layout = layout;
    s->has_layout = true;
}

static void on_decay(void *arg, struct bitfield *good)
{
    struct sharecmd *s = arg;

    bitfield_free(s->good);
    s->good = good;
}

static void on_all_known(void *arg)
{
    struct sharecmd *s = arg;

    s->is_former = true;
}

static const struct share_ops sharing_ops = {
    .recover_patterns = sharing_ignore_recover,
    .find_known = find_known,
    .on_all_known = on_all_known,
    .find_base = find_base,
    .find_name = find_name,
    .is_substitute = is_substitute,
    .on_base = on_base,
    .on_decay = on_decay,
    .on_report = on_report,
    .on_progress = on_progress,
    .on_done = on_hashed,
};

static void hash_files(struct sharecmd *s, const char *root_pem)
{
    const struct index_row *own =
        s->is_served || s->name == NULL
            ? NULL
            : sharing_find_own(s->core, s->group, sharing_name(s), s->path);
    struct share_setup setup = {
        .parsed = own != NULL && own->transfer != NULL
                      ? transfer_manifest(own->transfer)
                      : NULL,
        .port = s->core->port,
        .db = profile_db(s->core->profile),
        .path = s->path,
        .top = s->top,
        .only = s->only,
        .name = s->item_name,
        .group = s->group,
        /* A scan for given paths changes no stored patterns. */
        .remembers = s->only == NULL && s->model == NULL,
        .downloads =
            s->is_served ? NULL : sharing_list_downloads(s->core, s->group),
        .piece_length = s->piece_length,
        .leaves_path = s->leaves_path,
        .root_pem = root_pem,
        .keeps_litter = s->keeps_litter,
        .accepts_decay = s->takes_over || s->accepts_decay,
        .model = s->model != NULL ? s->model : s->first.namesake,
        .parent = s->first.namesake == NULL ? s->parent : NULL,
        .computer =
            s->is_served ? NULL : profile_computer_name(s->core->profile),
        .continues = sharing_find_continued(s),
        .recent = s->recent,
        .urgent = s->urgent,
        .renamed = s->renamed,
        .rescan = s->rescan,
        .is_watch = s->is_watch,
        .ops = &sharing_ops,
        .arg = s,
    };

    if (!s->is_served) {
        sharing_note_enclosing(s->core, s->path);
    }
    s->started_ms = loop_now_ms(s->core->loop);
    s->rescan = NULL;
    s->share = share_start(&setup);
}

/* A watch may be about to publish the damage that a command undoes. It scans
 * again afterwards. */
static bool give_way(void *sharing)
{
    struct sharecmd *s = sharing;
    const bool is_scanning =
        s->share != NULL || (s->is_looking && s->listing.hash[0] == '\0');

    if (is_scanning) {
        cancel(s);
    }
    return is_scanning;
}

static void start_hashing(struct sharecmd *s, const char *root_pem)
{
    sharing_reserve(s, COPYLOCK_FILES);
    if (!sharing_select(s, root_pem, hash_files)) {
        hash_files(s, root_pem);
    }
}

static void hash_again(struct sharecmd *s)
{
    struct manifest *m = s->manifest;

    free(s->stamps);
    bitfield_free(s->good);
    free(s->report.left_out);
    free(s->report.lost);
    s->manifest = NULL;
    s->stamps = NULL;
    s->good = NULL;
    s->report.left_out = NULL;
    s->report.lost = NULL;
    s->has_layout = false;
    s->phase = TRANSFER_HASHING;
    start_hashing(s, m->root_pem);
    manifest_free(m);
}

static bool is_fellow_member(struct core *c, const char *name)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (group_roster(g) != NULL &&
            roster_find_name(group_roster(g), name) != NULL) {
            return true;
        }
    }
    return false;
}

static void on_group(void *arg, int code, const char *text, struct group *g);

static void on_writer_done(void *sharing)
{
    struct sharecmd *s = sharing;

    local_copies_unlock(&s->lock);
    group_need(s->core, s->group, on_group, s);
}

static void on_group(void *arg, int code, const char *text, struct group *g)
{
    struct sharecmd *s = arg;
    struct err e = {0};

    if (code == P2P_ENOENT && is_fellow_member(s->core, s->group)) {
        err_set(&e, code,
                _("%s is a person, and files are shared with groups; make a "
                  "group of two: 'create_group GROUP', 'invite GROUP', then "
                  "'share PATH GROUP'"),
                s->group);
        sharing_end(s, code, e.text);
    } else if (code != 0) {
        sharing_end(s, code, text);
    } else if (sharing_go_on(s)) {
        mem_set_string(&s->task->command->group, group_name(g));
        snprintf(s->task->item.name, sizeof s->task->item.name, "%s",
                 sharing_name(s));
        if (!sharing_await_writer(s, on_writer_done) &&
            !sharing_stop_download(s, on_writer_done)) {
            start_hashing(s, group_root_pem(g));
        }
    }
}

/* Split an absolute path; trailing slashes are dropped. */
static bool split_path(struct sharecmd *s, const char *path)
{
    size_t length = strlen(path);
    const char *slash;

    while (length > 1 && path[length - 1] == '/') {
        length--;
    }
    s->path = mem_strndup(path, length);
    slash = strrchr(s->path, '/');
    if (slash == NULL || slash[1] == '\0') {
        return false;
    }
    s->name = mem_strdup(slash + 1);
    s->directory = slash == s->path
                       ? mem_strdup("/")
                       : mem_strndup(s->path, (size_t)(slash - s->path));
    return true;
}

static struct sharecmd *sharing_new(struct core *c, uint64_t request,
                                    const char *group)
{
    struct sharecmd *s = mem_calloc(1, sizeof *s);

    s->core = c;
    s->request = request;
    s->asked_ms = loop_now_ms(c->loop);
    s->group = mem_strdup(group);
    s->phase = TRANSFER_HASHING;
    s->hash_again = hash_again;
    s->leaves_path = new_leaves_path(c);
    map_put(c->shares, &s->request, sizeof s->request, s);
    return s;
}

struct share_task {
    struct task task;
    struct sharecmd *share;
};

/* What the tracker may list by now must be held, so a cancel is too late. */
static bool on_stop(void *task)
{
    struct share_task *t = task;

    if (t->task.lost == TASK_FRONT &&
        publication_is_sent(t->share->publication)) {
        task_commit(&t->task, _("the command may still be carried out"));
        return false;
    }
    cancel(t->share);
    return true;
}

/* A share may be the last step of another command, such as `revert`, which
 * then no longer needs its shell or the item's present version. */
static struct sharecmd *sharing_of_command(struct core *c,
                                           const struct command *command,
                                           const char *group)
{
    static const struct task_type type = {.size = sizeof(struct share_task),
                                          .on_stop = on_stop};
    struct share_task *t = task_new(c, command, &type);

    t->task.needs &= TASK_LOGIN | TASK_GROUP;
    t->share = sharing_new(c, command->request, group);
    t->share->task = &t->task;
    return t->share;
}

uint64_t sharecmd_order(struct core *c, const struct sharecmd_order *order)
{
    /* Numbers of commands count from 1; orders are far above. */
    static uint64_t last = UINT64_C(1) << 63;
    struct group *g = group_find(c, order->group);
    struct sharecmd *s;

    if (g == NULL) {
        return 0;
    }
    s = sharing_new(c, ++last, order->group);
    s->top = mem_strdup(order->top);
    s->item_name = mem_strdup(order->name);
    s->is_served = order->top != NULL;
    s->recent = order->recent;
    s->urgent = order->urgent;
    s->renamed = order->renamed;
    s->rescan = order->rescan;
    s->accepts_decay = order->accepts_decay;
    s->refuses_changes = order->refuses_changes;
    s->on_left_out = order->on_left_out;
    s->is_watch = order->is_watch;
    s->keeps_litter = order->keeps_litter;
    s->is_wanted = order->is_wanted;
    s->on_empty = order->on_empty;
    s->on_end = order->on_end;
    s->arg = order->arg;
    s->is_substitute = order->is_substitute;
    s->has_old = order->replaces != NULL;
    if (s->has_old) {
        memcpy(s->replaces, order->replaces, sizeof s->replaces);
    }
    if (order->model != NULL) {
        s->model = manifest_ref(order->model);
        s->piece_length = s->model->piece_length;
        s->listing = *order->listing;
        snprintf(s->publisher, sizeof s->publisher, "%s",
                 profile_user(c->profile));
    }
    s->place.give_way = !s->is_served && s->model == NULL ? give_way : NULL;
    s->place.arg = s;
    (void)split_path(s, order->path);
    start_hashing(s, group_root_pem(g));
    return s->request;
}

static const char *only_group(struct core *c)
{
    size_t cursor = 0;

    return map_count(c->groups) == 1
               ? group_name(map_next(c->groups, &cursor, NULL, NULL))
               : NULL;
}

/* The next step for a user who names no group, and has no single one. */
static const char *why_no_group(const struct core *c)
{
    if (c->session == NULL) {
        return _("no tracker is known; accept an invitation with 'join', or "
                 "name one with --tracker HOST:PORT");
    }
    if (profile_user(c->profile) == NULL) {
        return _("not logged in; use 'login USER', or 'register USER'");
    }
    if (map_count(c->groups) == 0) {
        return _("you are in no group yet; use 'create_group GROUP', or accept "
                 "an invitation with 'join'");
    }
    return _("name one of your groups: 'share PATH GROUP'");
}

static bool is_name(const char *name)
{
    return name[0] != '\0' && strlen(name) <= NAME_MAX &&
           strchr(name, '/') == NULL && strcmp(name, ".") != 0 &&
           strcmp(name, "..") != 0;
}

void sharecmd_run(struct core *c, const struct command *command,
                  struct map *only, sharing_cb on_shared)
{
    const char *group = command->group != NULL ? command->group : only_group(c);
    struct err e = {0};
    struct sharecmd *s;

    if (command->path == NULL || command->path[0] != '/' || group == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   group == NULL ? why_no_group(c)
                                 : _("upload_file needs a path and a group"));
        map_free(only, NULL);
        return;
    }
    if (core_refuse_without_tracker(c, command->request)) {
        map_free(only, NULL);
        return;
    }
    s = sharing_of_command(c, command, group);
    s->piece_length = (uint32_t)command->number;
    s->keeps_litter = command_has(command, COMMAND_OPTION_ALL);
    s->item_name = mem_strdup(command->as);
    s->on_shared = on_shared;
    s->only = only;
    s->takes_over = (command->options & COMMAND_OPTION_REPLACE) != 0;
    s->watches = (command->options & COMMAND_OPTION_WATCH) != 0;
    if (!split_path(s, command->path)) {
        sharing_end(s, P2P_EINVAL, _("the root directory cannot be shared"));
        return;
    }
    if (command->as != NULL && !is_name(command->as)) {
        sharing_end(s, P2P_EINVAL,
                    _("--as needs a name that a file could have: no slash, and "
                      "255 bytes at most"));
        return;
    }
    if (command->number != 0 &&
        (command->number < MANIFEST_PIECE_MIN ||
         command->number > MANIFEST_PIECE_MAX ||
         (command->number & (command->number - 1)) != 0)) {
        sharing_end(s, P2P_EINVAL,
                    _("the piece size must be a power of two from 16 KiB to "
                      "16 MiB"));
        return;
    }
    if (index_at(c->index, s->directory, s->name, NULL) == NULL &&
        index_named(c->index, sharing_name(s), NULL) == NULL &&
        index_check_room(c->index, 1, &e) < 0) {
        sharing_end(s, e.code, e.text);
        return;
    }
    group_need(c, s->group, on_group, s);
}

void sharecmd_import(struct core *c, const struct command *command,
                     struct manifest *model, const struct listing *l,
                     const char *publisher)
{
    struct sharecmd *s = sharing_of_command(c, command, command->group);

    s->model = model;
    s->piece_length = model->is_foreign ? 0 : model->piece_length;
    s->item_name = model->is_directory ? NULL : mem_strdup(model->true_name);
    if (l != NULL) {
        s->listing = *l;
        snprintf(s->publisher, sizeof s->publisher, "%s", publisher);
    }
    if (split_path(s, command->path)) {
        group_need(c, s->group, on_group, s);
    } else {
        sharing_end(s, P2P_EINVAL, _("the root directory cannot be shared"));
    }
}

/* Hashing says itself when it has stopped. A publishing that is under way may
 * take effect; sharing the same again continues from there. */
static void cancel(void *sharing)
{
    struct sharecmd *s = sharing;

    if (s->share != NULL) {
        share_cancel(s->share);
        return;
    }
    if (s->is_looking) {
        s->is_canceled = true;
        return;
    }
    namesake_cancel(s->search);
    publication_cancel(s->publication);
    filelist_forget(s->core->files, s);
    group_forget_waiter(s->core, s);
    session_forget(s->core->session, s);
    sharing_end(s, P2P_ECANCELED, _("canceled"));
}

bool sharecmd_cancel(struct core *c, uint64_t request)
{
    struct sharecmd *s = map_get(c->shares, &request, sizeof request);

    if (s == NULL || s->is_adopted) {
        return false;
    }
    cancel(s);
    return true;
}

static void ignore_end(void *arg, int code, const char *text)
{
    (void)arg;
    (void)code;
    (void)text;
}

void sharecmd_abandon(struct core *c, uint64_t order)
{
    struct sharecmd *s =
        order != 0 ? map_get(c->shares, &order, sizeof order) : NULL;

    if (s != NULL) {
        s->on_end = ignore_end;
        /* What the tracker may list by now must be held. */
        s->is_canceled = s->publication != NULL && !c->is_stopping;
        if (!s->is_canceled) {
            cancel(s);
        }
    }
}

void sharecmd_stop(struct core *c)
{
    struct sharecmd *s;
    size_t cursor = 0;

    for (s = map_next(c->shares, &cursor, NULL, NULL); s != NULL;
         s = map_next(c->shares, &cursor, NULL, NULL)) {
        if (s->task == NULL || s->task->is_committed) {
            cancel(s);
        }
    }
}

void sharecmd_drop_all(struct core *c)
{
    struct sharecmd *s;
    size_t cursor = 0;

    for (s = map_next(c->shares, &cursor, NULL, NULL); s != NULL;
         s = map_next(c->shares, &cursor, NULL, NULL)) {
        namesake_cancel(s->search);
        sharing_drop(s);
    }
}

void sharecmd_clean_up(const char *state_dir)
{
    DIR *dir = opendir(state_dir);
    struct dirent *entry;
    char *path;

    if (dir == NULL) {
        return;
    }
    for (entry = readdir(dir); entry != NULL; entry = readdir(dir)) {
        if (fnmatch("leaves-*.new", entry->d_name, 0) == 0) {
            path = mem_printf("%s/%s", state_dir, entry->d_name);
            unlink(path);
            free(path);
        }
    }
    closedir(dir);
}

void sharecmd_fill_rows(const struct core *c, struct rows *rows)
{
    struct row_transfer *row;
    struct sharecmd *s;
    size_t cursor = 0;

    for (s = map_next(c->shares, &cursor, NULL, NULL); s != NULL;
         s = map_next(c->shares, &cursor, NULL, NULL)) {
        if (s->is_adopted || (s->recent != NULL && s->done == s->total)) {
            continue; /* the item has a row of its own */
        }
        row = rows_add(rows);
        row->group = mem_strdup(s->group);
        row->name = mem_strdup(s->name);
        row->item_name = name_escape_name(sharing_name(s));
        row->path = mem_strdup(s->path);
        row->state = s->phase;
        row->is_main = true;
        row->size = s->total;
        row->have = s->done;
        row->eta = -1;
    }
}
