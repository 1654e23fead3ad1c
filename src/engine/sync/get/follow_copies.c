/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/get/follow_copies.h"

#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/follow/follow_rule.h"
#include "engine/sync/placement/listed_files.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/placement/served_subtree.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_strays.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/command.h"
#include "msgq/status.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Queue a download of all files of a partial copy. Returns false if that would
 * exceed --max or cannot be queued. The request needs an explicit --only:
 * without one, an update would keep the copy's selection. */
static bool order_all(struct follow_rule *r, const struct catalog_file *f,
                      const struct index_row *row)
{
    struct copy_request w = {.group = r->terms.group,
                             .words = f->name,
                             .directory = row->directory,
                             .only = SELECT_EVERYTHING,
                             .filter = rule_terms_selection(&r->terms),
                             .source = SOURCE_GET,
                             .target = TARGET_ANYWHERE,
                             .options.takes_hidden = r->terms.takes_hidden,
                             .options.omits_hidden = !r->terms.takes_hidden};
    const uint64_t cost = row->size - row->chosen_size;
    const bool is_ordered =
        cost <= local_copies_room_left(r->all->core, &r->terms, cost) &&
        local_copies_enqueue(r->all->core, &w, f, &(struct err){0}) != NULL;

    r->terms.budget.is_counted = false;
    selection_clear(&w.filter);
    return is_ordered;
}

/* Whether the partial copy gets all its files, because it was only a look or
 * the user has chosen that in the TUI. --once asks for them itself. */
static bool gets_all(struct follow_rule *r, const struct command *command,
                     const struct catalog_file *f, const struct index_row *row)
{
    bool wants_all;

    if (r->terms.traits->widens_selection) {
        return r->terms.asks_for_files ||
               local_copies_may_widen(&r->terms, row);
    }
    wants_all = command_has(command, COMMAND_OPTION_EXACT)
                    ? command_has(command, COMMAND_OPTION_ALL)
                    : transfer_choice_is_look(row->transfer);
    return wants_all && order_all(r, f, row);
}

static void check_copy(struct follow_rule *r, const struct command *command,
                       const struct catalog_file *f, struct index_row *row)
{
    struct core *c = r->all->core;
    const bool yields = local_copies_yields(&r->terms, f->by, f->name);
    const struct transfer *t =
        row->is_partial && !yields ? transfer_of(c, row) : NULL;

    if (row->is_original && r->terms.words != NULL) {
        struct manifest *m = transfer_read_manifest(c, row);

        word_check_add_item(r->terms.check, m);
        manifest_free(m);
        core_warn(c, command->request, "original_not_selected", r->terms.group,
                  _("--only and --exclude do not apply to your original %s/%s. "
                    "Deleting a file there deletes it for everybody."),
                  row->directory, row->file_name);
    }
    /* A rule's selection replaces the copy's exclusions, and with --only also
     * its list of files. The row may lag behind a transfer that has just got
     * all files selected. */
    if (t != NULL && transfer_choice_leaves_out(t) &&
        !selection_has(r->terms.words, SELECT_ONLY, NULL) &&
        (!r->has_new_selection || !transfer_choice_is_filter_only(t)) &&
        !gets_all(r, command, f, row)) {
        char *label =
            catalog_label(filelist_loaded(c->files, r->terms.group), f);
        char *name = status_operand(label, f->hash);
        char *get = status_command(
            "get", r->terms.group, name, "--only", SELECT_EVERYTHING,
            r->terms.words == NULL && transfer_has_words(t) ? "--exclude=" : "",
            NULL);

        core_warn(c, command->request, "partial_copy", r->terms.group,
                  _("%s: only %u of %u files are selected and kept up to date. "
                    "To get all: %s"),
                  label, bitfield_count(transfer_chosen(t)), row->files, get);
        free(get);
        free(name);
        free(label);
    }
}

void follow_copies_check(struct follow_rule *r, const struct command *command)
{
    const struct catalog *k =
        filelist_catalog(r->all->core->files, r->terms.group);
    const struct catalog_file *f;

    for (size_t at = 0; (f = catalog_next(k, &at)) != NULL;) {
        if (f->is_directory && f->publisher != NULL &&
            !catalog_file_is_older(f)) {
            const struct listing l = catalog_listing(f);
            struct index_row *row = local_copies_rule_copy(&r->terms, &l);

            if (row != NULL &&
                rule_terms_cover(&r->terms, l.group, l.by, l.name) &&
                !local_copies_is_job_copy(&r->terms, row)) {
                check_copy(r, command, f, row);
            }
        }
    }
}

static bool is_updated_by(const struct follow_rule *r,
                          const struct index_row *row)
{
    struct listing l;

    if (row->is_away ||
        !rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
        return false;
    }
    indexrow_listing(row, &l);
    return r->terms.traits->stays_in_directory
               ? row == local_copies_rule_copy(&r->terms, &l)
               : row->role == INDEX_MAIN;
}

char *follow_copies_find_strays(const struct follow_rule *r)
{
    struct core *c = r->all->core;
    const struct index_row *row;
    char *text = NULL;
    size_t at = 0;

    while (text == NULL &&
           (row = index_next_copy(c->index, r->terms.group, &at)) != NULL) {
        if (row->has_marks && is_updated_by(r, row)) {
            struct file_selection *s = transfer_strays_load(c, row);

            text = transfer_strays_error(row, s);
            selection_clear(&s);
        }
    }
    return text;
}

/* If the served file `row` lies in a top directory that the rule has renamed,
 * returns a message that says so; free(). */
static char *describe_displaced(const struct follow_rule *r,
                                const struct index_row *row)
{
    const char *below =
        row->directory + strnlen(row->directory, strlen(r->terms.directory));
    struct manifest *m;
    char *top, *text = NULL;

    below += *below == '/';
    top = mem_strndup(below, strcspn(below, "/"));
    m = strstr(top, " (") != NULL ? transfer_read_manifest(r->all->core, row)
                                  : NULL;
    if (m != NULL && served_subtree_contains(r->terms.subtree, m)) {
        char *name = rule_place_top_name(m);

        if (strcmp(name, top) != 0) {
            text = mem_printf(
                _("%s from %s goes to %s/%s, since its name is taken"), name,
                row->publisher, r->terms.directory, top);
        }
        free(name);
    }
    manifest_free(m);
    free(top);
    return text;
}

char *follow_copies_find_displaced(const struct follow_rule *r)
{
    struct core *c = r->all->core;
    const struct catalog *k = filelist_loaded(c->files, r->terms.group);
    const struct index_row *row;
    char *text = NULL;
    size_t at = 0;

    while (text == NULL &&
           (row = index_next_copy(c->index, r->terms.group, &at)) != NULL) {
        if (strstr(row->directory, " (") != NULL && is_updated_by(r, row) &&
            (k == NULL || !listed_files_is_withdrawn(k, row))) {
            text = describe_displaced(r, row);
        }
    }
    return text;
}
