/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/changes/changes.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "engine/core/state/task.h"
#include "engine/front/changes/backlog.h"
#include "engine/front/command/itemcmd.h"
#include "engine/front/command/newscmd.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/update/diff.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/stat_compare.h"
#include "engine/sync/mirror/watches.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/share/additions.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

enum {
    COUNT_MS = 3000,    /* between two counts for a screen, */
    COUNT_FACTOR = 30,  /* and so many times what the last one took */
    CHEAP_MS = 50,      /* such a count may be repeated at once */
    PATIENCE_MS = 2000, /* of "list_files" with a slow disk */
};

/* ---- The command --------------------------------------------------------- */

struct changes_query {
    struct task task;
    struct profiledb *db;
    struct index_key row;
    char *downloads;
    struct manifest *newest; /* NULL: that is the one here */
    struct rows rows;
    struct err err;
};

static void question_clear(void *question)
{
    struct changes_query *q = question;

    manifest_free(q->newest);
    free(q->downloads);
    rows_close(&q->rows);
}

static const struct task_type changes_task = {
    .size = sizeof(struct changes_query), .clear = question_clear};

static void answer(void *question)
{
    struct changes_query *q = question;

    if (task_resume(&q->task, q->err.code, q->err.text)) {
        backlog_mark_changes(q->task.core,
                             index_get(q->task.core->index, q->row.hash),
                             q->task.command->request, &q->rows);
        task_end_rows(&q->task, &q->rows);
    }
}

void changes_add_difference(struct rows *rows, enum change_source source,
                            const struct manifest *old,
                            const struct manifest *new)
{
    static const enum change_kind kinds[] = {[DIFF_NEW] = CHANGE_NEW,
                                             [DIFF_CHANGED] = CHANGE_CHANGED,
                                             [DIFF_MOVED] = CHANGE_RENAMED};
    struct diff *d = diff_new(old, new);

    for (size_t i = 0; i < new->file_count + new->extra_count; i++) {
        bool is_file = i < new->file_count;
        size_t x = i - new->file_count;
        enum diff_kind kind = is_file ? d->new_files[i].kind : d->new_extras[x];

        if (kind != DIFF_SAME) {
            stat_compare_add_row(
                rows, source, kinds[kind],
                is_file ? new->files[i].true_path : new->extras[x].true_path,
                kind == DIFF_MOVED
                    ? old->files[d->new_files[i].content].true_path
                    : NULL,
                is_file ? new->files[i].size : 0);
        }
    }
    for (size_t i = 0; i < old->file_count + old->extra_count; i++) {
        bool is_file = i < old->file_count;
        size_t x = i - old->file_count;

        if ((is_file ? d->old_files[i].kind : d->old_extras[x]) ==
            DIFF_REMOVED) {
            stat_compare_add_row(rows, source, CHANGE_REMOVED,
                                 is_file ? old->files[i].true_path
                                         : old->extras[x].true_path,
                                 NULL, is_file ? old->files[i].size : 0);
        }
    }
    diff_free(d);
}

static void question_work(void *question)
{
    struct changes_query *q = question;
    struct hash_reuse *item = hash_reuse_load(q->db, q->row, NULL);
    struct stat_compare_job s = {.cancel = &q->task.is_stopped,
                                 .downloads = q->downloads,
                                 .rows = &q->rows};

    if (item == NULL) {
        (void)err_set(&q->err, P2P_ENOENT,
                      _("no complete version of %s is on this computer"),
                      q->task.command->name);
    } else if (stat_compare_run(&s, item, &q->err) == 0 && q->newest != NULL) {
        changes_add_difference(&q->rows, CHANGE_IN_NEWEST,
                               item->record->manifest, q->newest);
    }
    hash_reuse_free(item);
}

static void on_newest(void *arg, int code, const char *text, struct manifest *m)
{
    struct changes_query *q = arg;

    q->newest = m;
    if (task_resume(&q->task, code, text)) {
        task_read(&q->task, DISK_BULK, question_work, answer);
    }
}

static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct changes_query *q = arg;
    const struct catalog_file *f =
        k != NULL ? catalog_choose(k, q->task.command->name, &(struct err){0})
                  : NULL;
    struct index_row *row =
        f != NULL
            ? index_main(q->task.core->index,
                         (struct listing[]){catalog_listing(f)}, INDEX_ANY_KIND)
            : NULL;

    if (!task_resume(&q->task, code == P2P_ECANCELED ? code : 0, text)) {
        return;
    }
    if (row != NULL && row->state == INDEX_INCOMPLETE) {
        row =
            index_main(q->task.core->index,
                       (struct listing[]){catalog_listing(f)}, INDEX_ORIGINAL);
        row = row != NULL && row->state != INDEX_INCOMPLETE ? row : NULL;
    }
    if (row == NULL) {
        f = NULL;
        if (transfer_row_choose(q->task.core, q->task.command->group,
                                q->task.command->name, &row, &q->err) < 0) {
            answer(q);
            return;
        }
    }
    q->row = row->key;
    if (row->is_original) {
        q->downloads = sharing_list_downloads(q->task.core, row->group);
    }
    if (f != NULL && f->serial > row->serial) {
        inquiry_start(q->task.core, (struct listing[]){catalog_listing(f)},
                      on_newest, q);
    } else {
        on_newest(q, 0, NULL, NULL);
    }
}

void changes_command(struct core *c, const struct command *command)
{
    struct changes_query *q;

    if (command->group == NULL || command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
        return;
    }
    q = task_new(c, command, &changes_task);
    q->db = profile_db(c->profile);
    rows_init(&q->rows, ROWS_CHANGES);
    if (c->session == NULL) {
        on_listed(q, P2P_ENOTRACKER, NULL, NULL);
    } else {
        filelist_ask_known(c->files, command->group, command->name, on_listed,
                           q);
    }
}

/* ---- Counts in the rows -------------------------------------------------- */

struct original {
    struct index_key row;
    char *path; /* of a single file, else NULL */
    struct storage_stamp stamp;
    struct stat_compare_job survey;
    struct additions_scan additions; /* of a copy, which has `db` */
};

/* One pass over the originals and downloaded folders of a group. */
struct count {
    LIST_ENTRY(count) link;
    struct changes *all; /* NULL: the engine ends */
    struct profiledb *db;
    int64_t started_ms;
    atomic_bool is_canceled;
    char *downloads;
    struct original *originals;
    size_t size;
    bool has_copies;
};

struct changes {
    struct core *core;
    struct timer *timer;
    int64_t next_ms;
    int64_t copies_ms; /* until then even "list_files" scans no copy */
    LIST_HEAD(, count) counts;
};

/* A "list_files" that waits for the one count under way. */
static const struct task_type list_task = {.size = sizeof(struct task)};

static void list_files(void *task)
{
    struct task *t = task;

    itemcmd_list_files(t->core, t->command);
    task_free(t);
}

static void count_free(void *count)
{
    struct count *n = count;

    for (size_t i = 0; i < n->size; i++) {
        free(n->originals[i].path);
    }
    free(n->originals);
    free(n->downloads);
    free(n);
}

static void count_work(void *count)
{
    struct count *n = count;

    for (size_t i = 0; i < n->size && !atomic_load(&n->is_canceled); i++) {
        struct original *o = &n->originals[i];
        struct hash_reuse *item = o->path == NULL && o->additions.db == NULL
                                      ? hash_reuse_load(n->db, o->row, NULL)
                                      : NULL;
        struct storage_stamp now;
        struct stat status;

        if (o->additions.db != NULL) {
            o->additions.downloads = n->downloads;
            (void)additions_scan(&o->additions, &(struct err){0});
        } else if (item != NULL) {
            o->survey.downloads = n->downloads;
            (void)stat_compare_run(&o->survey, item, &(struct err){0});
        } else if (o->path != NULL && stat(o->path, &status) == 0) {
            storage_make_stamp(&status, &now);
            o->survey.counts[CHANGE_CHANGED] |=
                now.size != o->stamp.size || now.mtime_ns != o->stamp.mtime_ns;
        }
        hash_reuse_free(item);
    }
}

static void on_look(void *arg, enum path_verdict state, const char *why)
{
    (void)arg; /* the look has brought the row up to date */
    (void)state;
    (void)why;
}

static void show_row(struct core *c, const struct index_row *row)
{
    char hex[2 * INDEX_HASH + 1];

    hex_encode(row->hash, INDEX_HASH, hex);
    core_touch_file(c, row->group, hex);
    newscmd_changed(c->news);
}

/* An original that is shown as changed must not count as a copy. */
static void set_counts(struct core *c, struct index_row *row, const uint32_t *n)
{
    uint32_t changed = n[CHANGE_CHANGED] + n[CHANGE_RENAMED];

    if (row != NULL &&
        (row->files_new != n[CHANGE_NEW] || row->files_changed != changed ||
         row->files_removed != n[CHANGE_REMOVED])) {
        row->files_new = n[CHANGE_NEW];
        row->files_changed = changed;
        row->files_removed = n[CHANGE_REMOVED];
        show_row(c, row);
        if (changed + n[CHANGE_REMOVED] > 0 && row->state == INDEX_COMPLETE) {
            path_look(c, row, on_look, NULL);
        }
    }
}

static void set_own(struct core *c, struct index_row *row, uint32_t count)
{
    const bool shares =
        row != NULL && watches_has_additions(c->mirrors->watches, row);

    if (row != NULL &&
        (row->files_own != count || row->shares_additions != shares)) {
        row->files_own = count;
        row->shares_additions = shares;
        show_row(c, row);
    }
}

static void count_done(void *count)
{
    struct count *n = count;

    if (n->all != NULL) {
        struct core *c = n->all->core;
        struct task *waiting = tasks_next(c, &list_task, NULL);
        int64_t now = loop_now_ms(c->loop);

        for (size_t i = 0; i < n->size; i++) {
            set_counts(c, index_get(c->index, n->originals[i].row.hash),
                       n->originals[i].survey.counts);
            set_own(c, index_get(c->index, n->originals[i].row.hash),
                    n->originals[i].additions.unshared);
        }
        n->all->next_ms = now + COUNT_FACTOR * (now - n->started_ms);
        if (n->has_copies && now - n->started_ms > CHEAP_MS) {
            n->all->copies_ms = n->all->next_ms;
        }
        LIST_REMOVE(n, link);
        if (waiting != NULL) {
            list_files(waiting);
        }
    }
    count_free(n);
}

static void add_original(struct count *n, const struct index_row *row)
{
    struct original *o;

    if ((n->size & (n->size + 1)) == 0) { /* the room doubles */
        n->originals = mem_resize(n->originals, 2 * n->size + 1, sizeof *o);
    }
    o = &n->originals[n->size++];
    *o = (struct original){.stamp = itemrow_stamp(row),
                           .survey.cancel = &n->is_canceled};
    o->row = row->key;
    if (!row->is_directory) {
        o->path = mem_printf("%s/%s", row->directory, row->file_name);
        o->survey.counts[CHANGE_CHANGED] = row->state == INDEX_DAMAGED;
    }
}

static void add_copy(struct count *n, struct core *c,
                     const struct index_row *row)
{
    char *name =
        mem_printf(ADDITIONS_NAME, row->name, profile_user(c->profile));
    const struct index_row *own = sharing_find_own(c, row->group, name, NULL);
    struct additions_scan s = {.db = profile_db(c->profile),
                               .cancel = &n->is_canceled};

    s.copy = row->key;
    if (own != NULL) {
        s.shared = own->key;
    }
    add_original(n, row);
    n->originals[n->size - 1].additions = s;
    n->has_copies = true;
    free(name);
}

/* Its author may also go on with a folder that she has downloaded. */
static bool can_publish(const struct core *c, const struct index_row *row)
{
    return (row->is_original || (row->is_directory && !row->is_partial)) &&
           !row->is_served && row->state >= INDEX_COMPLETE &&
           text_equal(row->by, profile_user_id(c->profile));
}

/* `only` is a set of copies, or NULL for all. Returns NULL when there is
 * nothing to count. */
static struct count *start_count(struct changes *all, const char *group,
                                 const struct map *only)
{
    struct core *c = all->core;
    struct count *n = mem_calloc(1, sizeof *n);
    struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(c->index, group, &cursor)) != NULL) {
        if (only != NULL && map_get(only, row->copy, INDEX_HASH) == NULL) {
            continue;
        }
        if (row->is_up_to_date || row->is_away) {
            set_counts(c, row, (uint32_t[CHANGE_REMOVED + 1]){0});
        } else if (can_publish(c, row)) {
            add_original(n, row);
        } else if (row->state < INDEX_COMPLETE ||
                   watches_has_additions(c->mirrors->watches, row) ||
                   additions_is_continued(c->index, row,
                                          profile_user_id(c->profile))) {
            set_own(c, row, 0);
        } else if (additions_are_possible(c, row) &&
                   loop_now_ms(c->loop) >= all->copies_ms) {
            add_copy(n, c, row);
        }
    }
    if (n->size == 0 || c->is_stopping) {
        count_free(n);
        return NULL;
    }
    n->all = all;
    n->downloads = sharing_list_downloads(c, group);
    n->db = profile_db(c->profile);
    n->started_ms = loop_now_ms(c->loop);
    LIST_INSERT_HEAD(&all->counts, n, link);
    disk_submit(c->port, &(struct disk_job){.work = count_work,
                                            .done = count_done,
                                            .drop = count_free,
                                            .arg = n,
                                            .class = DISK_BULK});
    return n;
}

/* So `status` hears of new files. These disks have just been woken anyway. */
static void count_unwatched(struct changes *all)
{
    struct map *due = path_monitor_take_unwatched(all->core);
    const struct group *g;
    size_t cursor = 0;

    while (due != NULL &&
           (g = map_next(all->core->groups, &cursor, NULL, NULL)) != NULL) {
        (void)start_count(all, group_name(g), due);
    }
    map_free(due, NULL);
}

static void on_timer(void *arg)
{
    struct changes *all = arg;
    bool is_due = LIST_EMPTY(&all->counts) &&
                  loop_now_ms(all->core->loop) >= all->next_ms;
    const char *group;
    size_t cursor = 0;

    if (LIST_EMPTY(&all->counts)) {
        count_unwatched(all);
    }
    while ((group = core_next_watched(all->core, &cursor)) != NULL) {
        if (is_due) {
            (void)start_count(all, group, NULL);
        }
    }
    timer_start(all->timer, COUNT_MS);
}

/* A disk that does not answer keeps one worker, and no more. */
void changes_list_files(struct core *c, const struct command *command)
{
    struct changes *all = c->mirrors->changes;
    struct count *n = command->group != NULL && LIST_EMPTY(&all->counts) &&
                              !core_is_of_screen(all->core, command->request)
                          ? start_count(all, command->group, NULL)
                          : NULL;

    if (n == NULL) {
        itemcmd_list_files(all->core, command);
        return;
    }
    task_sleep(task_new(c, command, &list_task), PATIENCE_MS, list_files);
}

void changes_open(struct core *c)
{
    struct changes *all = mem_calloc(1, sizeof *all);

    all->core = c;
    all->timer = timer_new(c->loop, on_timer, all);
    timer_start(all->timer, COUNT_MS);
    c->mirrors->changes = all;
}

void changes_stop(struct core *c)
{
    struct changes *all = c->mirrors->changes;
    struct count *n;

    timer_stop(all->timer);
    while ((n = LIST_FIRST(&all->counts)) != NULL) {
        LIST_REMOVE(n, link);
        n->all = NULL;
        atomic_store(&n->is_canceled, true);
    }
}

void changes_close(struct core *c)
{
    struct changes *all = c->mirrors->changes;

    timer_free(all->timer);
    free(all);
}
