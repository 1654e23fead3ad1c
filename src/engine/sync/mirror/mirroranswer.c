/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/mirroranswer.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/sync/mirror/dirscan.h"
#include "msgq/rows.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

struct mirroranswer_wait {
    STAILQ_ENTRY(mirroranswer_wait) link;
    uint64_t request;
};

void mirroranswer_count(struct mirroranswer *a, struct dirscan *found)
{
    core_touch_status(a->core);
    leftout_close(&a->left_out);
    a->left_out = found->left_out;
    memset(&found->left_out, 0, sizeof found->left_out);
    a->files = (unsigned)found->file_count;
    a->refusals = a->failures = 0;
    a->bytes = 0;
    for (size_t i = 0; i < found->file_count; i++) {
        a->bytes += found->files[i].stamp.size;
    }
    for (enum leftout_cause c = LEFTOUT_NONE; c <= LEFTOUT_KEYS; c++) {
        a->failures += a->left_out.totals[c];
    }
}

void mirroranswer_refuse(struct mirroranswer *a,
                         const struct dirscan_file *file,
                         enum leftout_cause cause)
{
    a->refusals++;
    a->bytes -= file->stamp.size;
    leftout_add(&a->left_out, file->path, cause);
}

bool mirroranswer_count_unseen(struct mirroranswer *a, uint64_t size)
{
    if (a->left_out.totals[LEFTOUT_TOO_MANY] == 0) {
        return false;
    }
    a->left_out.totals[LEFTOUT_TOO_MANY]--;
    a->left_out.total--;
    a->failures--;
    a->files++;
    a->bytes += size;
    return true;
}

bool mirroranswer_is_due(const struct mirroranswer *a)
{
    return !STAILQ_EMPTY(&a->waits);
}

unsigned mirroranswer_count_served(const struct mirroranswer *a)
{
    unsigned count = a->files - a->refusals;
    const struct mirror_hold *h;
    size_t cursor = 0;

    while ((h = map_next(a->held, &cursor, NULL, NULL)) != NULL) {
        count -= h->is_new && count > 0;
    }
    return count;
}

void mirroranswer_list_held(const struct mirroranswer *a, struct leftout *out)
{
    const struct mirror_hold *h;
    size_t cursor = 0;

    while ((h = map_next(a->held, &cursor, NULL, NULL)) != NULL) {
        leftout_add(out, h->path, LEFTOUT_BUSY);
    }
}

static void reply_figures(struct mirroranswer *a, uint64_t request)
{
    char *rest = leftout_text(&a->left_out), *first, *list;
    struct leftout held = {0};
    struct rows rows;

    mirroranswer_list_held(a, &held);
    first = leftout_text(&held);
    list = mem_printf("%s%s", first, rest);
    rows_init(&rows, ROWS_FIELDS);
    core_add_field(&rows, "directory", _("Directory"), a->directory);
    core_add_field(&rows, "group", _("Group"), a->group);
    core_add_number(&rows, "files", _("Files"), mirroranswer_count_served(a));
    core_add_number(&rows, "size", _("Size"), a->bytes);
    core_add_number(&rows, "refused", _("Not shared"),
                    a->refusals + a->failures -
                        a->left_out.totals[LEFTOUT_DOWNLOAD]);
    core_add_number(&rows, "litter", _("Junk"),
                    a->left_out.totals[LEFTOUT_LITTER]);
    core_add_number(&rows, "left_out_count", _("Left out in all"),
                    a->left_out.total + held.total);
    core_add_field(&rows, LEFTOUT_KEY, _("Left out"), list);
    for (size_t i = 0; i < a->left_out.advice_count; i++) {
        core_warn(a->core, request, a->left_out.advice[i].word, a->group, "%s",
                  a->left_out.advice[i].text);
    }
    core_reply_rows(a->core, request, &rows);
    leftout_close(&held);
    free(list);
    free(first);
    free(rest);
}

void mirroranswer_send(struct mirroranswer *a, int code, const char *text)
{
    while (!STAILQ_EMPTY(&a->waits)) {
        struct mirroranswer_wait *w = STAILQ_FIRST(&a->waits);

        STAILQ_REMOVE_HEAD(&a->waits, link);
        if (code == 0) {
            reply_figures(a, w->request);
        } else {
            core_reply(a->core, w->request, code, text);
        }
        free(w);
    }
}

void mirroranswer_wait(struct mirroranswer *a, uint64_t request)
{
    struct mirroranswer_wait *w = mem_calloc(1, sizeof *w);

    w->request = request;
    task_set_sequel(a->core, request, "serve");
    STAILQ_INSERT_TAIL(&a->waits, w, link);
}
