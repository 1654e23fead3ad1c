/* SPDX-License-Identifier: MIT */
/* load: reads the rules of a folder with those around it, and stores the
 * patterns that a walk has met. */
#include "config.h"

#include "engine/local/rules/rules_internal.h"

#include "engine/local/index/profiledb.h"
#include "engine/local/rules/enclosing.h"
#include "engine/local/rules/lastignore.h"
#include "engine/local/rules/lastnested.h"
#include "engine/local/rules/moved.h"
#include "engine/local/rules/moved_store.h"
#include "engine/local/rules/replaced_lines.h"
#include "engine/local/rules/ruleset.h"
#include "engine/local/rules/secrets.h"
#include "engine/local/rules/unpublished_files.h"

struct rules *rules_load(const char *top, const struct rules_setup *setup)
{
    struct rules *r = ruleset_load(top, setup);

    r->is_home = secrets_is_home(r->fd);
    if (setup->db != NULL) {
        enclosing_open(r);
    }
    if (setup->db != NULL && setup->group != NULL &&
        unpublished_files_open(r) < 0) {
        (void)lastignore_fail_read(&r->err);
    }
    if (setup->remembers) {
        moved_store_begin(r, moved_records(r));
    }
    if (setup->remembers && r->unpublished != NULL) {
        moved_store_begin(r, r->unpublished->records);
    }
    return r;
}

int rules_enter(struct rules *r, int fd, const char *path, struct err *e)
{
    return kept_scan_enter(&r->kept, fd, path, e);
}

void rules_store_patterns(struct rules *r, bool is_whole)
{
    /* A watch's own scan sees only directories, and does not remember. */
    const bool sees_files = is_whole || r->setup.remembers;
    /* A directory that is still arriving may be one that has moved. */
    const bool is_search = sees_files && !r->has_arrivals;

    if (r->setup.db == NULL || r->fd < 0) {
        return;
    }
    if (sees_files) {
        (void)moved_records(r);
    }
    /* After a failed read, some old records may be unknown. */
    if (sees_files && r->err.code != P2P_EIO) {
        /* A moved entry leaves one row and enters another, in one commit. */
        r->batch = profiledb_batch_new();
        if (r->unpublished != NULL) {
            unpublished_files_store(r, is_search);
            moved_store(r, r->unpublished->records, is_whole, is_search);
        }
        moved_store(r, r->records, is_whole, is_search);
        profiledb_submit(r->setup.db, r->batch);
        r->batch = NULL;
    }
    replaced_lines_store_moved(r);
    lastnested_store(r, is_search);
}
