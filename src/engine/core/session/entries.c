/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/entries.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/local/disk/disk.h"
#include "trust/history.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    ENTRIES_PAGE = 250,       /* that are taken from one answer */
    ENTRIES_LINE = 24 * 1024, /* bytes; escapes may double them, and a line to a
                                 tracker has 64 KiB */
};

struct entries {
    struct entries_setup setup;
    char pin[SESSION_PIN_SIZE];
    char group[ENTRY_HASH_SIZE];
    json_t *result; /* not NULL: a worker has it, and what follows */
    struct entry *page[ENTRIES_PAGE];
    size_t count;
    struct err error;
    bool is_canceled;
};

static void ask(struct entries *r);

static void release(void *arg)
{
    struct entries *r = arg;

    while (r->count > 0) {
        entry_free(r->page[--r->count]);
    }
    json_decref(r->result);
    json_decref(r->setup.which);
    free(r);
}

static void end(struct entries *r, int code, const char *text)
{
    r->setup.on_end(r->setup.arg, code, text, code == 0 ? r->result : NULL);
    release(r);
}

const char *entries_unknown_text(void)
{
    return _("the group's history has an entry that this version does not "
             "know; upgrade p2ptui");
}

/* On a worker. */
static void check_page(void *arg)
{
    struct entries *r = arg;
    json_t *list = json_object_get(r->result, "entries");

    while (r->count < json_array_size(list) && r->count < ENTRIES_PAGE) {
        const char *text = "", *signature = "";
        struct entry *entry;

        (void)json_unpack(json_array_get(list, r->count), "{s:s,s:s}", "text",
                          &text, "signature", &signature);
        if (entry_read(text, signature, &entry, &r->error) < 0) {
            return;
        }
        if (r->group[0] == '\0') {
            memcpy(r->group, entry->hash, sizeof r->group);
        }
        entry_check_ahead(entry, r->group);
        r->page[r->count++] = entry;
    }
}

static void on_checked(void *arg)
{
    struct entries *r = arg;
    json_int_t all = json_integer_value(json_object_get(r->result, "count"));
    size_t count = r->count;
    int rv;

    if (r->is_canceled) {
        release(r);
        return;
    }
    r->count = 0;
    rv = r->setup.take(r->setup.arg, r->setup.from, r->page, count, &r->error);
    r->setup.from += (uint32_t)count;
    if (rv >= 0 && r->error.code == P2P_ENOTSUP) {
        end(r, P2P_ENOTSUP, entries_unknown_text());
    } else if (rv < 0 || r->error.code < 0) {
        /* Why the rules refuse an entry must not pass for the tracker's answer.
         */
        end(r, rv == P2P_EAGAIN ? rv : P2P_EVERIFY, r->error.text);
    } else if (count > 0 && r->setup.from < all) {
        ask(r);
    } else {
        end(r, 0, NULL);
    }
}

static void on_page(void *arg, int code, const char *text, json_t *result)
{
    struct entries *r = arg;

    if (code != 0 || result == NULL) {
        end(r, code != 0 ? code : P2P_EPROTO, text);
        return;
    }
    r->result = json_deep_copy(result);
    disk_submit(r->setup.port, &(struct disk_job){.work = check_page,
                                                  .done = on_checked,
                                                  .drop = release,
                                                  .arg = r,
                                                  .class = DISK_URGENT});
}

static void ask(struct entries *r)
{
    json_t *params = json_deep_copy(r->setup.which);

    json_decref(r->result);
    r->result = NULL;
    json_object_set_new(params, "from", json_integer(r->setup.from));
    session_call_to(r->setup.session, r->pin,
                    r->setup.method != NULL ? r->setup.method : "group.entries",
                    params, on_page, r);
}

struct entries *entries_read(const struct entries_setup *setup)
{
    struct entries *r = mem_calloc(1, sizeof *r);

    r->setup = *setup;
    snprintf(r->pin, sizeof r->pin, "%s", setup->pin);
    snprintf(r->group, sizeof r->group, "%s",
             setup->group != NULL ? setup->group : "");
    ask(r);
    return r;
}

void entries_cancel(struct entries *r)
{
    if (r != NULL && r->result != NULL) {
        r->is_canceled = true;
    } else if (r != NULL) {
        session_forget(r->setup.session, r);
        release(r);
    }
}

int entries_append(struct history *h, struct entry **entries, size_t count,
                   struct err *e)
{
    int rv = 0;

    for (size_t i = 0; i < count; i++) {
        if (rv == 0) {
            rv = history_add(h, entries[i], e);
        } else {
            entry_free(entries[i]);
        }
    }
    return rv < 0 ? P2P_EVERIFY : 0;
}

json_t *entries_pack(const char *group, uint32_t from,
                     struct entry *const *entries, uint32_t *count)
{
    json_t *list = json_array();
    json_t *params =
        json_pack("{s:I,s:o}", "from", (json_int_t)from, "entries", list);
    size_t size = 0;
    uint32_t i;

    for (i = 0; i < *count && size < ENTRIES_LINE; i++) {
        size += strlen(entries[i]->text) + PUBKEY_SIGNATURE_MAX;
        json_array_append_new(list,
                              json_pack("{s:s,s:s}", "text", entries[i]->text,
                                        "signature", entries[i]->signature));
    }
    *count = i;
    if (from > 0) {
        json_object_set_new(params, "group_id",
                            json_stringn(group, CARD_ID_SIZE - 1));
    }
    return params;
}
