/* SPDX-License-Identifier: MIT */
/* Key in the table "follows":
 *
 *   "moved COPY"   the directory and name of the copy that takes over from the
 *                  one with this key, and whether it lacks files (pack.h)
 */
#include "config.h"

#include "engine/sync/local_copies/step_take_over.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item_base.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_rule.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_state.h"
#include "engine/sync/local_copies/rule_target.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/path_check/path_search.h"
#include "engine/sync/path_check/path_survey.h"
#include "engine/sync/placement/removed_items.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/status.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

#define MOVE_PREFIX "moved"

/* A moved copy may appear long after it has vanished, so the search is repeated
 * with exponential backoff. */
enum { SEARCH_MS = 1000, SEARCH_DOUBLINGS = 9 };

/* ---- Taking over -------------------------------------------------------- */

/* The old copy's row, if the search has found one that can take its place.
 * Otherwise NULL. */
static struct index_row *find_replaced(struct core *c,
                                       const struct path_search *s)
{
    struct index_row *row = index_find(c->index, &s->key);
    const struct index_row *there;

    if (s->found == NULL || row == NULL || row->role != INDEX_MAIN ||
        transfer_is_going(row->transfer)) {
        return NULL;
    }
    there = index_at_copy(c->index, s->found, s->name, NULL);
    if (there != NULL && (there->is_original || memcmp(there->copy, row->copy,
                                                       XATTR_TAG_ITEM) != 0)) {
        return NULL;
    }
    return row;
}

static int refuse_kept(struct core *c, const struct index_row *row,
                       const struct path_search *s, struct err *e)
{
    char *item =
        transfer_row_operand(c, filelist_loaded(c->files, row->group), row);
    char *place = mem_join(s->found, s->name);
    char *file = spelling_shown(s->lacking_kept);
    char *get = status_inline(
        status_command("get", row->group, item, place, "--keep", NULL));

    (void)err_set(e, P2P_EEXIST,
                  _("%s/%s has kept files that the new copy lacks, such as %s; "
                    "%s copies them"),
                  row->directory, row->file_name, file, get);
    free(get);
    free(file);
    free(place);
    free(item);
    return P2P_EEXIST;
}

static int check_move(struct core *c, const struct index_row *row,
                      const struct path_search *s, struct err *e)
{
    if (s->is_kept_unknown) {
        return err_set(e, P2P_EIO, _("cannot read %s"), "profile.db");
    }
    if (s->lacking_kept != NULL) {
        return refuse_kept(c, row, s, e);
    }
    if (local_copies_is_lock_wanted(
            c, row->copy, COPYLOCK_FILES | COPYLOCK_RECORD | COPYLOCK_MAIN)) {
        return err_set(e, P2P_EBUSY,
                       _("another command is changing %s/%s; try again later"),
                       row->directory, row->file_name);
    }
    return 0;
}

static void store_move(struct core *c, const struct path_search *s)
{
    const struct copy_row_key key = item_base_row_key(MOVE_PREFIX, s->key.copy);
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_text(&value, s->found);
    pack_text(&value, s->name);
    pack_number(&value, s->lacks_files);
    profiledb_put(profile_db(c->profile), PROFILEDB_FOLLOWS, key.bytes,
                  key.size, buf_head(&value), buf_length(&value));
    buf_close(&value);
}

/* Every rule drops its download to the old place, which would make that copy
 * the main one again. */
static void take_over(struct core *c, struct index_row *row,
                      const struct path_search *s)
{
    struct rule_request *q = NULL;

    while ((q = rule_state_next(c->local_copies, row, q)) != NULL) {
        rule_state_cancel_download(q);
        local_copies_notify(q);
    }
    store_move(c, s);
    removed_items_set(c, row->group_id, row->by, row->name, false);
    local_copies_demote(c, row);
}

/* ---- For `follow --into` ------------------------------------------------ */

static bool is_left_to(const struct rule_terms *scope,
                       const struct index_row *row)
{
    if (row->pending != NULL) {
        return false;
    }
    return scope->name != NULL
               ? rule_terms_cover(scope, row->group_id, row->by, row->name)
               : !local_copies_yields(scope, row->by, row->name);
}

static bool has_original(struct index *x, const struct index_row *row)
{
    struct listing l;

    indexrow_listing(row, &l);
    return index_main(x, &l, INDEX_ORIGINAL) != NULL;
}

struct path_survey *local_copies_list_downloads(const struct rule_terms *scope)
{
    struct index *x = scope->core->index;
    struct path_survey *survey = path_survey_new(scope->directory);
    const struct index_row *row;

    for (size_t at = 0; (row = index_next(x, scope->group, &at)) != NULL;) {
        struct followed_copy copy = {0};
        bool may_move, may_refill;

        if (!is_left_to(scope, row)) {
            continue;
        }
        rule_target_describe(row, scope->directory, &copy);
        may_move = plan_rule_may_move(&copy, has_original(x, row));
        may_refill = plan_rule_may_refill(&copy);
        if (may_move || may_refill) {
            path_survey_track(survey, row, may_move, may_refill);
        }
    }
    return survey;
}

int local_copies_take_over(struct core *c, const struct path_survey *survey,
                           struct err *e)
{
    const struct tracked_copy *copy;

    for (size_t n = 0; (copy = path_survey_tracked(survey, n)) != NULL; n++) {
        const struct index_row *row = find_replaced(c, &copy->search);

        if (row != NULL && check_move(c, row, &copy->search, e) < 0) {
            return e->code;
        }
    }
    for (size_t n = 0; (copy = path_survey_tracked(survey, n)) != NULL; n++) {
        struct index_row *row = find_replaced(c, &copy->search);

        if (row != NULL) {
            take_over(c, row, &copy->search);
        }
    }
    return 0;
}

/* A copy that was found at a new place has lost the main role. */
struct index_row *local_copies_lost_row(struct core *c,
                                        const struct tracked_copy *tracked)
{
    struct index_row *row = index_find(c->index, &tracked->search.key);

    if (row == NULL || !tracked->is_lost) {
        return NULL;
    }
    return row->role == INDEX_MAIN && !transfer_is_going(row->transfer) ? row
                                                                        : NULL;
}

/* ---- For a running rule ------------------------------------------------- */

struct background_search {
    struct core *core;
    struct profiledb *db;
    char *top; /* the rule's directory */
    struct path_search search;
};

static void search_work(void *arg)
{
    struct background_search *b = arg;

    path_search_run(&b->search, b->db, b->top, false);
}

static void search_free(void *arg)
{
    struct background_search *b = arg;

    path_search_close(&b->search);
    free(b->top);
    free(b);
}

/* Only a command may go back to a copy that has lost the main role. */
static bool is_former_main(struct core *c, const struct index_row *row,
                           const struct path_search *s)
{
    struct index_row there = *row;

    there.directory = s->found;
    indexrow_copy_key(&there, there.copy);
    return item_base_was_main(profile_db(c->profile), there.copy);
}

static void search_done(void *arg)
{
    struct background_search *b = arg;
    const struct path_search *s = &b->search;
    struct core *c = b->core;
    struct index_row *row =
        c->is_stopping ? NULL : index_find(c->index, &s->key);
    struct rule_request *q = NULL;

    while (row != NULL &&
           (q = rule_state_next(c->local_copies, row, q)) != NULL) {
        q->move.searches++;
        local_copies_notify(q);
    }
    if (row != NULL && row->is_away && find_replaced(c, s) != NULL &&
        !is_former_main(c, row, s) &&
        check_move(c, row, s, &(struct err){0}) == 0) {
        take_over(c, row, s);
    }
    search_free(b);
}

void step_take_over_search(struct rule_request *q, const struct index_row *copy)
{
    struct core *c = q->terms->core;
    struct background_search *b = mem_calloc(1, sizeof *b);

    b->core = c;
    b->db = profile_db(c->profile);
    b->top = mem_strdup(q->terms->directory);
    path_search_init(&b->search, copy);
    q->move.search_ms = rule_state_now_ms(q) +
                        (SEARCH_MS << MIN(q->move.searches, SEARCH_DOUBLINGS));
    disk_submit(c->port, &(struct disk_job){.work = search_work,
                                            .done = search_done,
                                            .drop = search_free,
                                            .arg = b,
                                            .lane = rule_place_lane,
                                            .class = DISK_NORMAL});
}

/* Set `q->move` if a move away from `row` is stored. */
static void load_move(struct rule_request *q, const struct index_row *row)
{
    const struct copy_row_key key = item_base_row_key(MOVE_PREFIX, row->copy);
    uint8_t *value = NULL;
    size_t size = 0;

    if (profiledb_get(profile_db(q->terms->core->profile), PROFILEDB_FOLLOWS,
                      key.bytes, key.size, &value, &size) == 0) {
        struct unpack u = {.at = value, .left = size};

        mem_set_string(&q->move.directory, unpack_text(&u));
        mem_set_string(&q->move.name, unpack_text(&u));
        q->move.lacks_files = unpack_number(&u) != 0;
        q->move.from = row->key;
    }
    free(value);
}

void step_take_over_load(struct rule_request *q)
{
    struct index *x = q->terms->core->index;
    const struct index_row *row = NULL;

    while (q->move.directory == NULL && index_count_further(x) > 0 &&
           (row = index_named_copy(x, q->name, row)) != NULL) {
        if (row->role == INDEX_FURTHER && row->pending == NULL &&
            strcmp(row->by, q->by) == 0 &&
            rule_terms_cover(q->terms, row->group_id, row->by, row->name)) {
            load_move(q, row);
        }
    }
}

/* The old copy is forgotten only if the main
 * copy is the one that took over. */
void step_take_over_end(struct rule_request *q, const struct index_row *copy)
{
    struct core *c = q->terms->core;
    const struct copy_row_key key =
        item_base_row_key(MOVE_PREFIX, q->move.from.copy);
    struct index_row *old = index_find(c->index, &q->move.from);

    if (old != NULL && old->role == INDEX_FURTHER &&
        !transfer_is_going(old->transfer) &&
        strcmp(copy->directory, q->move.directory) == 0) {
        local_copies_forget(c, old, 0);
    }
    profiledb_delete(profile_db(c->profile), PROFILEDB_FOLLOWS, key.bytes,
                     key.size);
    mem_set_string(&q->move.directory, NULL);
    mem_set_string(&q->move.name, NULL);
}
