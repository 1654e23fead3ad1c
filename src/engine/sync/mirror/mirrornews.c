/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/mirrornews.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/state/core.h"
#include "engine/sync/mirror/dirscan.h"
#include "engine/sync/mirror/watches_parts.h"
#include "msgq/leftout.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

/* Those of `told` about which the scan says nothing. */
static struct map *keep_unscanned(const struct map *told,
                                  const struct dirscan *found)
{
    struct map *kept = map_new();
    const enum leftout_cause *cause;
    size_t cursor = 0, size;
    const void *key;

    while ((cause = map_next(told, &cursor, &key, &size)) != NULL) {
        char *path = mem_strndup(key, size);

        if (!dirscan_covers(found, path)) {
            (void)map_put_text(kept, path, mem_dup(cause, sizeof *cause));
        }
        free(path);
    }
    return kept;
}

struct map *mirrornews_tell_failed(struct core *c, const char *group,
                                   const struct dirscan *found,
                                   struct map *told)
{
    const struct leftout *left_out = &found->left_out;
    struct map *now = keep_unscanned(told, found);
    unsigned fresh = 0;

    for (size_t i = 0; i < left_out->count; i++) {
        const struct leftout_entry *entry = &left_out->entries[i];

        if (entry->cause > LEFTOUT_KEYS || entry->cause == LEFTOUT_TOO_MANY) {
            continue;
        }
        if (map_get_text(told, entry->path) == NULL &&
            fresh++ < MIRRORNEWS_NAMED) {
            char *words = leftout_describe(entry);

            core_notice(c, NOTICE_WARNING, group, NULL, _("Left out: %s"),
                        words);
            free(words);
        }
        free(map_put_text(now, entry->path,
                          mem_dup(&entry->cause, sizeof entry->cause)));
    }
    if (fresh > MIRRORNEWS_NAMED) {
        core_notice(c, NOTICE_WARNING, group, NULL,
                    _("Left out: %u more; 'serve' names them"),
                    fresh - MIRRORNEWS_NAMED);
    }
    map_free(told, free);
    return now;
}

void mirrornews_add(struct mirrornews *n, const char *path)
{
    size_t length = strlen(path);

    path += length < sizeof n->last ? 0 : length - sizeof n->last + 1;
    n->count++;
    snprintf(n->last, sizeof n->last, "%s", path);
}

void mirrornews_tell(struct core *c, const char *group,
                     struct mirrornews *shared, struct mirrornews *withdrawn)
{
    if (withdrawn->count == 1) {
        core_notice(c, NOTICE_INFO, group, NULL, _("%s is withdrawn from %s"),
                    withdrawn->last, group);
    } else if (withdrawn->count > 1) {
        core_notice(c, NOTICE_INFO, group, NULL,
                    ngettext("%u file is withdrawn from %s",
                             "%u files are withdrawn from %s",
                             withdrawn->count),
                    withdrawn->count, group);
    }
    if (shared->count == 1) {
        core_notice(c, NOTICE_DONE, group, NULL, _("%s is shared with %s"),
                    shared->last, group);
    } else if (shared->count > 1) {
        core_notice(c, NOTICE_DONE, group, NULL,
                    ngettext("%u file is shared with %s",
                             "%u files are shared with %s", shared->count),
                    shared->count, group);
    }
    shared->count = 0;
    withdrawn->count = 0;
}

void mirrornews_renew_warnings(struct item_watch *w, const struct leftout *l)
{
    leftout_close(&w->left_out);
    if (l->withdrawn != NULL) {
        char *key = mem_join(w->key, l->withdrawn);

        diary_keep_note(
            w->core->diary,
            (struct status_entry){
                .kind = STATUS_FILES_REMOVED,
                .key = key,
                .cause = STATUS_IGNORED,
                .group = w->group,
                .name = name_of(w),
                .message = mem_printf(
                    _("A new pattern in .p2pignore withdraws published files "
                      "from %s, such as %s. Members may already have them."),
                    w->path, l->withdrawn)});
        free(key);
    }
}

void mirrornews_tell_of_watch(struct item_watch *w,
                              const struct leftout_entry *x)
{
    const bool is_link =
        x->cause == LEFTOUT_LINK || x->cause == LEFTOUT_OUTWARD_LINK;

    /* The first scan finds the links that `share` or an earlier run has named.
     * `status` lists them all. */
    if (map_count(w->told) < WATCH_TOLD_MAX &&
        map_put_text(w->told, x->path, w) == NULL &&
        (!is_link || w->checked_ms != 0)) {
        char *words = is_link ? mem_strdup(x->path) : leftout_describe(x);

        core_notice(w->core, NOTICE_WARNING, w->group, name_of(w),
                    is_link ? _("Not shared: %s/%s, a symbolic link")
                    : x->cause == LEFTOUT_TEMPORARY
                        ? _("%s: %s is published only when you share again")
                        : _("%s: %s is not updated"),
                    name_of(w), words);
        free(words);
    }
}
