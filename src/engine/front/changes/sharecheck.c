/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/changes/sharecheck.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/relocate.h"
#include "engine/sync/mirror/watches.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/share/additions.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

enum {
    SAMPLES = 64, /* files of an item that are looked for */
    RENAME_MS = 50,
    RENAME_TRIES = 100, /* while a watch or a rule catches up */
};

struct own_folder {
    struct index_key row;
    bool is_updating;
    char *path;
};

struct sharecheck {
    struct task task;
    struct profiledb *db;
    struct own_folder *folders;
    size_t count;
    uint64_t id;          /* mounts_directory_id() */
    char *moved;          /* the item's true name; or NULL */
    const char *from;     /* its old path */
    bool is_linked;       /* `from` is now a symbolic link to the shared path */
    bool has_exact_times; /* guard_works_at() for the shared path */
    bool is_known;        /* the command names the path of one of `folders` */
    unsigned tries;
};

static void check_clear(void *check)
{
    struct sharecheck *k = check;

    for (size_t i = 0; i < k->count; i++) {
        free(k->folders[i].path);
    }
    free(k->folders);
    free(k->moved);
}

static const struct task_type check_task = {.size = sizeof(struct sharecheck),
                                            .clear = check_clear};

/* Names and sizes survive a move to another disk. */
static size_t percent_found(int dir, const struct manifest *m)
{
    size_t found = 0, tried = 0;
    struct stat status;

    for (size_t i = 0; i < m->file_count; i += m->file_count / SAMPLES + 1) {
        tried++;
        found += beneath_stat(dir, m->files[i].true_path, &status) == 0 &&
                 (uint64_t)status.st_size == m->files[i].size;
    }
    return tried > 0 ? 100 * found / tried : 0;
}

/* Whether `path` is a symbolic link to the directory `dir`. */
static bool is_link_to(const char *path, int dir)
{
    struct stat link, target, wanted;

    return lstat(path, &link) == 0 && S_ISLNK(link.st_mode) &&
           stat(path, &target) == 0 && fstat(dir, &wanted) == 0 &&
           target.st_dev == wanted.st_dev && target.st_ino == wanted.st_ino;
}

static bool replaces(const struct command *command)
{
    return (command->options & COMMAND_OPTION_REPLACE) != 0;
}

static bool has_exact_times(const char *path)
{
    const char *slash = strrchr(path, '/');
    char *directory = mem_strndup(path, (size_t)(slash - path) + 1);
    const bool has = guard_works_at(directory, slash + 1);

    free(directory);
    return has;
}

static void find_moved(void *check)
{
    struct sharecheck *k = check;
    const int dir =
        open(k->task.command->path, O_PATH | O_DIRECTORY | O_CLOEXEC);
    /* --as alone says which item is meant. */
    const bool may_guess =
        dir >= 0 && (k->task.command->as == NULL || replaces(k->task.command));
    size_t best = 50;

    k->id = dir >= 0 ? mounts_directory_id(dir, "") : 0;
    for (size_t i = 0; may_guess && i < k->count && !k->is_linked; i++) {
        const struct own_folder *f = &k->folders[i];
        struct item_record *r;
        struct stat status;
        bool is_linked, is_gone;

        if ((k->is_known && strcmp(f->path, k->task.command->path) != 0) ||
            !diskping_answers(f->path, DISKPING_BRIEF)) {
            continue;
        }
        is_linked = is_link_to(f->path, dir);
        is_gone = stat(f->path, &status) < 0 && errno == ENOENT;
        if ((is_linked || is_gone) &&
            (f->is_updating
                 ? item_base_load(k->db, f->row.copy, &r)
                 : item_load(k->db, f->row, &r, &(struct err){0})) == 0) {
            const size_t percent = percent_found(dir, r->manifest);

            if (percent >= best &&
                (k->task.command->as == NULL ||
                 strcmp(k->task.command->as, r->manifest->true_name) == 0)) {
                best = percent;
                mem_set_string(&k->moved, r->manifest->true_name);
                k->from = f->path;
                k->is_linked = is_linked;
            }
            item_record_free(r);
        }
    }
    if (k->moved != NULL) {
        (void)tree_resolve(&k->task.command->path, &(struct err){0});
        k->has_exact_times = has_exact_times(k->task.command->path);
    }
    fd_close(dir);
}

/* Takes `text`. */
static void offer(struct core *c, const struct command *command,
                  const char *word, const char *item, char *text)
{
    if (core_is_of_screen(c, command->request)) {
        struct event *e = event_new(EVENT_REPLY);

        e->request = command->request;
        e->code = P2P_EEXIST;
        e->text = text;
        rows_init(&e->rows, ROWS_FIELDS);
        core_add_field(&e->rows, word, "", item);
        core_post(c, e);
        return;
    }
    core_warn(c, command->request, word, command->group, "%s", text);
    free(text);
    watches_share(c, command);
}

/* --replace then means the new place only: it must undo no version that this
 * computer could not take while the folder was missing. */
static bool continues(const struct sharecheck *k)
{
    return k->is_linked ||
           (k->moved != NULL && replaces(k->task.command) &&
            (k->task.command->as != NULL ||
             text_equal(k->moved, strrchr(k->task.command->path, '/') + 1)));
}

static bool is_placed(const struct sharecheck *k)
{
    return relocate_find_row(
               &(struct relocate_setup){.core = k->task.core,
                                        .group = k->task.command->group,
                                        .name = k->moved,
                                        .path = k->task.command->path}) != NULL;
}

static bool is_catching_up(const struct sharecheck *k)
{
    const struct index_row *row = sharing_find_behind(
        k->task.core, k->task.command->group, k->moved, k->task.command->path);
    const struct catalog_file *f = original_newer(k->task.core, row);

    return f != NULL ? follows_has_item(k->task.core,
                                        (struct listing[]){catalog_listing(f)})
                     : row != NULL;
}

static void on_checked(void *check);

/* Wait for a running share of the folder's old path, which may store a later
 * version there. Returns false if there is none. */
static bool wait_for_share(struct sharecheck *k, const struct index_row *row)
{
    if (row == NULL || !sharing_is_at(k->task.core, row)) {
        return false;
    }
    task_tell_wait(
        k->task.core, k->task.command->request,
        mem_printf(_("Waiting for the sharing of %s"), row->file_name));
    task_sleep(&k->task, RENAME_MS, on_checked);
    return true;
}

static void on_checked(void *check)
{
    struct sharecheck *k = check;
    const struct command *command = k->task.command;
    struct core *c = k->task.core;
    const struct relocate_setup from = {
        .core = c, .group = command->group, .name = k->moved, .path = k->from};
    const struct index_row *renamed = NULL;
    int rv = 0;

    if (!task_resume(&k->task, 0, NULL)) {
        return;
    }
    if (!continues(k)) {
        renamed = relocate_find_renamed(c->mirrors->watches, command->group,
                                        command->path, k->id);
        if (wait_for_share(k, renamed)) {
            return;
        }
    } else if (relocate_find_row(&from) != NULL) {
        if (wait_for_share(k, relocate_find_row(&from)) ||
            transfer_read_first(c, relocate_find_row(&from), on_checked, k)) {
            return;
        }
        rv = relocate_move(&from, command->path, k->has_exact_times);
        if (rv == 0) {
            watches_move(c->mirrors->watches, command->group, k->moved,
                         command->path);
        }
    }
    if (k->tries++ < RENAME_TRIES &&
        (continues(k) ? rv == P2P_EBUSY || is_catching_up(k)
                      : renamed != NULL)) {
        task_sleep(&k->task, RENAME_MS, on_checked);
        return;
    } else if (rv < 0) {
        char *text = mem_printf(_("it was moved during an update; put it back "
                                  "at %s until that is complete"),
                                k->from);

        core_reply(c, command->request, P2P_EBUSY,
                   rv == P2P_EBUSY ? _(err_text(rv)) : text);
        free(text);
    } else if (continues(k)) {
        if (is_placed(k)) {
            k->task.command->options &= ~COMMAND_OPTION_REPLACE;
        }
        watches_share(c, command);
    } else if (k->moved == NULL || is_placed(k) ||
               (text_equal(k->moved, strrchr(command->path, '/') + 1) &&
                !core_is_of_screen(c, command->request))) {
        watches_share(c, command);
    } else {
        offer(c, command, "moved", k->moved,
              mem_printf(_("This folder was shared as %s, and becomes a second "
                           "item. To continue the first, unpublish the second "
                           "and share with --as \"%s\" --replace"),
                         k->moved, k->moved));
    }
    task_free(&k->task);
}

/* A downloaded folder at the path that has additions, or NULL. */
static const struct index_row *find_copy(struct core *c,
                                         const struct command *command)
{
    const char *slash = strrchr(command->path, '/');
    char *directory =
        mem_strndup(command->path, (size_t)(slash - command->path));
    const struct index_row *row = NULL;

    do {
        row = index_at(c->index, directory, slash + 1, row);
    } while (row != NULL &&
             (strcmp(row->group, command->group) != 0 ||
              (row->files_own == 0 &&
               !watches_has_additions(c->mirrors->watches, row))));
    free(directory);
    return row;
}

static void list_folders(struct sharecheck *k)
{
    struct core *c = k->task.core;
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(c->index, k->task.command->group, &cursor)) !=
           NULL) {
        struct own_folder *f;

        if (!row->is_directory || !row->is_original || additions_is_row(row) ||
            (row->is_withdrawn && !original_may_be_replaced(c, row)) ||
            !text_equal(row->by, profile_user_id(c->profile))) {
            continue;
        }
        k->folders = mem_resize(k->folders, k->count + 1, sizeof *f);
        f = &k->folders[k->count++];
        f->row = row->key;
        f->is_updating = row->state == INDEX_INCOMPLETE;
        f->path = mem_join(row->directory, row->file_name);
        if (k->task.command->as == NULL &&
            strcmp(f->path, k->task.command->path) == 0) {
            k->is_known = true;
        }
    }
}

/* False when the command is incomplete. */
static bool normalize(struct core *c, struct command *command)
{
    char *path = command->path;

    if (command->group == NULL && map_count(c->groups) == 1) {
        command->group = mem_strdup(
            group_name(map_next(c->groups, &(size_t){0}, NULL, NULL)));
    }
    if (command->group == NULL || path == NULL || *path != '/') {
        return false;
    }
    for (size_t n = strlen(path); n > 1 && path[n - 1] == '/'; n--) {
        path[n - 1] = '\0';
    }
    return true;
}

void sharecheck_run(struct core *c, const struct command *command)
{
    struct sharecheck *k = task_new(c, command, &check_task);
    const struct index_row *copy;
    bool is_new = false;

    k->db = profile_db(c->profile);
    if (normalize(c, k->task.command)) {
        list_folders(k);
        is_new = !k->is_known;
    }
    copy = is_new && command->as == NULL ? find_copy(c, k->task.command) : NULL;
    if (copy != NULL) {
        offer(c, k->task.command, "whole_copy", copy->name,
              mem_printf(_("The group gets all of %s a second time; "
                           "'share_additions' shares only what you have added"),
                         copy->name));
        task_free(&k->task);
        return;
    }
    if (k->count == 0) {
        watches_share(c, command);
        task_free(&k->task);
        return;
    }
    task_read(&k->task, DISK_NORMAL, find_moved, on_checked);
}
