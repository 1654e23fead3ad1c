/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/transfer_promise.h"

#include "engine/local/index/indexrow.h"
#include "engine/local/selection/selection.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"

void transfer_promise_note(struct file_selection **promise,
                           const struct transfer *t)
{
    /* A copy that is being opened does not know its words yet. */
    if (*promise != NULL || t == NULL || transfer_is_opening(t)) {
        return;
    }
    *promise = transfer_choice_filter(t);
    selection_drop(promise, SELECT_STRAY, NULL); /* nobody asked for those */
    if (*promise == NULL) {
        selection_add(promise, SELECT_GET, SELECT_EVERYTHING);
    }
}

struct bitfield *transfer_promise_unselected(const struct transfer *t,
                                             const struct file_selection *a,
                                             const struct file_selection *b)
{
    const struct manifest *m = transfer_manifest(t);
    struct file_selection *own = transfer_choice_filter(t);
    struct bitfield *files = selection_files(a, m);
    struct bitfield *others = selection_excluded(b, m);
    struct bitfield *selected = selection_files(own, m);

    bitfield_subtract(files, others);
    bitfield_subtract(files, selected);
    bitfield_free(selected);
    bitfield_free(others);
    selection_clear(&own);
    return files;
}

char *transfer_promise_error(const struct transfer *t,
                             const struct file_selection *promise,
                             const struct file_selection *asked)
{
    struct bitfield *files;
    uint32_t count;

    if (promise == NULL || t == NULL) {
        return NULL;
    }
    files = transfer_promise_unselected(t, promise, asked);
    count = bitfield_count(files);
    bitfield_free(files);
    if (count == 0) {
        return NULL;
    }
    return mem_printf(
        ngettext("another command has changed the selection of %s/%s, which "
                 "now leaves out %u file that you asked for",
                 "another command has changed the selection of %s/%s, which "
                 "now leaves out %u files that you asked for",
                 count),
        transfer_row(t)->directory, transfer_row(t)->file_name,
        (unsigned)count);
}
