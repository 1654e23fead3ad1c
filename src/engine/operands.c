/* SPDX-License-Identifier: MIT */
/* The steps of operands.h, from the last to the first. */
#include "config.h"

#include "engine/operands.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/front/command/servedlist.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/store/place.h"
#include "engine/sync/get/itemword.h"
#include "engine/sync/get/servedpath.h"
#include "engine/sync/lookup/group_search.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/typedname.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"

struct operands {
    struct task task;
    errand_handler handler;
    unsigned traits;
    char *usual_place;   /* of the front end, which may leave meanwhile */
    char *first_group;   /* the first word of "get A B/", spelled as a group */
    bool is_group_typed; /* as in "get GROUP FILE TO" */
};

static void clear(void *task)
{
    struct operands *o = task;

    free(o->usual_place);
    free(o->first_group);
}

static const struct task_type operands_task = {.size = sizeof(struct operands),
                                               .clear = clear};

static void run(struct task *t, const struct served_directory *directory)
{
    const struct operands *o = (const struct operands *)t;

    if (directory != NULL) {
        servedlist_run(t->core, t->command, directory->prefix);
    } else {
        typedname_run(t->core, t->command, o->traits, o->handler);
    }
    task_free(t);
}

/* A plain `get` looks for a served path when it has the file list, so that it
 * waits for the tracker only once (downloadcmd.c). */
static bool may_be_served(const struct operands *o)
{
    const struct command *command = o->task.command;

    if ((o->traits & TRAIT_NO_ITEM) != 0 ||
        (command->kind == COMMAND_DOWNLOAD_FILE && command->version == NULL)) {
        return false;
    }
    return servedpath_is_possible(o->task.core, command);
}

static void finish(struct operands *o)
{
    struct command *command = o->task.command;

    if ((o->traits & TRAIT_OWN_PATH) == 0) {
        (void)place_resolve_parents(&command->path);
    }
    if ((o->traits & TRAIT_DOWNLOADS) != 0) { /* its path will be stored */
        place_drop_dots(command->path);
    }
    if ((o->traits & TRAIT_TEXT_PATH) != 0) {
        (void)place_resolve_parents(&command->text);
    }
    (void)place_resolve_parents(&command->at);
    if (may_be_served(o)) {
        servedpath_resolve(&o->task, run);
    } else {
        run(&o->task, NULL);
    }
}

/* ---- The path of a copy -------------------------------------------------- */

/* The copy at the path that the item's word spells, or NULL. `rival` gets a
 * different item at the same place. An unset "$path" names no directory. */
static const struct index_row *find_copy(const struct operands *o,
                                         const struct index_row **rival)
{
    struct core *c = o->task.core;
    const struct command *command = o->task.command;
    const char *path = command->name_as_path;
    const struct index_row *row, *found = NULL;
    size_t cursor = 0;
    char *real;

    if (path == NULL || command->name[0] == '\0' ||
        transfer_row_named(c, command->group, command->name) != NULL) {
        return NULL;
    }
    real =
        diskping_answers(path, DISKPING_SPIN_UP) ? realpath(path, NULL) : NULL;
    while ((real != NULL || strchr(command->name, '/') != NULL) &&
           (row = index_next_copy(c->index, command->group, &cursor)) != NULL) {
        if ((!text_equal(row->file_name, listing_name_in(command->name)) &&
             (real == NULL ||
              !text_equal(row->file_name, listing_name_in(real)))) ||
            transfer_row_is_hidden(c, row) || additions_is_row(row) ||
            !transfer_row_is_at(row, path)) {
            continue;
        }
        if (found == NULL) {
            found = row;
        } else if (rival != NULL &&
                   memcmp(found->copy, row->copy, XATTR_TAG_ITEM) != 0) {
            *rival = row;
        }
    }
    free(real);
    return found;
}

static void name_copy(struct operands *o, const struct catalog *k,
                      const struct index_row *row)
{
    struct command *command = o->task.command;
    struct listing l;

    indexrow_listing(row, &l);
    mem_set_string(&command->group, row->group);
    free(command->name);
    command->name =
        transfer_row_label(o->task.core, k, row->group, &l, row->publisher);
    if (command_takes_place(command->kind) && command->at == NULL) {
        command->at = mem_join(row->directory, row->file_name);
    } else if (command_has(command, COMMAND_OPTION_USUAL_PLACE) &&
               command->version == NULL) {
        const bool is_renamed = strcmp(row->file_name, row->name) != 0;

        command->options &= ~COMMAND_OPTION_USUAL_PLACE;
        free(command->path);
        command->path = mem_printf("%s/%s", row->directory,
                                   is_renamed ? row->file_name : "");
    }
}

/* `link` also takes FOLDER/FILE. */
static bool names_item(const struct catalog *k, const struct command *command)
{
    char *folder = mem_strndup(command->name, strcspn(command->name, "/"));
    const bool is_inside =
        command->kind == COMMAND_LINK && catalog_named(k, folder) != NULL;
    struct err e = {0};

    free(folder);
    return is_inside || catalog_find(k, command->name, &e) != NULL ||
           e.code == P2P_EINVAL;
}

static void on_listed(void *task, int code, const char *text,
                      const struct catalog *k)
{
    struct operands *o = task;
    const struct command *command = o->task.command;
    const struct index_row *row, *rival = NULL;
    struct err e = {0};

    if (!task_resume(&o->task, code == P2P_ECANCELED ? code : 0, text)) {
        return;
    }
    row = k != NULL && names_item(k, command) ? NULL : find_copy(o, &rival);
    if (row != NULL && rival != NULL) {
        err_set(
            &e, P2P_EINVAL,
            _("%s holds %s of %s and %s of %s; name the group and the item"),
            command->name, row->name, row->group, rival->name, rival->group);
    } else if (row != NULL && row->role != INDEX_MAIN &&
               (o->traits & TRAIT_MAIN_ONLY) != 0) {
        err_set(&e, P2P_ENOENT,
                _("%s is a secondary copy of %s; this command acts only on the "
                  "main copy"),
                command->name, row->name);
    } else if (row != NULL) {
        name_copy(o, k, row);
    }
    if (task_resume(&o->task, e.code, e.text)) {
        finish(o);
    }
}

static void resolve_item(struct operands *o)
{
    const struct index_row *row = find_copy(o, NULL);

    if (row != NULL) {
        filelist_ask_known(o->task.core->files, row->group,
                           o->task.command->name, on_listed, o);
    } else {
        finish(o);
    }
}

/* ---- The words of `get` -------------------------------------------------- */

static bool has_third_word(const struct command *command)
{
    return !command_has(command, COMMAND_OPTION_USUAL_PLACE);
}

static void refuse_last_word(struct operands *o)
{
    const struct command *command = o->task.command;
    const char *group = o->is_group_typed ? command->group : "";
    const char *item = command->name, *last = command->last_word;
    const bool has_dash = group[0] == '-' || item[0] == '-' || last[0] == '-';
    const char *get = has_dash ? "get --" : "get";
    char *path = mem_printf("./%s", last), *shown = spelling_shown(last);
    char *both =
        status_inline(status_command(get, group, item, last, "./", NULL));
    char *one = status_inline(status_command(get, group, item, path, NULL));
    char *text = mem_printf(_("%s is an item too. To download both, run %s; to "
                              "use it as the destination, run %s"),
                            shown, both, one);

    task_end(&o->task, P2P_EUSAGE, text);
    free(text);
    free(one);
    free(both);
    free(shown);
    free(path);
}

static void on_last_word(void *task, bool is_item)
{
    struct operands *o = task;

    if (!task_resume(&o->task, 0, NULL)) {
        return;
    }
    if (is_item || servedpath_has_file(o->task.core, o->task.command->group,
                                       o->task.command->last_word)) {
        refuse_last_word(o);
    } else {
        resolve_item(o);
    }
}

/* Whether `word` is `item`, or one of its ends: the NAME of AUTHOR/NAME, or the
 * FOLDER of FOLDER/INSIDE. A served path counts as its flat name. */
static bool is_own_name(const char *item, const char *word)
{
    char *whole = spelling_name_key(item), *key = spelling_name_key(word);
    char *flat = name_escape_flat(key);
    const size_t length = strlen(key);
    const bool is_own =
        text_equal(whole, key) || text_equal(listing_name_in(whole), flat) ||
        (strncmp(whole, key, length) == 0 && whole[length] == '/');

    free(flat);
    free(key);
    free(whole);
    return is_own;
}

static void check_last_word(struct operands *o)
{
    const struct command *command = o->task.command;
    const bool has_destination =
        command->path != NULL && has_third_word(command);

    if (command->last_word == NULL || !has_destination ||
        is_own_name(command->name, command->last_word)) {
        resolve_item(o);
    } else {
        itemword_check(o->task.core, command->group, command->last_word,
                       on_last_word, o);
    }
}

static void on_searched(void *task, int code, const char *text,
                        const char *group)
{
    struct operands *o = task;
    struct command *command = o->task.command;
    const bool is_final = code == P2P_ECANCELED ||
                          command->kind != COMMAND_DOWNLOAD_FILE ||
                          (code == P2P_EINVAL && command->group == NULL);

    if (!task_resume(&o->task, is_final ? code : 0, text)) {
        return;
    }
    if (code != 0 && code != P2P_EINVAL && o->first_group != NULL) {
        mem_set_string(&command->group, o->first_group);
        mem_set_string(&command->name, command->path_as_name);
        mem_set_string(&command->name_as_path, command->path);
        mem_set_string(&command->path, o->usual_place);
        command->options |= COMMAND_OPTION_USUAL_PLACE;
        command_trim_name(command);
    } else if (command->group == NULL) {
        command->group = mem_strdup(group);
    }
    check_last_word(o);
}

/* Whether AUTHOR/NAME may also mean another person, in another group. */
static bool has_namesake(struct core *c, const struct index_row *row)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster_member *m =
            roster_find_name(group_roster(g), row->publisher);

        if (m != NULL && !text_equal(m->card.id, row->by) &&
            !text_equal(group_name(g), row->group)) {
            return true;
        }
    }
    return false;
}

static void resolve_group(struct operands *o)
{
    struct core *c = o->task.core;
    struct command *command = o->task.command;
    struct index_row *row;
    struct err e = {0};
    const int rv =
        command_takes_place(command->kind)
            ? transfer_row_choose_copy(c, command->group, command->name, &row,
                                       &e)
            : transfer_row_choose(c, command->group, command->name, &row, &e);

    if (rv == 0 && command->group == NULL && c->session != NULL &&
        strchr(command->name, '/') != NULL && has_namesake(c, row)) {
        group_search_start(c, command->name, on_searched, o);
        return;
    }
    if (rv == 0) {
        mem_set_string(&command->group, row->group);
    }
    if (rv == P2P_ENOENT && c->session != NULL &&
        (o->first_group != NULL ||
         (command->group == NULL &&
          (command->version != NULL || find_copy(o, NULL) != NULL)))) {
        /* A group's name is never taken for a served directory. */
        (o->first_group != NULL ? group_search_items : group_search_start)(
            c, command->name, on_searched, o);
    } else {
        check_last_word(o);
    }
}

static bool is_in_stored_list(struct core *c, const char *word)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct catalog *k = filelist_catalog(c->files, group_name(g));

        if (k != NULL && (catalog_fit(k, word) != SPELLING_OTHER ||
                          catalog_folder_length(k, word) > 0)) {
            return true;
        }
    }
    return false;
}

static void read_as_file_and_place(struct operands *o)
{
    struct command *command = o->task.command;

    mem_set_string(&command->path, command->name_as_path);
    mem_set_string(&command->name, command->group);
    mem_set_string(&command->name_as_path, command->group_as_path);
    mem_set_string(&command->group, NULL);
    command->options &= ~COMMAND_OPTION_USUAL_PLACE;
    command_trim_name(command);
    resolve_group(o);
}

static void refuse_as_group(struct operands *o)
{
    struct err e = {0};
    struct rows rows;

    err_set(&e, P2P_ENOENT,
            _("there is no group %s; to download several items, end with a "
              "directory and a slash, such as ./"),
            o->task.command->group);
    rows_init(&rows, ROWS_FIELDS);
    core_add_field(&rows, "items", "", "yes");
    task_end_with(&o->task, e.code, e.text, &rows);
}

/* Without a tracker nobody can say that there is no such group. */
static void on_first_word(void *task, int code, const char *text,
                          struct group *g)
{
    struct operands *o = task;
    struct command *command = o->task.command;

    (void)g;
    if (!task_resume(&o->task, 0, text)) {
        return;
    }
    if (code != P2P_ENOENT &&
        ((code != P2P_ENOTRACKER && code != P2P_EPIN) ||
         !is_in_stored_list(o->task.core, command->group))) {
        resolve_group(o);
    } else if (has_third_word(command)) {
        refuse_as_group(o);
    } else {
        read_as_file_and_place(o);
    }
}

static void resolve_download(struct operands *o)
{
    struct core *c = o->task.core;
    const struct command *command = o->task.command;

    o->is_group_typed = command->group != NULL && has_third_word(command);
    if (command->path_as_name != NULL) {
        o->usual_place =
            mem_printf("%s/", core_download_dir(c, command->request));
        o->first_group = typedname_group(c, command->name, true, NULL);
        if (group_find(c, o->first_group) == NULL) {
            mem_set_string(&o->first_group, NULL);
        }
    }
    if (command->group_as_path == NULL || command->name_as_path == NULL ||
        command->group == NULL || c->session == NULL ||
        transfer_row_named(c, command->group, command->name) != NULL ||
        (has_third_word(command) && group_find(c, command->group) != NULL)) {
        resolve_group(o);
    } else if (strchr(command->group, '/') != NULL &&
               !has_third_word(command)) {
        on_first_word(o, P2P_ENOENT, NULL,
                      NULL); /* no path goes to a tracker */
    } else {
        group_need(c, command->group, on_first_word, o);
    }
}

static void resolve(void *operands)
{
    struct operands *o = operands;
    struct core *c = o->task.core;
    const struct command *command = o->task.command;

    (void)place_resolve_parents(&o->task.command->name_as_path);
    if (command->name == NULL) {
        finish(o);
    } else if (command->kind == COMMAND_DOWNLOAD_FILE) {
        resolve_download(o);
    } else if ((o->traits & TRAIT_FINDS_GROUP) != 0 && command->group == NULL &&
               c->session != NULL) {
        group_search_start(c, command->name, on_searched, o);
    } else {
        resolve_item(o);
    }
}

/* ---- Disks --------------------------------------------------------------- */

static bool answers(const char *path, enum diskping_timeout timeout)
{
    return path == NULL || path[0] != '/' || diskping_answers(path, timeout);
}

/* The loop examines typed paths, and must not wait for a disk to wake. */
static bool typed_paths_answer(const struct command *command,
                               enum diskping_timeout timeout)
{
    return answers(command->at, timeout) &&
           (command_has(command, COMMAND_OPTION_USUAL_PLACE) ||
            answers(command->path, timeout)) &&
           (command->name == NULL || strchr(command->name, '/') == NULL ||
            answers(command->name_as_path, timeout));
}

static void await_disks(void *operands)
{
    const struct operands *o = operands;

    while (!typed_paths_answer(o->task.command, DISKPING_SPIN_UP) &&
           (o->traits & TRAIT_AWAITS_DISK) != 0 &&
           !atomic_load(&o->task.is_stopped) && disk_sleep(DISKPING_BRIEF)) {
    }
}

void operands_resolve(struct core *c, const struct command *command,
                      unsigned traits, errand_handler handler)
{
    struct operands *o = task_new(c, command, &operands_task);

    o->handler = handler;
    o->traits = traits;
    if (typed_paths_answer(command, DISKPING_BRIEF)) {
        resolve(o);
    } else {
        task_read(&o->task, DISK_NORMAL, await_disks, resolve);
    }
}
