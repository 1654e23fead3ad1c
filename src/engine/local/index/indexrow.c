/* SPDX-License-Identifier: MIT */
/* The stored form of a row: NUMBERS unsigned LEB128 numbers, the hash, then
 * TEXTS NUL-terminated strings. An empty file name stands for the item's
 * name. */
#include "config.h"

#include "engine/local/index/indexrow.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/pack.h"
#include "trust/listing.h"
#include "util/buf.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"

enum number {
    STATE,
    PAUSED,
    WISH,
    FLAGS,
    SERIAL,
    SIZE,
    SIGNATURE,
    CHOSEN_SIZE,
    HAVE,
    FINISHED,
    MTIME,
    CTIME,
    INODE,
    DEVICE,
    TOOK,
    PIECE_COUNT,
    PIECE_LENGTH,
    PIECES_HAVE,
    FILES,
    FILES_HERE,
    RANK,
    LEFT_OUT,
    LITTER,
    HIDDEN,
    REUSED, /* only with HAS_REUSED */
    NUMBERS,
};
enum flag {
    IS_DIRECTORY = 1,
    IS_PARTIAL = 2,
    IS_ORIGINAL = 4,
    IS_SEQUENTIAL = 8,
    IS_WITHDRAWN = 16,
    NEEDS_DETAILS = 32,
    HAS_REUSED = 64,
    IS_RETIRED = 128,
    IS_ADOPTED = 256,
    IS_SHARED = 512,
    HAS_HASH = 1024, /* always set; upgrade/oldrows.c converts other rows */
    IS_FURTHER = 2048,
    HAS_OWN_NAME = 4096,
    LACKS_CONSENT = 8192,
    /* 16384 is set in some rows of releases up to 0.9: do not reuse it. */
    HAS_SELECTION = 32768,
    HAS_MARKS = 65536,
    LACKS_HIDDEN = 131072,
};
enum { TEXTS = 9 };

static uint64_t flags_of(const struct index_row *r)
{
    return HAS_HASH | (r->is_directory ? IS_DIRECTORY : 0U) |
           (r->is_partial ? IS_PARTIAL : 0U) |
           (r->has_selection ? HAS_SELECTION : 0U) |
           (r->has_marks ? HAS_MARKS : 0U) |
           (r->is_original ? IS_ORIGINAL : 0U) |
           (r->is_adopted ? IS_ADOPTED : 0U) | (r->is_shared ? IS_SHARED : 0U) |
           (r->role == INDEX_FURTHER ? IS_FURTHER : 0U) |
           (r->has_own_name ? HAS_OWN_NAME : 0U) |
           (r->is_sequential ? IS_SEQUENTIAL : 0U) |
           (r->is_withdrawn ? IS_WITHDRAWN : 0U) |
           (r->is_retired ? IS_RETIRED : 0U) |
           (r->needs_details ? NEEDS_DETAILS : 0U) |
           (r->lacks_consent ? LACKS_CONSENT : 0U) |
           (r->lacks_hidden ? LACKS_HIDDEN : 0U) |
           (r->reused > 0 ? HAS_REUSED : 0U);
}

static void put_numbers(struct buf *out, const struct index_row *r)
{
    const uint64_t numbers[NUMBERS] = {r->state,
                                       r->is_paused,
                                       r->wish,
                                       flags_of(r),
                                       r->serial,
                                       r->size,
                                       r->signature,
                                       r->chosen_size,
                                       r->have,
                                       (uint64_t)r->finished,
                                       (uint64_t)r->stamp.mtime_ns,
                                       (uint64_t)r->stamp.ctime_ns,
                                       r->stamp.inode,
                                       r->stamp.device,
                                       r->took_ms,
                                       r->piece_count,
                                       r->piece_length,
                                       r->pieces_have,
                                       r->files,
                                       r->files_here,
                                       r->rank,
                                       r->left_out_count,
                                       r->litter,
                                       r->hidden,
                                       r->reused};

    for (size_t i = 0; i < (r->reused > 0 ? NUMBERS : REUSED); i++) {
        pack_number(out, numbers[i]);
    }
}

uint8_t *indexrow_encode(const struct index_row *row, size_t *size)
{
    const char *const texts[TEXTS] = {
        row->group,
        row->group_id,
        row->by,
        row->name,
        row->publisher,
        row->directory,
        strcmp(row->file_name, row->name) != 0 ? row->file_name : "",
        row->givers != NULL ? row->givers : "",
        row->left_out_summary != NULL ? row->left_out_summary : ""};
    struct buf value;

    buf_init(&value, PACK_MAX);
    put_numbers(&value, row);
    (void)buf_append(&value, row->hash, INDEX_HASH);
    for (size_t i = 0; i < TEXTS; i++) {
        (void)buf_append(&value, texts[i], strlen(texts[i]) + 1);
    }
    *size = buf_length(&value);
    return value.data;
}

static bool get_texts(const uint8_t *at, const uint8_t *end,
                      struct index_row *out)
{
    const char **const texts[TEXTS] = {
        &out->group,     &out->group_id,  &out->by,
        &out->name,      &out->publisher, &out->directory,
        &out->file_name, &out->givers,    &out->left_out_summary};

    for (size_t i = 0; i < TEXTS; i++) {
        const uint8_t *nul = memchr(at, 0, (size_t)(end - at));

        if (nul == NULL) {
            return false;
        }
        *texts[i] = (const char *)at;
        at = nul + 1;
    }
    out->file_name = out->file_name[0] != '\0' ? out->file_name : out->name;
    out->givers = out->givers[0] != '\0' ? out->givers : NULL;
    if (out->left_out_summary[0] == '\0') {
        out->left_out_summary = NULL;
    }
    return at == end;
}

static struct index_row row_of(const uint64_t n[NUMBERS])
{
    return (struct index_row){
        .state = (uint8_t)n[STATE],
        .is_paused = n[PAUSED] != 0,
        .wish = (uint8_t)n[WISH],
        .role = (n[FLAGS] & IS_FURTHER) != 0 ? INDEX_FURTHER : INDEX_MAIN,
        .has_own_name = (n[FLAGS] & HAS_OWN_NAME) != 0,
        .is_directory = (n[FLAGS] & IS_DIRECTORY) != 0,
        .is_partial = (n[FLAGS] & IS_PARTIAL) != 0,
        .has_selection = (n[FLAGS] & HAS_SELECTION) != 0,
        .has_marks = (n[FLAGS] & HAS_MARKS) != 0,
        .is_original = (n[FLAGS] & IS_ORIGINAL) != 0,
        .is_adopted = (n[FLAGS] & IS_ADOPTED) != 0,
        .is_shared = (n[FLAGS] & IS_SHARED) != 0,
        .is_sequential = (n[FLAGS] & IS_SEQUENTIAL) != 0,
        .is_retired = (n[FLAGS] & IS_RETIRED) != 0,
        .is_withdrawn = (n[FLAGS] & IS_WITHDRAWN) != 0,
        .needs_details = (n[FLAGS] & NEEDS_DETAILS) != 0,
        .lacks_consent = (n[FLAGS] & LACKS_CONSENT) != 0,
        .lacks_hidden = (n[FLAGS] & LACKS_HIDDEN) != 0,
        .serial = n[SERIAL],
        .size = n[SIZE],
        .signature = n[SIGNATURE],
        .chosen_size = n[CHOSEN_SIZE],
        .have = n[HAVE],
        .finished = (int64_t)n[FINISHED],
        .reused = n[REUSED],
        .stamp = {(int64_t)n[MTIME], (int64_t)n[CTIME], n[INODE], n[DEVICE]},
        .took_ms = (uint32_t)n[TOOK],
        .piece_count = (uint32_t)n[PIECE_COUNT],
        .piece_length = (uint32_t)n[PIECE_LENGTH],
        .pieces_have = (uint32_t)n[PIECES_HAVE],
        .files = (uint32_t)n[FILES],
        .files_here = (uint32_t)n[FILES_HERE],
        .rank = (uint32_t)n[RANK],
        .left_out_count = (uint32_t)n[LEFT_OUT],
        .litter = (uint32_t)n[LITTER],
        .hidden = (uint32_t)n[HIDDEN],
    };
}

bool indexrow_decode(const uint8_t key[INDEX_HASH], const uint8_t *value,
                     size_t size, struct index_row *out)
{
    uint64_t n[NUMBERS];
    struct unpack u = {.at = value, .left = size};

    for (size_t i = 0; i < REUSED; i++) {
        n[i] = unpack_number(&u);
    }
    n[REUSED] = (n[FLAGS] & HAS_REUSED) != 0 ? unpack_number(&u) : 0;
    if (u.has_failed || (n[FLAGS] & HAS_HASH) == 0 || u.left < INDEX_HASH) {
        return false;
    }
    if (n[STATE] < INDEX_INCOMPLETE || n[STATE] > INDEX_DAMAGED ||
        n[PAUSED] > 1 || n[WISH] > INDEX_NOT_WANTED) {
        return false;
    }
    *out = row_of(n);
    memcpy(out->hash, u.at, INDEX_HASH);
    memcpy(out->copy, key, INDEX_HASH);
    return get_texts(u.at + INDEX_HASH, value + size, out);
}

bool indexrow_is_stopped(const struct index_row *row)
{
    return row->is_paused && row->state != INDEX_INCOMPLETE;
}

char *indexrow_place_word(const struct index_row *row)
{
    char *path = mem_join(row->directory, row->file_name);
    char *word = spelling_escaped(path);

    free(path);
    return word;
}

bool index_key_equal(const struct index_key *a, const struct index_key *b)
{
    return memcmp(a, b, sizeof *a) == 0;
}

void indexrow_copy_key(const struct index_row *row, uint8_t out[INDEX_HASH])
{
    char *path = mem_join(row->directory, row->file_name);
    uint8_t digest[SHA256_SIZE];

    xattr_tag_item(row->group_id, row->by, row->name, out);
    sha256_digest(path, strlen(path), digest);
    memcpy(out + XATTR_TAG_ITEM, digest, INDEX_HASH - XATTR_TAG_ITEM);
    free(path);
}

uint64_t indexrow_signature(const struct listing *l)
{
    static const uint64_t no_secret[2];

    return siphash(no_secret, (const uint8_t *)l->signature,
                   strlen(l->signature));
}

void indexrow_listing(const struct index_row *row, struct listing *out)
{
    *out = (struct listing){.size = row->size, .serial = row->serial};
    snprintf(out->group, sizeof out->group, "%s", row->group_id);
    snprintf(out->by, sizeof out->by, "%s", row->by);
    snprintf(out->name, sizeof out->name, "%s", row->name);
    hex_encode(row->hash, INDEX_HASH, out->hash);
}
