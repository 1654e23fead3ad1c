/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/raftlog.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "util/mem.h"

void raftlog_init(struct raftlog *l, const struct raftlog_head *head)
{
    *l = (struct raftlog){
        .head = *head, .servers = head->snapshot.servers, .is_dirty = true};
    l->head.first = MAX(head->first, 1);
    l->head.last = l->head.first - 1;
    l->unwritten = l->head.first;
}

static void release(struct raftlog_row *row)
{
    if (--row->holders == 0) {
        free(row);
    }
}

static size_t count_rows(const struct raftlog *l)
{
    return (size_t)(l->head.last + 1 - l->head.first);
}

void raftlog_close(struct raftlog *l)
{
    for (size_t i = 0; l->rows != NULL && i < count_rows(l); i++) {
        release(l->rows[i]);
    }
    free(l->rows);
    l->rows = NULL;
}

struct raftlog_row *raftlog_row(const struct raftlog *l, uint64_t index)
{
    return index < l->head.first || index > l->head.last
               ? NULL
               : l->rows[index - l->head.first];
}

uint64_t raftlog_term(const struct raftlog *l, uint64_t index)
{
    const struct raftlog_row *row = raftlog_row(l, index);

    if (row != NULL) {
        return row->term;
    }
    return index == l->head.snapshot.index ? l->head.snapshot.term : 0;
}

uint64_t raftlog_bytes(const struct raftlog *l, uint64_t after, uint64_t last)
{
    const struct raftlog_row *from =
        raftlog_row(l, MAX(after + 1, l->head.first));
    const struct raftlog_row *to = raftlog_row(l, last);

    return from == NULL || to == NULL || last <= after
               ? 0
               : to->offset + to->size - from->offset;
}

/* The members as of `index`. */
static struct raftlog_servers servers_at(const struct raftlog *l,
                                         uint64_t index)
{
    for (; index > l->head.snapshot.index; index--) {
        const struct raftlog_row *row = raftlog_row(l, index);

        if (row->type == RAFTLOG_CHANGE) {
            struct raftlog_servers s = {.index = index, .size = row->size};

            assert(row->size <= sizeof(s.data));
            memcpy(s.data, row->data, row->size);
            return s;
        }
    }
    return l->head.snapshot.servers;
}

void raftlog_append(struct raftlog *l, uint64_t term, enum raftlog_type type,
                    const void *data, size_t size)
{
    const struct raftlog_row *before = raftlog_row(l, l->head.last);
    struct raftlog_row *row = mem_alloc(sizeof(*row) + size);
    size_t count = count_rows(l);

    if (count == l->capacity) {
        l->capacity = 2 * count + 64;
        l->rows = mem_resize(l->rows, l->capacity, sizeof(*l->rows));
    }
    *row = (struct raftlog_row){.holders = 1,
                                .type = type,
                                .index = ++l->head.last,
                                .term = term,
                                .size = size};
    row->offset = before == NULL ? 0 : before->offset + before->size;
    memcpy(row->data, data, size);
    l->rows[count] = row;
    l->is_dirty = true;
    if (type == RAFTLOG_CHANGE) {
        l->servers = servers_at(l, row->index);
    }
}

void raftlog_truncate(struct raftlog *l, uint64_t index)
{
    assert(index > l->head.snapshot.index && index <= l->head.last + 1);
    for (; l->head.last >= index; l->head.last--) {
        release(raftlog_row(l, l->head.last));
    }
    l->unwritten = MIN(l->unwritten, index);
    l->is_dirty = true;
    if (l->servers.index >= index) {
        l->servers = servers_at(l, l->head.last);
    }
}

void raftlog_compact(struct raftlog *l, uint64_t index, uint64_t first)
{
    struct raftlog_snapshot s = {index, raftlog_term(l, index),
                                 servers_at(l, index)};
    size_t gone = (size_t)(first - l->head.first);

    for (size_t i = 0; i < gone; i++) {
        release(l->rows[i]);
    }
    l->head.snapshot = s;
    l->head.first = first;
    memmove(l->rows, l->rows + gone, count_rows(l) * sizeof(*l->rows));
    l->is_dirty = true;
}

void raftlog_restart(struct raftlog *l, const struct raftlog_snapshot *s)
{
    struct raftlog_head head = l->head;

    head.snapshot = *s;
    head.first = s->index + 1;
    raftlog_close(l);
    raftlog_init(l, &head);
}

void raftlog_begin_write(struct raftlog *l, struct raftlog_write *w)
{
    uint64_t from = MAX(l->unwritten, l->head.first);

    w->head = l->head;
    w->count = (size_t)(l->head.last + 1 - from);
    w->rows = mem_calloc(w->count + 1, sizeof(*w->rows));
    w->has_image = false;
    for (size_t i = 0; i < w->count; i++) {
        w->rows[i] = raftlog_row(l, from + i);
        w->rows[i]->holders++;
    }
    l->unwritten = l->head.last + 1;
    l->is_dirty = false;
}

void raftlog_end_write(struct raftlog *l, struct raftlog_write *w,
                       bool is_written)
{
    if (!is_written) {
        l->is_dirty = true;
        if (w->count > 0) {
            l->unwritten = MIN(l->unwritten, w->rows[0]->index);
        }
    }
    while (w->count > 0) {
        release(w->rows[--w->count]);
    }
    free(w->rows);
    w->rows = NULL;
}
