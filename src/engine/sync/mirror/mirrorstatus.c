/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/mirrorstatus.h"

#include <stdlib.h>

#include "engine/core/diary/updatenews.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/index/index.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/store/place.h"
#include "engine/local/update/masschange.h"
#include "engine/sync/mirror/mirror.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "engine/sync/mirror/mirrorplan.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/serve_unpublished.h"
#include "engine/sync/mirror/watches.h"
#include "engine/sync/mirror/watches_arrivals.h"
#include "engine/sync/mirror/watches_parts.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/name_escape.h"
#include "util/text.h"

/* ---- Files that are left out --------------------------------------------- */

struct left_out_count {
    unsigned count;
    /* The first entry with the most serious cause; free() its path. */
    struct leftout_entry first;
    const struct map *recent; /* the watch's `recent`, or NULL */
};

/* Count one left-out path, unless its cause needs no attention. Hidden and
 * temporary names do count. */
static void count_left_out(struct left_out_count *n, const void *path,
                           size_t length, enum leftout_cause cause)
{
    if (rules_is_private(cause) || cause == LEFTOUT_TAKEN ||
        cause == LEFTOUT_KEPT || cause == LEFTOUT_LITTER ||
        cause == LEFTOUT_DOWNLOAD || cause == LEFTOUT_VANISHED ||
        rules_has_finding(cause)) {
        return;
    }
    if (n->count++ == 0 || cause < n->first.cause) {
        free(n->first.path);
        n->first =
            (struct leftout_entry){cause, name_escape_printable(path, length)};
    }
}

/* Describe n->first; free() the result. For a new directory that is held back,
 * name a file in it that keeps changing. */
static char *describe_first(const struct left_out_count *n)
{
    const size_t length = strlen(n->first.path);
    size_t cursor = 0, size;
    const void *key;
    char *text = NULL;

    while (text == NULL && n->first.cause == LEFTOUT_ARRIVING &&
           map_next(n->recent, &cursor, &key, &size) != NULL) {
        char *path = name_escape_printable(key, size);

        if (strncmp(path, n->first.path, length) == 0 && path[length] == '/') {
            text = mem_printf(_("%s (a new folder in which %s keeps changing)"),
                              n->first.path, path + length + 1);
        }
        free(path);
    }
    return text != NULL ? text : leftout_describe(&n->first);
}

/* Add one entry for the files counted in `n`, and free n->first.path. Here and
 * below, the caller has set the key, group and name of `e`. The cause becomes
 * part of the key, so that dismissing a note on a symbolic link does not hide
 * unreadable files. */
static void add_left_out(struct rows *list, struct status_entry e,
                         const char *place, struct left_out_count *n)
{
    char *first, *some, *key;

    if (n->count == 0) {
        return;
    }
    first = describe_first(n);
    some = status_first_of(first, n->count);
    e.kind = STATUS_UNPUBLISHED;
    e.count = n->count;
    e.cause = leftout_word(n->first.cause);
    e.key = key = mem_join(e.cause, e.key);
    e.message = mem_printf(
        n->first.cause == LEFTOUT_TEMPORARY
            ? _("Not published from %s: %s. List such names in .p2pignore. If "
                "you share the folder again, they are published, and members "
                "get no updates until they accept hidden names.")
            : _("Not published from %s: %s."),
        place, some);
    status_add(list, e);
    free(key);
    free(some);
    free(first);
    free(n->first.path);
}

/* Add a temporary entry for delayed publishing; takes e.message. Nothing is
 * added while the tracker cannot be written to, which has an entry of its
 * own. */
static void add_delay(struct core *c, struct rows *list, struct status_entry e)
{
    if (route_is_writable(c, e.group)) {
        e.kind = STATUS_UNPUBLISHED;
        e.is_temporary = true;
        status_add(list, e);
    } else {
        free(e.message);
    }
}

/* ---- Watches ------------------------------------------------------------- */

/* Suggest a `revert` as the command of `e`, and append to e->message how many
 * files it would move to the trash. */
static void advise_revert(const struct item_watch *w,
                          const struct index_row *row, struct status_entry *e)
{
    char *operand = transfer_row_operand(
        w->core, filelist_loaded(w->core->files, w->group), row);
    char *message = e->message;

    e->command = updatenews_way_back(w->group, operand, row->hash, true);
    if (w->strays > 0) {
        e->message = mem_printf(
            _("%s (Files that 'revert' would move to the trash: %u.)"), message,
            (unsigned)w->strays);
        free(message);
    }
    free(operand);
}

/* Advise a revert unless no copy exists to restore from: a revert loses
 * nothing, while sharing again would publish the loss. */
static void advise_on_vanished(const struct item_watch *w,
                               const struct index_row *row, const char *name,
                               struct status_entry *e)
{
    if (original_has_no_copy(w->core, row)) {
        e->message = mem_printf(
            _("Most files of %s have vanished, so its changes are not "
              "published. No other computer has them. Put them back if you "
              "can, then share it again."),
            name);
        e->command = status_command("share", w->path, w->group, NULL);
    } else {
        e->message = mem_printf(
            _("Most files of %s have vanished, so its changes are not "
              "published. If you meant that, share it again. If not, it may be "
              "ransomware: restore its last version, which moves all other "
              "files to the trash."),
            name);
        advise_revert(w, row, e);
    }
}

/* Whether the share of a folder fails with P2P_EINVAL, as it does if the folder
 * has no file to share, and its last version had few files. That is the normal
 * state of an outbox, so it is not shown as a problem. */
static bool is_emptied(const struct item_watch *w, const struct index_row *row)
{
    return w->failure == P2P_EINVAL && w->is_directory && !w->is_away &&
           w->block == BLOCK_NONE && row != NULL &&
           row->files <= HASH_REUSE_VANISHED_MIN;
}

static void add_stall(const struct item_watch *w, const struct index_row *row,
                      struct status_entry e, struct rows *list)
{
    char *name = spelling_shown(name_of(w));

    e.kind = STATUS_STALLED;
    e.cause = w->cause;
    e.is_problem = !is_emptied(w, row);
    e.is_temporary = w->is_away && !text_equal(w->cause, "error");
    if (text_equal(w->cause, "vanished") && row != NULL && !has_additions(w)) {
        advise_on_vanished(w, row, name, &e);
    } else if (w->block == BLOCK_UNDONE && row != NULL && !w->is_away) {
        e.message = mem_printf(_("Changes to %s are not published: %s"), name,
                               w->problem);
        advise_revert(w, row, &e); /* sharing would repeat the damage */
    } else {
        e.message = mem_printf(_("Changes to %s are not published: %s"), name,
                               w->problem);
        e.command = w->block != BLOCK_NONE && !w->is_away && !has_additions(w)
                        ? status_command("share", w->path, w->group, NULL)
                        : NULL;
    }
    if (w->is_away || w->block != BLOCK_NONE || !w->waits_for_tracker) {
        status_add(list, e);
    } else {
        add_delay(w->core, list, e);
    }
    free(name);
}

/* Whether the new directory `path` has been held back for ARRIVAL_NOTE_MS. */
static bool is_overdue(const struct item_watch *w, const char *path)
{
    const int64_t *since = map_get_text(w->arrivals, path);

    return since != NULL &&
           loop_now_ms(w->core->loop) - *since >= ARRIVAL_NOTE_MS;
}

/* The states of the watch's row, such as paused or behind, are reported by
 * statuscensus.c instead. */
static void add_watch(const struct item_watch *w, struct rows *list)
{
    const struct index_row *row =
        sharing_find_own(w->core, w->group, name_of(w), w->path);
    const struct status_entry e = {.key = w->key,
                                   .group = w->group,
                                   .name =
                                       row != NULL ? row->name : name_of(w)};
    struct left_out_count n = {.recent = w->recent};

    if (w->problem != NULL) {
        add_stall(w, row, e, list);
        return;
    }
    for (size_t i = 0; i < w->left_out.count; i++) {
        const struct leftout_entry *x = &w->left_out.entries[i];

        if (x->cause == LEFTOUT_ARRIVING && !is_overdue(w, x->path)) {
            continue;
        }
        /* Skip files that were busy too briefly to get a notice. */
        if (x->cause != LEFTOUT_BUSY ||
            map_get_text(w->told, x->path) != NULL) {
            count_left_out(&n, x->path, strlen(x->path), x->cause);
        }
    }
    add_left_out(list, e, w->path, &n);
}

static size_t add_watches(const struct watches *all, struct rows *list)
{
    const char *user = profile_user_id(all->core->profile);
    const struct item_watch *w;
    size_t cursor = 0, count = 0;

    while ((w = map_next(all->by_key, &cursor, NULL, NULL)) != NULL) {
        if (user == NULL || strncmp(w->key, user, strlen(user)) != 0) {
            continue;
        }
        count++;
        add_watch(w, list);
    }
    return count;
}

/* ---- Served directories -------------------------------------------------- */

static void add_unserved_files(const struct mirror *s, struct rows *list)
{
    struct left_out_count n = {0};
    const struct mirror_refusal *refusal;
    const enum leftout_cause *cause;
    const struct mirror_hold *hold;
    const struct place_mount *disk;
    size_t cursor = 0, size;
    const void *path;

    while ((cause = map_next(s->told, &cursor, &path, &size)) != NULL) {
        /* The note on hidden names tells the user to write that file. */
        const bool is_ignore_file = size == strlen(EXCLUSION_FILE) &&
                                    memcmp(path, EXCLUSION_FILE, size) == 0;

        if (*cause != LEFTOUT_TEMPORARY || !is_ignore_file) {
            count_left_out(&n, path, size, *cause);
        }
    }
    for (cursor = 0;
         (refusal = map_next(s->refused, &cursor, &path, &size)) != NULL;) {
        count_left_out(&n, path, size, refusal->cause);
    }
    for (cursor = 0;
         (hold = map_next(s->held, &cursor, &path, &size)) != NULL;) {
        if (hold->is_told) {
            count_left_out(&n, path, size, LEFTOUT_BUSY);
        }
    }
    for (cursor = 0;
         (disk = map_next(s->disks, &cursor, NULL, NULL)) != NULL;) {
        if (disk->is_away) {
            count_left_out(&n, disk->path, strlen(disk->path),
                           LEFTOUT_UNREADABLE);
        }
    }
    if (s->told_full) {
        count_left_out(&n, "*", 1, LEFTOUT_TOO_MANY);
    }
    add_left_out(list,
                 (struct status_entry){.key = s->directory, .group = s->group},
                 s->directory, &n);
}

static void add_lost_files(const struct mirror *s, struct rows *list)
{
    if (s->loss.most > 0 && clock_wall() < s->loss.since + MASSCHANGE_NOTE_S) {
        status_add(
            list,
            (struct status_entry){
                .kind = STATUS_FILES_LOST,
                .key = s->directory,
                .group = s->group,
                .cause = STATUS_SERVED,
                /* Counts in quarters of the directory, so that a dismissed note
                 * returns after each further quarter. */
                .count = s->loss.replaced / (s->loss.all / 4 + 1),
                .message = mem_printf(
                    _("%u of the %u files of %s were changed or removed within "
                      "a day. If you did not mean that, members who had them "
                      "keep the old contents for some weeks."),
                    (unsigned)s->loss.most, (unsigned)s->loss.all,
                    s->directory)});
    }
}

static void add_served(const struct mirror *s, struct rows *list)
{
    const bool is_away = s->away.code != 0;

    if (is_away ||
        (s->problem.code != 0 && !mirrorplan_is_transient(s->problem.code))) {
        status_add(
            list,
            (struct status_entry){
                .kind = STATUS_STALLED,
                .key = s->directory,
                .group = s->group,
                .cause = is_away ? s->away_cause : "error",
                .is_problem = true,
                .is_temporary = is_away && !text_equal(s->away_cause, "error"),
                .message = mem_printf(
                    _("Changes to %s are not published: %s"), s->directory,
                    is_away ? s->away.text : s->problem.text)});
    } else if (s->problem.code != 0) {
        add_delay(
            s->core, list,
            (struct status_entry){
                .key = s->directory,
                .group = s->group,
                .cause = "error",
                .message = mem_printf(_("Changes to %s are not published: %s"),
                                      s->directory, s->problem.text)});
    } else {
        add_unserved_files(s, list);
    }
    serve_unpublished_add_status(s, list);
    add_lost_files(s, list);
}

/* ---- Findings of the rules ----------------------------------------------- */

struct finding_list {
    const struct mirrors *mirrors;
    struct rows *list;
};

/* The user's item that is shared with `group` from `top`, or NULL. */
static const struct index_row *find_original(const struct core *c,
                                             const char *group, const char *top)
{
    const char *slash = strrchr(top, '/');
    char *directory = mem_strndup(top, slash > top ? (size_t)(slash - top) : 1);
    const struct index_row *row = NULL;

    do {
        row = index_at(c->index, directory, slash + 1, row);
    } while (row != NULL && (!row->is_original || row->is_withdrawn ||
                             strcmp(row->group, group) != 0));
    free(directory);
    return row;
}

static void add_finding(void *arg, const struct rules_finding *f)
{
    const struct finding_list *l = arg;
    const struct index_row *row =
        find_original(l->mirrors->core, f->group, f->top);
    char *key;

    if (row == NULL && !mirrorstatus_serves(l->mirrors, f->group, f->top)) {
        return;
    }
    key = mem_printf("%s/%s/%s", f->word, f->top, f->path);
    status_add(l->list,
               (struct status_entry){.kind = STATUS_UNPUBLISHED,
                                     .key = key,
                                     .group = f->group,
                                     .name = row != NULL ? row->name : NULL,
                                     .cause = f->word,
                                     .message = mem_strdup(f->message),
                                     .is_problem = f->is_problem});
    free(key);
}

size_t mirrorstatus_add(const struct mirrors *v, struct rows *list)
{
    size_t count = add_watches(v->watches, list);

    for (size_t i = 0; i < v->count; i++) {
        if (text_equal(mirror_user_id(v->all[i]),
                       profile_user_id(v->core->profile))) {
            add_served(v->all[i], list);
            count++;
        }
    }
    rules_each_finding(profile_db(v->core->profile), add_finding,
                       &(struct finding_list){v, list});
    return count;
}

bool mirrorstatus_serves(const struct mirrors *v, const char *group,
                         const char *directory)
{
    for (size_t i = 0; i < v->count; i++) {
        if (text_equal(v->all[i]->group, group) &&
            text_equal(v->all[i]->directory, directory)) {
            return true;
        }
    }
    return false;
}

bool mirrorstatus_has_hidden(const struct mirrors *v,
                             const struct index_row *row)
{
    const struct item_watch *w;
    size_t cursor = 0;

    do {
        w = map_next(v->watches->by_key, &cursor, NULL, NULL);
    } while (w != NULL &&
             row != sharing_find_own(w->core, w->group, name_of(w), w->path));
    return w != NULL && w->left_out.totals[LEFTOUT_TEMPORARY] > 0;
}
