/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "msgq/tape.h"

#include <errno.h>
#include <inttypes.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "msgq/rowfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"

#define TAPE_MAGIC "p2ptui-tape 1 now="

static const char *const event_words[] = {
    [EVENT_REPLY] = "reply",     [EVENT_PROGRESS] = "progress",
    [EVENT_SESSION] = "session", [EVENT_ROWS] = "rows",
    [EVENT_PIECES] = "pieces",   [EVENT_RATES] = "rates",
    [EVENT_NOTICE] = "notice",   [EVENT_STOPPED] = "stopped",
};

enum { EVENT_WORDS = sizeof(event_words) / sizeof(event_words[0]) };

/* ---- Writing ----------------------------------------------------------- */

/* After the first error nothing more is written, so it is asked for once. */
struct tape_writer {
    struct buf *b;
    int rv;
};

#define PUT(w, ...) \
    ((w)->rv = (w)->rv != 0 ? (w)->rv : buf_printf((w)->b, __VA_ARGS__))

static void put_plain(struct tape_writer *w, const char *text)
{
    w->rv = w->rv != 0 ? w->rv : buf_append_text(w->b, text);
}

static void put_text(struct tape_writer *w, const char *key, const char *text)
{
    put_plain(w, " ");
    put_plain(w, key);
    put_plain(w, "=\"");
    for (; *text != '\0' && w->rv == 0; text++) {
        unsigned char c = (unsigned char)*text;

        if (c == '"' || c == '\\') {
            PUT(w, "\\%c", c);
        } else if (c < 0x20 || c == 0x7f) {
            PUT(w, "\\x%02x", c);
        } else {
            size_t plain = 1;

            while (text[plain] > '"' && text[plain] != '\\' &&
                   text[plain] != 0x7f) {
                plain++;
            }
            w->rv = buf_append(w->b, text, plain);
            text += plain - 1;
        }
    }
    put_plain(w, "\"");
}

/* Numbers as runs: "3*0,1,2*7". Without any the key is left out, too. */
static void put_runs(struct tape_writer *w, const char *key, size_t count,
                     uint64_t (*at)(const void *array, size_t n),
                     const void *array)
{
    size_t i, run;

    if (array == NULL || count == 0) {
        return;
    }
    PUT(w, " %s", key);
    for (i = 0; i < count; i += run) {
        uint64_t value = at(array, i);

        for (run = 1; i + run < count && at(array, i + run) == value; run++) {
        }
        PUT(w, i > 0 ? "," : "=");
        if (run > 1) {
            PUT(w, "%zu*", run);
        }
        PUT(w, "%" PRIu64, value);
    }
}

static uint64_t at_u64(const void *array, size_t n)
{
    return ((const uint64_t *)array)[n];
}

static uint64_t at_u32(const void *array, size_t n)
{
    return ((const uint32_t *)array)[n];
}

static uint64_t at_byte(const void *array, size_t n)
{
    return ((const uint8_t *)array)[n];
}

static uint64_t at_bit(const void *array, size_t n)
{
    return ((const uint8_t *)array)[n / 8] >> (7 - n % 8) & 1;
}

static uint64_t at_arriving(const void *array, size_t n)
{
    return ((const struct event_piece_arriving *)array)[n].piece;
}

static uint64_t at_done(const void *array, size_t n)
{
    return ((const struct event_piece_arriving *)array)[n].done;
}

static uint64_t at_total(const void *array, size_t n)
{
    return ((const struct event_piece_arriving *)array)[n].total;
}

static uint64_t at_bad(const void *array, size_t n)
{
    return ((const struct event_piece_bad *)array)[n].piece;
}

static uint64_t at_letter(const void *array, size_t n)
{
    return (uint8_t)((const struct event_piece_arriving *)array)[n].letter;
}

/* The same, left out when every number is 0. */
static void put_array(struct tape_writer *w, const char *key, size_t count,
                      uint64_t (*at)(const void *array, size_t n),
                      const void *array)
{
    for (size_t i = 0; i < count; i++) {
        if (at(array, i) != 0) {
            put_runs(w, key, count, at, array);
            return;
        }
    }
}

static void put_fields(struct tape_writer *w, const struct rowfield *f,
                       const void *row)
{
    for (; f->type != ROWFIELD_END; f++) {
        const void *at = (const char *)row + f->offset;

        if (f->type == ROWFIELD_TEXT) {
            if (*(char *const *)at != NULL) {
                put_text(w, f->key, *(char *const *)at);
            }
        } else if (f->type == ROWFIELD_U64S) {
            put_array(w, f->key, f->count, at_u64, at);
        } else if (f->type == ROWFIELD_U32S) {
            put_array(w, f->key, f->count, at_u32, at);
        } else if (rows_number(f, row) != 0) {
            PUT(w, " %s=%" PRId64, f->key, rows_number(f, row));
        }
    }
}

static void put_pieces(struct tape_writer *w, const struct event_pieces *p)
{
    PUT(w, " pieces=%" PRIu32 " length=%" PRIu32, p->piece_count,
        p->piece_length);
    put_runs(w, "have", p->piece_count, at_bit, p->have);
    put_runs(w, "copies", p->piece_count, at_byte, p->copies);
    put_runs(w, "source", p->piece_count, at_byte, p->source);
    put_runs(w, "arriving", p->arriving_count, at_arriving, p->arriving);
    put_runs(w, "letters", p->arriving_count, at_letter, p->arriving);
    put_runs(w, "blocks_done", p->arriving_count, at_done, p->arriving);
    put_runs(w, "blocks_total", p->arriving_count, at_total, p->arriving);
    put_array(w, "down", EVENT_HISTORY, at_u32, p->rates_down);
    put_array(w, "up", EVENT_HISTORY, at_u32, p->rates_up);
    put_runs(w, "bad", p->bad_count, at_bad, p->bad);
    /* Who gave a bad piece stands behind them, in their order. */
    for (uint32_t i = 0; i < p->bad_count; i++) {
        put_text(w, "blamed", p->bad[i].user == NULL ? "" : p->bad[i].user);
    }
}

int tape_write_start(struct buf *b, int64_t now)
{
    return buf_printf(b, TAPE_MAGIC "%" PRId64 "\n", now);
}

int tape_write(struct buf *b, int64_t at_ms, const struct event *e,
               enum command_kind asked)
{
    struct tape_writer w = {.b = b};

    PUT(&w, "%" PRId64 " %s", at_ms, event_words[e->kind]);
    if (asked != COMMAND_KIND_COUNT) {
        PUT(&w, " asked=%s", command_kind_name(asked));
    }
    put_fields(&w, event_fields(), e);
    if (e->kind == EVENT_PIECES) {
        put_pieces(&w, &e->pieces);
    }
    if (e->rows.kind != ROWS_NONE) {
        PUT(&w, " rows=%s", rows_kind_word(e->rows.kind));
    }
    PUT(&w, "\n");
    for (size_t i = 0; i < e->rows.count; i++) {
        size_t before = buf_length(b);

        put_fields(&w, rows_fields(e->rows.kind), rows_at(&e->rows, i));
        /* A row that knows nothing is a line all the same, with a blank. */
        PUT(&w, buf_length(b) > before ? "\n" : " \n");
    }
    return w.rv;
}

/* ---- Reading ----------------------------------------------------------- */

struct tape_reader {
    const char *at; /* the rest of the text */
    unsigned line;
    struct err *e;
    uint64_t *numbers; /* of the runs that were read last */
    size_t count, room;
};

static int complain(const struct tape_reader *r, const char *what)
{
    return err_set(r->e, P2P_EINVAL, "line %u: %s", r->line, what);
}

/* A number that ends where a value may end. */
static int read_number(struct tape_reader *r, int64_t *out)
{
    char *end;

    if (r->at[r->at[0] == '-' ? 1 : 0] < '0' ||
        r->at[r->at[0] == '-' ? 1 : 0] > '9') {
        return complain(r, "a number is missing");
    }
    errno = 0;
    /* Unsigned 64 bit values come back as the bits they are. */
    *out = r->at[0] == '-' ? strtoll(r->at, &end, 10)
                           : (int64_t)strtoull(r->at, &end, 10);
    if (errno != 0) {
        return complain(r, "a number is too large");
    }
    r->at = end;
    return 0;
}

static int read_escape(struct tape_reader *r, struct buf *b)
{
    char c = r->at[0];

    if (c == 'x' && hex_byte(r->at + 1) >= 0) {
        c = (char)hex_byte(r->at + 1);
        r->at += 2;
    } else if (c != '"' && c != '\\') {
        return complain(r, "an unknown escape");
    }
    if (c == '\0') {
        return complain(r, "a text cannot hold a NUL");
    }
    r->at++;
    return buf_append(b, &c, 1);
}

static int read_text(struct tape_reader *r, char **out)
{
    struct buf b;
    int rv = 0;

    if (r->at[0] != '"') {
        return complain(r, "a text must stand in quotes");
    }
    buf_init(&b, TAPE_MESSAGE_MAX);
    r->at++;
    while (rv == 0 && *r->at != '"') {
        if (*r->at == '\0' || *r->at == '\n') {
            rv = complain(r, "a text is not closed");
        } else if (*r->at == '\\') {
            r->at++;
            rv = read_escape(r, &b);
        } else {
            size_t plain = strcspn(r->at, "\"\\\n");

            rv = buf_append(&b, r->at, plain);
            r->at += plain;
        }
    }
    if (rv == 0) {
        r->at++;
        free(*out);
        *out = mem_strndup((const char *)buf_head(&b), buf_length(&b));
    }
    mem_wipe(buf_head(&b), buf_length(&b)); /* it may be a password */
    buf_close(&b);
    return rv;
}

/* "3*0,1": at most `max` numbers into r->numbers, also when it fails. */
static int read_runs(struct tape_reader *r, size_t max)
{
    for (r->count = 0;; r->at++) {
        int64_t times = 1, value = 0;
        int rv = read_number(r, &value);

        if (rv == 0 && *r->at == '*') {
            r->at++;
            times = value;
            rv = read_number(r, &value);
        }
        if (rv == 0 && (times < 1 || (uint64_t)times > max - r->count)) {
            rv = complain(r, "more numbers than pieces");
        }
        while (rv == 0 && times-- > 0) {
            if (r->count == r->room) {
                r->room = r->room == 0 ? 16 : r->room * 2;
                r->numbers =
                    mem_resize(r->numbers, r->room, sizeof(*r->numbers));
            }
            r->numbers[r->count++] = (uint64_t)value;
        }
        if (rv != 0 || *r->at != ',') {
            return rv;
        }
    }
}

static bool fits(const struct rowfield *f, int64_t value)
{
    switch (f->type) {
    case ROWFIELD_BOOL:
        return value == 0 || value == 1;
    case ROWFIELD_CHAR:
        return value >= 0 && value <= 127;
    case ROWFIELD_ENUM: /* it becomes an index */
        return value >= 0 && (uint64_t)value < f->count;
    case ROWFIELD_I32:
        return value >= INT32_MIN && value <= INT32_MAX;
    case ROWFIELD_U16:
        return value >= 0 && value <= UINT16_MAX;
    case ROWFIELD_U32:
        return value >= 0 && value <= UINT32_MAX;
    default:
        return true;
    }
}

static void set_number(const struct rowfield *f, void *row, int64_t value)
{
    void *at = (char *)row + f->offset;

    switch (f->type) {
    case ROWFIELD_BOOL:
        *(bool *)at = value != 0;
        break;
    case ROWFIELD_CHAR:
        *(char *)at = (char)value;
        break;
    case ROWFIELD_ENUM:
    case ROWFIELD_I32:
        *(int32_t *)at = (int32_t)value;
        break;
    case ROWFIELD_U16:
        *(uint16_t *)at = (uint16_t)value;
        break;
    case ROWFIELD_U32:
        *(uint32_t *)at = (uint32_t)value;
        break;
    default:
        *(int64_t *)at = value;
        break;
    }
}

static int read_array(struct tape_reader *r, enum rowfield_type type,
                      size_t count, void *at)
{
    int rv = read_runs(r, count);

    for (size_t i = 0; i < r->count; i++) {
        uint64_t n = r->numbers[i];

        if (type == ROWFIELD_U64S) {
            ((uint64_t *)at)[i] = n;
        } else {
            ((uint32_t *)at)[i] = n > UINT32_MAX ? UINT32_MAX : (uint32_t)n;
        }
    }
    return rv;
}

static int read_field(struct tape_reader *r, const struct rowfield *f,
                      void *row)
{
    void *at = (char *)row + f->offset;
    int64_t value = 0;
    int rv;

    if (f->type == ROWFIELD_TEXT) {
        return read_text(r, (char **)at);
    }
    if (f->type == ROWFIELD_U64S || f->type == ROWFIELD_U32S) {
        return read_array(r, f->type, f->count, at);
    }
    rv = read_number(r, &value);
    if (rv == 0 && !fits(f, value)) {
        rv = complain(r, "a number is out of range");
    }
    if (rv == 0) {
        set_number(f, row, value);
    }
    return rv;
}

/* The key before "=", or an error. Blanks before it are passed over; *out is
 * NULL at the end of the line. */
static int read_key(struct tape_reader *r, const char **out, size_t *length)
{
    r->at += strspn(r->at, " ");
    *length = strspn(r->at, "abcdefghijklmnopqrstuvwxyz_");
    *out = NULL;
    if (*r->at == '\n' || *r->at == '\0') {
        return 0;
    }
    if (*length == 0 || r->at[*length] != '=') {
        return complain(r, "key=value is missing");
    }
    *out = r->at;
    r->at += *length + 1;
    return 0;
}

static bool is_key(const char *key, size_t length, const char *word)
{
    return strlen(word) == length && memcmp(key, word, length) == 0;
}

static const struct rowfield *find_field(const struct rowfield *f,
                                         const char *key, size_t length)
{
    for (; f->type != ROWFIELD_END; f++) {
        if (is_key(key, length, f->key)) {
            return f;
        }
    }
    return NULL;
}

/* A word without quotes, of at most `size` - 1 bytes. */
static int read_word(struct tape_reader *r, char *out, size_t size)
{
    size_t length = strcspn(r->at, " \n");

    if (length == 0 || length >= size) {
        return complain(r, "a word is missing or too long");
    }
    memcpy(out, r->at, length);
    out[length] = '\0';
    r->at += length;
    return 0;
}

static int read_bytes(struct tape_reader *r, uint32_t count, bool as_bits,
                      uint8_t **out)
{
    int rv = read_runs(r, count);

    free(*out);
    *out = mem_calloc(as_bits ? (count + 7) / 8 + 1 : count + 1, 1);
    for (size_t i = 0; i < r->count; i++) {
        if (!as_bits) {
            (*out)[i] = r->numbers[i] > 255 ? 255 : (uint8_t)r->numbers[i];
        } else if (r->numbers[i] != 0) {
            (*out)[i / 8] |= (uint8_t)(0x80u >> i % 8);
        }
    }
    return rv;
}

/* Numbers of pieces, each of which exists. */
static int read_piece_numbers(struct tape_reader *r,
                              const struct event_pieces *p)
{
    int rv = read_runs(r, p->piece_count);

    for (size_t i = 0; i < r->count && rv == 0; i++) {
        if (r->numbers[i] >= p->piece_count) {
            rv = complain(r, "no such piece");
        }
    }
    return rv;
}

static int read_bad(struct tape_reader *r, struct event_pieces *p)
{
    int rv;

    if (p->bad != NULL) {
        return complain(r, "bad pieces are told twice");
    }
    rv = read_piece_numbers(r, p);
    if (rv != 0) {
        return rv;
    }
    p->bad = mem_calloc(r->count, sizeof(*p->bad));
    p->bad_count = (uint32_t)r->count;
    for (size_t i = 0; i < r->count; i++) {
        p->bad[i].piece = (uint32_t)r->numbers[i];
    }
    return 0;
}

static int read_blamed(struct tape_reader *r, struct event_pieces *p)
{
    char *user = NULL;
    uint32_t i = 0;
    int rv = read_text(r, &user);

    while (rv == 0 && i < p->bad_count && p->bad[i].user != NULL) {
        i++;
    }
    if (rv == 0 && i == p->bad_count) {
        rv = complain(r, "more are blamed than pieces are bad");
    }
    if (rv == 0) {
        p->bad[i].user = user;
        return 0;
    }
    free(user);
    return rv;
}

static int read_arriving(struct tape_reader *r, struct event_pieces *p)
{
    int rv = read_piece_numbers(r, p);

    if (rv != 0) {
        return rv;
    }
    free(p->arriving);
    p->arriving = mem_calloc(r->count, sizeof(*p->arriving));
    p->arriving_count = (uint32_t)r->count;
    for (size_t i = 0; i < r->count; i++) {
        p->arriving[i].piece = (uint32_t)r->numbers[i];
    }
    return 0;
}

/* What is told of the arriving pieces, in their order. */
static int read_arriving_part(struct tape_reader *r, struct event_pieces *p,
                              const char *key)
{
    int rv = read_runs(r, p->arriving_count);

    for (size_t i = 0; i < r->count; i++) {
        struct event_piece_arriving *a = &p->arriving[i];

        if (key[0] == 'l') {
            a->letter = (char)(r->numbers[i] & 0x7f);
        } else if (key[7] == 'd') {
            a->done = (uint32_t)r->numbers[i];
        } else {
            a->total = (uint32_t)r->numbers[i];
        }
    }
    return rv;
}

static int read_piece_size(struct tape_reader *r, struct event_pieces *p,
                           bool is_count)
{
    int64_t number = 0;
    int rv = read_number(r, &number);

    if (rv == 0 && (number < 0 || number > TAPE_PIECES_MAX)) {
        rv = complain(r, "too many pieces");
    } else if (rv == 0 && !is_count) {
        p->piece_length = (uint32_t)number;
    } else if (rv == 0 && p->piece_count > 0) {
        rv = complain(r, "pieces are told twice");
    } else if (rv == 0) {
        p->piece_count = (uint32_t)number;
    }
    return rv;
}

static int read_piece_key(struct tape_reader *r, const char *key, size_t length,
                          struct event_pieces *p)
{
    int rv;

    if (is_key(key, length, "pieces") || is_key(key, length, "length")) {
        rv = read_piece_size(r, p, is_key(key, length, "pieces"));
    } else if (is_key(key, length, "have")) {
        rv = read_bytes(r, p->piece_count, true, &p->have);
    } else if (is_key(key, length, "copies")) {
        rv = read_bytes(r, p->piece_count, false, &p->copies);
    } else if (is_key(key, length, "source")) {
        rv = read_bytes(r, p->piece_count, false, &p->source);
    } else if (is_key(key, length, "arriving")) {
        rv = read_arriving(r, p);
    } else if (is_key(key, length, "letters") ||
               is_key(key, length, "blocks_done") ||
               is_key(key, length, "blocks_total")) {
        rv = read_arriving_part(r, p, key);
    } else if (is_key(key, length, "down")) {
        rv = read_array(r, ROWFIELD_U32S, EVENT_HISTORY, p->rates_down);
    } else if (is_key(key, length, "up")) {
        rv = read_array(r, ROWFIELD_U32S, EVENT_HISTORY, p->rates_up);
    } else if (is_key(key, length, "bad")) {
        rv = read_bad(r, p);
    } else if (is_key(key, length, "blamed")) {
        rv = read_blamed(r, p);
    } else {
        rv = complain(r, "an unknown key");
    }
    return rv;
}

static int read_asked(struct tape_reader *r, struct tape_event *out)
{
    char word[64];
    int kind;
    int rv = read_word(r, word, sizeof(word));

    if (rv != 0) {
        return rv;
    }
    for (kind = 0; kind < COMMAND_KIND_COUNT; kind++) {
        if (strcmp(word, command_kind_name((enum command_kind)kind)) == 0) {
            out->asked = (enum command_kind)kind;
            return 0;
        }
    }
    return complain(r, "no such command");
}

static int read_rows_kind(struct tape_reader *r, struct event *e)
{
    char word[32];
    enum rows_kind kind;
    int rv = read_word(r, word, sizeof(word));

    if (rv != 0) {
        return rv;
    }
    kind = rows_kind_from_word(word);
    if (kind == ROWS_NONE || e->rows.kind != ROWS_NONE) {
        return complain(r, "no such table");
    }
    rows_init(&e->rows, kind);
    return 0;
}

static int read_event_keys(struct tape_reader *r, struct tape_event *out)
{
    const char *key;
    size_t length;
    int rv = read_key(r, &key, &length);

    while (rv == 0 && key != NULL) {
        const struct rowfield *f = find_field(event_fields(), key, length);

        if (f != NULL) {
            rv = read_field(r, f, out->event);
        } else if (is_key(key, length, "asked")) {
            rv = read_asked(r, out);
        } else if (is_key(key, length, "rows")) {
            rv = read_rows_kind(r, out->event);
        } else {
            rv = read_piece_key(r, key, length, &out->event->pieces);
        }
        rv = rv == 0 ? read_key(r, &key, &length) : rv;
    }
    return rv;
}

/* They are written in the order of the table, so the search goes on from the
 * last one. */
static int read_fields(struct tape_reader *r, const struct rowfield *all,
                       void *row)
{
    const struct rowfield *f = all;
    const char *key;
    size_t length;
    int rv = read_key(r, &key, &length);

    while (rv == 0 && key != NULL) {
        f = find_field(f, key, length);
        f = f != NULL ? f : find_field(all, key, length);
        rv = f == NULL ? complain(r, "an unknown key") : read_field(r, f, row);
        rv = rv == 0 ? read_key(r, &key, &length) : rv;
    }
    return rv;
}

static int read_row(struct tape_reader *r, struct rows *rows)
{
    if (rows->kind == ROWS_NONE) {
        return complain(r, "a row without a table");
    }
    return read_fields(r, rows_fields(rows->kind), rows_add(rows));
}

static int read_event(struct tape_reader *r, struct tape_event *out)
{
    char word[32];
    int kind, rv = read_number(r, &out->at_ms);

    out->asked = COMMAND_KIND_COUNT;
    if (rv == 0 && out->at_ms < 0) {
        rv = complain(r, "the time is negative");
    }
    if (rv == 0 && *r->at++ != ' ') {
        rv = complain(r, "a blank is missing behind the time");
    }
    rv = rv == 0 ? read_word(r, word, sizeof(word)) : rv;
    if (rv != 0) {
        return rv;
    }
    for (kind = 0; kind < EVENT_WORDS; kind++) {
        if (strcmp(event_words[kind], word) == 0) {
            out->event = event_new((enum event_kind)kind);
            return read_event_keys(r, out);
        }
    }
    return complain(r, "no such event");
}

static int add_event(struct tape_reader *r, struct tape *t, size_t *room)
{
    if (t->count == TAPE_EVENTS_MAX) {
        return complain(r, "too many events");
    }
    if (t->count == *room) {
        *room = *room == 0 ? 64 : *room * 2;
        t->events = mem_resize(t->events, *room, sizeof(*t->events));
    }
    memset(&t->events[t->count], 0, sizeof(t->events[t->count]));
    t->count++;
    return read_event(r, &t->events[t->count - 1]);
}

static int read_lines(struct tape_reader *r, struct tape *t)
{
    size_t room = 0;
    int rv = 0;

    while (rv == 0 && *r->at != '\0') {
        r->line++;
        if (*r->at == '#') {
            r->at += strcspn(r->at, "\n");
        } else if (*r->at == ' ') {
            rv = t->count == 0
                     ? complain(r, "a row before the first event")
                     : read_row(r, &t->events[t->count - 1].event->rows);
        } else if (*r->at != '\n') {
            rv = add_event(r, t, &room);
        }
        if (rv == 0 && *r->at != '\0' && *r->at++ != '\n') {
            rv = complain(r, "something stands behind the line's end");
        }
    }
    return rv;
}

int tape_read(const char *text, struct tape *out, struct err *e)
{
    struct tape_reader r = {.at = text, .line = 1, .e = e};
    struct tape t = {.count = 0};
    int rv;

    if (strncmp(text, TAPE_MAGIC, strlen(TAPE_MAGIC)) != 0) {
        return complain(&r, "this is not a recording of p2ptui");
    }
    r.at += strlen(TAPE_MAGIC);
    rv = read_number(&r, &t.now);
    if (rv == 0 && *r.at != '\n') {
        rv = complain(&r, "something stands behind the line's end");
    }
    if (rv == 0) {
        r.at++;
        rv = read_lines(&r, &t);
    }
    free(r.numbers);
    if (rv != 0) {
        tape_close(&t);
        return rv;
    }
    *out = t;
    return 0;
}

void tape_close(struct tape *t)
{
    unsigned i;

    for (i = 0; i < t->count; i++) {
        event_free(t->events[i].event);
    }
    free(t->events);
    memset(t, 0, sizeof(*t));
}

/* ---- Single messages ---------------------------------------------------- */

/* Takes the memory of the buffer. */
static char *finish(struct tape_writer *w)
{
    if (w->rv != 0 || buf_append(w->b, "", 1) != 0) {
        buf_close(w->b);
    }
    return (char *)w->b->data;
}

char *tape_of_event(const struct event *event)
{
    struct buf b;
    struct tape_writer w = {.b = &b};

    buf_init(&b, TAPE_MESSAGE_MAX);
    w.rv = tape_write(&b, (int64_t)event->request, event, COMMAND_KIND_COUNT);
    return finish(&w);
}

char *tape_of_command(const struct command *command)
{
    struct buf b;
    struct tape_writer w = {.b = &b};

    buf_init(&b, TAPE_MESSAGE_MAX);
    PUT(&w, "%" PRIu64 " %s", command->request,
        command_kind_name(command->kind));
    put_fields(&w, command_fields(), command);
    return finish(&w);
}

int tape_to_event(const char *text, struct event **out, struct err *e)
{
    struct tape_reader r = {.at = text, .e = e};
    struct tape t = {.count = 0};
    int rv = read_lines(&r, &t);

    if (rv == 0 && t.count != 1) {
        rv = complain(&r, "this is not one event");
    } else if (rv == 0) {
        *out = t.events[0].event;
        (*out)->request = (uint64_t)t.events[0].at_ms;
        t.count = 0;
    }
    free(r.numbers);
    tape_close(&t);
    return rv;
}

int tape_to_command(const char *text, struct command **out, struct err *e)
{
    struct tape_reader r = {.at = text, .line = 1, .e = e};
    struct tape_event head = {.at_ms = 0};
    struct command *c;
    int rv = read_number(&r, &head.at_ms);

    if (rv == 0 &&
        (head.at_ms < 1 || head.at_ms > UINT32_MAX || *r.at++ != ' ')) {
        rv = complain(&r, "this is no number of a request");
    }
    rv = rv == 0 ? read_asked(&r, &head) : rv;
    if (rv != 0) {
        return rv;
    }
    c = command_new(head.asked, (uint64_t)head.at_ms);
    rv = read_fields(&r, command_fields(), c);
    if (rv == 0 && *r.at != '\0') {
        rv = complain(&r, "a command has one line");
    }
    if (rv != 0) {
        command_free(c);
        return rv;
    }
    *out = c;
    return 0;
}
