/* SPDX-License-Identifier: MIT */
/* ruleset: creates and frees the rules of one folder. */
#include "config.h"

#include "engine/local/rules/ruleset.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>

#include "engine/local/index/pack.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/downloads.h"
#include "engine/local/rules/key_files.h"
#include "engine/local/rules/lastignore.h"
#include "engine/local/rules/lastnested.h"
#include "engine/local/rules/oldlines.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/private_records.h"
#include "engine/local/rules/replaced_lines.h"
#include "engine/local/rules/rows.h"
#include "engine/local/rules/unpublished_files.h"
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
    r->other_owners = map_new();
    buf_init(&r->public_paths, PACK_MAX);
    r->kept = (struct kept_scan){.db = setup->keeps_kept ? NULL : setup->db,
                                 .top = r->top};
    directories_open(r);
    key_files_open(r);
    rv = oldlines_open(r);
    rv = replaced_lines_open(r) < 0 ? P2P_EIO : rv;
    patterns_open(r);
    if (rv < 0) {
        (void)lastignore_fail_read(&r->err);
    }
    downloads_open(&r->downloads, setup->db, top, setup->downloads,
                   setup->detects_edits);
    return r;
}

struct rules *ruleset_load_outer(struct profiledb *db, const char *top)
{
    const struct rules_setup setup = {.db = db,
                                      .forgets_patterns =
                                          lastignore_is_reused(db, top),
                                      .keeps_kept = true};

    return ruleset_load(top, &setup);
}

struct rules_outer *ruleset_drop_outer(struct rules_outer *o)
{
    struct rules_outer *next = o->next;

    rules_free(o->rules);
    free(o->inside);
    free(o);
    return next;
}

static void free_owner(void *rules)
{
    rules_free(rules);
}

static void free_records(struct rules *r)
{
    map_free(r->new_owners, NULL);
    buf_close(&r->public_paths);
    map_free(r->published_roots, NULL);
    map_free(r->other_owners, free_owner);
    private_records_free(r->records);
}

void rules_free(struct rules *r)
{
    if (r == NULL) {
        return;
    }
    while (r->outers != NULL) {
        r->outers = ruleset_drop_outer(r->outers);
    }
    unpublished_files_free(r->unpublished);
    kept_scan_close(&r->kept);
    downloads_close(&r->downloads);
    free_records(r);
    rules_rows_close(&r->keys);
    replaced_lines_close(r);
    rules_rows_close(&r->old);
    lastnested_close(r);
    directories_close(r);
    map_free(r->doubts, NULL);
    map_free(r->findings, free);
    fd_close(r->fd);
    free(r->top);
    free(r);
}
