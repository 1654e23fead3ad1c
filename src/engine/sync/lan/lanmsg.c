/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/lanmsg.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/peers/member/introduce.h"
#include "trust/lines.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/peermsg.h"

const char *lanmsg_text(json_t *object, const char *name)
{
    const char *text = json_string_value(json_object_get(object, name));

    return text != NULL ? text : "";
}

static bool read_number(json_t *object, const char *name, uint32_t *out)
{
    json_t *value = json_object_get(object, name);
    json_int_t n = json_integer_value(value);

    *out = (uint32_t)n;
    return json_is_integer(value) && n >= 0 && n <= INT32_MAX;
}

json_t *lanmsg_write_history(const char *group_id,
                             const struct peermsg_history *h)
{
    json_t *params = json_pack("{s:s,s:s,s:I}", "group", group_id, "head",
                               h->head, "length", (json_int_t)h->length);

    if (h->kind != PEERMSG_HEAD) {
        json_object_set_new(params, "from", json_integer(h->from));
    }
    if (h->kind == PEERMSG_PAGE) {
        json_t *page = json_array();

        for (size_t at = 0; at < h->size; at += strlen(h->page + at) + 1) {
            json_array_append_new(page, json_string(h->page + at));
        }
        json_object_set_new(params, "page", page);
    }
    return params;
}

static bool read_page(json_t *page, struct peermsg_history *h)
{
    for (size_t i = 0; i < json_array_size(page); i += 2) {
        const char *text = json_string_value(json_array_get(page, i));
        const char *signature = json_string_value(json_array_get(page, i + 1));

        if (text == NULL || signature == NULL ||
            !peermsg_add_entry(h, text, signature)) {
            return false;
        }
    }
    return json_is_array(page);
}

bool lanmsg_read_history(json_t *params, struct peermsg_history *out)
{
    const char *head = lanmsg_text(params, "head");
    json_t *page = json_object_get(params, "page");

    *out = (struct peermsg_history){.kind = PEERMSG_HEAD};
    if (!lines_is_hex(head, sizeof out->head - 1) ||
        !read_number(params, "length", &out->length) || out->length == 0) {
        return false;
    }
    memcpy(out->head, head, sizeof out->head);
    if (page == NULL && json_object_get(params, "from") == NULL) {
        return true;
    }
    out->kind = page != NULL ? PEERMSG_PAGE : PEERMSG_WANT;
    return read_number(params, "from", &out->from) &&
           (page == NULL || read_page(page, out));
}

json_t *lanmsg_write_offer(const struct catalog_offer *o)
{
    char *text = listing_text(&o->listing);
    json_t *row = json_pack(
        "{s:s,s:s,s:s,s:I,s:I,s:I,s:b,s:b}", "listing", text, "signer",
        o->listing.signer, "signature", o->listing.signature, "pieces",
        (json_int_t)o->piece_count, "piece_length", (json_int_t)o->piece_length,
        "files", (json_int_t)o->files, "directory", o->is_directory, "seed",
        o->has_all);

    if (o->path != NULL) {
        json_object_set_new(row, "path", json_string(o->path));
    }
    free(text);
    return row;
}

bool lanmsg_read_offer(json_t *row, struct catalog_offer *out)
{
    const char *path = json_string_value(json_object_get(row, "path"));
    struct err e = {0};

    *out = (struct catalog_offer){
        .is_directory = json_is_true(json_object_get(row, "directory")),
        .has_all = json_is_true(json_object_get(row, "seed")),
    };
    if (!read_number(row, "files", &out->files) ||
        !read_number(row, "pieces", &out->piece_count) ||
        !read_number(row, "piece_length", &out->piece_length) ||
        listing_read_known(
            lanmsg_text(row, "listing"), lanmsg_text(row, "signer"),
            lanmsg_text(row, "signature"), &out->listing, &e) != 0) {
        return false;
    }
    if (path != NULL && !out->is_directory &&
        manifest_listed_path_fits(path, out->listing.name)) {
        out->path = path;
    }
    return true;
}

json_t *lanmsg_write_forwarded(const struct lanmsg_forwarded *f)
{
    json_t *row = lanmsg_write_offer(&f->offer), *holders = json_array();

    for (size_t i = 0; i < f->count; i++) {
        const struct lanmsg_holder *h = &f->holders[i];

        json_array_append_new(
            holders, json_pack("[s,s,b]", h->user_id, h->id, h->has_all));
    }
    json_object_set_new(row, "holders", holders);
    json_object_set_new(row, "seeders", json_integer(f->seeders));
    json_object_set_new(row, "leechers", json_integer(f->leechers));
    return row;
}

static bool read_holder(json_t *one, struct lanmsg_holder *out)
{
    const char *user_id, *id;
    int has_all;

    if (json_unpack(one, "[s,s,b]", &user_id, &id, &has_all) != 0 ||
        !lines_is_hex(user_id, sizeof out->user_id - 1) ||
        !lines_is_hex(id, sizeof out->id - 1)) {
        return false;
    }
    memcpy(out->user_id, user_id, sizeof out->user_id);
    memcpy(out->id, id, sizeof out->id);
    out->has_all = has_all;
    return true;
}

bool lanmsg_read_forwarded(json_t *row, struct lanmsg_forwarded *out)
{
    json_t *holders = json_object_get(row, "holders");
    uint32_t seeders, leechers;

    *out = (struct lanmsg_forwarded){.count = json_array_size(holders)};
    if (out->count == 0 || out->count > LANMSG_HOLDERS ||
        !read_number(row, "seeders", &seeders) ||
        !read_number(row, "leechers", &leechers) ||
        seeders + leechers > ROSTER_MEMBERS_MAX) {
        return false;
    }
    out->seeders = (uint16_t)seeders;
    out->leechers = (uint16_t)leechers;
    for (size_t i = 0; i < out->count; i++) {
        if (!read_holder(json_array_get(holders, i), &out->holders[i])) {
            return false;
        }
    }
    return lanmsg_read_offer(row, &out->offer);
}

static char *address_text(const char *address, int64_t time)
{
    return mem_printf("p2p address 1\n%s\n%" PRId64 "\n", address, time);
}

json_t *lanmsg_write_address(const char *address, int64_t time,
                             const struct key *k)
{
    char signer[PUBKEY_SIZE], signature[PUBKEY_SIGNATURE_MAX];
    char *text = address_text(address, time);

    if (k != NULL) {
        pubkey_of(k, signer);
        pubkey_sign(k, text, strlen(text), signature);
    }
    free(text);
    return json_pack("{s:s,s:I,s:s*,s:s*}", "address", address, "time",
                     (json_int_t)time, "signer", k != NULL ? signer : NULL,
                     "signature", k != NULL ? signature : NULL);
}

bool lanmsg_read_address(json_t *params, struct lanmsg_address *out)
{
    const char *signer = lanmsg_text(params, "signer");
    struct peermsg_address a;
    char *text;
    bool is_good;

    out->time = json_integer_value(json_object_get(params, "time"));
    if (!introduce_from_text(lanmsg_text(params, "address"), &a) ||
        out->time < 0 || strlen(signer) >= sizeof out->signer) {
        return false;
    }
    introduce_to_text(&a, out->address);
    snprintf(out->signer, sizeof out->signer, "%s", signer);
    text = address_text(out->address, out->time);
    is_good =
        signer[0] == '\0' || pubkey_check(signer, text, strlen(text),
                                          lanmsg_text(params, "signature"));
    free(text);
    return is_good;
}
