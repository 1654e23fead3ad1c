/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/downloadcmd.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/indexrow.h"
#include "engine/sync/order/orders.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

/* A command that waits for an answer of the tracker. */
struct pending_download {
    struct core *core;
    struct command *command;
};

static struct pending_download *pending_new(struct core *c,
                                            const struct command *command)
{
    struct pending_download *k = mem_calloc(1, sizeof *k);

    k->core = c;
    k->command = command_copy(command);
    return k;
}

static void pending_free(struct pending_download *k)
{
    command_free(k->command);
    free(k);
}

/* ---- The words ---------------------------------------------------------- */

static bool is_directory(const char *path)
{
    struct stat st;

    return stat(path, &st) == 0 && S_ISDIR(st.st_mode);
}

char *downloadcmd_split(const char *path, const char **name)
{
    const char *slash = strrchr(path, '/');
    size_t length = strlen(path);

    if (name != NULL && slash[1] != '\0' && !is_directory(path)) {
        *name = slash + 1;
        length = (size_t)(slash - path) + 1;
    }
    while (length > 1 && path[length - 1] == '/') {
        length--;
    }
    return mem_strndup(path, length);
}

/* Returns `w->directory`, for free(). */
static char *read_wish(struct core *c, const struct command *command,
                       struct order_wish *w)
{
    const char *path = command->path != NULL
                           ? command->path
                           : core_download_dir(c, command->request);
    const bool may_name = command->path != NULL && command->names == NULL;
    char *directory;

    *w = (struct order_wish){
        .group = command->group,
        .words = command->name,
        .only = command->only,
        .is_usual = command->path == NULL ||
                    command_has(command, COMMAND_OPTION_USUAL_PLACE),
        .is_of_script = !core_is_of_screen(c, command->request),
        .updates_original = command->only == NULL,
        .adopts = (command->options & COMMAND_OPTION_ADOPT) != 0,
        .is_sequential = command_has(command, COMMAND_OPTION_IN_ORDER),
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
    struct order_wish w;
    char *directory = read_wish(c, command, &w);

    orders_place_known(c, &w, l, publisher, m, command->request);
    free(directory);
}

static void place(struct core *c, const struct command *command)
{
    struct index_row *row;
    struct order_wish w;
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
    if (row != NULL) {
        w.group = row->group;
    }
    orders_place(c, &w, command->request);
    free(directory);
}

/* Without a tracker nobody can say that there is no such group. */
static bool looks_like_file(struct core *c, const struct command *command)
{
    size_t length = strlen(command->name), cursor = 0;
    const struct group *g;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct catalog *k = filelist_catalog(c->files, group_name(g));

        if (k != NULL && catalog_fit(k, command->group) != SPELLING_OTHER) {
            return true;
        }
    }
    return length > 0 && command->name[length - 1] == '/';
}

static void place_pending(struct pending_download *k)
{
    if (k->core->is_stopping ||
        task_is_canceled(k->core, k->command->request)) {
        core_reply(k->core, k->command->request, P2P_ECANCELED, _("canceled"));
    } else {
        place(k->core, k->command);
    }
    pending_free(k);
}

/* "download A B": the file B of the group A, or, when there is no such group,
 * the file A to the place B. */
static void on_first_word(void *arg, int code, const char *text,
                          struct group *g)
{
    struct pending_download *k = arg;
    struct command *command = k->command;

    (void)text;
    (void)g;
    if (code == P2P_ENOENT ||
        (code == P2P_ENOTRACKER && looks_like_file(k->core, command))) {
        free(command->name);
        command->name = command->group;
        command->group = NULL;
        command->options &= ~COMMAND_OPTION_USUAL_PLACE;
        free(command->path);
        command->path = command->text;
        command->text = NULL;
    }
    place_pending(k);
}

/* ---- Many --------------------------------------------------------------- */

/* The number of refusals; `first` is the first. */
static unsigned enqueue_all(struct core *c, struct command *command,
                            const struct catalog *k, struct err *first)
{
    struct order_wish w;
    char *directory = read_wish(c, command, &w), *rest = NULL;
    unsigned refused = 0;

    for (w.words = strtok_r(command->names, "\n", &rest); w.words != NULL;
         w.words = strtok_r(NULL, "\n", &rest)) {
        struct err e = {0};
        const struct catalog_file *f = catalog_choose(k, w.words, &e);

        if ((f == NULL || orders_enqueue(c, &w, f, &e) < 0) && refused++ == 0) {
            *first = e;
        }
    }
    free(directory);
    return refused;
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *list)
{
    struct pending_download *k = arg;
    struct err e = {0};
    unsigned refused =
        list != NULL ? enqueue_all(k->core, k->command, list, &e) : 0;

    if (refused > 0) {
        code = err_set(&e, e.code,
                       ngettext("%u file is not downloaded: %s",
                                "%u files are not downloaded; the first: %s",
                                refused),
                       refused, e.text);
        text = e.text;
    }
    core_reply(k->core, k->command->request, code, text);
    pending_free(k);
}

/* The names are from a list that the screen shows. */
static void place_many(struct core *c, const struct command *command)
{
    if (filelist_is_current(c->files, command->group)) {
        filelist_ask_stored(c->files, command->group, NULL, on_list,
                            pending_new(c, command));
    } else {
        filelist_ask_known(c->files, command->group, NULL, on_list,
                           pending_new(c, command));
    }
}

/* An invitation names the group's newest item, but not its author. What
 * continues an orphan is preferred to it. */
static void on_namesakes(void *arg, int code, const char *text,
                         const struct catalog *list)
{
    struct pending_download *k = arg;
    const struct catalog_file *best = NULL;
    const struct catalog_file *f =
        code == 0 ? catalog_named(list, k->command->name) : NULL;

    (void)text;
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
    place_pending(k);
}

void downloadcmd_run(struct core *c, const struct command *command)
{
    bool is_many = command->names != NULL;
    struct index_row *row;

    if ((is_many ? command->group == NULL : command->name == NULL) ||
        (command->path != NULL && command->path[0] != '/')) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("download_file needs a group and a file"));
    } else if (is_many) {
        if (!core_refuse_without_tracker(c, command->request)) {
            place_many(c, command);
        }
    } else if ((command->options & COMMAND_OPTION_LATEST) != 0 &&
               command->group != NULL && c->session != NULL) {
        filelist_ask(c->files, command->group, command->name, on_namesakes,
                     pending_new(c, command));
    } else if (command->text == NULL || command->text[0] != '/' ||

               command->group == NULL || c->session == NULL ||
               transfer_row_choose(c, command->group, command->name, &row,
                                   &(struct err){0}) != P2P_ENOENT) {
        place(c, command);
    } else {
        group_need(c, command->group, on_first_word, pending_new(c, command));
    }
}
