/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/itemcmd.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/receipt.h"
#include "engine/core/session/session.h"
#include "engine/core/state/task.h"
#include "engine/front/command/fetches.h"
#include "engine/front/command/repair.h"
#include "engine/front/web/webcover.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/provenance.h"
#include "engine/peers/server/server.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/get/downloadcmd.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/oldversion/oldversion_access.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/mirror/published_folders.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_heal.h"
#include "engine/sync/transfer/transfer_names.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_receipt.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/leftout.h"
#include "msgq/rowfeed.h"
#include "msgq/status.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "engine/group/history/group.h"

/* ---- Files of a group -------------------------------------------------- */

static void on_files(void *arg, int code, const char *text,
                     const struct catalog *k)
{
    struct task *r = arg;
    struct rows rows;

    if (!task_resume(r, code, text)) {
        return;
    }
    filelist_warn_if_old(r->core->files, r->command->group,
                         r->command->request);
    if (core_is_of_screen(r->core, r->command->request) &&
        catalog_totals(k)->files > ROWFEED_PART) {
        task_end(r, 0, NULL); /* its feed brings them */
        return;
    }
    filelist_fill(r->core->files, r->command->group,
                  !core_is_of_screen(r->core, r->command->request), &rows);
    task_end_rows(r, &rows);
}

/* Members may have stood in for the tracker. */
static void on_fresh_files(void *arg, int code, const char *text,
                           const struct catalog *k)
{
    const struct task *r = arg;

    if (k != NULL && filelist_is_old(r->core->files, r->command->group)) {
        task_end(arg, P2P_ENOTRACKER, NULL);
    } else {
        on_files(arg, code, text, k);
    }
}

/* A person does not wait for a tracker that is known to be offline. */
static bool prefers_stored(struct core *c, const struct command *command)
{
    return command_has(command, COMMAND_OPTION_BY_HAND) &&
           session_absent_seconds(c->session,
                                  route_of(c, command->group).pin) >= 0 &&
           group_find(c, command->group) != NULL &&
           !filelist_has_neighbours(c->files, command->group);
}

void itemcmd_list_files(struct core *c, const struct command *command)
{
    if (command->group == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("list_files needs a group"));
        return;
    }
    if (core_refuse_without_tracker(c, command->request)) {
        return;
    }
    if ((command->options & COMMAND_OPTION_FRESH) != 0) {
        filelist_ask(c->files, command->group, NULL, on_fresh_files,
                     task_new(c, command, &task_stateless));
    } else if (prefers_stored(c, command) &&
               filelist_set_old(c->files, command->group)) {
        session_retry(c->session); /* both for the next command */
        (void)filelist_seek(c->files, command->group, P2P_ENOTRACKER);
        filelist_ask_stored(c->files, command->group, NULL, on_files,
                            task_new(c, command, &task_stateless));
    } else {
        filelist_ask_known(c->files, command->group, NULL, on_files,
                           task_new(c, command, &task_stateless));
    }
}

void itemcmd_refresh_files(struct core *c)
{
    filelist_refresh(c->files);
}

/* ---- What is here ------------------------------------------------------ */

static bool is_shared(struct core *c, const struct index_row *row)
{
    const struct transfer *t = row->transfer;

    if (t != NULL && transfer_is_announced(t) && transfer_pieces_have(t) > 0) {
        return true;
    }
    return (t != NULL ? transfer_was_complete(t)
                      : row->state >= INDEX_COMPLETE) &&
           copy_state(c, row) != TRANSFER_STOPPED;
}

static void on_numbers(void *arg, const struct server_item_stats *items,
                       size_t count, struct rows *peers)
{
    struct task *l = arg;
    /* `list` has only what is offered, or would be if its files were fit. */
    const bool is_list = l->command->kind == COMMAND_LIST;
    const bool has_further =
        !is_list && command_has(l->command, COMMAND_OPTION_ALL);
    const struct index_row *row;
    struct rows rows;
    size_t cursor = 0;

    (void)peers;
    if (!task_resume(l, 0, NULL)) {
        return;
    }
    transfer_tick_all(l->core, items, count);
    rows_init(&rows, ROWS_TRANSFERS);
    while ((row = (has_further ? index_next_copy : index_next)(
                l->core->index, NULL, &cursor)) != NULL) {
        if ((!is_list || is_shared(l->core, row)) &&
            !transfer_row_is_hidden(l->core, row)) {
            transfer_row_fill_listed(
                l->core, filelist_loaded(l->core->files, row->group), row,
                rows_add(&rows));
        }
    }
    sharecmd_fill_rows(l->core, &rows);
    task_end_rows(l, &rows);
}

/* Not before it is known what became of the files since the last run. */
static void on_seen(void *arg)
{
    struct task *l = arg;

    if (task_resume(l, 0, NULL) && !transfer_wait_opened(l->core, on_seen, l)) {
        server_ask_stats(l->core->server, NULL, on_numbers, l);
    }
}

void itemcmd_show_downloads(struct core *c, const struct command *command)
{
    const bool is_all = command_has(command, COMMAND_OPTION_ALL);

    if (is_all) { /* nothing else looks for an absent further copy */
        path_monitor_refresh(c);
    }
    path_monitor_when_seen(c, on_seen, task_new(c, command, &task_stateless));
}

void itemcmd_list(struct core *c, const struct command *command)
{
    struct task *t = task_new(c, command, &task_stateless);

    path_monitor_when_seen(c, on_seen, t);
}

void itemcmd_refuse(struct core *c, const struct command *command,
                    const struct err *e)
{
    const bool is_unknown =
        e->code == P2P_ENOENT && command->name != NULL && command->at == NULL &&
        transfer_row_named(c, command->group, command->name) == NULL;
    const char *group, *near = NULL;
    size_t cursor = 0;
    struct err advice = *e;

    while (is_unknown && near == NULL &&
           (group = index_next_group(c->index, &cursor)) != NULL) {
        const struct catalog *k =
            command->group == NULL || text_equal(command->group, group)
                ? filelist_catalog(c->files, group)
                : NULL;

        near = k != NULL ? catalog_nearest(k, command->name) : NULL;
    }
    if (is_unknown && spelling_is(command->name, "all") &&
        (command->kind == COMMAND_PAUSE || command->kind == COMMAND_RESUME)) {
        err_set(&advice, e->code,
                _("there is no item '%s'; did you mean '%s --all'?"),
                command->name,
                command->kind == COMMAND_PAUSE ? "pause" : "resume");
    } else if (near != NULL &&
               !text_equal(near, listing_name_in(command->name)) &&
               transfer_row_named(c, group, near) != NULL) {
        err_set(&advice, e->code,
                _("%s is not on this computer; did you mean %s?"),
                command->name, near);
    }
    core_reply(c, command->request, advice.code, advice.text);
}

struct transfer *itemcmd_find(struct core *c, const struct command *command)
{
    struct transfer *t = NULL;
    struct index_row *row;
    struct err e = {0};

    if (command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE, err_text(P2P_EUSAGE));
        return NULL;
    }
    if (transfer_row_of_command(c, command, &row, &e) < 0 ||
        transfer_find_row(c, row, command->name, &t, &e) < 0) {
        itemcmd_refuse(c, command, &e);
        return NULL;
    }
    return t;
}

static void add_report(struct rows *rows, const struct receipt_report *r)
{
    if (r->left_out != NULL) {
        core_add_number(rows, "hidden_names", _("Hidden names"), r->hidden);
        core_add_number(rows, "litter", _("Junk"), r->litter);
        core_add_number(rows, "left_out_count", _("Left out in all"),
                        r->left_out_count);
        core_add_field(rows, LEFTOUT_KEY, _("Left out"), r->left_out);
    }
}

static int by_path(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* A field for each file, since keys must differ: kept_1, kept_2 ... */
static void add_kept(struct core *c, struct rows *rows,
                     const struct index_row *row)
{
    struct map *list = map_new();
    char *top = mem_join(row->directory, row->file_name);
    const struct kept_file *f;
    const char **paths;
    size_t count = 0;
    int dir;

    (void)kept_load(profile_db(c->profile), row->copy, list);
    /* The loop must not wait for a network disk; its list is taken as it is. */
    dir = map_count(list) > 0 && diskping_is_local(top)
              ? diskping_open(top, ".")
              : -1;
    paths = mem_calloc(map_count(list) + 1, sizeof *paths);
    for (size_t at = 0; (f = map_next(list, &at, NULL, NULL)) != NULL;) {
        if (dir < 0 ||
            provenance_find_owner(f, dir, f->path, HASH_NONE) != OWNER_USER) {
            paths[count++] = f->path;
        }
    }
    qsort(paths, count, sizeof *paths, by_path);
    if (count > 0) {
        core_add_number(rows, "kept_files", _("Kept files"), count);
    }
    for (size_t i = 0; i < count; i++) {
        char *key = mem_printf("kept_%zu", i + 1);

        core_add_field(rows, key, _("Kept"), paths[i]);
        free(key);
    }
    fd_close(dir);
    free(top);
    free(paths);
    map_free(list, free);
}

static void add_filter_lines(struct rows *rows, const char *key,
                             const char *label,
                             const struct file_selection *filter,
                             enum selection_kind kind)
{
    char *lines = selection_words(filter, kind);

    if (lines != NULL) {
        core_add_field(rows, key, label, lines);
    }
    free(lines);
}

static void add_filter(struct rows *rows, const struct transfer *t)
{
    struct file_selection *filter = transfer_choice_filter(t);
    const struct choice_sum sum =
        selection_sum_excluded(filter, transfer_manifest(t));

    add_filter_lines(rows, "only", _("Only"), filter, SELECT_ONLY);
    add_filter_lines(rows, "also", _("Also selected"), filter, SELECT_ALSO);
    selection_drop(&filter, SELECT_GET, SELECT_NOTHING);
    add_filter_lines(rows, "only", _("Only"), filter, SELECT_GET);
    add_filter_lines(rows, "exclude", _("Exclude"), filter, SELECT_EXCLUDE);
    add_filter_lines(rows, "exceptions", _("Exceptions"), filter,
                     SELECT_EXCEPTION);
    if (selection_is_filter(filter)) {
        core_add_number(rows, "excluded_files", _("Excluded files"), sum.files);
        core_add_number(rows, "excluded_size", _("Excluded size"), sum.bytes);
    }
    selection_clear(&filter);
}

void itemcmd_info(struct core *c, const struct command *command)
{
    struct index_row *ordered = local_copies_find_pending(c, command);
    struct transfer *t = ordered == NULL ? itemcmd_find(c, command) : NULL;
    struct row_transfer row = {0};
    struct rows holder, rows;

    if (t == NULL && ordered == NULL) {
        return;
    }
    rows_init(&holder, ROWS_TRANSFERS);
    if (t != NULL && transfer_row(t)->role == INDEX_MAIN) {
        transfer_fill_row(t, rows_add(&holder));
    } else {
        const struct index_row *own = t != NULL ? transfer_row(t) : ordered;

        transfer_row_fill_listed(
            c, t != NULL ? filelist_loaded(c->files, own->group) : NULL, own,
            rows_add(&holder));
    }
    row = holder.transfers[0];
    rows_init(&rows, ROWS_FIELDS);
    core_add_field(&rows, "name", _("Name"), row.name);
    core_add_field(&rows, "group", _("Group"), row.group);
    core_add_field(&rows, "hash", _("Hash"), row.hash);
    core_add_field(&rows, "path", _("Path"), row.path);
    core_add_field(&rows, "state", _("State"), transfer_state_word(row.state));
    if (row.reason != NULL) {
        core_add_field(&rows, "cause", _("Cause"), row.cause);
        core_add_field(&rows, "reason", _("Reason"), row.reason);
    }
    transfer_add_names(t, &row, &rows);
    core_add_number(&rows, "size", _("Size"), row.size);
    core_add_number(&rows, "have", _("Verified here"), row.have);
    core_add_number(&rows, "piece_length", _("Piece length"), row.piece_length);
    core_add_number(&rows, "pieces", _("Pieces"), row.piece_count);
    core_add_number(&rows, "pieces_have", _("Pieces here"), row.pieces_have);
    core_add_number(&rows, "peers", _("Peers"), row.peers);
    core_add_number(&rows, "downloaded", _("Downloaded"), row.total_down);
    core_add_number(&rows, "uploaded", _("Uploaded"), row.total_up);
    core_add_number(&rows, "bad_blocks", _("Bad blocks refused"),
                    row.bad_blocks);
    if (t != NULL) {
        add_filter(&rows, t);
        add_kept(c, &rows, transfer_row(t));
        transfer_names_add_fields(t, &rows);
        add_report(&rows, transfer_receipt_report(t));
    }
    core_reply_rows(c, command->request, &rows);
    rows_close(&holder);
}

void itemcmd_pieces(struct core *c, const struct command *command)
{
    struct transfer *t = itemcmd_find(c, command);

    if (t != NULL) {
        transfer_receipt_reply(t, command->request);
    }
}

/* ---- Peers ------------------------------------------------------------- */

static void on_served_peers(void *arg, const struct server_item_stats *items,
                            size_t count, struct rows *peers)
{
    struct task *r = arg;
    struct transfer *t =
        transfer_find(r->core, r->command->group, r->command->name);

    (void)items;
    (void)count;
    if (t != NULL) {
        transfer_get_peers(t, peers);
    }
    task_end_rows(r, peers);
}

void itemcmd_peers(struct core *c, const struct command *command)
{
    struct transfer *t = itemcmd_find(c, command);

    if (t != NULL) {
        server_ask_stats(c->server, transfer_hash(t), on_served_peers,
                         task_new(c, command, &task_stateless));
    }
}

static void fill_holder(json_t *one, struct row_peer *p)
{
    json_t *best = json_array_get(json_object_get(one, "addresses"), 0);

    p->letter = ' ';
    p->user = core_json_text(one, "user");
    p->address = mem_strdup(json_string_value(best));
    p->is_seed = json_is_true(json_object_get(one, "seed"));
    p->way = WAY_NONE;
    p->load = p->use = -1;
    p->rtt_ms = -1;
}

static void on_located(void *arg, int code, const char *text, json_t *result)
{
    struct task *r = arg;
    struct rows rows;
    json_t *one;
    size_t i;

    if (!task_resume(r, code, text)) {
        return;
    }
    rows_init(&rows, ROWS_PEERS);
    json_array_foreach(json_object_get(result, "peers"), i, one)
    {
        fill_holder(one, rows_add(&rows));
    }
    task_end_rows(r, &rows);
}

static void on_item_to_locate(void *arg, int code, const char *text,
                              const struct catalog *k)
{
    struct task *r = arg;
    const struct catalog_file *f;
    struct err e = {0};

    if (!task_resume(r, code, text)) {
        return;
    }
    if ((f = catalog_find(k, r->command->name, &e)) == NULL) {
        task_end(r, e.code, e.text);
    } else {
        route_call(r->core, r->command->group, "swarm.locate",
                   json_pack("{s:s,s:I}", "hash", f->hash, "piece",
                             (json_int_t)r->command->number),
                   on_located, r);
    }
}

void itemcmd_locate(struct core *c, const struct command *command)
{

    if (command->group == NULL || command->name == NULL ||
        command->number < 0) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("locate needs a group, a file and a piece number"));
        return;
    }
    if (core_refuse_without_tracker(c, command->request)) {
        return;
    }
    filelist_ask(c->files, command->group, command->name, on_item_to_locate,
                 task_new(c, command, &task_stateless));
}

/* ---- Pause, stop, remove ----------------------------------------------- */

/* A command for all downloads; it stops at each that a worker must read. */
struct for_all {
    struct task task;
    void (*act)(struct transfer *t, uint64_t request);
    size_t cursor;
};

static const struct task_type for_all_task = {.size = sizeof(struct for_all)};

/* The wish of an item that is being opened is stored only afterwards. */
static void reply_opened(void *arg)
{
    struct task *t = arg;

    if (task_resume(t, 0, NULL) &&
        !transfer_wait_opened(t->core, reply_opened, t)) {
        task_end(t, 0, NULL);
    }
}

static void each_transfer(void *arg)
{
    struct for_all *a = arg;
    struct core *c = a->task.core;
    struct index_row *row;

    if (!task_resume(&a->task, 0, NULL)) {
        return;
    }
    while ((row = index_next(c->index, NULL, &a->cursor)) != NULL) {
        struct transfer *t;

        if (row->transfer == NULL && (row->state != INDEX_INCOMPLETE ||
                                      a->act == local_copies_pause_copy)) {
            continue;
        }
        if (transfer_must_wait(c, row)) {
            a->cursor--;
            transfer_when_open(c, row, each_transfer, a);
            return;
        }
        if ((t = transfer_of(c, row)) != NULL && !transfer_is_complete(t)) {
            a->act(t, 0);
        }
    }
    reply_opened(a);
}

static void one_or_all(struct core *c, const struct command *command,
                       void (*act)(struct transfer *t, uint64_t request))
{
    struct transfer *t;

    if (command->name == NULL) {
        struct for_all *all = task_new(c, command, &for_all_task);

        all->act = act;
        task_commit(&all->task, _("the command may still be carried out"));
        each_transfer(all);
        return;
    }
    t = itemcmd_find(c, command);
    if (t != NULL) {
        act(t, command->request);
    }
}

void itemcmd_pause(struct core *c, const struct command *command)
{
    if (command->name == NULL && follows_has_any(c)) {
        core_warn(
            c, command->request, "auto_download", NULL, "%s",
            _("Auto-download goes on, so new items and versions still "
              "arrive. 'follows' lists its rules, and 'unfollow' ends one."));
    }
    if (!fetches_pause(c, command)) {
        one_or_all(c, command, local_copies_pause_copy);
    }
}

void itemcmd_resume(struct core *c, const struct command *command)
{
    one_or_all(c, command, local_copies_resume_copy);
}

void itemcmd_sequential(struct core *c, const struct command *command)
{
    one_or_all(c, command,
               command_has(command, COMMAND_OPTION_OFF)
                   ? transfer_choice_any_order
                   : transfer_choice_in_order);
}

/* Of a copy that is gone there is nothing to repair from. */
static bool download_again(struct core *c, const struct transfer *t,
                           uint64_t request)
{
    const struct index_row *row = transfer_row(t);
    struct command *again;

    if (!row->is_away || row->is_unmounted || row->is_original) {
        return false;
    }
    again = command_new(COMMAND_DOWNLOAD_FILE, request);
    again->group = mem_strdup(row->group);
    again->name = mem_strdup(row->name);
    again->path = mem_printf(
        "%s/%s", row->directory,
        strcmp(row->file_name, row->name) != 0 ? row->file_name : "");
    downloadcmd_run(c, again);
    command_free(again);
    return true;
}

void itemcmd_verify(struct core *c, const struct command *command)
{
    struct transfer *t = itemcmd_find(c, command);

    if (t == NULL) {
        return;
    }
    if ((command->options & COMMAND_OPTION_REPAIR) == 0) {
        transfer_verify(t, command->request);
    } else if (!download_again(c, t, command->request)) {
        transfer_repair(t, command->request, repair_start);
    }
}

/* An order or an unfinished download looks the same after a pause. */
void itemcmd_note_stop(struct core *c, const struct command *command)
{
    struct index_row *row = local_copies_find_pending(c, command);
    struct listing l;

    if (row == NULL &&
        (command->name == NULL ||
         transfer_row_of_command(c, command, &row, &(struct err){0}) < 0)) {
        return;
    }
    if (row->state == INDEX_INCOMPLETE) {
        indexrow_listing(row, &l);
        oldversion_access_withhold(c, &l);
    }
}

void itemcmd_stop_share(struct core *c, const struct command *command)
{
    struct transfer *t =
        fetches_pause(c, command) ? NULL : itemcmd_find(c, command);

    if (t != NULL) {
        local_copies_pause_copy(t, command->request);
    }
}

void itemcmd_warn_of_backup(struct core *c, const struct index_row *row,
                            uint64_t request)
{
    const struct index_row *backup = row->role == INDEX_MAIN && !row->is_paused
                                         ? transfer_row_backup(c, row)
                                         : NULL;

    if (backup != NULL && backup->serial >= row->serial) {
        char *stop = status_command("unshare", row->group, row->name, NULL);
        char *text = mem_printf(_("%s/%s is still seeded. To stop that: %s"),
                                backup->directory, backup->file_name, stop);

        task_warn_on_success(c, request, "still_seeded", row->group, text);
        free(text);
        free(stop);
    }
}

void itemcmd_forget(struct core *c, const struct command *command)
{
    struct index_row *row;
    struct err e = {0};

    if (command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE, err_text(P2P_EUSAGE));
    } else if (transfer_row_of_command(c, command, &row, &e) < 0) {
        itemcmd_refuse(c, command, &e);
    } else {
        webcover_removing(c, row, false, command->request);
        itemcmd_warn_of_backup(c, row, command->request);
        local_copies_forget(c, row, command->request);
    }
}

static bool is_finished(struct core *c, const struct index_row *row)
{
    if (row->wish != INDEX_NOT_WANTED && !row->is_away &&
        (row->wish == INDEX_NEWEST || transfer_row_is_hidden(c, row))) {
        return false; /* an update needs it */
    }
    return (row->is_away && !row->is_unmounted) || copy_is_unreadable(row) ||
           (row->state == INDEX_COMPLETE &&
            copy_state(c, row) == TRANSFER_STOPPED);
}

static void no_work(void *arg)
{
    (void)arg;
}

static void on_cleared(void *arg)
{
    const struct task *r = arg;

    task_end(arg, 0, r->command->text);
}

struct clear_task {
    struct task task;
    struct published_folders *folders;
    /* The directories of finished downloads, and those of them that lie outside
     * all `folders`. */
    struct map *directories, *outside;
};

static void clear_task_free(void *task)
{
    struct clear_task *k = task;

    published_folders_free(k->folders);
    map_free(k->directories, free);
    map_free(k->outside, NULL);
}

static const struct task_type clear_task_type = {
    .size = sizeof(struct clear_task), .clear = clear_task_free};

/* Only its row keeps such a download out of a folder that contains it. */
static bool may_be_exposed(const struct clear_task *k,
                           const struct index_row *row)
{
    return k->folders != NULL && sharing_is_download(row) &&
           (!row->is_away || row->is_unmounted);
}

static void find_outside(void *task)
{
    struct clear_task *k = task;
    const char *directory;
    size_t cursor = 0;

    while ((directory = map_next(k->directories, &cursor, NULL, NULL)) !=
           NULL) {
        if (published_folders_find(k->folders, directory) == NULL) {
            (void)map_put_text(k->outside, directory, k);
        }
    }
}

static char *describe_cleared(unsigned count, unsigned kept)
{
    char *first =
        mem_printf(ngettext("%u file is forgotten; its data stays",
                            "%u files are forgotten; their data stays", count),
                   count);
    char *text;

    if (kept == 0) {
        return first;
    }
    text =
        mem_printf(ngettext("%s. %u download is not, since the folder that "
                            "contains it would publish it",
                            "%s. %u downloads are not, since the folder that "
                            "contains them would publish them",
                            kept),
                   first, kept);
    free(first);
    return text;
}

static void forget_finished(void *task)
{
    struct clear_task *k = task;
    struct task *r = &k->task;
    struct core *c = r->core;
    struct index_row *row;
    size_t cursor = 0;
    unsigned count = local_copies_clear_failed(c), kept = 0;

    while ((row = index_next(c->index, NULL, &cursor)) != NULL) {
        if (!is_finished(c, row)) {
            continue;
        }
        if (may_be_exposed(k, row) &&
            map_get_text(k->outside, row->directory) == NULL) {
            kept++;
        } else {
            local_copies_forget(c, row, 0);
            count++;
        }
    }
    free(r->command->text);
    r->command->text = describe_cleared(count, kept);
    task_commit(r, NULL);
    /* In their lane, so that the answer follows the removals. */
    disk_submit(c->port, &(struct disk_job){.work = no_work,
                                            .done = on_cleared,
                                            .arg = r,
                                            .lane = profile_db(c->profile),
                                            .class = DISK_NORMAL});
}

void itemcmd_clear(struct core *c, const struct command *command)
{
    struct clear_task *k = task_new(c, command, &clear_task_type);
    const struct index_row *row;
    size_t cursor = 0;

    k->folders = published_folders_list(c);
    k->directories = map_new();
    k->outside = map_new();
    while ((row = index_next(c->index, NULL, &cursor)) != NULL) {
        if (may_be_exposed(k, row) && is_finished(c, row)) {
            free(map_put_text(k->directories, row->directory,
                              mem_strdup(row->directory)));
        }
    }
    if (map_count(k->directories) > 0) {
        task_read(&k->task, DISK_NORMAL, find_outside, forget_finished);
    } else {
        forget_finished(k);
    }
}

/* ---- Peers, by order of the user --------------------------------------- */

void itemcmd_announce(struct core *c, const struct command *command)
{
    struct transfer *t = itemcmd_find(c, command);

    if (t == NULL || core_refuse_without_tracker(c, command->request)) {
        return;
    }
    if (transfer_call_peers(t)) {
        core_reply(c, command->request, 0, _("Asking for peers now"));
    } else {
        core_reply(c, command->request, P2P_EINVAL,
                   _("it is not being downloaded, so no peers are needed"));
    }
}

void itemcmd_drop_peer(struct core *c, const struct command *command)
{
    struct transfer *t = itemcmd_find(c, command);
    char text[ERR_TEXT_MAX];

    if (t == NULL) {
        return;
    }
    if (command->user == NULL || !transfer_drop_user(t, command->user)) {
        snprintf(text, sizeof text, _("%s is not connected for this file"),
                 command->user != NULL ? command->user : "?");
        core_reply(c, command->request, P2P_ENOENT, text);
        return;
    }
    snprintf(text, sizeof text,
             _("%s is disconnected, and may reconnect in 10 minutes"),
             command->user);
    core_reply(c, command->request, 0, text);
}
