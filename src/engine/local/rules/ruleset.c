/* SPDX-License-Identifier: MIT */
/* ruleset: creates and frees the rules of one folder. */
#include "config.h"

#include "engine/local/rules/ruleset.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>

#include "engine/local/rules/carried.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/downloads.h"
#include "engine/local/rules/key_files.h"
#include "engine/local/rules/lastignore.h"
#include "engine/local/rules/lastnested.h"
#include "engine/local/rules/moved.h"
#include "engine/local/rules/oldlines.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/rows.h"
#include "engine/local/store/unpublished.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore.h"

struct rules *ruleset_load(const char *top, const struct rules_setup *setup)
{
    struct rules *r = mem_calloc(1, sizeof *r);
    int rv;

    r->setup = *setup;
    r->top = mem_strdup(top);
    r->fd = open(top, O_PATH | O_DIRECTORY | O_CLOEXEC);
    /* Nested files are found through `fd`. A folder that is gone has none. */
    if (r->fd < 0 && errno != ENOENT && errno != ENOTDIR) {
        (void)err_set_errno(&r->err, errno, _("cannot read %s"), top);
    }
    r->findings = map_new();
    r->doubts = map_new();
    r->former_folders = map_new();
    r->kept = (struct kept_scan){.db = setup->keeps_kept ? NULL : setup->db,
                                 .top = r->top};
    directories_open(r);
    patterns_open(r);
    carried_open(r);
    key_files_open(r);
    rv = oldlines_open(r);
    rv = lastnested_open(r) < 0 ? P2P_EIO : rv;
    rv = moved_open(r) < 0 ? P2P_EIO : rv;
    if (rv < 0) {
        (void)lastignore_fail_read(&r->err);
    }
    downloads_open(&r->downloads, setup->db, top, setup->downloads,
                   setup->detects_edits);
    return r;
}

/* `remembers` is set for a folder that has moved, which gets its last patterns.
 */
struct rules *ruleset_load_outer(struct profiledb *db, const char *top,
                                 bool remembers)
{
    struct err e = {0};
    const bool is_unknown = remembers && !fd_exists_in(top, IGNORE_FILE) &&
                            rules_inherit_from_source(db, top, &e) < 0;
    const struct rules_setup setup = {.db = db,
                                      .remembers = remembers,
                                      .forgets_patterns =
                                          lastignore_is_reused(db, top),
                                      .keeps_kept = true};
    struct rules *r = ruleset_load(top, &setup);

    if (is_unknown) {
        r->err = e;
    }
    return r;
}

struct rules_outer *ruleset_drop_outer(struct rules_outer *o)
{
    struct rules_outer *next = o->next;

    rules_free(o->rules);
    free(o->inside);
    free(o);
    return next;
}

static void free_folder(void *rules)
{
    rules_free(rules);
}

void rules_free(struct rules *r)
{
    if (r == NULL) {
        return;
    }
    while (r->outers != NULL) {
        r->outers = ruleset_drop_outer(r->outers);
    }
    unpublished_free(r->unpublished);
    kept_scan_close(&r->kept);
    downloads_close(&r->downloads);
    map_free(r->former_folders, free_folder);
    carried_close(r);
    moved_close(r);
    rules_rows_close(&r->keys);
    rules_rows_close(&r->old);
    rules_rows_close(&r->nested);
    map_free(r->nested_paths, NULL);
    directories_close(r);
    map_free(r->doubts, NULL);
    map_free(r->findings, free);
    fd_close(r->fd);
    free(r->top);
    free(r);
}
