/* SPDX-License-Identifier: MIT */
/* load: reads the rules of a folder. */
#include "config.h"

#include "engine/local/rules/rules_internal.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>

#include "engine/local/rules/lastignore.h"
#include "engine/local/store/unpublished.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore.h"

struct rules *load_own_rules(const char *top, const struct rules_setup *setup)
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
    r->kept = (struct kept_scan){.db = setup->keeps_kept ? NULL : setup->db,
                                 .top = r->top};
    patterns_open(r);
    carried_open(r);
    rv = lastnested_open(r);
    rv = oldlines_open(r) < 0 ? P2P_EIO : rv;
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
struct rules *load_outer_rules(struct profiledb *db, const char *top,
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
    struct rules *r = load_own_rules(top, &setup);

    if (is_unknown) {
        r->err = e;
    }
    return r;
}

struct rules *rules_load(const char *top, const struct rules_setup *setup)
{
    struct rules *r = load_own_rules(top, setup);

    if (setup->db != NULL) {
        enclosing_open(r);
    }
    /* A served directory must see its unpublished files, to track them. */
    if (setup->db != NULL && setup->group != NULL &&
        setup->hidden != HIDDEN_NONE) {
        r->unpublished = unpublished_load(setup->db, setup->group);
        if (unpublished_check(r->unpublished) < 0) {
            (void)lastignore_fail_read(&r->err);
        }
    }
    return r;
}

void rules_free(struct rules *r)
{
    if (r == NULL) {
        return;
    }
    enclosing_close(r);
    unpublished_free(r->unpublished);
    kept_scan_close(&r->kept);
    downloads_close(&r->downloads);
    carried_close(r);
    moved_close(r);
    rules_rows_close(&r->old);
    rules_rows_close(&r->nested);
    map_free(r->nested_paths, NULL);
    patterns_close(r);
    map_free(r->doubts, NULL);
    map_free(r->findings, free);
    fd_close(r->fd);
    free(r->top);
    free(r);
}

int rules_check(const struct rules *r, struct err *e)
{
    return r->err.code == 0 ? 0 : err_set(e, r->err.code, "%s", r->err.text);
}

enum lastignore_state rules_patterns_state(const struct rules *r)
{
    return r->state;
}

int rules_enter(struct rules *r, int fd, const char *path, struct err *e)
{
    return kept_scan_enter(&r->kept, fd, path, e);
}

void rules_store_patterns(struct rules *r, bool is_whole)
{
    bool has_any;

    if (r->setup.db == NULL || r->fd < 0) {
        return;
    }
    has_any = lastnested_store(r, is_whole);
    has_any |= moved_store(r, is_whole);
    carried_store(r);
    if (has_any && is_whole) {
        lastnested_store_sample(r);
    }
    for (const struct rules_outer *o = r->outers; o != NULL; o = o->next) {
        (void)moved_store(o->rules, false);
        carried_store(o->rules);
    }
}
