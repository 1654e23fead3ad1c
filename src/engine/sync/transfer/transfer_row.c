/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_row.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/limits.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/peers/policy/budget.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_why.h"
#include "msgq/command.h"
#include "msgq/status.h"
#include "util/buf.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum { PLACES_BYTES = 65536 /* more than a screen has room for */ };

/* ---- Finding ------------------------------------------------------------ */

bool transfer_row_is_withdrawn(const struct index_row *row)
{
    return row->wish == INDEX_NOT_WANTED && row->is_paused &&
           row->role == INDEX_MAIN;
}

/* A withdrawn download has its name for as long as its files may exist. */
static bool has_name(const struct index_row *row, const char *group)
{
    const bool is_missing = row->is_away && !row->is_unmounted;

    return !(transfer_row_is_withdrawn(row) && is_missing) &&
           (group == NULL || strcmp(row->group, group) == 0);
}

static bool is_called(const struct index_row *row, const char *group,
                      const char *words)
{
    struct listing l;

    if (row->pending != NULL || !has_name(row, group)) {
        return false;
    }
    indexrow_listing(row, &l);
    return listing_is_called(&l, row->publisher, words);
}

/* A search among the withdrawn downloads, or among all other rows. */
struct row_query {
    const char *group, *words;
    bool is_withdrawn;
};

static struct index_row *next_called(struct core *c, const struct row_query *q,
                                     struct index_row *row)
{
    do {
        row = index_named(c->index, listing_name_in(q->words), row);
    } while (row != NULL &&
             (transfer_row_is_withdrawn(row) != q->is_withdrawn ||
              !is_called(row, q->group, q->words)));
    return row;
}

static struct index_row *find_newest(struct core *c, const struct row_query *q)
{
    struct index_row *row = NULL, *found = NULL;

    while ((row = next_called(c, q, row)) != NULL) {
        if (found == NULL || row->serial > found->serial) {
            found = row;
        }
    }
    return found;
}

struct index_row *transfer_row_named(struct core *c, const char *group,
                                     const char *name)
{
    return find_newest(c, &(struct row_query){group, name, false});
}

char *transfer_row_label(struct core *c, const struct catalog *k,
                         const char *group, const struct listing *l,
                         const char *publisher)
{
    const struct catalog_file *f = k != NULL ? catalog_get(k, l->hash) : NULL;
    const bool is_listed = f != NULL && f->publisher != NULL;
    const struct catalog_file *o = k != NULL ? catalog_named(k, l->name) : NULL;
    const struct index_row *own = index_wanted_hex(c->index, l->hash),
                           *row = NULL;
    const char *by = is_listed ? f->by : l->by;
    bool has_namesake = false, needs_hash = false;

    publisher = is_listed ? f->publisher : publisher;
    for (; o != NULL; o = catalog_next_named(o)) {
        if (o != f && o->publisher != NULL &&
            (is_listed || strcmp(o->by, by) != 0)) {
            has_namesake = true;
            needs_hash |= strcmp(o->publisher, publisher) == 0;
        }
    }
    /* A published item must have the same label on every computer, so local
     * rows count only for an unlisted one. */
    while (!is_listed && (row = index_named(c->index, l->name, row)) != NULL) {
        if (row != own && has_name(row, group) && row->by[0] != '\0' &&
            strcmp(row->by, by) != 0) {
            has_namesake = true;
            needs_hash |= strcmp(row->publisher, publisher) == 0;
        }
    }
    return !has_namesake || by[0] == '\0' ? mem_strdup(l->name)
           : needs_hash
               ? mem_printf("%.*s/%s", LISTING_HASH_SHORT, l->hash, l->name)
               : mem_join(publisher, l->name);
}

char *transfer_row_operand(struct core *c, const struct catalog *k,
                           const struct index_row *row)
{
    struct listing l;
    char *label, *operand;

    indexrow_listing(row, &l);
    label = transfer_row_label(c, k, row->group, &l, row->publisher);
    operand = status_operand(label, l.hash);
    free(label);
    return operand;
}

static char *label_of(struct core *c, const struct catalog *k,
                      const struct index_row *row)
{
    struct listing l;

    indexrow_listing(row, &l);
    return transfer_row_label(c, k, row->group, &l, row->publisher);
}

static int refuse_namesakes(struct core *c, const struct index_row *a,
                            const struct index_row *b, struct err *e)
{
    char *one = label_of(c, NULL, a), *other = label_of(c, NULL, b);

    err_set(e, P2P_EINVAL,
            _("several files have this name; say which, as in %s or %s"), one,
            other);
    free(one);
    free(other);
    return P2P_EINVAL;
}

static int choose(struct core *c, const struct row_query *q,
                  struct index_row **out, struct err *e)
{
    const char *name = q->words;
    struct index_row *row = NULL;

    *out = find_newest(c, q);
    if (*out == NULL) {
        return err_set(e, P2P_ENOENT, _("%s is not on this computer"), name);
    }
    while ((row = next_called(c, q, row)) != NULL) {
        if (strcmp(row->group, (*out)->group) != 0) {
            return err_set(e, P2P_EINVAL,
                           _("%s is in %s and in %s; say which group you mean"),
                           name, (*out)->group, row->group);
        }
        if (strcmp(row->by, (*out)->by) != 0) {
            return refuse_namesakes(c, *out, row, e);
        }
    }
    return 0;
}

int transfer_row_choose(struct core *c, const char *group, const char *name,
                        struct index_row **out, struct err *e)
{
    return choose(c, &(struct row_query){group, name, false}, out, e);
}

int transfer_row_choose_copy(struct core *c, const char *group,
                             const char *name, struct index_row **out,
                             struct err *e)
{
    const bool is_withdrawn = transfer_row_named(c, group, name) == NULL;

    return choose(c, &(struct row_query){group, name, is_withdrawn}, out, e);
}

/* For a copy that is known to be unavailable, only the spelling is compared, so
 * that its disk is not touched. */
bool transfer_row_is_at(const struct index_row *row, const char *path)
{
    char *own = mem_join(row->directory, row->file_name);
    const bool is =
        (row->is_away ? place_is_spelled_alike : place_is_same)(own, path);

    free(own);
    return is;
}

static int refuse_place(const struct command *command,
                        const struct index_row *other, struct err *e)
{
    char *place = indexrow_place_word(other);

    if (command->at != NULL) {
        (void)err_set(e, P2P_ENOENT,
                      _("no copy of %s is known at %s; one is at %s"),
                      command->name, command->at, place);
    } else {
        (void)err_set(e, P2P_ENOENT,
                      _("%s has no main copy on this computer; name the "
                        "secondary one with --at %s"),
                      command->name, place);
    }
    free(place);
    return P2P_ENOENT;
}

/* An item without a main copy is seeded from a secondary one, so the commands
 * that stop and resume seeding mean that. Returns the newest, or NULL. */
static struct index_row *find_seeded(struct core *c,
                                     const struct command *command)
{
    const enum command_kind kind = command->kind;
    struct index_row *row = NULL, *found = NULL;

    if (kind != COMMAND_PAUSE && kind != COMMAND_RESUME &&
        kind != COMMAND_STOP_SHARE) {
        return NULL;
    }
    while ((row = index_named_copy(c->index, listing_name_in(command->name),
                                   row)) != NULL) {
        if (row->state != INDEX_INCOMPLETE &&
            is_called(row, command->group, command->name) &&
            (found == NULL || row->serial > found->serial)) {
            found = row;
        }
    }
    return found;
}

int transfer_row_of_command(struct core *c, const struct command *command,
                            struct index_row **out, struct err *e)
{
    const char *words = command->name;
    const int rv = transfer_row_choose_copy(c, command->group, words, out, e);
    struct index_row *row = NULL, *other = NULL;

    if (command->at == NULL && rv != P2P_ENOENT) {
        return rv;
    }
    if (command->at == NULL && !command_takes_place(command->kind)) {
        *out = find_seeded(c, command);
        return *out != NULL ? 0 : rv;
    }
    *out = NULL;
    while ((row = index_named_copy(c->index, listing_name_in(words), row)) !=
           NULL) {
        if (!is_called(row, command->group, words)) {
            continue;
        }
        if (command->at == NULL || !transfer_row_is_at(row, command->at)) {
            other = other == NULL || row->role == INDEX_FURTHER ? row : other;
        } else if (*out == NULL || row->serial > (*out)->serial) {
            *out = row;
        }
    }
    return *out != NULL    ? 0
           : other != NULL ? refuse_place(command, other, e)
                           : rv;
}

/* ---- Reading ------------------------------------------------------------ */

bool transfer_row_listing(struct core *c, const struct index_row *row,
                          struct listing *out)
{
    if (row->transfer != NULL) {
        *out = *transfer_listing(row->transfer);
        return true;
    }
    return row->pending == NULL &&
           item_load_listing(profile_db(c->profile), row->key, out) == 0;
}

bool transfer_row_is_hidden(struct core *c, const struct index_row *row)
{
    const struct index_row *other = NULL;

    if (!has_name(row, NULL)) {
        return true;
    }
    while (row->pending == NULL && !row->is_original &&
           (other = index_named_copy(c->index, row->name, other)) != NULL) {
        if (other->serial > row->serial && other->role == row->role &&
            strcmp(other->by, row->by) == 0 &&
            strcmp(other->group_id, row->group_id) == 0 &&
            index_is_at(other, row->directory, row->file_name)) {
            return true;
        }
    }
    return false;
}

const struct index_row *transfer_row_backup(struct core *c,
                                            const struct index_row *first)
{
    const struct index_row *row = NULL, *newest = NULL;
    struct listing l;

    indexrow_listing(first, &l);
    while ((row = index_named_copy(c->index, l.name, row)) != NULL) {
        if (row->role == INDEX_FURTHER && row->is_offered &&
            !row->is_withdrawn && index_is_of(row, &l) &&
            (newest == NULL || row->serial > newest->serial)) {
            newest = row;
        }
    }
    return newest;
}

bool transfer_row_is_announced(const struct index_row *row)
{
    return !row->is_standby &&
           (row->is_offered ||
            (row->transfer != NULL && transfer_is_announced(row->transfer)));
}

bool transfer_row_is_whole(const struct index_row *row)
{
    return row->state == INDEX_COMPLETE && !row->is_partial && !row->is_away &&
           (row->transfer == NULL || transfer_is_complete(row->transfer));
}

static void fill_counts(const struct index_row *row, struct row_transfer *out)
{
    out->files = row->files;
    out->files_here = row->files_here;
    out->piece_count = row->piece_count;
    out->piece_length = row->piece_length;
    out->pieces_have = row->pieces_have;
    out->total_down = row->taken;
    out->total_up = row->given;
    out->bad_blocks = row->bad_blocks;
    out->eta = row->have < row->chosen_size ? -1 : 0;
    out->finished = row->finished;
    out->reused = row->reused;
    out->took_ms = row->took_ms;
    out->left_out_count = row->left_out_count;
    out->litter = row->litter;
    out->hidden = row->hidden;
}

static void fill_idle(struct core *c, const struct index_row *row,
                      struct row_transfer *out)
{
    out->group = mem_strdup(row->group);
    out->name = mem_strdup(row->name);
    out->item_name = mem_strdup(row->name);
    out->hash = mem_alloc(2 * INDEX_HASH + 1);
    hex_encode(row->hash, INDEX_HASH, out->hash);
    out->path = mem_printf("%s/%s", row->directory, row->file_name);
    out->givers = mem_strdup(row->givers);
    out->left_out_summary = mem_strdup(row->left_out_summary);
    out->is_partial = row->is_partial;
    out->is_sequential = row->is_sequential;
    out->is_main = row->role == INDEX_MAIN;
    out->is_origin = row->is_served;
    out->is_original = row->is_original;
    out->is_adopted = row->is_adopted && row->state != INDEX_INCOMPLETE;
    out->limit_down = budget_lowest(limits_budget(c->limits), SPEED_DOWN,
                                    row->group, row->name);
    out->limit_up = budget_lowest(limits_budget(c->limits), SPEED_UP,
                                  row->group, row->name);
    out->priority =
        budget_priority(limits_budget(c->limits), row->group, row->name);
    fill_counts(row, out);
    if (row->is_away) {
        out->files_here = out->pieces_have = 0;
    }
}

static bool is_older(const struct catalog *k, const struct index_row *row)
{
    struct listing l;

    indexrow_listing(row, &l);
    return k != NULL && catalog_is_older(k, &l);
}

/* A secondary copy is typically a backup, which is absent or outdated most of
 * the time. Neither is shown as an error. */
static void fill_further(struct core *c, const struct catalog *k,
                         const struct index_row *row, struct row_transfer *out)
{
    const struct index_row *active = index_active(c->index, row->hash);

    if (row->is_away) {
        out->files_here = row->files_here;
        out->pieces_have = row->pieces_have;
    } else if (out->state == TRANSFER_SHARING && is_older(k, row) &&
               out->reason == NULL) {
        out->state = TRANSFER_STOPPED;
        mem_set_string(&out->cause, "stopped");
        mem_set_string(&out->reason, _("older version"));
    } else if (out->state == TRANSFER_SHARING &&
               (active == NULL || !active->is_offered)) {
        out->state = TRANSFER_STOPPED;
    }
}

void transfer_row_fill_listed(struct core *c, const struct catalog *k,
                              const struct index_row *row,
                              struct row_transfer *out)
{
    const struct transfer *t = copy_shown_transfer(row);

    if (t != NULL) {
        transfer_fill_numbers(t, out);
    } else {
        fill_idle(c, row, out);
    }
    transfer_fill_description(copy_describe(c, row), out);
    if (row->role == INDEX_FURTHER && row->pending == NULL) {
        fill_further(c, k, row, out);
    }
    if (transfer_row_is_withdrawn(row) && !row->is_away) {
        mem_set_string(&out->reason, _("it was withdrawn from its group"));
    }
    free(out->name);
    out->name = label_of(c, k, row);
}

void transfer_row_fill(struct core *c, const struct index_row *row,
                       struct row_transfer *out)
{
    transfer_row_fill_listed(c, NULL, row, out);
}

static const char *describe_copy(const struct catalog *k,
                                 const struct index_row *row)
{
    if (row->state == INDEX_INCOMPLETE) {
        return _("not complete");
    }
    if (row->state == INDEX_DAMAGED) {
        return _("damaged");
    }
    return is_older(k, row)  ? _("older version")
           : row->is_partial ? _("some files")
                             : _("up to date");
}

static void add_place(struct buf *out, const struct catalog *k,
                      const struct index_row *row)
{
    char *path = mem_join(row->directory, row->file_name);
    char *safe = text_safe_string(path);

    buf_printf(out, "%lld\t%d\t%s\t%s\n", (long long)row->finished,
               !row->is_away, describe_copy(k, row), safe);
    free(safe);
    free(path);
}

char *transfer_row_places(struct core *c, const struct catalog *k,
                          const struct index_row *first)
{
    const struct index_row *row = NULL;
    struct buf lines;
    struct listing l;
    char *text;

    if (index_count_further(c->index) == 0) {
        return NULL;
    }
    buf_init(&lines, PLACES_BYTES);
    indexrow_listing(first, &l);
    while ((row = index_named_copy(c->index, l.name, row)) != NULL) {
        if (row->role == INDEX_FURTHER && index_is_of(row, &l) &&
            !transfer_row_is_hidden(c, row)) {
            if (buf_length(&lines) == 0) {
                add_place(&lines, k, first);
            }
            add_place(&lines, k, row);
        }
    }
    text = buf_length(&lines) > 0
               ? mem_strndup((const char *)buf_head(&lines), buf_length(&lines))
               : NULL;
    buf_close(&lines);
    return text;
}

void transfer_row_fill_file(struct core *c, const struct index_row *row,
                            struct row_file *out)
{
    const struct transfer *t = copy_shown_transfer(row);

    out->files_new = row->files_new;
    out->files_changed = row->files_changed;
    out->files_removed = row->files_removed;
    out->is_watched = row->is_watched;
    if (t != NULL) {
        transfer_fill_file(t, out);
        return;
    }
    out->state = copy_state(c, row);
    out->have = row->is_away ? 0 : row->have;
    out->files_here = out->is_directory && !row->is_away ? row->files_here : 0;
}
