/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/peercard.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/buf.h"
#include "util/err.h"
#include "util/jsonout.h"
#include "util/mem.h"

enum {
    ID_DIGITS = 17,
    LAST_MAX = PLACE_TEXT_MAX + 3, /* the last address, in quotes */
    REST_MAX = LAST_MAX + 64       /* and "have" and "seed" */
};

/* The members that do not change. The list of addresses is the last and still
 * open. */
static char *make_text(const struct peercard *c, const char *user,
                       enum place_view view)
{
    char addresses[PLACE_ADDRESSES_MAX][PLACE_TEXT_MAX];
    size_t count = place_addresses(&c->place, view, addresses);
    char id[ID_DIGITS];
    struct jsonout j;
    struct buf b;
    char *text;

    buf_init(&b, PEERCARD_TEXT_MAX - REST_MAX);
    jsonout_init(&j, &b);
    snprintf(id, sizeof(id), "%016" PRIx64, c->id);
    jsonout_begin_object(&j);
    jsonout_member(&j, "user", user);
    jsonout_member(&j, "user_id", c->user_id);
    jsonout_member(&j, "id", id);
    if (c->place.callable != CALLABLE_UNKNOWN && view == PLACE_FAR) {
        jsonout_member(&j, "reach", callable_word(c->place.callable));
    }
    jsonout_key(&j, "addresses");
    jsonout_begin_array(&j);
    for (size_t i = 0; i < count; i++) {
        jsonout_string(&j, addresses[i]);
    }
    text = mem_strndup((const char *)buf_head(&b), buf_length(&b));
    buf_close(&b);
    return text;
}

void peercard_init(struct peercard *c, const char *user, const char *user_id,
                   uint64_t id, const struct place *place)
{
    snprintf(c->user_id, sizeof(c->user_id), "%s", user_id);
    c->id = id;
    c->place = *place;
    for (int view = 0; view < PLACE_VIEWS; view++) {
        c->texts[view] = make_text(c, user, (enum place_view)view);
    }
}

void peercard_close(struct peercard *c)
{
    for (int view = 0; view < PLACE_VIEWS; view++) {
        free(c->texts[view]);
    }
}

bool peercard_is(const struct peercard *c, const char *user_id, uint64_t id,
                 const struct place *place)
{
    return c->id == id && place_is_equal(&c->place, place) &&
           strcmp(c->user_id, user_id) == 0;
}

/* Millions are written: printf would take half of the time. */
static size_t put_digits(uint32_t number, char *out)
{
    char digits[10];
    size_t count = 0;

    do {
        digits[count++] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    for (size_t i = 0; i < count; i++) {
        out[i] = digits[count - 1 - i];
    }
    return count;
}

/* What only this reader is told. */
static size_t put_last_address(const struct peercard *c,
                               const struct place_reader *reader, char *out)
{
    char address[PLACE_TEXT_MAX];

    if (!place_at_tracker(&c->place, reader, address)) {
        return 0;
    }
    return (size_t)snprintf(out, LAST_MAX, "%s\"%s\"",
                            out[-1] == '[' ? "" : ",", address);
}

void peercard_write(const struct peercard *c, const struct place_reader *reader,
                    uint32_t have, bool is_seed, struct buf *out)
{
    static const char key[] = "],\"have\":";
    const char *end = is_seed ? ",\"seed\":true}" : ",\"seed\":false}";
    const char *text = c->texts[place_view(&c->place, reader)];
    size_t length = strlen(text);
    char *start = (char *)buf_reserve(out, length + REST_MAX);
    char *at = start;

    if (start == NULL) {
        return;
    }
    memcpy(at, text, length);
    at += length;
    at += put_last_address(c, reader, at);
    memcpy(at, key, sizeof(key) - 1);
    at += sizeof(key) - 1;
    at += put_digits(have, at);
    memcpy(at, end, strlen(end));
    at += strlen(end);
    buf_commit(out, (size_t)(at - start));
}

void peercard_write_left(const char *user_id, uint64_t id, struct buf *out)
{
    buf_printf(out, "{\"user_id\":\"%s\",\"id\":\"%016" PRIx64 "\"}", user_id,
               id);
}
