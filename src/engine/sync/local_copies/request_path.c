/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_path.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/naming.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/additions_name.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/place.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/path_check/path_query.h"
#include "engine/sync/transfer/transfer_names.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

/* Returns the copy that keeps `o` from this path, or NULL. A complete secondary
 * copy does not, since its disk may have been replaced. But an unfinished one
 * of another item goes on writing there without a command. */
static const struct index_row *find_owner(const struct open_request *o,
                                          const char *directory,
                                          const char *file_name)
{
    struct index *x = o->all->core->index;
    const struct index_row *row = additions_find_owner(x, directory, file_name);

    if (row != NULL) {
        return row;
    }
    while ((row = index_at_copy(x, directory, file_name, row)) != NULL) {
        if (row->state == INDEX_INCOMPLETE && !additions_is_row(row) &&
            !index_is_of(row, &o->attempt->listing)) {
            return row;
        }
    }
    return NULL;
}

enum item_entry request_path_entry(const struct open_request *o,
                                   const char *directory, const char *file_name)
{
    const struct index_row *row = find_owner(o, directory, file_name);
    char *above = mem_strdup(directory), *slash;

    while (row == NULL && (slash = strrchr(above, '/')) != NULL) {
        *slash = '\0';
        row = additions_find_owner(o->all->core->index,
                                   slash > above ? above : "/", slash + 1);
        row = row != NULL && row->is_original ? row : NULL;
    }
    free(above);
    return row != NULL         ? ITEM_ENTER_WHOLE
           : o->options.adopts ? ITEM_ENTER_ANY
                               : ITEM_ENTER_COPY;
}

/* Returns `name` with `tag` before its extension: "IMG_0001 (bob).JPG". If that
 * would be too long, returns the name unchanged, and it is later refused like
 * any name that is taken. The caller frees the result. */
static char *with_tag(const char *name, bool is_directory, const char *tag)
{
    const char *dot = is_directory ? NULL : strrchr(name + 1, '.');
    size_t stem = dot != NULL ? (size_t)(dot - name) : strlen(name);

    if (strlen(name) + strlen(tag) + 3 > TEXT_COMPONENT_MAX) {
        return mem_strdup(name);
    }
    return mem_printf("%.*s (%s)%s", (int)stem, name, tag, name + stem);
}

char *request_path_new_name(const struct open_request *o,
                            const struct manifest *m)
{
    const char *usual = o->file_name != NULL ? o->file_name : naming_usual(m);
    const struct index_row *there =
        find_owner(o, o->destination->directory, usual);
    char *name = mem_strdup(usual);

    if (there == NULL || strcmp(usual, naming_usual(m)) != 0) {
        return name;
    }
    if (strcmp(there->by, o->by) != 0) {
        free(name);
        name = with_tag(usual, m->is_directory, o->attempt->publisher);
        there = find_owner(o, o->destination->directory, name);
    }
    if (there != NULL && o->group != NULL && strcmp(there->by, o->by) == 0 &&
        !text_equal(there->group, o->group)) {
        free(name);
        name = with_tag(usual, m->is_directory, o->group);
        for (char *at = name; (at = strchr(at, '/')) != NULL;) {
            *at = '_'; /* a group's name may have slashes */
        }
    }
    return name;
}

const char *request_path_name(const struct open_request *o,
                              const struct transfer *t)
{
    const char *usual = naming_usual(transfer_manifest(t));
    const char *name = o->file_name != NULL ? o->file_name : usual;

    return strcmp(name, usual) == 0 &&
                   strcmp(o->destination->directory, transfer_directory(t)) ==
                       0 &&
                   (transfer_names_is_renamed(t) ||
                    find_owner(o, o->destination->directory, name) != NULL)
               ? NULL
               : name;
}

/* Whether the index has a copy of the item at this path, or the profile a
 * base. */
static bool is_copy(const struct open_request *o, const char *directory,
                    const char *file_name)
{
    const struct index_row there = {.group_id = o->group_id,
                                    .by = o->by,
                                    .name = o->name,
                                    .directory = directory,
                                    .file_name = file_name};
    uint8_t key[ITEM_COPY_KEY];

    indexrow_copy_key(&there, key);
    return index_copy_at(o->all->core->index, &o->attempt->listing, directory,
                         file_name) != NULL ||
           item_base_load(profile_db(o->all->core->profile), key, NULL) == 0;
}

static bool may_be_meant(const struct open_request *o,
                         const struct index_row *row)
{
    if (row->pending != NULL || !index_is_of(row, &o->attempt->listing)) {
        return false;
    }
    return o->file_name != NULL ? strcmp(o->file_name, row->file_name) == 0
                                : row->has_own_name;
}

/* The disk of a copy that is known to be unavailable is not touched. */
static bool is_in_target(const struct open_request *o,
                         const struct index_row *row)
{
    const char *directory = o->destination->directory;

    if (row->is_away) {
        return place_is_spelled_alike(row->directory, directory);
    }
    return path_query_is_same(&o->attempt->queries, row->directory, directory);
}

/* If the target is another path to the directory of an existing copy, switches
 * to the path that the copy's row has, so that the copy is recognised. */
static void respell_target(struct open_request *o)
{
    struct index *x = o->all->core->index;
    const struct index_row *row = NULL, *found = NULL;

    while ((row = index_named_copy(x, o->name, row)) != NULL) {
        if (may_be_meant(o, row) &&
            strcmp(row->directory, o->destination->directory) == 0) {
            return;
        }
    }
    while ((row = index_named_copy(x, o->name, row)) != NULL) {
        if (may_be_meant(o, row) && is_in_target(o, row)) {
            found = row;
        }
    }
    if (found != NULL && !o->attempt->queries.are_open) {
        request_queue_set_destination(o, found->directory, o->file_name);
    }
}

/* A command's path may be a copy that this profile does not know. */
static bool has_mark(const struct open_request *o, const char *path)
{
    uint8_t item[XATTR_TAG_ITEM];

    if (o->request == 0) {
        return false;
    }
    xattr_tag_item(o->group_id, o->by, o->name, item);
    return path_query_has_mark(&o->attempt->queries, path, item);
}

/* If the target directory is itself a copy of the item, makes its parent the
 * target, and its last component the file name. */
static void step_out_of_copy(struct open_request *o)
{
    const char *path = o->destination->directory, *slash = strrchr(path, '/');
    char *above;

    if (slash == NULL) {
        return;
    }
    above = mem_strndup(path, slash > path ? (size_t)(slash - path) : 1);
    if (is_copy(o, above, slash + 1) || has_mark(o, path)) {
        request_queue_set_destination(o, above, slash + 1);
    }
    free(above);
}

void request_path_fix_target(struct open_request *o)
{
    struct request_attempt *a = o->attempt;

    if (o->target == TARGET_ANYWHERE) {
        return;
    }
    if (o->file_name == NULL && a->is_folder) {
        step_out_of_copy(o);
    }
    if (o->request != 0 && !a->queries.are_open) {
        respell_target(o);
    }
    a->has_raw_target = a->queries.are_open;
}
