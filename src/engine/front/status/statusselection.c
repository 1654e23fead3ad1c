/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statusselection.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/sync/follow/follow_status.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_strays.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

/* Whether a stored rule gives the copy its --only words. */
static bool is_selected_by_rule(struct core *c, const struct index_row *row,
                                const struct file_selection *s)
{
    return row->role == INDEX_MAIN && selection_has(s, SELECT_ONLY, NULL) &&
           follow_status_covers(c, row);
}

/* Returns the command that selects the stray files, or NULL; free(). It repeats
 * the copy's rule, so that the limits of that rule go on applying. */
static char *advise(struct core *c, const struct index_row *row, bool has_rule,
                    const struct selection_loss *loss)
{
    char *options = transfer_strays_options(loss), *command = NULL;

    if (options != NULL) {
        char *path = mem_join(row->directory, row->file_name);
        char *operand =
            transfer_row_operand(c, filelist_loaded(c->files, row->group), row);
        const bool names_item = !has_rule || follow_status_names_item(c, row);
        char *head = status_command(
            has_rule ? "follow" : "get", row->group, names_item ? operand : "",
            row->role == INDEX_FURTHER ? path : "", NULL);

        command = mem_printf("%s %s", head, options);
        free(head);
        free(operand);
        free(path);
    }
    free(options);
    return command;
}

/* Adds `entry`, with the fields that identify the copy. */
static void add_entry(struct rows *list, const struct index_row *row,
                      struct status_entry entry)
{
    char *key =
        mem_printf("%s %s/%s", entry.cause, row->directory, row->file_name);

    entry.key = key;
    entry.group = row->group;
    entry.name = row->name;
    status_add(list, entry);
    free(key);
}

/* Adds a note if `s` has marks of this kind. */
static void add_note(struct rows *list, const struct index_row *row,
                     const struct file_selection *s, enum selection_kind kind)
{
    char *lines = selection_words(s, kind), *rest = lines, *name;
    const char *word = strsep(&rest, "\n");
    struct status_entry note = {.kind = STATUS_BEHIND, .count = 1};

    if (word == NULL) {
        return;
    }
    while (strsep(&rest, "\n") != NULL) {
        note.count++;
    }
    name = spelling_shown(row->name);
    if (kind == SELECT_VANISHED_ONLY) {
        note.cause = "no_match";
        note.message = mem_printf(_("%s no longer has '%s', which your "
                                    "auto-download selects with --only."),
                                  name, word);
    } else {
        note.cause = "nothing_excluded";
        note.message =
            mem_printf(_("%s no longer has '%s', which you exclude. If it was "
                         "renamed, it is downloaded under its new name."),
                       name, word);
    }
    add_entry(list, row, note);
    free(name);
    free(lines);
}

/* Adds a note if `get --only` keeps a stored rule from downloading all of a
 * folder. A rule's own --only replaces those words. */
static void add_partial(struct core *c, const struct index_row *row,
                        struct rows *list)
{
    struct file_selection *s = NULL;

    (void)item_load_selection(profile_db(c->profile), row->key, &s);
    if (selection_has(s, SELECT_GET, NULL) &&
        !selection_has(s, SELECT_ONLY, NULL)) {
        char *operand =
            transfer_row_operand(c, filelist_loaded(c->files, row->group), row);

        add_entry(
            list, row,
            (struct status_entry){
                .kind = STATUS_BEHIND,
                .cause = "partial_copy",
                .message =
                    mem_printf(_("Auto-download keeps only part of %s/%s up to "
                                 "date: the files that you chose with 'get'."),
                               row->directory, row->file_name),
                .command = status_command("get", row->group, operand, "--only",
                                          SELECT_EVERYTHING, NULL)});
        free(operand);
    }
    selection_clear(&s);
}

static void add_marks(struct core *c, const struct index_row *row,
                      struct rows *list)
{
    struct file_selection *s =
        row->is_away ? NULL : transfer_strays_load(c, row);
    const bool has_rule = is_selected_by_rule(c, row, s);
    struct selection_loss loss;

    if (s != NULL && selection_find_loss(s, &loss)) {
        add_entry(list, row,
                  (struct status_entry){
                      .kind = STATUS_STALLED,
                      .cause = "no_match",
                      .is_problem = true,
                      .message = transfer_strays_describe(row, &loss),
                      .command = advise(c, row, has_rule, &loss)});
        selection_loss_close(&loss);
    }
    if (has_rule) {
        add_note(list, row, s, SELECT_VANISHED_ONLY);
    }
    add_note(list, row, s, SELECT_VANISHED_EXCLUDE);
    selection_clear(&s);
}

static bool is_partial_download(const struct index_row *row)
{
    return row->is_partial && row->role == INDEX_MAIN && !row->is_original &&
           row->pending == NULL && !row->is_away && !row->is_withdrawn;
}

void statusselection_add(struct core *c, const struct index_row *row,
                         struct rows *list)
{
    if (row->has_marks) {
        add_marks(c, row, list);
    }
    if (is_partial_download(row) && follow_status_wants_all(c, row)) {
        add_partial(c, row, list);
    }
}
