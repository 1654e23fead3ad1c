/* SPDX-License-Identifier: MIT */
/* The steps, which stand here from the last to the first:
 *
 *   file list -> manifests of the file's candidates -> rivals
 *                  -> none fits: listed paths, or manifests below it -> rivals
 *                       -> none there: this computer's copies
 */
#include "config.h"

#include "engine/sync/get/servedpath.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/sync/get/itemword.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/manifest.h"

/* Manifests that are read to confirm a directory. The first usually does. */
enum { PROBES_MAX = 32 };

enum path_fit {
    PATH_OTHER,
    PATH_AS_LISTED, /* typed with the escapes that lists show */
    PATH_EQUIVALENT,
    PATH_EXACT,
};

struct path_candidate {
    struct listing listing;
    char *label, *file_name;
    enum path_fit fit;
};

struct served_lookup {
    struct task *task;
    servedpath_cb *cb;
    bool has_checked; /* the candidates' signatures were asked for */
    struct path_candidate *files;
    size_t count, read;
    char *nearest; /* what a candidate is really called; or NULL */
    char *name;    /* of the item that the words mean; or NULL */
    struct served_directory directory;
    size_t cursor, probes;
};

static bool is_get(const struct command *command)
{
    return command->kind == COMMAND_DOWNLOAD_FILE && command->version == NULL;
}

static bool takes_directory(const struct command *command)
{
    return is_get(command) ||
           (command->kind == COMMAND_CONTENTS && command->version == NULL &&
            command->text == NULL);
}

/* These need a listed item, so their words can mean nothing but the directory.
 */
static bool refuses_directory(const struct command *command)
{
    return command->kind == COMMAND_FOLLOW || command->kind == COMMAND_LINK;
}

static bool takes_inside(const struct command *command)
{
    const enum command_kind kind = command->kind;

    return kind == COMMAND_DOWNLOAD_FILE || kind == COMMAND_CONTENTS ||
           kind == COMMAND_LOOK || kind == COMMAND_OPEN || kind == COMMAND_LINK;
}

static bool names_item(const struct catalog *k, const char *words)
{
    struct err e = {0};

    if (strchr(words, '/') == NULL) {
        return catalog_fit(k, words) != SPELLING_OTHER;
    }
    return catalog_find(k, words, &e) != NULL || e.code == P2P_EINVAL;
}

static bool means_item(const struct catalog *k, const struct command *command)
{
    return names_item(k, command->name) &&
           !(takes_directory(command) &&
             catalog_paths_prefers_directory(k, command->name,
                                             command->name_as_path));
}

/* The group's list as it is stored, or NULL if it is not at hand. */
static struct catalog *stored_list(struct core *c, const char *group)
{
    if (c->is_stopping || group == NULL || group_find(c, group) == NULL ||
        filelist_must_wait(c->files, group)) {
        return NULL;
    }
    return filelist_catalog(c->files, group);
}

static struct catalog *list_of(const struct served_lookup *l)
{
    return stored_list(l->task->core, l->task->command->group);
}

/* ---- The result --------------------------------------------------------- */

static void finish(struct served_lookup *l, int code, const char *text)
{
    if (task_resume(l->task, code, text)) {
        if (l->name != NULL) {
            mem_set_string(&l->task->command->name, l->name);
        }
        l->cb(l->task, l->directory.prefix != NULL ? &l->directory : NULL);
    }
    for (size_t i = 0; i < l->count; i++) {
        free(l->files[i].label);
        free(l->files[i].file_name);
    }
    free(l->files);
    free(l->nearest);
    free(l->name);
    free(l->directory.prefix);
    free(l->directory.path);
    free(l);
}

static void refuse_several(struct served_lookup *l, const char *one,
                           const char *other)
{
    struct err e = {0};

    err_set(&e, P2P_EINVAL,
            _("several files have this name; say which, as in %s or %s"), one,
            other);
    finish(l, e.code, e.text);
}

/* `words` with their item called by its hash, which no path shadows; free(). */
static char *spell_rival(const struct catalog *k, const char *words)
{
    const size_t length =
        names_item(k, words) ? strlen(words) : catalog_folder_length(k, words);
    char *item = mem_strndup(words, length);
    const struct catalog_file *f = catalog_find(k, item, &(struct err){0});

    free(item);
    return f != NULL ? mem_printf("%.*s/%s%s", LISTING_HASH_SHORT, f->hash,
                                  f->name, words + length)
                     : mem_printf("AUTHOR/%s", words);
}

static void on_rival(void *arg, bool has_rival)
{
    struct served_lookup *l = arg;
    const struct catalog *k = list_of(l);
    char *rival;

    if (!has_rival || k == NULL) {
        finish(l, 0, NULL);
        return;
    }
    rival = spell_rival(k, l->task->command->name);
    refuse_several(l, l->name != NULL ? l->name : l->directory.prefix, rival);
    free(rival);
}

/* The words are a served path. They may have a second meaning. */
static void check_rivals(struct served_lookup *l)
{
    const struct command *command = l->task->command;
    const struct catalog *k = list_of(l);

    if (k != NULL && takes_inside(command) &&
        (catalog_folder_length(k, command->name) > 0 ||
         means_item(k, command))) {
        itemword_check(l->task->core, command->group, command->name, on_rival,
                       l);
    } else {
        finish(l, 0, NULL);
    }
}

/* ---- Words that no listed item has -------------------------------------- */

static bool has_path(struct core *c, const struct index_row *row,
                     const char *path)
{
    struct manifest *m =
        row->pending == NULL ? transfer_read_manifest(c, row) : NULL;
    const bool has = m != NULL && text_equal(m->served_path, path);

    manifest_free(m);
    return has;
}

/* The main copy of the file `path`, or NULL if there is none or several. */
static const struct index_row *find_copy(struct core *c, const char *group,
                                         const char *path)
{
    const struct index_row *found = NULL;
    size_t count = 0;

    for (int is_second = 0; is_second < 2; is_second++) {
        char *name = catalog_paths_name(path, is_second);
        const struct index_row *row = NULL;

        while ((row = index_named(c->index, name, row)) != NULL) {
            if ((group == NULL || text_equal(group, row->group)) &&
                has_path(c, row, path)) {
                found = row;
                count++;
            }
        }
        free(name);
    }
    return count == 1 ? found : NULL;
}

/* A copy has its own manifest, so it is found without a list or a tracker.
 * Without one the command fails with `code`, or goes on as typed if that is 0.
 */
static void try_copy(struct served_lookup *l, int code, const char *text)
{
    struct core *c = l->task->core;
    struct command *command = l->task->command;
    const struct index_row *row =
        code != P2P_ECANCELED && !is_get(command)
            ? find_copy(c, command->group, command->name)
            : NULL;
    struct listing listing;

    mem_set_string(&l->directory.prefix, NULL);
    if (row == NULL) {
        finish(l, code, text);
        return;
    }
    indexrow_listing(row, &listing);
    mem_set_string(&command->group, row->group);
    l->name =
        transfer_row_label(c, list_of(l), row->group, &listing, row->publisher);
    check_rivals(l);
}

static void give_up(struct served_lookup *l)
{
    const struct catalog *k = list_of(l);
    const char *words = l->task->command->name;
    struct err e = {0};

    if (l->nearest != NULL && k != NULL && !names_item(k, words) &&
        catalog_folder_length(k, words) == 0) {
        err_set(&e, P2P_ENOENT, _("there is no such file; did you mean %s?"),
                l->nearest);
    }
    try_copy(l, e.code, e.code != 0 ? e.text : NULL);
}

/* ---- Manifests ---------------------------------------------------------- */

/* Calls `cb` once, and at once if this computer has the manifest. */
static void read_manifest(struct served_lookup *l,
                          const struct listing *listing, inquiry_cb cb)
{
    struct core *c = l->task->core;
    const struct index_row *row = index_get_hex(c->index, listing->hash);
    struct manifest *m = row != NULL && row->pending == NULL
                             ? transfer_read_manifest(c, row)
                             : NULL;

    if (m != NULL) {
        cb(l, 0, NULL, m);
    } else if (c->session == NULL || c->is_stopping) {
        cb(l, P2P_ENOTRACKER, NULL, NULL);
    } else {
        inquiry_start(c, listing, cb, l);
    }
}

/* ---- A directory -------------------------------------------------------- */

static void accept_directory(struct served_lookup *l)
{
    const struct catalog *k = list_of(l);
    const char *words = l->task->command->name;
    struct err e = {0};

    if (!refuses_directory(l->task->command)) {
        check_rivals(l);
    } else if (k == NULL || catalog_folder_length(k, words) > 0) {
        give_up(l);
    } else {
        err_set(
            &e, P2P_ENOENT,
            _("%s is a served directory; name a file in it, or only the group"),
            words);
        finish(l, e.code, e.text);
    }
}

static void accept_path(struct served_lookup *l)
{
    free(l->directory.prefix);
    l->directory.prefix = catalog_paths_prefix(l->directory.path);
    accept_directory(l);
}

static void probe_directory(struct served_lookup *l);

static void on_probed(void *arg, int code, const char *text, struct manifest *m)
{
    struct served_lookup *l = arg;

    if (code != 0) {
        finish(l, code, text);
        return;
    }
    if (m->served_path != NULL) {
        char *path = name_escape_path(m->served_path);

        l->directory.path =
            catalog_paths_directory_in(path, l->task->command->name);
        free(path);
    }
    manifest_free(m);
    if (l->directory.path != NULL) {
        accept_path(l);
    } else {
        probe_directory(l);
    }
}

/* For a list without paths. */
static void probe_directory(struct served_lookup *l)
{
    const struct catalog *k = list_of(l);
    const struct catalog_file *f =
        k != NULL && l->probes++ < PROBES_MAX
            ? catalog_paths_next_below(k, l->directory.prefix, &l->cursor)
            : NULL;

    if (f != NULL) {
        const struct listing listing = catalog_listing(f);

        read_manifest(l, &listing, on_probed);
    } else {
        give_up(l);
    }
}

static void try_directory(struct served_lookup *l)
{
    const struct command *command = l->task->command;
    const struct catalog *k = list_of(l);

    if (k == NULL ||
        !(takes_directory(command) || refuses_directory(command)) ||
        means_item(k, command)) {
        give_up(l);
        return;
    }
    l->directory.path = catalog_paths_directory(k, command->name);
    if (l->directory.path != NULL) {
        accept_path(l);
        return;
    }
    l->directory.prefix = catalog_paths_find_prefix(k, command->name);
    if (l->directory.prefix == NULL) {
        give_up(l);
    } else if (catalog_paths_is_prefix(command->name)) {
        accept_directory(l);
    } else {
        probe_directory(l);
    }
}

/* ---- A file ------------------------------------------------------------- */

static bool is_listed_as(const char *path, const char *words)
{
    char *listed = name_escape_path(path);
    const bool is = strcmp(listed, words) == 0;

    free(listed);
    return is;
}

/* Returns the name under which a served file is saved, or NULL; free(). */
static char *file_name_of(const struct manifest *m)
{
    const char *name;

    if (m->served_path == NULL) {
        return NULL;
    }
    name = strrchr(m->served_path, '/');
    name = name != NULL ? name + 1 : m->served_path;
    return name_escape_is_harmless(name) && strlen(name) <= TEXT_COMPONENT_MAX
               ? mem_strdup(name)
               : name_escape_name(name);
}

/* A file at the top may lack a path, but its second name is made from it. */
static bool is_second_name(const char *path, const char *name)
{
    char *second = catalog_paths_name(path, true);
    const bool is = strchr(path, '/') == NULL && strcmp(second, name) == 0;

    free(second);
    return is;
}

static enum path_fit fit_of(const struct manifest *m, const char *words)
{
    if (m->served_path == NULL) {
        return is_second_name(words, m->name) ? PATH_EXACT : PATH_OTHER;
    }
    if (strcmp(m->served_path, words) == 0) {
        return PATH_EXACT;
    }
    if (spelling_is_equivalent(m->served_path, words)) {
        return PATH_EQUIVALENT;
    }
    if (is_listed_as(m->served_path, words)) {
        return PATH_AS_LISTED;
    }
    return PATH_OTHER;
}

static bool is_name_of(const struct served_lookup *l,
                       const struct listing *item)
{
    const struct catalog *k = list_of(l);
    const struct catalog_file *f =
        k != NULL ? catalog_find(k, l->task->command->name, &(struct err){0})
                  : NULL;

    return f != NULL && strcmp(f->hash, item->hash) == 0;
}

/* If all items of one name have the path, that name is passed on, and the
 * handler chooses among namesakes as it always does. */
static void choose_file(struct served_lookup *l)
{
    const struct path_candidate *best = NULL, *rival = NULL;
    bool needs_label = false;

    for (size_t i = 0; i < l->count; i++) {
        if (l->files[i].fit > (best != NULL ? best->fit : PATH_OTHER)) {
            best = &l->files[i];
        }
    }
    if (best == NULL) {
        try_directory(l);
        return;
    }
    for (size_t i = 0; i < l->count; i++) {
        const struct path_candidate *f = &l->files[i];
        const bool fits = f->fit == best->fit;

        if (fits && f != best) {
            rival = f;
        }
        needs_label |= fits != text_equal(f->listing.name, best->listing.name);
    }
    if (needs_label && rival != NULL) {
        refuse_several(l, best->label, rival->label);
        return;
    }
    l->name = mem_strdup(needs_label ? best->label : best->listing.name);
    if (is_get(l->task->command)) {
        mem_set_string(&l->task->command->as, best->file_name);
    }
    if (is_name_of(l, &best->listing)) {
        finish(l, 0, NULL); /* an item is not its own rival */
    } else {
        check_rivals(l);
    }
}

static void read_next(struct served_lookup *l);

static void on_file(void *arg, int code, const char *text, struct manifest *m)
{
    struct served_lookup *l = arg;
    struct path_candidate *f = &l->files[l->read++];

    if (code != 0) {
        try_copy(l, code, text);
        return;
    }
    f->fit = fit_of(m, l->task->command->name);
    f->file_name = file_name_of(m);
    if (l->nearest == NULL) {
        l->nearest =
            mem_strdup(m->served_path != NULL ? m->served_path : f->label);
    }
    manifest_free(m);
    read_next(l);
}

static void read_next(struct served_lookup *l)
{
    if (l->read < l->count) {
        read_manifest(l, &l->files[l->read].listing, on_file);
    } else {
        choose_file(l);
    }
}

/* Have the signatures of `all` checked. Returns whether any needs that. */
static bool want_checked(struct catalog *k,
                         const struct catalog_candidates *all)
{
    bool has_unchecked = false;

    for (size_t i = 0; i < all->count; i++) {
        if (all->files[i]->check < CATALOG_SIGNED) {
            catalog_want(k, all->files[i]->name);
            has_unchecked = true;
        }
    }
    return has_unchecked;
}

static void take_candidates(struct served_lookup *l, const struct catalog *k,
                            const struct catalog_candidates *all)
{
    l->files = mem_calloc(all->count, sizeof *l->files);
    for (size_t i = 0; i < all->count; i++) {
        const struct catalog_file *f = all->files[i];

        if (f->publisher != NULL) {
            l->files[l->count++] = (struct path_candidate){
                .listing = catalog_listing(f), .label = catalog_label(k, f)};
        }
    }
}

/* The TUI calls a namesake AUTHOR/NAME, so only a typed `get` doubts that. */
static bool prefers_item(struct core *c, const struct command *command)
{
    return !is_get(command) || core_is_of_screen(c, command->request);
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *k)
{
    struct served_lookup *l = arg;
    struct core *c = l->task->core;
    const struct command *command = l->task->command;
    struct catalog_candidates all;

    if (code != 0) { /* the handler reports that in its own words */
        try_copy(l, code == P2P_ECANCELED ? code : 0, text);
        return;
    }
    if (prefers_item(c, command) && means_item(k, command)) {
        finish(l, 0, NULL);
        return;
    }
    if (takes_directory(command) && !means_item(k, command) &&
        catalog_paths_is_typed_directory(k, command->name,
                                         command->name_as_path)) {
        try_directory(l);
        return;
    }
    all = catalog_paths_files(k, command->name);
    if (!l->has_checked &&
        want_checked(filelist_catalog(c->files, command->group), &all)) {
        l->has_checked = true;
        filelist_ask_stored(c->files, command->group, command->name, on_list,
                            l);
    } else {
        take_candidates(l, k, &all);
        read_next(l);
    }
    free(all.files);
}

/* ---- The beginning ------------------------------------------------------ */

/* The next group whose stored list has a candidate for `path`, or NULL. */
static const char *next_group(struct core *c, const char *path, size_t *cursor)
{
    const struct group *g;

    while ((g = map_next(c->groups, cursor, NULL, NULL)) != NULL) {
        const struct catalog *k = stored_list(c, group_name(g));

        if (k != NULL && catalog_paths_has_file(k, path)) {
            return group_name(g);
        }
    }
    return NULL;
}

bool servedpath_has_file(struct core *c, const char *group, const char *path)
{
    const struct catalog *k;

    if (strchr(path, '/') == NULL) {
        return false;
    }
    if (group == NULL) {
        return next_group(c, path, &(size_t){0}) != NULL;
    }
    k = stored_list(c, group);
    return k != NULL && catalog_paths_has_file(k, path);
}

bool servedpath_is_possible(struct core *c, const struct command *command)
{
    const char *words = command->name;
    const bool is_bare = words != NULL && strchr(words, '/') == NULL;
    const struct catalog *k;
    bool may_be_new;

    if (words == NULL || words[0] == '/' || words[0] == '.') {
        return false; /* hidden names are not served */
    }
    if (is_bare && !takes_directory(command) && !refuses_directory(command)) {
        return false;
    }
    if (transfer_row_named(c, command->group, words) != NULL &&
        !(is_bare && takes_directory(command))) {
        return false;
    }
    k = stored_list(c, command->group);
    /* A better refusal is not worth a second wait for the tracker. */
    may_be_new = !is_bare || takes_directory(command);
    if (k == NULL) {
        return may_be_new;
    }
    if (means_item(k, command)) {
        return false;
    }
    return (may_be_new && catalog_folder_length(k, words) == 0) ||
           catalog_paths_has(k, words);
}

void servedpath_resolve(struct task *t, servedpath_cb *cb)
{
    struct core *c = t->core;
    struct command *command = t->command;
    struct served_lookup *l = mem_calloc(1, sizeof *l);

    l->task = t;
    l->cb = cb;
    if (command->group == NULL) {
        size_t cursor = 0;
        const char *one = next_group(c, command->name, &cursor);

        if (one != NULL && next_group(c, command->name, &cursor) == NULL) {
            command->group = mem_strdup(one);
        }
    }
    if (command->group == NULL || c->session == NULL ||
        group_find(c, command->group) == NULL) {
        try_copy(l, 0, NULL);
    } else if (is_get(command)) { /* it has just fetched the list */
        filelist_ask_stored(c->files, command->group, command->name, on_list,
                            l);
    } else {
        filelist_ask_known(c->files, command->group, command->name, on_list, l);
    }
}
