/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/get/downloadcmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/get/follow_accepted.h"
#include "engine/sync/get/follow_command.h"
#include "engine/sync/get/servedpath.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_directory.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* ---- The words ---------------------------------------------------------- */

char *downloadcmd_split(const char *path, const char **name)
{
    const char *slash = strrchr(path, '/');
    size_t length = strlen(path);

    if (name != NULL && slash[1] != '\0') {
        *name = slash + 1;
        length = (size_t)(slash - path) + 1;
    }
    while (length > 1 && path[length - 1] == '/') {
        length--;
    }
    return mem_strndup(path, length);
}

/* Here --exclude '' also ends what --only of a follow rule has left. */
static struct file_selection *read_filter(const struct command *command)
{
    struct file_selection *changes = NULL;

    selection_add(&changes, SELECT_EXCLUDE, command->exclude);
    selection_add(&changes, SELECT_END_EXCEPTION, command->exclude);
    if (selection_has(changes, SELECT_EXCLUDE, "")) {
        selection_add(&changes, SELECT_ONLY, "");
    }
    return changes;
}

/* Returns `w->directory`, for free(). The caller also clears `w->filter`. */
static char *read_wish(struct core *c, const struct command *command,
                       struct copy_request *w)
{
    const char *path = command->path != NULL
                           ? command->path
                           : core_download_dir(c, command->request);
    const bool may_name = command->path != NULL && command->names == NULL;
    char *directory;

    *w = (struct copy_request){
        .group = command->group,
        .words = command->name,
        .only = command->only,
        .filter = read_filter(command),
        .options.keep = local_copies_keep_choice(command),
        .source = SOURCE_GET,
        .target = command->path == NULL ||
                          command_has(command, COMMAND_OPTION_USUAL_PLACE)
                      ? TARGET_ANYWHERE
                      : TARGET_NAMED,
        .is_of_script = !core_is_of_screen(c, command->request),
        .options.is_interactive = core_is_of_screen(c, command->request) ||
                                  command_has(command, COMMAND_OPTION_BY_HAND),
        .options.updates_original = command->only == NULL,
        .options.takes_hidden = command_has(command, COMMAND_OPTION_HIDDEN),
        .options.adopts = (command->options & COMMAND_OPTION_ADOPT) != 0,
        .options.is_sequential = command_has(command, COMMAND_OPTION_IN_ORDER),
    };
    directory = downloadcmd_split(path, may_name ? &w->file_name : NULL);
    w->directory = directory;
    return directory;
}

/* ---- One file ----------------------------------------------------------- */

void downloadcmd_known(struct core *c, const struct command *command,
                       struct manifest *m, const struct listing *l,
                       const char *publisher)
{
    struct copy_request w;
    char *directory = read_wish(c, command, &w);

    local_copies_start_known(c, &w, l, publisher, m, command->request);
    selection_clear(&w.filter);
    free(directory);
}

/* Whether the served file `name` is saved in `directory` under its flat name:
 * a copy there has that name already, or another item has its `own_name`. */
static bool stays_flat(struct core *c, const char *name, const char *directory,
                       const char *own_name)
{
    const struct index_row *row = NULL;

    while ((row = index_named_copy(c->index, name, row)) != NULL) {
        if (row->has_own_name && strcmp(row->directory, directory) == 0) {
            return true;
        }
    }
    row = index_at_copy(c->index, directory, own_name, NULL);
    return row != NULL && !row->is_away && strcmp(row->name, name) != 0;
}

/* `on_path` is that of struct copy_request. `own_name` is for a served file
 * that was named by its path. Both may be NULL. */
static void place(struct core *c, const struct command *command,
                  served_path_cb *on_path, const char *own_name)
{
    struct index_row *row;
    struct copy_request w;
    struct err e = {0};
    char *directory;

    if (transfer_row_choose(c, command->group, command->name, &row, &e) ==
        P2P_EINVAL) {
        core_reply(c, command->request, e.code, e.text);
        return;
    }
    if (row == NULL && core_refuse_without_tracker(c, command->request)) {
        return;
    }
    directory = read_wish(c, command, &w);
    if (own_name != NULL && w.file_name == NULL &&
        !stays_flat(c, listing_name_in(command->name), directory, own_name)) {
        w.file_name = own_name;
    }
    w.command = on_path != NULL ? command : NULL;
    w.on_path = on_path;
    local_copies_start(c, &w, command->request);
    selection_clear(&w.filter);
    free(directory);
}

/* ---- A served path ------------------------------------------------------ */

static void on_namesake_seen(void *task, enum path_verdict verdict,
                             const char *why)
{
    struct task *t = task;

    (void)verdict;
    (void)why;
    if (task_resume(t, 0, NULL)) {
        place(t->core, t->command, NULL, t->command->as);
        task_free(t);
    }
}

/* The user may have deleted the copy that had the file's own name. */
static void place_served_file(struct task *t)
{
    struct copy_request w;
    char *directory = read_wish(t->core, t->command, &w);
    struct index_row *row =
        t->command->as != NULL
            ? index_at_copy(t->core->index, directory, t->command->as, NULL)
            : NULL;

    selection_clear(&w.filter);
    free(directory);
    if (row != NULL) {
        path_look(t->core, row, on_namesake_seen, t);
    } else {
        place(t->core, t->command, NULL, t->command->as);
        task_free(t);
    }
}

/* A typed prefix takes the files of all members, wherever they have to go. */
static void on_resolved(struct task *t, const struct served_directory *d)
{
    if (d != NULL) {
        const bool is_prefix = text_equal(t->command->name, d->prefix);

        follow_command_get_directory(t->core, t->command, d->prefix,
                                     is_prefix ? NULL : d->path);
        task_free(t);
    } else {
        place_served_file(t);
    }
}

static void resolve_path(struct core *c, const struct command *command)
{
    servedpath_resolve(task_new(c, command, &task_stateless), on_resolved);
}

/* The TUI puts a directory's prefix (util/path_tree.h) into `text`. With
 * `names`, that may be the top's. */
static bool has_prefix(const struct command *command)
{
    return command->group != NULL && command->text != NULL &&
           (command->names != NULL || strchr(command->text, '/') != NULL);
}

/* If a screen asks again for a served file that has not begun, returns its row.
 * A plain download would replace that one, and save it under its flat name. */
static struct index_row *
find_repeated(struct core *c, const struct command *command, const char *name)
{
    struct command one = *command;
    struct index_row *row;

    if (!core_is_of_screen(c, command->request) || command->group == NULL ||
        !command_has(command, COMMAND_OPTION_USUAL_PLACE)) {
        return NULL;
    }
    one.name = mem_strdup(name);
    row = local_copies_find_pending(c, &one);
    free(one.name);
    return follow_accepted_directory(c, row) != NULL ? row : NULL;
}

static void repeat(struct core *c, const struct command *command,
                   const struct index_row *row)
{
    struct command *again = command_copy(command);

    mem_set_string(&again->path, follow_accepted_directory(c, row));
    mem_set_string(&again->names, command->name);
    mem_set_string(&again->text, "");
    follow_command_get_directory(c, again, again->text, NULL);
    command_free(again);
}

/* ---- Many --------------------------------------------------------------- */

/* The number of refusals; `first` is the first. */
static unsigned enqueue_all(struct core *c, struct command *command,
                            const struct catalog *k, struct err *first)
{
    struct copy_request w;
    char *directory = read_wish(c, command, &w), *rest = NULL;
    unsigned refused = 0;

    for (w.words = strtok_r(command->names, "\n", &rest); w.words != NULL;
         w.words = strtok_r(NULL, "\n", &rest)) {
        struct err e = {0};
        const struct catalog_file *f = catalog_choose(k, w.words, &e);
        struct index_row *repeated = find_repeated(c, command, w.words);

        if (repeated != NULL) {
            local_copies_resume(c, repeated);
        } else if ((f == NULL || local_copies_enqueue(c, &w, f, &e) == NULL) &&
                   refused++ == 0) {
            *first = e;
        }
    }
    selection_clear(&w.filter);
    free(directory);
    return refused;
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *list)
{
    struct task *k = arg;
    struct err e = {0};
    unsigned refused;

    if (!task_resume(k, code, text)) {
        return;
    }
    refused = enqueue_all(k->core, k->command, list, &e);
    if (refused > 0) {
        code = err_set(&e, e.code,
                       ngettext("%u file is not downloaded: %s",
                                "%u files are not downloaded; the first: %s",
                                refused),
                       refused, e.text);
        text = e.text;
    }
    task_end(k, code, text);
}

/* The names are from a list that the screen shows. */
static void place_many(struct core *c, const struct command *command)
{
    if (filelist_is_current(c->files, command->group)) {
        filelist_ask_stored(c->files, command->group, NULL, on_list,
                            task_new(c, command, &task_stateless));
    } else {
        filelist_ask_known(c->files, command->group, NULL, on_list,
                           task_new(c, command, &task_stateless));
    }
}

/* An invitation names the group's newest item, but not its author. What
 * continues an orphan is preferred to it. */
static void on_namesakes(void *arg, int code, const char *text,
                         const struct catalog *list)
{
    struct task *k = arg;
    const struct catalog_file *best = NULL;
    const struct catalog_file *f =
        code == 0 ? catalog_named(list, k->command->name) : NULL;

    if (!task_resume(k, 0, text)) {
        return;
    }
    for (; f != NULL; f = catalog_next_named(f)) {
        if (f->publisher != NULL &&
            (best == NULL ||
             (f->is_orphan != best->is_orphan ? best->is_orphan
                                              : f->time > best->time))) {
            best = f;
        }
    }
    if (best != NULL) {
        free(k->command->name);
        k->command->name = catalog_label(list, best);
    }
    place(k->core, k->command, NULL, NULL);
    task_free(k);
}

static void place_one(struct core *c, const struct command *command)
{
    const struct index_row *row = find_repeated(c, command, command->name);

    if (row != NULL) {
        repeat(c, command, row);
    } else if ((command->options & COMMAND_OPTION_LATEST) != 0 &&
               command->group != NULL && c->session != NULL) {
        filelist_ask(c->files, command->group, command->name, on_namesakes,
                     task_new(c, command, &task_stateless));
    } else {
        place(c, command, resolve_path, NULL);
    }
}

static void examine_destination(void *task)
{
    struct task *t = task;

    path_directory_add_slash(&t->command->path);
}

static void on_destination(void *task)
{
    struct task *t = task;

    place_one(t->core, t->command);
    task_free(t);
}

void downloadcmd_run(struct core *c, const struct command *command)
{
    bool is_many = command->names != NULL;

    if (local_copies_refuse_options(c, command)) {
        return;
    }
    if ((is_many ? command->group == NULL : command->name == NULL) ||
        (command->path != NULL && command->path[0] != '/')) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("download_file needs a group and a file"));
    } else if (has_prefix(command)) {
        if (!core_refuse_without_tracker(c, command->request)) {
            follow_command_get_directory(c, command, command->text, NULL);
        }
    } else if (is_many) {
        if (!core_refuse_without_tracker(c, command->request)) {
            place_many(c, command);
        }
    } else if (command->path != NULL &&
               strrchr(command->path, '/')[1] != '\0') {
        task_read(task_new(c, command, &task_stateless), DISK_NORMAL,
                  examine_destination, on_destination);
    } else {
        place_one(c, command);
    }
}
