/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "msgq/rows.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/rowfield.h"
#include "util/mem.h"
#include "util/text.h"

/* What is in no table is neither freed, nor copied, nor kept by tape; what has
 * a name in JSON stands there, in this order. */
#define FIELD(kind_of, row, field, name)                         \
    {                                                            \
        .type = ROWFIELD_##kind_of, .key = #field,               \
        .offset = offsetof(struct row_##row, field), .count = 1, \
        .json = (name)                                           \
    }
#define ARRAY(kind_of, row, field, length, name)                        \
    {                                                                   \
        .type = ROWFIELD_##kind_of, .key = #field,                      \
        .offset = offsetof(struct row_##row, field), .count = (length), \
        .json = (name)                                                  \
    }
/* The place of one of these words. */
#define ENUM(row, field, list)                                             \
    {                                                                      \
        .type = ROWFIELD_ENUM, .key = #field,                              \
        .offset = offsetof(struct row_##row, field), .count = COUNT(list), \
        .json = #field, .words = (list)                                    \
    }
#define END                  \
    {                        \
        .type = ROWFIELD_END \
    }
#define COUNT(table) (sizeof(table) / sizeof((table)[0]))

static const char *const role_words[] = {
    [GROUP_NONE] = "none",         [GROUP_PENDING] = "pending",
    [GROUP_REJECTED] = "rejected", [GROUP_READER] = "reader",
    [GROUP_MEMBER] = "member",     [GROUP_ADMIN] = "admin",
    [GROUP_OWNER] = "owner",
};

static const char *const state_words[] = {
    [TRANSFER_NONE] = "none",
    [TRANSFER_HASHING] = "hashing",
    [TRANSFER_QUEUED] = "queued",
    [TRANSFER_CHECKING] = "checking",
    [TRANSFER_LOADING] = "loading",
    [TRANSFER_WAITING] = "waiting",
    [TRANSFER_PAUSED] = "paused",
    [TRANSFER_SHARING] = "sharing",
    [TRANSFER_STOPPED] = "stopped",
    [TRANSFER_FAILED] = "failed",
    [TRANSFER_PUBLISHING] = "publishing",
};

static const struct rowfield group_fields[] = {
    FIELD(TEXT, group, name, "group"),
    FIELD(TEXT, group, owner, "owner"),
    ENUM(group, role, role_words),
    FIELD(U32, group, members, "members"),
    FIELD(U32, group, online, "online"),
    FIELD(U32, group, items, "files"),
    FIELD(U32, group, requests, "requests"),
    FIELD(TEXT, group, note, "note"),
    FIELD(I64, group, created, "created"),
    FIELD(U64, group, bytes, "bytes"),
    FIELD(TEXT, group, key, "key"),
    FIELD(U32, group, owners, "owners"),
    FIELD(U32, group, invites, "invites"),
    FIELD(BOOL, group, is_hidden, "hidden"),
    FIELD(BOOL, group, has_two_histories, "two_histories"),
    END,
};

static const struct rowfield request_fields[] = {
    FIELD(TEXT, request, group, "group"),
    FIELD(TEXT, request, user, "user"),
    FIELD(TEXT, request, message, "message"),
    FIELD(I64, request, time, "time"),
    FIELD(I64, request, created, "created"),
    {.type = ROWFIELD_TEXT,
     .key = "common",
     .offset = offsetof(struct row_request, common),
     .count = 1,
     .json = "common",
     .lines = true},
    END,
};

static const struct rowfield member_fields[] = {
    FIELD(TEXT, member, user, "user"),
    ENUM(member, role, role_words),
    FIELD(BOOL, member, online, "online"),
    FIELD(I64, member, since, "since"),
    FIELD(I64, member, seen, "seen"),
    FIELD(TEXT, member, key, "key"),
    FIELD(TEXT, member, id, "id"),
    FIELD(TEXT, member, numbers, "numbers"),
    FIELD(BOOL, member, is_compared, "compared"),
    FIELD(BOOL, member, is_unchecked, "unchecked"),
    END,
};

static const struct rowfield session_fields[] = {
    FIELD(TEXT, session, address, "address"),
    FIELD(I64, session, since, "since"),
    FIELD(BOOL, session, is_own, "own"),
    END,
};

static const struct rowfield invite_fields[] = {
    FIELD(TEXT, invite, id, "id"),
    FIELD(TEXT, invite, by, "by"),
    ENUM(invite, role, role_words),
    FIELD(U32, invite, uses, "uses"),
    FIELD(I64, invite, made, "made"),
    FIELD(I64, invite, until, "until"),
    END,
};

static const struct rowfield history_fields[] = {
    FIELD(U32, history, number, "number"), FIELD(I64, history, time, "time"),
    FIELD(TEXT, history, by, "by"),        FIELD(TEXT, history, act, "act"),
    FIELD(TEXT, history, text, "text"),    END,
};

static const struct rowfield file_fields[] = {
    FIELD(TEXT, file, group, "group"),
    FIELD(TEXT, file, name, "name"),
    FIELD(TEXT, file, hash, "hash"),
    FIELD(U64, file, size, "size"),
    FIELD(BOOL, file, is_directory, "directory"),
    FIELD(TEXT, file, publisher, "publisher"),
    FIELD(I64, file, time, "time"),
    FIELD(U32, file, seeders, "seeders"),
    FIELD(U32, file, leechers, "leechers"),
    FIELD(U32, file, piece_count, "pieces"),
    FIELD(U32, file, piece_length, "piece_length"),
    ENUM(file, state, state_words),
    FIELD(U64, file, have, "have"),
    END,
};

static const struct rowfield transfer_fields[] = {
    FIELD(TEXT, transfer, group, "group"),
    FIELD(TEXT, transfer, name, "name"),
    FIELD(TEXT, transfer, hash, "hash"),
    FIELD(TEXT, transfer, path, "path"),
    ENUM(transfer, state, state_words),
    FIELD(TEXT, transfer, reason, "reason"),
    FIELD(U64, transfer, size, "size"),
    FIELD(U64, transfer, have, "have"),
    FIELD(U32, transfer, piece_count, "pieces"),
    FIELD(U32, transfer, pieces_have, "pieces_have"),
    FIELD(U32, transfer, piece_length, "piece_length"),
    FIELD(U64, transfer, rate_down, "rate_down"),
    FIELD(U64, transfer, rate_up, "rate_up"),
    FIELD(U64, transfer, total_down, "total_down"),
    FIELD(U64, transfer, total_up, "total_up"),
    FIELD(I64, transfer, eta, "eta"),
    FIELD(U32, transfer, peers, "peers"),
    FIELD(U32, transfer, seeders, "seeders"),
    FIELD(U32, transfer, bad_blocks, "bad_blocks"),
    FIELD(BOOL, transfer, is_origin, "origin"),
    FIELD(BOOL, transfer, is_original, "original"),
    ARRAY(U64S, transfer, spark_down, ROWS_SPARK, NULL),
    ARRAY(U64S, transfer, spark_up, ROWS_SPARK, NULL),
    END,
};

static const struct rowfield peer_fields[] = {
    FIELD(CHAR, peer, letter, NULL),
    FIELD(TEXT, peer, user, "user"),
    FIELD(TEXT, peer, address, "address"),
    FIELD(TEXT, peer, client, "client"),
    FIELD(U64, peer, rate_down, "rate_down"),
    FIELD(U64, peer, rate_up, "rate_up"),
    FIELD(U64, peer, total_down, "total_down"),
    FIELD(U64, peer, total_up, "total_up"),
    FIELD(I32, peer, load, "load"),
    FIELD(U32, peer, queue, "queue"),
    FIELD(I32, peer, rtt_ms, "rtt_ms"),
    FIELD(U32, peer, pieces, "pieces"),
    FIELD(BOOL, peer, is_seed, "seed"),
    FIELD(BOOL, peer, is_origin, "origin"),
    FIELD(BOOL, peer, is_incoming, "incoming"),
    FIELD(BOOL, peer, chokes_us, "chokes_us"),
    FIELD(U32, peer, bad_blocks, "bad_blocks"),
    FIELD(BOOL, peer, banned, "banned"),
    FIELD(TEXT, peer, reason, "reason"),
    FIELD(BOOL, peer, we_choke, NULL),
    FIELD(BOOL, peer, interested, NULL),
    FIELD(BOOL, peer, is_slow, NULL),
    END,
};

static const struct rowfield tracker_fields[] = {
    FIELD(TEXT, tracker, address, "address"),
    FIELD(BOOL, tracker, connected, "connected"),
    FIELD(TEXT, tracker, pin, "pin"),
    FIELD(TEXT, tracker, version, "version"),
    FIELD(I32, tracker, delay_ms, "delay_ms"),
    FIELD(TEXT, tracker, problem, "problem"),
    FIELD(I32, tracker, problem_code, NULL),
    FIELD(BOOL, tracker, is_primary, "primary"),
    FIELD(BOOL, tracker, logged_in, "logged_in"),
    FIELD(I64, tracker, cert_until, "cert_until"),
    FIELD(TEXT, tracker, role, "role"),
#define TRACKER_FIGURE(name, word)                                    \
    {.type = ROWFIELD_I64,                                            \
     .key = (word),                                                   \
     .offset = offsetof(struct row_tracker, figures[TRACKER_##name]), \
     .count = 1,                                                      \
     .json = (word)},
    TRACKER_FIGURES_X(TRACKER_FIGURE)
#undef TRACKER_FIGURE
    /* Signed ones keep their bits. */
    ARRAY(U32S, tracker, requests, ROWS_SLOTS, "requests"),
    END,
};

static const struct rowfield taker_fields[] = {
    FIELD(TEXT, taker, group, NULL),      FIELD(TEXT, taker, name, NULL),
    FIELD(TEXT, taker, user, NULL),       FIELD(U64, taker, rate_up, NULL),
    FIELD(U64, taker, total_up, NULL),    FIELD(U32, taker, pieces, NULL),
    FIELD(U32, taker, piece_count, NULL), END,
};

static const struct rowfield field_fields[] = {
    FIELD(TEXT, field, key, NULL),
    FIELD(TEXT, field, label, NULL),
    FIELD(TEXT, field, value, NULL),
    END,
};

static const struct {
    const char *word;
    size_t size; /* bytes of a row */
    const struct rowfield *fields;
} kinds[] = {
    [ROWS_NONE] = {"none", 0, NULL},
    [ROWS_GROUPS] = {"groups", sizeof(struct row_group), group_fields},
    [ROWS_REQUESTS] = {"requests", sizeof(struct row_request), request_fields},
    [ROWS_MEMBERS] = {"members", sizeof(struct row_member), member_fields},
    [ROWS_FILES] = {"files", sizeof(struct row_file), file_fields},
    [ROWS_TRANSFERS] = {"transfers", sizeof(struct row_transfer),
                        transfer_fields},
    [ROWS_PEERS] = {"peers", sizeof(struct row_peer), peer_fields},
    [ROWS_TRACKERS] = {"trackers", sizeof(struct row_tracker), tracker_fields},
    [ROWS_TAKERS] = {"takers", sizeof(struct row_taker), taker_fields},
    [ROWS_SESSIONS] = {"sessions", sizeof(struct row_session), session_fields},
    [ROWS_INVITES] = {"invites", sizeof(struct row_invite), invite_fields},
    [ROWS_HISTORY] = {"history", sizeof(struct row_history), history_fields},
    [ROWS_FIELDS] = {"fields", sizeof(struct row_field), field_fields},
};

const struct rowfield *rows_fields(enum rows_kind kind)
{
    return kinds[kind].fields;
}

size_t rows_row_size(enum rows_kind kind)
{
    return kinds[kind].size;
}

int64_t rows_number(const struct rowfield *f, const void *row)
{
    const void *at = (const char *)row + f->offset;

    switch (f->type) {
    case ROWFIELD_BOOL:
        return *(const bool *)at ? 1 : 0;
    case ROWFIELD_CHAR:
        return *(const char *)at;
    case ROWFIELD_ENUM:
    case ROWFIELD_I32:
        return *(const int32_t *)at;
    case ROWFIELD_U16:
        return *(const uint16_t *)at;
    case ROWFIELD_U32:
        return *(const uint32_t *)at;
    default:
        return *(const int64_t *)at;
    }
}

const char *rows_kind_word(enum rows_kind kind)
{
    return kinds[kind].word;
}

enum rows_kind rows_kind_from_word(const char *word)
{
    size_t i;

    for (i = 0; i < COUNT(kinds); i++) {
        if (strcmp(kinds[i].word, word) == 0) {
            return (enum rows_kind)i;
        }
    }
    return ROWS_NONE;
}

void *rows_at(const struct rows *r, size_t n)
{
    return (char *)r->any + n * kinds[r->kind].size;
}

void rows_init(struct rows *r, enum rows_kind kind)
{
    *r = (struct rows){.kind = kind};
}

void *rows_add(struct rows *r)
{
    size_t size = kinds[r->kind].size;
    void *row;

    assert(size > 0);
    /* There is always room for the next power of two. */
    if ((r->count & (r->count - 1)) == 0) {
        r->any = mem_resize(r->any, r->count == 0 ? 1 : 2 * r->count, size);
    }
    row = rows_at(r, r->count);
    memset(row, 0, size);
    r->count++;
    return row;
}

/* The text of a row that field `f` is about. */
static char **text_at(void *row, const struct rowfield *f)
{
    return (char **)((char *)row + f->offset);
}

void rows_copy(struct rows *to, const struct rows *from)
{
    const struct rowfield *f;

    rows_init(to, from->kind);
    for (size_t n = 0; n < from->count; n++) {
        void *row = rows_add(to);

        memcpy(row, rows_at(from, n), kinds[from->kind].size);
        for (f = kinds[from->kind].fields; f->type != ROWFIELD_END; f++) {
            if (f->type == ROWFIELD_TEXT) {
                *text_at(row, f) = mem_strdup(*text_at(row, f));
            }
        }
    }
}

static struct row_field *find_field(const struct rows *r, const char *key)
{
    for (size_t i = 0; r->kind == ROWS_FIELDS && i < r->count; i++) {
        if (text_equal(r->fields[i].key, key)) {
            return &r->fields[i];
        }
    }
    return NULL;
}

const char *rows_value(const struct rows *r, const char *key)
{
    const struct row_field *f = find_field(r, key);

    return f == NULL ? NULL : f->value;
}

void rows_drop_value(struct rows *r, const char *key)
{
    struct row_field *f = find_field(r, key);

    if (f != NULL) {
        free(f->key);
        free(f->label);
        mem_free_secret(f->value);
        r->count--;
        memmove(f, f + 1, (size_t)(r->fields + r->count - f) * sizeof(*f));
    }
}

static int compare_texts(const void *left, const void *right, void *arg)
{
    const struct rowfield *f = arg;
    const char *a = *(char *const *)((const char *)left + f->offset);
    const char *b = *(char *const *)((const char *)right + f->offset);
    char *folded_a, *folded_b;
    int order;

    if (a == NULL || b == NULL) {
        return a == b ? 0 : a == NULL ? 1 : -1;
    }
    folded_a = text_fold(a);
    folded_b = text_fold(b);
    order = strcmp(folded_a, folded_b);
    free(folded_a);
    free(folded_b);
    return order != 0 ? order : strcmp(a, b);
}

void rows_sort(struct rows *r, const char *key)
{
    const struct rowfield *f = kinds[r->kind].fields;

    while (f->type != ROWFIELD_END && strcmp(f->key, key) != 0) {
        f++;
    }
    assert(f->type == ROWFIELD_TEXT);
    if (r->count > 1) {
        qsort_r(r->any, r->count, kinds[r->kind].size, compare_texts,
                (void *)(uintptr_t)f);
    }
}

void rows_close(struct rows *r)
{
    const struct rowfield *f;

    for (size_t n = 0; n < r->count; n++) {
        for (f = kinds[r->kind].fields; f->type != ROWFIELD_END; f++) {
            if (r->kind == ROWS_FIELDS) { /* a password may be among them */
                mem_free_secret(*text_at(rows_at(r, n), f));
            } else if (f->type == ROWFIELD_TEXT) {
                free(*text_at(rows_at(r, n), f));
            }
        }
    }
    free(r->any);
    rows_init(r, ROWS_NONE);
}

const char *group_role_word(enum group_role role)
{
    assert((size_t)role < COUNT(role_words));
    return role_words[role];
}

int group_role_from_word(const char *word)
{
    for (size_t i = 0; i < COUNT(role_words); i++) {
        if (strcmp(role_words[i], word) == 0) {
            return (int)i;
        }
    }
    return -1;
}

const char *transfer_state_word(enum transfer_state state)
{
    assert((size_t)state < COUNT(state_words));
    return state_words[state];
}

const char *tracker_figure_word(enum tracker_figure figure)
{
    static const char *const words[TRACKER_FIGURES] = {
#define TRACKER_FIGURE(name, word) word,
        TRACKER_FIGURES_X(TRACKER_FIGURE)
#undef TRACKER_FIGURE
    };

    return words[figure];
}
