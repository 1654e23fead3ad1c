/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webcover.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/front/web/weblinktypes.h"
#include "engine/front/web/webrecord.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/removal.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

enum {
    KEY_SIZE = CARD_ID_SIZE + LISTING_NAME_SIZE,
    PINS_PER_MS = 10, /* more pins make reviews rarer */
    /* Longer than `undo` works, which counts from the end of the removal. */
    REMOVED_KEEP_S = 2 * REMOVAL_KEEP_S,
};

/* A value of weblink.items. The strings are borrowed from there. */
struct pin {
    const char *hash;
    json_int_t serial;
    const char *served; /* the copy key of a file that is served here, or "" */
};

/* A version whose manifest is being fetched. */
struct fetch {
    struct core *core;
    struct listing version;
};

static const char was_withdrawn[] = N_("its item was withdrawn");
static const char have_moved[] = N_("its files have moved to another path");

/* ---- Pins --------------------------------------------------------------- */

static const char *key_of(const char *by, const char *name, char out[KEY_SIZE])
{
    snprintf(out, KEY_SIZE, "%s/%s", by, name);
    return out;
}

static struct listing item_of(const struct group *g, const char *key)
{
    struct listing item = {.serial = 0};

    snprintf(item.group, sizeof item.group, "%s", group_roster(g)->group);
    snprintf(item.by, sizeof item.by, "%.*s", (int)strcspn(key, "/"), key);
    snprintf(item.name, sizeof item.name, "%s", listing_name_in(key));
    return item;
}

/* False if the link has ended, or lacks the item with this key. */
static bool read_pin(const struct weblink *l, const char *key, struct pin *out)
{
    return l->until != 0 &&
           json_unpack(json_object_get(l->items, key), "[sIs]", &out->hash,
                       &out->serial, &out->served) == 0;
}

/* False if the item of `v` is not in the link. */
static bool get_pin(const struct weblink *l, const struct listing *v,
                    struct pin *out)
{
    char key[KEY_SIZE];

    return read_pin(l, key_of(v->by, v->name, key), out) &&
           strncmp(l->group_id, v->group, strlen(l->group_id)) == 0;
}

static const char *served_at(const struct index_row *row,
                             char out[CARD_HASH_SIZE])
{
    hex_encode(row != NULL ? row->copy : NULL,
               row != NULL && row->is_served ? INDEX_HASH : 0, out);
    return out;
}

static void set_pin(struct core *c, struct weblink *l, const struct listing *v)
{
    char key[KEY_SIZE], served[CARD_HASH_SIZE];

    json_object_set_new(
        l->items, key_of(v->by, v->name, key),
        json_pack("[sIs]", v->hash, (json_int_t)v->serial,
                  served_at(index_get_hex(c->index, v->hash), served)));
    l->has_new_pins = true;
    if (l->name != NULL) { /* a group's many pins wait for the tick */
        timer_start(c->web->tick, 0);
    }
}

static bool is_removed(const struct weblink *l, const char *key)
{
    return json_object_get(l->removed, key) != NULL;
}

bool webcover_is_removed(const struct weblink *l)
{
    return json_object_size(l->removed) > 0 &&
           json_object_size(l->removed) >= json_object_size(l->items);
}

/* The last pin stays, since weblink.c finds unfinished uploads by it. */
static void delete_pin(struct weblink *l, const char *key)
{
    l->has_new_pins = true;
    if (json_object_size(l->items) > 1) {
        json_object_del(l->items, key);
        json_object_del(l->removed, key);
        json_object_del(l->absent, key);
    } else {
        l->until = 0;
    }
}

/* Returns the message that the link has ended; free(). */
static char *describe_end(const struct weblink *l, const struct group *g,
                          const char *why)
{
    char id[2 * sizeof l->id + 1];

    snprintf(id, sizeof id, "%08" PRIx32, l->id);
    return mem_printf(_("The link %s to %s%s%s has ended: %s."), id,
                      l->name != NULL ? l->name : group_name(g),
                      l->path != NULL ? "/" : "",
                      l->path != NULL ? l->path : "", why);
}

/* Take the item of `v` out of the link. */
static void leave(struct core *c, struct weblink *l, const struct listing *v,
                  const char *why, bool needs_note)
{
    const struct group *g = group_find_id(c, l->group_id);
    const bool had_ended = webcover_is_removed(l);
    char key[KEY_SIZE], *text;

    timer_start(c->web->tick, 0);
    delete_pin(l, key_of(v->by, v->name, key));
    if (had_ended || (l->until != 0 && !webcover_is_removed(l)) || g == NULL ||
        l->is_for_player) {
        return;
    }
    snprintf(key, sizeof key, "%08" PRIx32, l->id);
    text = describe_end(l, g, _(why));
    core_warn(c, 0, WEBCOVER_ENDED, group_name(g), "%s", text);
    if (needs_note) {
        diary_keep_note(c->diary,
                        (struct status_entry){.kind = STATUS_UNPUBLISHED,
                                              .key = key,
                                              .group = group_name(g),
                                              .name = l->name,
                                              .cause = WEBCOVER_ENDED,
                                              .message = mem_strdup(text)});
    }
    free(text);
}

static const struct catalog_file *find_listed(const struct catalog *k,
                                              const struct listing *item)
{
    const struct catalog_file *f, *best = NULL;

    for (f = k != NULL ? catalog_named(k, item->name) : NULL; f != NULL;
         f = catalog_next_named(f)) {
        if (strcmp(f->by, item->by) == 0 &&
            (best == NULL || f->serial > best->serial)) {
            best = f;
        }
    }
    return best;
}

void webcover_add(struct core *c, struct weblink *l, const struct listing *v)
{
    const char *group = group_name(group_find_id(c, l->group_id));
    const struct catalog_file *f =
        find_listed(filelist_catalog(c->files, group), v);
    const struct index_row *row = NULL;
    struct listing newest = f != NULL ? catalog_listing(f) : *v;

    while ((row = index_version(c->index, v->group, v->by, v->name, row))) {
        if (row->serial > newest.serial) {
            indexrow_listing(row, &newest);
        }
    }
    if (newest.hash[0] != '\0') {
        set_pin(c, l, &newest);
    }
}

void webcover_take_record(struct core *c, struct weblink *l)
{
    const json_t *pin = json_object_iter_value(json_object_iter(l->items));
    const char *hash = json_string_value(json_array_get(pin, 0));
    const struct index_row *row;
    struct manifest *m;

    if (l->name == NULL || hash == NULL || webrecord_is_of(l->record, hash)) {
        return;
    }
    row = index_get_hex(c->index, hash);
    m = row != NULL ? transfer_read_manifest(c, row) : NULL;
    if (m != NULL) {
        webrecord_take(l->record, l->path, m);
        l->has_new_pins = true;
    }
    manifest_free(m);
}

bool webcover_has(const struct weblink *l, const char *by, const char *name)
{
    char key[KEY_SIZE];

    return json_object_get(l->items, key_of(by, name, key)) != NULL &&
           !is_removed(l, key);
}

/* ---- The rule ----------------------------------------------------------- */

/* Whether `v` is the pinned version or one of its successors. */
static bool descends(struct core *c, const struct pin *pin,
                     const struct listing *v, const struct manifest *m)
{
    const struct index_row *row = index_get_hex(c->index, v->hash);
    const struct group *g = group_find_id(c, v->group);
    char served[CARD_HASH_SIZE];
    uint8_t hash[MANIFEST_HASH];

    if (pin->served[0] != '\0' &&
        text_equal(pin->served, served_at(row, served))) {
        return true;
    }
    /* The same content under a new serial was withdrawn in between. */
    if (strcmp(v->hash, pin->hash) == 0 &&
        (json_int_t)v->serial > pin->serial &&
        (row == NULL || !row->is_original) && g != NULL &&
        listing_is_by_author(v, group_roster(g))) {
        return false;
    }
    return hex_decode(pin->hash, hash, sizeof hash) == 0 &&
           manifest_distance(m, hash) != SIZE_MAX;
}

static bool is_pinned(const struct weblink *l, const struct pin *pin,
                      const struct listing *v)
{
    return text_equal(pin->hash, v->hash) &&
           (json_int_t)v->serial <= pin->serial &&
           (l->name == NULL || webrecord_is_of(l->record, v->hash));
}

/* Returns why the link's path in `m` is not the file or folder that the link
 * was made for, or NULL if it still is. */
static const char *judge_path(struct weblink *l, const struct manifest *m)
{
    const enum webrecord_verdict verdict =
        webrecord_compare(l->record, l->path, m);
    const bool has_uploads = webrecord_take_uploads(l->uploads, l->path, m);

    if (verdict == WEBRECORD_SAME) {
        return NULL;
    }
    if (verdict == WEBRECORD_NO_PATH) {
        return N_("its path was renamed or removed");
    }
    /* An upload folder is normally emptied, and filled again by guests. */
    if (l->quota > 0 &&
        (has_uploads || !webrecord_has_new_content(l->record, l->path, m))) {
        return NULL;
    }
    return verdict == WEBRECORD_MOVED
               ? have_moved
               : N_("none of its files is there any more");
}

/* Returns why the version `m` ends the link, or NULL. */
static const char *judge_version(struct weblink *l, const struct pin *pin,
                                 const struct manifest *m)
{
    uint8_t hash[MANIFEST_HASH];

    if (hex_decode(pin->hash, hash, sizeof hash) == 0 &&
        manifest_is_unrelated(m, hash)) {
        return N_("its item was replaced by unrelated files");
    }
    return l->name != NULL ? judge_path(l, m) : NULL;
}

bool webcover_admit(struct core *c, struct weblink *l, const struct listing *v,
                    const struct manifest *m)
{
    struct pin pin;
    const char *why;

    if (!get_pin(l, v, &pin)) {
        return false;
    }
    if (is_pinned(l, &pin, v)) {
        return true;
    }
    if (!descends(c, &pin, v, m)) {
        /* An older version decides nothing; another computer can sign within
         * the same second. A served file that returns is listed before it has
         * the row that tells its path. */
        if ((json_int_t)v->serial >= pin.serial &&
            (pin.served[0] == '\0' || index_get_hex(c->index, v->hash) ||
             !sharing_is_publishing(c, v->hash))) {
            leave(c, l, v,
                  N_("another item has taken its name, or this computer missed "
                     "too many versions"),
                  true);
        }
        return false;
    }
    why = judge_version(l, &pin, m);
    if (why != NULL) {
        leave(c, l, v, why, true);
        return false;
    }
    if (l->name != NULL) {
        webrecord_take(l->record, l->path, m);
    }
    set_pin(c, l, v);
    return true;
}

bool webcover_admits_original(const struct core *c, const struct weblink *l,
                              const struct index_row *row)
{
    struct listing v;
    struct pin pin;

    /* A guest can move the pin to a version that has no row yet. */
    indexrow_listing(row, &v);
    return get_pin(l, &v, &pin) && (text_equal(pin.hash, v.hash) ||
                                    (sharing_is_replaced(c, row->hash) &&
                                     sharing_is_publishing(c, pin.hash)));
}

/* ---- Events ------------------------------------------------------------- */

void webcover_published(struct core *c, const struct listing *v,
                        const struct manifest *m, uint64_t request)
{
    struct weblink *l;

    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        if (webcover_admit(c, l, v, m) && request != 0 && !l->is_for_player &&
            webcover_has(l, v->by, v->name)) {
            core_warn(c, request, "link_kept", NULL,
                      _("The link %08x now gives this version of %s. To revoke "
                        "it: unlink %08x"),
                      l->id, v->name, l->id);
        }
    }
}

void webcover_uploaded(struct core *c, const struct weblink *through,
                       const char *added)
{
    char *path = through->inside != NULL ? mem_join(through->inside, added)
                                         : mem_strdup(added);
    struct weblink *l;

    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        if (l->quota > 0 && text_equal(l->group_id, through->group_id) &&
            text_equal(l->name, through->name) &&
            text_equal(l->path, through->path)) {
            webrecord_add_upload(l->uploads, path);
            l->has_new_pins = true;
        }
    }
    free(path);
}

void webcover_moved(struct core *c, const struct listing *v)
{
    struct weblink *l;
    struct pin pin;

    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        if (get_pin(l, v, &pin)) {
            leave(c, l, v, have_moved, true);
        }
    }
}

const struct index_row *webcover_original(struct core *c,
                                          const struct weblink *l,
                                          const char *item, bool *is_served)
{
    const struct group *g = group_find_id(c, l->group_id);
    const struct index_row *row;
    struct pin pin;

    *is_served = false;
    if (g == NULL || !read_pin(l, item, &pin) || is_removed(l, item)) {
        return NULL;
    }
    *is_served = pin.served[0] != '\0';
    row = index_get_hex(c->index, pin.hash);
    if (row != NULL && row->is_original) {
        return row;
    }
    /* After a crash, the stored pin can be older than the row. */
    row = index_main(c->index, (struct listing[]){item_of(g, item)},
                     INDEX_ORIGINAL);
    return row != NULL && (json_int_t)row->serial >= pin.serial ? row : NULL;
}

void webcover_original_missing(struct core *c, struct weblink *l,
                               const char *item)
{
    const struct group *g = group_find_id(c, l->group_id);
    struct pin pin;

    if (g != NULL && read_pin(l, item, &pin) && !is_removed(l, item)) {
        l->has_lost_items = true;
        leave(c, l, (struct listing[]){item_of(g, item)},
              N_("its original was moved or deleted"), true);
    }
}

static void withdraw(struct core *c, const struct listing *v, bool needs_note,
                     bool spares_served)
{
    struct weblink *l;
    struct pin pin;

    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        if (get_pin(l, v, &pin) && (json_int_t)v->serial >= pin.serial &&
            !(spares_served && pin.served[0] != '\0')) {
            leave(c, l, v, was_withdrawn, needs_note);
        }
    }
}

void webcover_unpublished(struct core *c, const struct listing *v)
{
    withdraw(c, v, false, false);
}

void webcover_withdrawn(struct core *c, const char *group, const char *hash,
                        const char *by)
{
    const struct catalog *k = filelist_loaded(c->files, group);
    const struct catalog_file *f = k != NULL ? catalog_get(k, hash) : NULL;
    const struct index_row *row = index_get_hex(c->index, hash);

    /* Without its row, a served file has left its directory. link_originals.h
     * decides whether that ends its links. */
    if (f != NULL) {
        withdraw(c, (struct listing[]){catalog_listing(f)},
                 !text_equal(by, profile_user(c->profile)),
                 row == NULL || transfer_is_going(row->transfer));
    }
}

/* ---- Removed copies ----------------------------------------------------- */

static bool is_last_copy(struct core *c, const struct index_row *row,
                         const struct listing *v)
{
    const struct index_row *other = NULL;

    /* Removing an update leaves the previous version. */
    if (row->transfer != NULL && transfer_is_update(row->transfer)) {
        return false;
    }
    while ((other = index_named_copy(c->index, row->name, other)) != NULL) {
        if (other != row && other->pending == NULL && index_is_of(other, v) &&
            !transfer_is_going(other->transfer)) {
            return false;
        }
    }
    return true;
}

static void warn_of_removal(struct core *c, const struct weblink *l,
                            const char *name, uint64_t request)
{
    const struct group *g = group_find_id(c, l->group_id);
    char *text;

    if (g == NULL || l->is_for_player) {
        return;
    }
    text = webcover_is_removed(l)
               ? describe_end(l, g, _("this computer no longer has its item"))
               : mem_printf(_("The link %08x to %s no longer gives %s."), l->id,
                            group_name(g), name);
    task_warn_on_success(c, request, WEBCOVER_ENDED, group_name(g), text);
    free(text);
}

void webcover_removing(struct core *c, const struct index_row *row,
                       bool can_undo, uint64_t request)
{
    const json_int_t deadline = can_undo ? clock_wall() + REMOVED_KEEP_S : 0;
    char key[KEY_SIZE], copy[CARD_HASH_SIZE];
    struct weblink *l;
    struct listing v;
    struct pin pin;

    indexrow_listing(row, &v);
    if (c->web == NULL || !is_last_copy(c, row, &v)) {
        return;
    }
    key_of(v.by, v.name, key);
    hex_encode(row->copy, INDEX_HASH, copy);
    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        if (get_pin(l, &v, &pin) && !is_removed(l, key)) {
            json_object_set_new(l->removed, key,
                                json_pack("[sI]", copy, deadline));
            l->has_new_pins = true;
            timer_start(c->web->tick, 0);
            warn_of_removal(c, l, v.name, request);
        }
    }
}

void webcover_restored(struct core *c, const struct index_row *row)
{
    char key[KEY_SIZE], copy[CARD_HASH_SIZE];
    struct weblink *l;

    if (c->web == NULL) {
        return;
    }
    key_of(row->by, row->name, key);
    hex_encode(row->copy, INDEX_HASH, copy);
    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        const json_t *removal = json_object_get(l->removed, key);

        if (text_equal(json_string_value(json_array_get(removal, 0)), copy)) {
            json_object_del(l->removed, key);
            l->has_new_pins = true;
            timer_start(c->web->tick, 0);
        }
    }
}

void webcover_expire_removed(struct weblink *l, int64_t now)
{
    const char *key;
    json_t *removal, *next;

    json_object_foreach_safe(l->removed, next, key, removal)
    {
        if (json_integer_value(json_array_get(removal, 1)) <= now) {
            char *copy = mem_strdup(key); /* the deletion frees `key` */

            l->has_lost_items = true;
            delete_pin(l, copy);
            free(copy);
        }
    }
}

/* ---- Reviews ------------------------------------------------------------ */

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct fetch *f = arg;

    (void)text;
    json_object_del(f->core->web->fetching, f->version.hash);
    if (code == 0) {
        webcover_published(f->core, &f->version, m, 0);
    }
    manifest_free(m);
    free(f);
}

/* True if the signature of a listing has to be checked first. */
static bool review_item(struct core *c, struct weblink *l,
                        const struct group *g, const struct listing *item)
{
    struct catalog *k = filelist_loaded(c->files, group_name(g));
    const struct catalog_file *f = find_listed(k, item);
    const struct index_row *row;
    struct fetch fetch = {c, f != NULL ? catalog_listing(f) : *item};
    struct pin pin;

    if (!get_pin(l, item, &pin)) {
        return false;
    }
    row = index_get_hex(c->index, pin.hash);
    if (f == NULL) {
        /* Absence alone proves nothing: the tracker may have lost the item. */
        if (row != NULL && row->is_withdrawn && row->wish != INDEX_NEWEST &&
            filelist_is_current(c->files, group_name(g))) {
            leave(c, l, item, was_withdrawn, true);
        }
    } else if (is_pinned(l, &pin, &fetch.version)) {
        char served[CARD_HASH_SIZE];

        if (served_at(row, served)[0] != '\0' &&
            !text_equal(served, pin.served)) {
            set_pin(c, l, &fetch.version);
        }
    } else if (f->check == CATALOG_UNCHECKED) {
        catalog_want(k, f->name);
        return true;
    } else if (f->publisher != NULL && (json_int_t)f->serial >= pin.serial &&
               !(row != NULL && sharing_is_replaced(c, row->hash)) &&
               json_object_get(c->web->fetching, f->hash) == NULL) {
        json_object_set_new(c->web->fetching, f->hash, json_true());
        inquiry_add(c, &fetch.version, on_manifest,
                    mem_dup(&fetch, sizeof fetch));
    }
    return false;
}

void webcover_review(struct core *c)
{
    struct weblink *l;

    c->web->pins = 0;
    TAILQ_FOREACH(l, &c->web->list, entry)
    {
        const struct group *g = group_find_id(c, l->group_id);
        const char *key;
        json_t *value, *next;
        bool wants_check = false;

        json_object_foreach_safe(g != NULL ? l->items : NULL, next, key, value)
        {
            wants_check |=
                review_item(c, l, g, (struct listing[]){item_of(g, key)});
            c->web->pins++;
        }
        if (wants_check) {
            filelist_ask_stored(c->files, group_name(g), FILELIST_HELD, NULL,
                                NULL);
        }
    }
    inquiry_flush(c);
}

void webcover_review_soon(struct core *c)
{
    if (c->web->count > 0 && !timer_is_running(c->web->review)) {
        timer_start(c->web->review, (int64_t)c->web->pins / PINS_PER_MS);
    }
}
