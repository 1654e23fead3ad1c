/* SPDX-License-Identifier: MIT */
/* Key in the table "follows":
 *
 *   "moved COPY"   the directory and name of the copy that takes over from the
 *                  one with this key, and whether it lacks files (pack.h)
 */
#include "config.h"

#include "engine/sync/follow/follow_moved.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/core/state/copylock.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item_base.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_search.h"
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

/* A moved copy may appear long after it has vanished, so the search is repeated
 * with exponential backoff. */
enum { SEARCH_MS = 1000, SEARCH_DOUBLINGS = 9 };

struct follow_moves {
    char *top; /* the rule's directory */
    struct path_search *searches;
    size_t count;
};

#define MOVE_PREFIX "moved"

bool follow_moved_is_elsewhere(const struct index_row *row,
                               const char *directory)
{
    return !row->is_original &&
           (row->is_directory ? strcmp(row->directory, directory) != 0
                              : !mounts_is_below(row->directory, directory));
}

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
    if (copylocks_is_wanted(transfer_pool_locks(c), row->copy,
                            COPYLOCK_FILES | COPYLOCK_RECORD | COPYLOCK_MAIN)) {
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

/* Every rule drops its order for the old place, which would make that copy the
 * main one again. */
static void take_over(struct follows *all, struct index_row *row,
                      const struct path_search *s)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &all->rules, link)
    {
        if (rule_terms_cover(&r->terms, row->group_id, row->by, row->name)) {
            struct follow_item *i =
                follow_rule_item(r, row->by, row->name, true);

            follow_rule_cancel_order(i);
            follow_rule_touch(i);
        }
    }
    store_move(all->core, s);
    follow_rule_decline(all->core, row->group_id, row->by, row->name, false);
    local_copies_demote(all->core, row);
}

/* ---- For `follow --into` ------------------------------------------------ */

static void add_search(struct follow_moves *moves, const struct index_row *row)
{
    path_search_init(&moves->searches[moves->count++], row);
}

static struct follow_moves *moves_new(const char *top, size_t most)
{
    const struct follow_moves moves = {
        .top = mem_strdup(top),
        .searches = mem_calloc(most + 1, sizeof(struct path_search))};

    return mem_dup(&moves, sizeof moves);
}

/* A withdrawn item cannot be downloaded at the new place, and a rule does not
 * use a download whose item has an original here. */
static bool may_move(struct index *x, const struct index_row *row)
{
    struct listing l;

    indexrow_listing(row, &l);
    return row->pending == NULL && row->wish != INDEX_NOT_WANTED &&
           index_main(x, &l, INDEX_ORIGINAL) == NULL;
}

struct follow_moves *follow_moved_list(struct follows *all, const char *group,
                                       const struct listing *item,
                                       const char *top)
{
    struct core *c = all->core;
    struct follow_moves *moves = moves_new(top, index_count(c->index, group));
    const struct index_row *row;

    for (size_t at = 0; (row = index_next(c->index, group, &at)) != NULL;) {
        /* A rule for one item overrides the rule for its group. */
        const bool is_of_rule = item != NULL
                                    ? index_is_of(row, item)
                                    : !follow_rule_names_item(all, row);

        if (is_of_rule && follow_moved_is_elsewhere(row, top) &&
            may_move(c->index, row)) {
            add_search(moves, row);
        }
    }
    if (moves->count == 0) {
        follow_moved_free(moves);
        return NULL;
    }
    return moves;
}

void follow_moved_free(struct follow_moves *moves)
{
    if (moves == NULL) {
        return;
    }
    for (size_t n = 0; n < moves->count; n++) {
        path_search_close(&moves->searches[n]);
    }
    free(moves->searches);
    free(moves->top);
    free(moves);
}

void follow_moved_search(struct follow_moves *moves, struct profiledb *db,
                         bool adopts)
{
    for (size_t n = 0; n < moves->count && !disk_is_ending(); n++) {
        path_search_run(&moves->searches[n], db, moves->top, adopts);
    }
}

int follow_moved_take_over(struct follows *all, struct follow_moves *moves,
                           struct err *e)
{
    for (size_t n = 0; n < moves->count; n++) {
        const struct path_search *s = &moves->searches[n];
        const struct index_row *row = find_replaced(all->core, s);

        if (row != NULL && check_move(all->core, row, s, e) < 0) {
            return e->code;
        }
    }
    for (size_t n = 0; n < moves->count; n++) {
        struct index_row *row = find_replaced(all->core, &moves->searches[n]);

        if (row != NULL) {
            take_over(all, row, &moves->searches[n]);
        }
    }
    return 0;
}

/* ---- For a running rule ------------------------------------------------- */

struct background_search {
    struct follows *all;
    struct profiledb *db;
    struct follow_moves *moves; /* of one copy */
};

static void search_work(void *arg)
{
    const struct background_search *b = arg;

    follow_moved_search(b->moves, b->db, false);
}

static void search_free(void *arg)
{
    struct background_search *b = arg;

    follow_moved_free(b->moves);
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

static void count_search(struct follows *all, const struct index_row *row)
{
    struct follow_rule *r;

    TAILQ_FOREACH(r, &all->rules, link)
    {
        struct follow_item *i =
            rule_terms_cover(&r->terms, row->group_id, row->by, row->name)
                ? follow_rule_item(r, row->by, row->name, false)
                : NULL;

        if (i != NULL) {
            i->searches++;
            follow_rule_touch(i);
        }
    }
}

static void search_done(void *arg)
{
    struct background_search *b = arg;
    const struct path_search *s = b->moves->searches;
    struct core *c = b->all->core;
    const struct index_row *row =
        c->is_stopping ? NULL : index_find(c->index, &s->key);

    if (row != NULL) {
        count_search(b->all, row);
    }
    if (row != NULL && row->is_away && s->found != NULL &&
        !is_former_main(c, row, s)) {
        (void)follow_moved_take_over(b->all, b->moves, &(struct err){0});
    }
    search_free(b);
}

static void start_search(struct follow_item *i, const struct index_row *copy)
{
    struct follow_rule *r = i->rule;
    struct core *c = r->all->core;
    const struct background_search b = {.all = r->all,
                                        .db = profile_db(c->profile),
                                        .moves =
                                            moves_new(r->terms.directory, 1)};

    add_search(b.moves, copy);
    i->search_ms = follow_rule_now_ms(r) +
                   (SEARCH_MS << MIN(i->searches, SEARCH_DOUBLINGS));
    disk_submit(c->port, &(struct disk_job){.work = search_work,
                                            .done = search_done,
                                            .drop = search_free,
                                            .arg = mem_dup(&b, sizeof b),
                                            .lane = rule_place_lane,
                                            .class = DISK_NORMAL});
}

static bool is_sought(const struct follow_rule *r, const struct index_row *copy)
{
    if (copy == NULL || !copy->is_away || copy->is_unmounted) {
        return false;
    }
    if (copy->is_paused && !copy->is_retired) {
        return false;
    }
    return follow_moved_is_elsewhere(copy, r->terms.directory) &&
           !transfer_is_forbidden(copy->transfer);
}

/* Set the item's `moved_` fields if a move away from `row` is stored. */
static void load_move(struct follow_item *i, const struct index_row *row)
{
    const struct copy_row_key key = item_base_row_key(MOVE_PREFIX, row->copy);
    uint8_t *value = NULL;
    size_t size = 0;

    if (profiledb_get(profile_db(i->rule->all->core->profile),
                      PROFILEDB_FOLLOWS, key.bytes, key.size, &value,
                      &size) == 0) {
        struct unpack u = {.at = value, .left = size};

        mem_set_string(&i->moved_directory, unpack_text(&u));
        mem_set_string(&i->moved_name, unpack_text(&u));
        i->moved_lacks_files = unpack_number(&u) != 0;
        i->moved_from = row->key;
    }
    free(value);
}

static void find_move(struct follow_item *i)
{
    struct index *x = i->rule->all->core->index;
    const struct index_row *row = NULL;

    while (i->moved_directory == NULL && index_count_further(x) > 0 &&
           (row = index_named_copy(x, i->name, row)) != NULL) {
        if (row->role == INDEX_FURTHER && row->pending == NULL &&
            strcmp(row->by, i->by) == 0 &&
            rule_terms_cover(&i->rule->terms, row->group_id, row->by,
                             row->name)) {
            load_move(i, row);
        }
    }
}

/* The item has a main copy again. The old one is forgotten only if the main
 * copy is the one that took over. */
static void end_move(struct follow_item *i, const struct index_row *copy)
{
    struct core *c = i->rule->all->core;
    const struct copy_row_key key =
        item_base_row_key(MOVE_PREFIX, i->moved_from.copy);
    struct index_row *old = index_find(c->index, &i->moved_from);

    if (old != NULL && old->role == INDEX_FURTHER &&
        !transfer_is_going(old->transfer) &&
        strcmp(copy->directory, i->moved_directory) == 0) {
        local_copies_forget(c, old, 0);
    }
    profiledb_delete(profile_db(c->profile), PROFILEDB_FOLLOWS, key.bytes,
                     key.size);
    mem_set_string(&i->moved_directory, NULL);
    mem_set_string(&i->moved_name, NULL);
}

bool follow_moved_seek(struct follow_item *i, const struct index_row *copy)
{
    find_move(i);
    if (i->moved_directory != NULL && copy != NULL &&
        copy->state != INDEX_INCOMPLETE) {
        end_move(i, copy);
    }
    if (!is_sought(i->rule, copy)) {
        i->search_ms = i->searches = 0;
        return false;
    }
    if (i->search_ms <= follow_rule_now_ms(i->rule)) {
        start_search(i, copy);
    }
    return i->searches == 0;
}
