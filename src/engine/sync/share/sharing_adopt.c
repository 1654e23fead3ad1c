/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/sharing_adopt.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/hidden_names.h"
#include "engine/local/rules/rules.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/update/plan.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_ignore.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/share/upkeep.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_receipt.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/leftout.h"
#include "msgq/status.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

static bool is_same_place(const struct sharecmd *s, const char *directory,
                          const char *name)
{
    return strcmp(directory, s->directory) == 0 && strcmp(name, s->name) == 0;
}

/* ---- The report ---------------------------------------------------------- */

/* The TUI does not show a command's answer, so its log gets the first left-out
 * entries one by one. Junk files come last, and share one line. */
static void tell_entries(const struct sharecmd *s, const char *name)
{
    enum { NAMED = 20 };
    const char *list = s->report.left_out;
    struct leftout_entry entry;

    for (int i = 0; i < NAMED && leftout_next(&list, &entry); i++) {
        char *words = leftout_describe(&entry);

        if (entry.cause == LEFTOUT_LITTER) {
            core_notice(s->core, NOTICE_INFO, s->group, name,
                        _("Left out: junk such as %s, %u in all"), entry.path,
                        (unsigned)s->report.litter);
            list = NULL;
        } else if (s->report.left_out_count > 1) {
            core_notice(s->core, NOTICE_INFO, s->group, name, _("Left out: %s"),
                        words);
        }
        free(words);
        free(entry.path);
    }
}

/* The field "in_answer" says that the answer to `share` has the whole list. */
static void tell_summary(const struct sharecmd *s, const struct transfer *t,
                         const char *summary)
{
    const struct receipt_report *r = &s->report;
    struct event *e = event_notice(
        r->left_out_count > r->litter ? NOTICE_WARNING : NOTICE_INFO);

    e->group = mem_strdup(s->group);
    e->name = mem_strdup(transfer_name(t));
    e->text = spelling_shown_in(summary, e->name);
    if (s->request != 0 &&
        is_same_place(s, transfer_directory(t), transfer_file_name(t))) {
        rows_init(&e->rows, ROWS_FIELDS);
        core_add_field(&e->rows, "in_answer", "", "yes");
    }
    core_post(s->core, e);
}

static void warn_of_inherited_patterns(const struct sharecmd *s)
{
    char *inherited = sharing_ignore_describe_inherited(
        profile_db(s->core->profile), s->group, sharing_name(s), s->path);

    if (inherited != NULL) {
        core_warn(s->core, s->request, "inherited_patterns", s->group, "%s",
                  inherited);
    }
    free(inherited);
}

/* A secret is published if the user has allowed it. */
static void warn_of_secret(const struct sharecmd *s, const struct transfer *t)
{
    if (rules_lies_in_secret(s->path)) {
        char *operand = status_operand(transfer_name(t), s->listing.hash);
        char *command = status_command("unpublish", s->group, operand, NULL);

        core_warn(s->core, s->request, "secrets", s->group,
                  _("%s may hold keys or passwords. To take it back: %s"),
                  s->path, command);
        free(command);
        free(operand);
    }
}

/* Report what was left out of a folder, and any warnings. `t` keeps the report
 * for the command's answer and for `info`. */
static void tell_report(struct sharecmd *s, struct transfer *t)
{
    const struct receipt_report *r = &s->report;
    char *summary = leftout_summary(r->left_out, r->left_out_count);
    const char *name = transfer_name(t);
    bool is_screen = core_is_of_screen(s->core, s->request);

    if (is_screen) {
        tell_entries(s, name);
    }
    if (summary != NULL && (!is_screen || r->left_out_count > r->litter)) {
        tell_summary(s, t, summary);
    }
    free(summary);
    if (r->hidden > 0) {
        char *first = hidden_names_list(transfer_manifest(t));

        core_notice(s->core, NOTICE_INFO, s->group, name,
                    ngettext("%u hidden name is included in %s",
                             "%u hidden names are included in %s", r->hidden),
                    (unsigned)r->hidden, name);
        if (is_screen && first != NULL) {
            core_notice(s->core, NOTICE_INFO, s->group, name,
                        _("Hidden names in %s: %s"), name, first);
        }
        free(first);
    }
    warn_of_secret(s, t);
    if (r->left_out != NULL && strstr(r->left_out, "ignored\t") != NULL &&
        rules_get_patterns_state(profile_db(s->core->profile), s->path) ==
            LASTIGNORE_LOST) {
        warn_of_inherited_patterns(s);
    }
    if (is_same_place(s, transfer_directory(t), transfer_file_name(t))) {
        transfer_receipt_set_report(t, r);
    }
}

/* Report the new version, so that the answer to --replace or `revert` can name
 * the browser links that serve its files. */
static void tell_links(const struct sharecmd *s, const struct transfer *t)
{
    if (s->core->on_published != NULL) {
        s->core->on_published(s->core, &s->listing, transfer_manifest(t),
                              s->takes_over ? s->request : 0);
    }
}

/* ---- Files that were moved ------------------------------------------------
 */

static bool is_same_file(const struct index_row *row,
                         const struct storage_stamp *stamp)
{
    struct storage_stamp hashed = itemrow_stamp(row);

    return storage_stamp_equal(&hashed, stamp);
}

/* An equal size and file count are only a hint, so an item with the same file
 * name is preferred. */
bool sharing_find_former(struct sharecmd *s, uint64_t size, size_t count,
                         const struct storage_stamp *first)
{
    const struct index_row *row, *best = NULL;
    size_t cursor = 0;

    while ((row = index_next(s->core->index, s->group, &cursor)) != NULL) {
        if (row->size == size &&
            (row->is_directory ? row->files == count
                               : is_same_file(row, first)) &&
            row->state >= INDEX_COMPLETE &&
            (best == NULL || strcmp(row->file_name, s->name) == 0)) {
            best = row;
        }
    }
    s->has_former = best != NULL;
    if (best != NULL) {
        memcpy(s->former, best->hash, sizeof s->former);
    }
    return s->has_former;
}

static bool is_proven(const struct sharecmd *s, const struct index_row *row)
{
    return s->is_former && memcmp(s->former, row->hash, sizeof s->former) == 0;
}

/* Whether Merkle roots must be compared because stamps cannot identify the
 * files: a rename changes a single file's ctime, and some disks have no
 * ctimes. */
static bool needs_root(const struct sharecmd *s, const struct index_row *row)
{
    return !is_proven(s, row) &&
           row->is_directory == s->manifest->is_directory &&
           (!row->is_directory || s->stamps->ctime_ns == 0);
}

static bool has_same_files(const struct manifest *a, const struct manifest *b)
{
    bool is_same = a->file_count == b->file_count;

    for (size_t i = 0; is_same && i < a->file_count; i++) {
        is_same =
            memcmp(a->files[i].root, b->files[i].root, MANIFEST_HASH) == 0 &&
            (!a->is_directory ||
             strcmp(a->files[i].true_path, b->files[i].true_path) == 0);
    }
    return is_same;
}

static bool has_same_content(const struct sharecmd *s,
                             const struct index_row *row)
{
    struct manifest *m =
        needs_root(s, row) ? transfer_read_manifest(s->core, row) : NULL;
    bool is_same =
        m != NULL ? has_same_files(m, s->manifest) : is_proven(s, row);

    manifest_free(m);
    return is_same;
}

static bool move_here(const struct sharecmd *s, struct index_row *row)
{
    struct item_layout *layout = sharing_layout(s);
    const bool is_moved = local_copies_move(
        s->core, row,
        &(struct copy_location){.directory = s->directory,
                                .name = s->name,
                                .stamps = s->stamps,
                                .good = s->good,
                                .layout = layout,
                                .stays_download = s->resumes});

    layout_unref(layout);
    return is_moved;
}

static bool read_first(struct sharecmd *s, const struct index_row *row,
                       void (*then)(void *arg))
{
    s->is_looking = transfer_read_first(s->core, row, then, s);
    return s->is_looking;
}

static void look(struct sharecmd *s, struct index_row *row, path_look_cb cb)
{
    const struct transfer *t = row->transfer;

    s->is_looking = true;
    /* Do not wait for a copy at this path that a command has closed: it reopens
     * only after this share. */
    if (t != NULL && transfer_is_lost(t) &&
        (transfer_is_opening(t) || transfer_is_locked(t)) &&
        is_same_place(s, row->directory, row->file_name)) {
        cb(s, PATH_HERE, NULL);
    } else {
        path_look(s->core, row, cb, s);
    }
}

/* ---- The lock ------------------------------------------------------------ */

/* A share changes rows within one turn of the loop, and then leaves the copy to
 * its transfer. So it takes the lock only to wait for other writers, releases
 * it at once, and decides again. */
static void on_locked(void *arg)
{
    struct sharecmd *s = arg;

    local_copies_unlock(&s->lock);
    sharing_adopt(s);
}

static void wait_for(struct sharecmd *s, const struct index_row *row)
{
    /* A secondary copy whose disk hangs must not hold up the main one. */
    const struct copylock_target target = {
        row->copy, row->name,
        COPYLOCK_FILES | (row->role == INDEX_MAIN ? COPYLOCK_MAIN : 0)};

    /* The lock's holder may need a second lock at this path to finish. */
    sharing_reserve(s, COPYLOCK_UPDATE | COPYLOCK_RECORD);
    s->has_yielded = true;
    local_copies_lock(s->core, &s->lock, target, on_locked, s);
}

static void on_checked(void *arg, enum path_verdict state, const char *why)
{
    (void)arg, (void)state, (void)why;
}

/* If the share waited for a lock, check the files again: the row has the stamps
 * of the scan, and the lock's holder may have written since. */
static void check_if_yielded(const struct sharecmd *s, struct index_row *row)
{
    if (s->has_yielded && row != NULL && !s->core->is_stopping) {
        path_look(s->core, row, on_checked, NULL);
    }
}

/* Returns true if the shared path can become the main copy of `l` now.
 * Otherwise queues for the lock, after which sharing_adopt() runs again. */
static bool claim_place(struct sharecmd *s, const struct listing *l)
{
    struct index_row row = {.group_id = l->group,
                            .by = l->by,
                            .name = l->name,
                            .directory = s->directory,
                            .file_name = s->name,
                            .role = INDEX_MAIN};

    indexrow_copy_key(&row, row.copy);
    if (local_copies_lock_holder(s->core, row.copy,
                                 COPYLOCK_FILES | COPYLOCK_MAIN) != NULL) {
        wait_for(s, &row);
        return false;
    }
    if (!local_copies_clear_path(s->core, l, s->directory, s->name)) {
        wait_for(s, index_copy_at(s->core->index, l, s->directory, s->name));
        return false;
    }
    return true;
}

/* ---- A new item ---------------------------------------------------------- */

/* The new row is stored. Only now may the old version be forgotten, and may
 * `serve` count the file, since its answer waits for the queued writes. */
static void on_stored(void *arg)
{
    struct sharecmd *s = arg;
    struct index_row *row = index_listed(s->core->index, &s->listing);

    check_if_yielded(s, row);
    if (!s->core->is_stopping) {
        sharing_retire(s);
    }
    /* The tracker came back before there was a row for upkeep.c to publish. */
    if (!s->core->is_stopping && s->is_nearby &&
        route_is_open(s->core, s->group)) {
        upkeep_look(s->core->upkeep, s->group);
    }
    if (s->is_adopted) {
        sharing_drop(s);
    } else if (sharing_go_on(s)) {
        sharing_end(s, row != NULL ? 0 : P2P_ENOENT, NULL);
    }
}

static void add_item(struct sharecmd *s)
{
    struct item_record *r;
    struct transfer *t;

    if (!claim_place(s, &s->listing)) {
        return;
    }
    r = mem_calloc(1, sizeof *r);

    if (s->has_old) {
        sharing_put_note(s); /* a kill may come before on_stored() */
    }
    r->group = mem_strdup(s->group);
    r->name = mem_strdup(s->manifest->name);
    r->directory = mem_strdup(s->directory);
    r->file_name = mem_strdup(s->name);
    r->listing = s->listing;
    memcpy(r->publisher, s->publisher, sizeof r->publisher);
    r->is_served = s->is_served;
    r->complete = true;
    r->manifest = s->manifest;
    r->layout = sharing_layout(s);
    r->stamps = s->stamps;
    r->good = choice_copy(s->good);
    s->manifest = NULL;
    s->stamps = NULL;
    /* Clear the stored steps of an abandoned update. */
    if (r->manifest->has_base && !s->is_served) {
        plan_save_done(profile_db(s->core->profile), r, NULL);
    }
    local_copies_add_original(s->core, r, s->leaves_path,
                              s->on_end == NULL ? s->request : 0);
    mem_set_string(&s->leaves_path, NULL); /* the adoption renames it */
    t = transfer_live(s->core, r->manifest->hash);
    if (s->is_served) {
        transfer_set_served(t, true);
    } else if (r->manifest->is_directory && s->on_end != NULL) {
        transfer_receipt_set_report(t, &s->report);
    } else if (r->manifest->is_directory) {
        tell_report(s, t);
    } else if (s->on_end == NULL) {
        warn_of_secret(s, t);
    }
    tell_links(s, t);
    if (s->on_shared != NULL) {
        s->on_shared(s);
    }
    s->is_looking = true;
    s->is_adopted = s->on_end == NULL;
    if (s->is_adopted) {
        sharing_leave_command(s);
    }
    transfer_when_stored(t, on_stored, s);
}

/* Point the former item at the new path, so that a renamed item is still served
 * under its old name too. */
static void move_former(void *arg)
{
    struct sharecmd *s = arg;
    struct index_row *row =
        s->has_former ? index_get(s->core->index, s->former) : NULL;

    if (!sharing_go_on(s)) {
        return;
    }
    if (row != NULL && !row->is_served) {
        if (read_first(s, row, move_former)) {
            return;
        }
        (void)move_here(s, row);
    }
    s->has_former = false;
    sharing_adopt(s);
}

static void on_former_looked(void *arg, enum path_verdict state,
                             const char *why)
{
    struct sharecmd *s = arg;

    (void)why;
    s->has_former = path_verdict_is_missing(state);
    move_former(s);
}

/* ---- An item that is known ------------------------------------------------
 */

static void on_opened(void *arg)
{
    if (sharing_go_on(arg)) {
        sharing_adopt(arg);
    }
}

static void keep_item(struct sharecmd *s, struct index_row *row)
{
    /* A file that was only touched has no new listing, and needs no transfer.
     */
    struct index_row *needed = s->listing.hash[0] != '\0' ? row : NULL;
    struct transfer *t;

    if (transfer_must_wait(s->core, needed)) {
        s->is_looking = true;
        transfer_when_open(s->core, row, on_opened, s);
        return;
    }
    t = needed != NULL ? transfer_of(s->core, row) : NULL;
    if (t != NULL) {
        transfer_set_listing(t, &s->listing, s->publisher);
    }
    /* If the row is still being stored, on_stored() does this. */
    if (t == NULL || !transfer_is_being_stored(t)) {
        check_if_yielded(s, row);
        sharing_retire(s);
    }
    if (s->on_end != NULL) {
        local_copies_set_served(row, s->is_served);
        sharing_end(s, 0, NULL);
    } else if (t == NULL) {
        sharing_end(s, P2P_ECANCELED, _("canceled"));
    } else {
        if (s->manifest->is_directory) {
            tell_report(s, t);
        } else {
            warn_of_secret(s, t);
        }
        tell_links(s, t);
        if (s->on_shared != NULL) {
            s->on_shared(s);
        }
        local_copies_resume_copy(t, s->request);
        sharing_drop(s);
    }
}

static void move_item(struct sharecmd *s, struct index_row *row);

static void on_read(void *arg)
{
    struct sharecmd *s = arg;
    struct index_row *row = index_get(s->core->index, s->manifest->hash);

    if (!sharing_go_on(s)) {
        return;
    }
    if (row != NULL && row->transfer == NULL) {
        move_item(s, row);
    } else {
        sharing_adopt(s);
    }
}

static void move_item(struct sharecmd *s, struct index_row *row)
{
    struct listing l;

    indexrow_listing(row, &l);
    if (!claim_place(s, &l)) {
        return;
    }
    if (row->transfer != NULL && s->listing.hash[0] != '\0') {
        transfer_set_listing(row->transfer, &s->listing, s->publisher);
    }
    if ((s->model != NULL && s->has_layout) || row->state == INDEX_INCOMPLETE) {
        wait_for(s, row);
        local_copies_forget(s->core, row, 0);
    } else if (read_first(s, row, on_read)) {
        return;
    } else if (move_here(s, row)) {
        keep_item(s, row);
    } else if (row->transfer == NULL) { /* its record is unreadable */
        local_copies_forget(s->core, row, 0);
        add_item(s);
    } else {
        wait_for(s, row);
    }
}

/* The item already has a copy that is unfinished or at another path. Unless
 * that copy is missing or damaged, the shared files are only a duplicate. */
static void on_looked(void *arg, enum path_verdict state, const char *why)
{
    struct sharecmd *s = arg;
    struct index_row *row;

    (void)why;
    if (!sharing_go_on(s)) {
        return;
    }
    row = index_get(s->core->index, s->manifest->hash);
    if (row == NULL) {
        add_item(s);
    } else if (!path_verdict_is_whole(state) || row->state == INDEX_DAMAGED ||
               s->takes_over ||
               (row->transfer != NULL &&
                transfer_state(row->transfer) == TRANSFER_CHECKING)) {
        move_item(s, row);
    } else if (s->on_end != NULL) {
        sharing_end(
            s, P2P_EEXIST,
            _("the same file is on this computer already, at another path"));
    } else if (row->state == INDEX_COMPLETE && !row->is_partial) {
        keep_item(s, row);
    } else if (row->state == INDEX_INCOMPLETE && row->have == 0) {
        /* The download may be waiting for these very files. */
        move_item(s, row);
    } else {
        sharing_end(s, P2P_EEXIST,
                    _("this item is on this computer already, but not "
                      "complete; 'remove' it first to share your own copy"));
    }
}

void sharing_adopt(struct sharecmd *s)
{
    struct index *x = s->core->index;
    struct index_row *row = index_get(x, s->manifest->hash);
    struct index_row *former = s->has_former ? index_get(x, s->former) : NULL;
    struct index_row *later = row == NULL ? sharing_find_later(s) : NULL;

    if (s->model != NULL && s->is_wanted != NULL && !s->is_wanted(s->arg)) {
        sharing_end(s, 0, NULL); /* a command has overtaken this recovery */
        return;
    }
    sharing_reserve(s, COPYLOCK_FILES);
    sharing_save_alias(s);
    if (s->manifest->is_directory && s->only == NULL) {
        rules_set_place(profile_db(s->core->profile), s->group, sharing_name(s),
                        s->path);
        rules_note_original(profile_db(s->core->profile), s->group,
                            sharing_name(s), s->path);
    }
    if (later != NULL && transfer_row_listing(s->core, later, &s->listing)) {
        keep_item(s, later);
    } else if (row == NULL) {
        if (former != NULL && needs_root(s, former) &&
            read_first(s, former, on_opened)) {
            return;
        }
        if (former != NULL && has_same_content(s, former)) {
            look(s, former, on_former_looked);
        } else if (!sharing_keep_history(s, sharing_adopt)) {
            add_item(s);
        }
    } else if (transfer_is_going(row->transfer)) {
        wait_for(s, row);
    } else if (copy_is_unreadable(row)) {
        local_copies_forget(s->core, row, 0);
        add_item(s);
    } else if (row->state == INDEX_INCOMPLETE ||
               !is_same_place(s, row->directory, row->file_name)) {
        look(s, row, on_looked);
    } else if (is_proven(s, row) && row->is_original && !row->is_away &&
               !row->is_partial && row->state == INDEX_COMPLETE) {
        keep_item(s, row);
    } else {
        move_item(s, row);
    }
}
