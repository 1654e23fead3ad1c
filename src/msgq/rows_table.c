/* SPDX-License-Identifier: MIT */
/* Tables of rows: adding, copying, sorting and freeing, by the descriptions in
 * rows.c. */
#include "config.h"

#include "msgq/rows.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/rowfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

void *rows_at(const struct rows *r, size_t n)
{
    return (char *)r->any + n * rows_row_size(r->kind);
}

void rows_init(struct rows *r, enum rows_kind kind)
{
    *r = (struct rows){.kind = kind};
}

void *rows_add(struct rows *r)
{
    size_t size = rows_row_size(r->kind);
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

void rows_move(struct rows *to, struct rows *from)
{
    to->kind = from->kind;
    for (size_t n = 0; n < from->count; n++) {
        memcpy(rows_add(to), rows_at(from, n), rows_row_size(from->kind));
    }
    from->count = 0;
    rows_close(from);
}

/* The text of a row that field `f` is about. */
static char **text_at(void *row, const struct rowfield *f)
{
    return (char **)((char *)row + f->offset);
}

void rows_copy_row(enum rows_kind kind, void *to, const void *from)
{
    const struct rowfield *f;

    memcpy(to, from, rows_row_size(kind));
    for (f = rows_fields(kind); f->type != ROWFIELD_END; f++) {
        if (f->type == ROWFIELD_TEXT) {
            *text_at(to, f) = mem_strdup(*text_at(to, f));
        }
    }
}

void rows_copy(struct rows *to, const struct rows *from)
{
    rows_init(to, from->kind);
    for (size_t n = 0; n < from->count; n++) {
        rows_copy_row(from->kind, rows_add(to), rows_at(from, n));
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

const char *rows_file_author(const struct row_file *f)
{
    return f->credit != NULL ? f->credit : f->publisher;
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
    const struct rowfield *f = rows_field(r->kind, key);

    assert(f->type == ROWFIELD_TEXT);
    if (r->count > 1) {
        qsort_r(r->any, r->count, rows_row_size(r->kind), compare_texts,
                (void *)(uintptr_t)f);
    }
}

void rows_clear_at(struct rows *r, size_t n)
{
    void *row = rows_at(r, n);
    const struct rowfield *f;

    for (f = rows_fields(r->kind); f->type != ROWFIELD_END; f++) {
        if (r->kind == ROWS_FIELDS) { /* a password may be among them */
            mem_free_secret(*text_at(row, f));
        } else if (f->type == ROWFIELD_TEXT) {
            free(*text_at(row, f));
        }
    }
    memset(row, 0, rows_row_size(r->kind));
}

void rows_close(struct rows *r)
{
    for (size_t n = 0; n < r->count; n++) {
        rows_clear_at(r, n);
    }
    free(r->any);
    rows_init(r, ROWS_NONE);
}

void rows_drop(void *rows)
{
    rows_close(rows);
    free(rows);
}

const char *rows_key(const struct rows *r, size_t n)
{
    if (r->kind != ROWS_TRANSFERS) {
        return r->files[n].hash;
    }
    return r->transfers[n].hash != NULL ? r->transfers[n].hash
                                        : r->transfers[n].key;
}

uint64_t rows_fingerprint(const struct rows *r, size_t n)
{
    void *row = rows_at(r, n);
    const struct rowfield *f;
    uint64_t sum[2] = {0}; /* so far, and the next field if it is a number */

    for (f = rows_fields(r->kind); f->type != ROWFIELD_END; f++) {
        const void *data = (const char *)row + f->offset;
        size_t size = 0;

        if (f->type == ROWFIELD_TEXT) {
            data = *text_at(row, f);
            size = data != NULL ? strlen(data) + 1 : 0;
        } else if (f->type == ROWFIELD_U32S || f->type == ROWFIELD_U64S) {
            size = f->count * (f->type == ROWFIELD_U32S ? 4 : 8);
        } else {
            sum[1] = (uint64_t)rows_number(f, row);
        }
        sum[0] = siphash(sum, data != NULL ? data : "", size);
    }
    return sum[0];
}
