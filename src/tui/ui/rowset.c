/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/rowset.h"

#include <stdlib.h>
#include <string.h>

#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* Rows with the same text are a chain; a link is a slot + 1, and 0 the end. */
struct rowset_chains {
    struct map *first; /* text -> link; NULL until the first search */
    uint32_t *next;    /* for each slot */
};

struct rowset {
    struct rows *rows;
    size_t room; /* slots of the arrays here */
    uint64_t *stamps, clock;
    uint32_t *free_slots;
    size_t free_count;
    struct rowset_chains chains[ROWSET_MAPS];
};

struct rowset *rowset_new(void)
{
    return mem_calloc(1, sizeof(struct rowset));
}

void rowset_free(struct rowset *s)
{
    for (int by = 0; by < ROWSET_MAPS; by++) {
        map_free(s->chains[by].first, NULL);
        free(s->chains[by].next);
    }
    free(s->stamps);
    free(s->free_slots);
    free(s);
}

static size_t slot_count(const struct rowset *s)
{
    return s->rows != NULL ? s->rows->count : 0;
}

size_t rowset_count(const struct rowset *s)
{
    return slot_count(s) - s->free_count;
}

size_t rowset_slot(const struct rowset *s, const void *row)
{
    return (size_t)((const char *)row - (const char *)s->rows->any) /
           rows_row_size(s->rows->kind);
}

struct rowlist_source rowset_source(const struct rowset *s)
{
    return (struct rowlist_source){
        .rows = s->rows != NULL ? s->rows->any : NULL,
        .count = slot_count(s),
        .size = s->rows != NULL ? rows_row_size(s->rows->kind) : 0,
        .stamps = s->stamps,
        .clock = s->clock};
}

static void make_room(struct rowset *s)
{
    if (slot_count(s) <= s->room) {
        return;
    }
    s->room = 2 * slot_count(s);
    s->stamps = mem_resize(s->stamps, s->room, sizeof *s->stamps);
    s->free_slots = mem_resize(s->free_slots, s->room, sizeof *s->free_slots);
    for (int by = 0; by < ROWSET_MAPS; by++) {
        s->chains[by].next =
            mem_resize(s->chains[by].next, s->room, sizeof(uint32_t));
    }
}

void rowset_reset(struct rowset *s, struct rows *rows)
{
    s->rows = rows;
    s->free_count = 0;
    s->clock++;
    make_room(s);
    for (size_t slot = 0; slot < slot_count(s); slot++) {
        s->stamps[slot] = s->clock;
    }
    for (int by = 0; by < ROWSET_MAPS; by++) {
        map_free(s->chains[by].first, NULL);
        s->chains[by].first = NULL;
    }
}

/* ---- Maps --------------------------------------------------------------- */

static const char *text_of(const struct rows *r, enum rowset_map by, size_t n)
{
    if (by == ROWSET_KEY) {
        return rows_key(r, n);
    }
    if (r->kind != ROWS_TRANSFERS) {
        return r->files[n].name;
    }
    return by == ROWSET_NAME ? r->transfers[n].name : r->transfers[n].path;
}

static const char *group_of(const struct rows *r, size_t n)
{
    return r->kind == ROWS_TRANSFERS ? r->transfers[n].group
                                     : r->files[n].group;
}

static uint32_t set_first(struct map *first, const char *text, size_t link)
{
    /* NOLINTNEXTLINE(performance-no-int-to-ptr): a number, never followed */
    void *value = (void *)(uintptr_t)link;

    return (uint32_t)(uintptr_t)(link != 0 ? map_put_text(first, text, value)
                                           : map_remove_text(first, text));
}

static void chain(struct rowset *s, enum rowset_map by, size_t slot)
{
    struct rowset_chains *c = &s->chains[by];
    const char *text = c->first != NULL ? text_of(s->rows, by, slot) : NULL;

    if (text != NULL) {
        c->next[slot] = set_first(c->first, text, slot + 1);
    }
}

static uint32_t first_link(struct rowset *s, enum rowset_map by,
                           const char *text)
{
    struct rowset_chains *c = &s->chains[by];

    if (text == NULL) {
        return 0;
    }
    if (c->first == NULL) {
        c->first = map_new();
        for (size_t slot = slot_count(s); slot-- > 0;) {
            chain(s, by, slot);
        }
    }
    return (uint32_t)(uintptr_t)map_get_text(c->first, text);
}

static void unchain(struct rowset *s, enum rowset_map by, size_t slot)
{
    struct rowset_chains *c = &s->chains[by];
    const char *text = c->first != NULL ? text_of(s->rows, by, slot) : NULL;
    uint32_t link = first_link(s, by, text);

    if (link == slot + 1) {
        set_first(c->first, text, c->next[slot]);
    } else if (link != 0) {
        while (c->next[link - 1] != slot + 1) {
            link = c->next[link - 1];
        }
        c->next[link - 1] = c->next[slot];
    }
}

const void *rowset_find(struct rowset *s, enum rowset_map by, const char *text,
                        const char *group, const void *after)
{
    const uint32_t *next = s->chains[by].next;
    uint32_t link =
        after != NULL ? next[rowset_slot(s, after)] : first_link(s, by, text);

    while (link != 0 && group != NULL &&
           !text_equal(group, group_of(s->rows, link - 1))) {
        link = next[link - 1];
    }
    return link != 0 ? rows_at(s->rows, link - 1) : NULL;
}

/* ---- Changes ------------------------------------------------------------ */

void rowset_touch(struct rowset *s, enum rowset_map by, const char *text)
{
    for (uint32_t link = first_link(s, by, text); link != 0;
         link = s->chains[by].next[link - 1]) {
        s->stamps[link - 1] = ++s->clock;
    }
}

static size_t take_slot(struct rowset *s)
{
    if (s->free_count > 0) {
        return s->free_slots[--s->free_count];
    }
    rows_add(s->rows);
    make_room(s);
    return s->rows->count - 1;
}

void rowset_put(struct rowset *s, struct rows *from, size_t n)
{
    uint32_t link = first_link(s, ROWSET_KEY, rows_key(from, n));
    size_t slot = link != 0 ? link - 1 : take_slot(s);
    size_t size = rows_row_size(from->kind);
    bool moves[ROWSET_MAPS];

    for (enum rowset_map by = 0; by < ROWSET_MAPS; by++) {
        moves[by] =
            !text_equal(text_of(s->rows, by, slot), text_of(from, by, n));
        if (moves[by]) {
            unchain(s, by, slot);
        }
    }
    rows_clear_at(s->rows, slot);
    memcpy(rows_at(s->rows, slot), rows_at(from, n), size);
    memset(rows_at(from, n), 0, size);
    for (enum rowset_map by = 0; by < ROWSET_MAPS; by++) {
        if (moves[by]) {
            chain(s, by, slot);
        }
    }
    s->stamps[slot] = ++s->clock;
}

void rowset_remove(struct rowset *s, const char *key)
{
    uint32_t link = first_link(s, ROWSET_KEY, key);

    if (link == 0) {
        return;
    }
    for (enum rowset_map by = 0; by < ROWSET_MAPS; by++) {
        unchain(s, by, link - 1);
    }
    rows_clear_at(s->rows, link - 1);
    s->free_slots[s->free_count++] = link - 1;
    s->stamps[link - 1] = ++s->clock;
}
