/* SPDX-License-Identifier: MIT */
/* The old fields of a row "link/USER_ID/ID":
 *
 *   items     0.7 has `true` for each item, instead of a pin
 *   sample    from 0.8: {ROOT: true} for some contents that occur only at the
 *             link's path. Its key "/" is `true` in 0.8. In 0.9 it is the root
 *             of a single file, an array for a folder, or `false` for no files.
 *   changes   0.9: the number of versions in which the path seemed reused
 */
#include "config.h"

#include "engine/upgrade/oldlinks.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/front/web/webrecord.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_store.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"

static const char prefix[] = "link/";

struct link_conversion {
    struct profiledb *db;
    bool has_failed;
    const char *group; /* the id of the present link's group */
    json_t *items;     /* of the present link */
    json_t *pins;      /* the newest versions that were found for them */
};

/* ---- Pins --------------------------------------------------------------- */

static void offer_pin(struct link_conversion *v, const struct listing *l,
                      const char *served)
{
    char *key = mem_join(l->by, l->name);
    const json_t *known = json_object_get(v->pins, key);
    const json_int_t serial = (json_int_t)l->serial;

    if (json_is_true(json_object_get(v->items, key)) &&
        serial >= json_integer_value(json_array_get(known, 1))) {
        json_object_set_new(v->pins, key,
                            json_pack("[sIs]", l->hash, serial, served));
    }
    free(key);
}

static void offer_listed(void *conversion, const struct profiledb_row *stored)
{
    struct catalog_row row = {.number = 0};

    if (!stored->is_damaged &&
        catalog_store_decode(stored->value, stored->size, &row) &&
        row.check != CATALOG_FORGED) {
        offer_pin(conversion, &row.file.listing, "");
    }
}

static void offer_copy(void *conversion, const struct index_row *row)
{
    struct link_conversion *v = conversion;
    char served[CARD_HASH_SIZE];
    struct listing l;

    indexrow_listing(row, &l);
    hex_encode(row->copy, row->is_served ? INDEX_HASH : 0, served);
    if (strncmp(l.group, v->group, strlen(v->group)) == 0) {
        offer_pin(v, &l, served);
    }
}

/* Pin each item that has no pin to its newest version in the stored file list
 * or on this computer, which is the one that the link gave. An item with none
 * was withdrawn, and leaves the link. */
static void add_pins(struct link_conversion *v, const char *row_key,
                     json_t *link)
{
    const char *user = row_key + strlen(prefix);
    char *group_key =
        mem_printf("%.*s/%s", (int)strcspn(user, "/"), user, v->group);
    uint8_t files[CATALOG_STORE_PREFIX];
    const char *key;
    json_t *pin;

    v->pins = json_object();
    json_object_foreach(v->items, key, pin)
    {
        if (json_is_array(pin)) {
            json_object_set(v->pins, key, pin);
        }
    }
    if (json_object_size(v->pins) < json_object_size(v->items)) {
        catalog_store_prefix(group_key, files);
        v->has_failed |= profiledb_each(v->db, PROFILEDB_CATALOGS, files,
                                        sizeof files, offer_listed, v) < 0;
        v->has_failed |= item_each_row(v->db, offer_copy, v, NULL) < 0;
    }
    json_object_set_new(link, "items", v->pins);
    free(group_key);
}

/* ---- Records ------------------------------------------------------------ */

static void add_content(json_t *contents, const char *root)
{
    char *id = mem_strndup(root, strnlen(root, WEBRECORD_ID_DIGITS));

    json_object_set_new(contents, id, json_object());
    free(id);
}

/* The record has no version and no names, so the engine replaces it if it can
 * still get the pinned version. Otherwise it is better than none. */
static void add_record(json_t *link, json_t *sample)
{
    const char *file = json_string_value(json_object_get(sample, "/"));
    json_t *contents = json_object(), *value;
    const char *key;

    json_object_foreach(sample, key, value)
    {
        if (strcmp(key, "/") != 0) {
            add_content(contents, key);
        }
    }
    if (file != NULL) {
        add_content(contents, file);
    }
    /* 0.8 does not say whether the path is a single file. */
    if (json_object_size(contents) > 0) {
        json_t *record = json_pack("{s:O}", "contents", contents);

        if (!json_is_true(json_object_get(sample, "/"))) {
            json_object_set(record, "is_file", json_boolean(file != NULL));
        }
        json_object_set_new(link, "record", record);
    }
    json_decref(contents);
}

/* ---- Links -------------------------------------------------------------- */

/* Returns why the link ends, or NULL. */
static const char *judge_link(json_t *link)
{
    const json_t *sample = json_object_get(link, "sample");

    if (core_json_integer(link, "changes") > 0) {
        return _("its path seems to have been reused");
    }
    if (json_is_false(json_object_get(sample, "/")) &&
        core_json_integer(link, "quota") == 0) {
        return _("none of its files is there any more");
    }
    if (json_object_size(json_object_get(link, "items")) == 0) {
        return _("its item was withdrawn");
    }
    return NULL;
}

/* The engine deletes an expired link, with its unfinished uploads. */
static void end_link(json_t *link, const char *why)
{
    json_object_set_new(link, "until", json_integer(0));
    log_warn("upgrade", _("the link %08x has ended: %s"),
             (unsigned)core_json_integer(link, "id"), why);
}

static void convert_link(void *conversion, const struct profiledb_row *row)
{
    struct link_conversion *v = conversion;
    const char *key = (const char *)row->key, *why;
    json_t *link = json_loadb((const char *)row->value, row->size, 0, NULL);

    v->group = json_string_value(json_object_get(link, "group"));
    v->items = json_object_get(link, "items");
    if (row->is_damaged || v->group == NULL) { /* the engine reports it */
        json_decref(link);
        return;
    }
    add_pins(v, key, link);
    if (v->has_failed) { /* pins may be missing */
        json_decref(link);
        return;
    }
    why = judge_link(link);
    if (why != NULL && core_json_integer(link, "until") != 0) {
        end_link(link, why);
    }
    add_record(link, json_object_get(link, "sample"));
    json_object_del(link, "sample");
    json_object_del(link, "changes");
    jsonrow_put(v->db, PROFILEDB_NOTES, key, link);
}

int oldlinks_convert(struct profile *p, struct err *e)
{
    struct link_conversion v = {.db = profile_db(p)};
    const int rv = profiledb_each(v.db, PROFILEDB_NOTES, prefix, strlen(prefix),
                                  convert_link, &v);

    return rv < 0 || v.has_failed ? upgrade_step_unreadable(v.db, e) : 0;
}
