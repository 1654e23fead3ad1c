/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/rowlist.h"

#include <stdlib.h>
#include <string.h>

#include "util/mem.h"

struct rowlist_sorting {
    const struct rowlist *list;
    const struct rowlist_rules *rules;
};

void rowlist_close(struct rowlist *l)
{
    free(l->slots);
    free(l->order);
    free(l->rows);
    free(l->marked);
}

size_t rowlist_changed(const struct rowlist_source *s, uint64_t since,
                       size_t slot)
{
    slot = s->clock == since ? s->count : slot;
    while (slot < s->count && s->stamps[slot] <= since) {
        slot++;
    }
    return slot;
}

static const void *row_in(const struct rowlist *l, size_t slot)
{
    return (const char *)l->source.rows + slot * l->source.size;
}

struct rowlist_slot *rowlist_slot(const struct rowlist *l, const void *row)
{
    return &l->slots[((uintptr_t)row - (uintptr_t)l->source.rows) /
                     l->source.size];
}

static void make_room(struct rowlist *l)
{
    if (l->source.count > l->room) {
        l->room = 2 * l->source.count;
        l->slots = mem_resize(l->slots, l->room, sizeof *l->slots);
        l->order = mem_resize(l->order, l->room, sizeof *l->order);
        l->rows = mem_resize(l->rows, l->room, sizeof *l->rows);
        l->marked = mem_resize(l->marked, l->room, sizeof *l->marked);
    }
}

/* ---- Order -------------------------------------------------------------- */

static int compare_slots(const void *left, const void *right, void *arg)
{
    const struct rowlist_sorting *s = arg;

    return s->rules->compare(s->rules->arg,
                             row_in(s->list, *(const uint32_t *)left),
                             row_in(s->list, *(const uint32_t *)right));
}

/* The changed slots that are shown go into `fresh`; returns their count. */
static size_t judge_slots(struct rowlist *l, const struct rowlist_rules *rules,
                          uint64_t since, uint32_t *fresh)
{
    size_t count = 0;

    for (size_t n = 0; n < l->source.count; n++) {
        struct rowlist_slot *slot = &l->slots[n];

        if (l->source.stamps[n] > since) {
            *slot = (struct rowlist_slot){.is_fresh = true};
            rules->judge(rules->arg, row_in(l, n), slot);
        } else {
            slot->is_fresh = false;
            if (rules->has_new_filter && slot->is_shown) {
                slot->matches = slot->is_outside = slot->is_folded = false;
                rules->sift(rules->arg, row_in(l, n), slot);
            }
        }
        if (slot->is_shown && (slot->is_fresh || rules->has_new_order)) {
            fresh[count++] = (uint32_t)n;
        }
    }
    return count;
}

static void drop_changed(struct rowlist *l)
{
    size_t kept = 0;

    for (size_t i = 0; i < l->order_count; i++) {
        if (l->order[i] < l->source.count && !l->slots[l->order[i]].is_fresh) {
            l->order[kept++] = l->order[i];
        }
    }
    l->order_count = kept;
}

/* From the end, so that each entry of the order moves once. */
static void merge(struct rowlist *l, struct rowlist_sorting *sorting,
                  const uint32_t *fresh, size_t count)
{
    size_t end = l->order_count;

    l->order_count += count;
    for (; count > 0; count--) {
        size_t low = 0, high = end;

        while (low < high) {
            size_t mid = low + (high - low) / 2;

            if (compare_slots(&l->order[mid], &fresh[count - 1], sorting) > 0) {
                high = mid;
            } else {
                low = mid + 1;
            }
        }
        memmove(l->order + low + count, l->order + low,
                (end - low) * sizeof *l->order);
        l->order[low + count - 1] = fresh[count - 1];
        end = low;
    }
}

static void reorder(struct rowlist *l, const struct rowlist_rules *rules,
                    uint64_t since)
{
    struct rowlist_sorting sorting = {l, rules};
    uint32_t *fresh = mem_resize(NULL, l->source.count + 1, sizeof *fresh);
    size_t count = judge_slots(l, rules, since, fresh);

    l->order_count = rules->has_new_order ? 0 : l->order_count;
    drop_changed(l);
    qsort_r(fresh, count, sizeof *fresh, compare_slots, &sorting);
    merge(l, &sorting, fresh, count);
    free(fresh);
}

/* ---- What is listed ----------------------------------------------------- */

static void add(struct rowlist_sum *sum, const struct rowlist_slot *slot)
{
    sum->files += slot->weight.files;
    sum->bytes += slot->weight.bytes;
    sum->folders += slot->weight.folders;
    sum->directories += slot->weight.directories;
}

void rowlist_collect(struct rowlist *l)
{
    l->count = l->level_count = l->marked_count = 0;
    l->shown_sum = l->sum = l->marked_sum = (struct rowlist_sum){0};
    for (size_t i = 0; i < l->order_count; i++) {
        const struct rowlist_slot *slot = &l->slots[l->order[i]];

        if (!slot->is_outside) {
            l->level_count++;
            add(&l->shown_sum, slot);
        }
        if (slot->matches && !slot->is_folded) {
            l->rows[l->count++] = row_in(l, l->order[i]);
            add(&l->sum, slot);
        }
        if (slot->matches && slot->is_marked) {
            l->marked[l->marked_count++] = row_in(l, l->order[i]);
            add(&l->marked_sum, slot);
        }
    }
}

void rowlist_unmark(struct rowlist *l)
{
    for (size_t n = 0; n < l->source.count; n++) {
        l->slots[n].is_marked = false;
    }
    l->marked_count = 0;
    l->marked_sum = (struct rowlist_sum){0};
}

void rowlist_update(struct rowlist *l, const struct rowlist_source *source,
                    const struct rowlist_rules *rules, int *row)
{
    uint64_t since = l->source.clock;
    size_t chosen = *row >= 0 && (size_t)*row < l->count
                        ? (size_t)(rowlist_slot(l, l->rows[*row]) - l->slots)
                        : SIZE_MAX;

    if (source->clock == since && !rules->has_new_order &&
        !rules->has_new_filter) {
        return;
    }
    l->source = *source;
    make_room(l);
    reorder(l, rules, since);
    rowlist_collect(l);
    /* A changed slot may hold another row by now. */
    if (chosen >= source->count || l->slots[chosen].is_fresh) {
        return;
    }
    for (size_t i = 0; i < l->count; i++) {
        if (l->rows[i] == row_in(l, chosen)) {
            *row = (int)i;
            return;
        }
    }
}
