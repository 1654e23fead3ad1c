/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/statuslist.h"

#include <stdlib.h>
#include <sys/param.h>

#include "msgq/status.h"
#include "util/text.h"

static void inherit(struct row_status *entry, const struct row_status *old,
                    const struct statuslist_step *step)
{
    const bool goes_on = old != NULL && !old->has_ended;
    /* Release 0.4 stored no count. */
    const bool was_dismissed = goes_on && old->is_dismissed &&
                               (old->count == 0 || entry->count <= old->count);

    entry->since = goes_on ? old->since : step->now;
    entry->is_alerted = old != NULL && old->is_alerted;
    if (entry->is_temporary) {
        entry->lasted_ms = goes_on ? old->lasted_ms + step->elapsed_ms : 0;
        entry->is_problem = entry->lasted_ms >= STATUS_PATIENCE_MS;
    }
    /* A follow rule reports its own dismissals. */
    entry->is_dismissed =
        (entry->is_dismissed || was_dismissed) && status_can_dismiss(entry);
    /* After a start it is counted up again. */
    if (entry->is_dismissed && was_dismissed) {
        entry->count = MAX(entry->count, old->count);
    }
}

/* A mass change comes first, also as a note. */
static int rank(const struct row_status *entry)
{
    return entry->kind == STATUS_FILES_LOST ? -1 : (int)entry->kind;
}

static int by_urgency(const void *left, const void *right)
{
    const struct row_status *a = left, *b = right;

    return a->is_problem != b->is_problem ? b->is_problem - a->is_problem
           : a->kind != b->kind           ? rank(a) - rank(b)
           : a->since != b->since         ? (a->since < b->since ? -1 : 1)
                                          : text_compare(a->id, b->id);
}

void statuslist_update(struct rows *list, struct rows *found,
                       const struct statuslist_step *step)
{
    for (size_t i = 0; i < found->count; i++) {
        inherit(&found->status[i], status_find(list, found->status[i].id),
                step);
    }
    for (size_t i = 0; i < list->count; i++) {
        struct row_status *old = &list->status[i];

        if (status_find(found, old->id) == NULL) {
            old->has_ended = old->has_ended || !step->may_last(step->arg, old);
            if (!old->has_ended || old->is_alerted) {
                rows_copy_row(ROWS_STATUS, rows_add(found), old);
            }
        }
    }
    if (found->count > 1) {
        qsort(found->status, found->count, sizeof *found->status, by_urgency);
    }
    rows_close(list);
    *list = *found;
}

/* Only the tracker counts copies, and members may have fetched one since its
 * last count. The entry stays in the list, to keep its date, and shows again
 * when the tracker's absence has become a problem. */
static bool is_unverifiable(const struct rows *list,
                            const struct row_status *entry)
{
    if (entry->kind != STATUS_ONLY_COPY || entry->cause != NULL) {
        return false;
    }
    for (size_t i = 0; i < list->count; i++) {
        const struct row_status *other = &list->status[i];

        if (other->kind == STATUS_NO_TRACKER && other->is_temporary &&
            !other->is_problem && text_equal(other->group, entry->group) &&
            status_is_shown(other, NULL)) {
            return true;
        }
    }
    return false;
}

void statuslist_show(const struct rows *list, const char *group,
                     struct rows *out)
{
    rows_init(out, ROWS_STATUS);
    for (size_t i = 0; i < list->count; i++) {
        const struct row_status *entry = &list->status[i];

        if (status_is_shown(entry, group) && !is_unverifiable(list, entry)) {
            rows_copy_row(ROWS_STATUS, rows_add(out), entry);
        }
    }
}

uint64_t statuslist_fingerprint(const struct rows *list)
{
    uint64_t sum = 0;

    for (size_t i = 0; i < list->count; i++) {
        struct row_status entry = list->status[i];

        entry.lasted_ms = 0;
        sum = 31 * sum +
              rows_fingerprint(&(struct rows){ROWS_STATUS, 1, .status = &entry},
                               0);
    }
    return sum;
}
