/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/first_scan.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/rules/rules.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/item.h"
#include "engine/sync/share/sharing_ignore.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

struct first_scan {
    struct core *core; /* only for the loop */
    struct profiledb *db;
    struct index_key key;
    char *group, *top;
    struct map *published; /* set of paths, while the worker scans */
    atomic_bool is_cancelled;
    bool has_findings;
};

static bool is_published(void *arg, const char *path)
{
    const struct first_scan *s = arg;

    return map_get_text(s->published, path) != NULL;
}

static enum leftout_cause check_ending(void *arg, struct rules *rules,
                                       const char *path,
                                       const struct storage_stamp *stamp)
{
    struct first_scan *s = arg;

    (void)rules;
    (void)path;
    (void)stamp;
    s->is_cancelled = disk_is_ending();
    return LEFTOUT_NONE;
}

static bool may_have_lost_patterns(const struct first_scan *s,
                                   const struct item_record *r)
{
    if (fd_exists_in(s->top, EXCLUSION_FILE)) {
        return false;
    }
    return rules_get_patterns_state(s->db, s->top) != LASTIGNORE_NONE ||
           sharing_ignore_had_exclusions(s->db, r);
}

static bool is_due(const struct first_scan *s)
{
    return !rules_have_verdicts(s->db, s->group, s->top) ||
           !rules_have_key_check(s->db, s->group, s->top);
}

/* A scan that fails stores nothing, so the next start repeats it. */
static void scan(struct first_scan *s, const struct item_record *r)
{
    /* Stored verdicts only get additions, since some come from hashing. Lost
     * patterns are left to `share`. It tells them from those of a reused path,
     * and derives them only if no whole walk is stored. */
    const bool had_verdicts = rules_have_verdicts(s->db, s->group, s->top);
    const bool is_whole = !had_verdicts && !may_have_lost_patterns(s, r);
    const struct tree_setup setup = {.path = s->top,
                                     .rules = {.db = s->db,
                                               .remembers = is_whole,
                                               .group = s->group,
                                               .previous = r->manifest,
                                               .keeps_kept = true,
                                               .is_published = is_published,
                                               .must_read = is_published,
                                               .arg = s},
                                     .takes_spared = true,
                                     .cancel = &s->is_cancelled,
                                     .filter = check_ending,
                                     .arg = s};
    struct tree t;

    if (tree_scan(&t, &setup, &(struct err){0}) < 0) {
        return;
    }
    /* A `share` may have overtaken this scan. */
    if (t.is_directory && is_due(s)) {
        if (!had_verdicts) {
            rules_store_patterns(t.rules, is_whole);
        }
        s->has_findings = rules_store_verdicts(t.rules, is_whole);
        rules_store_key_check(t.rules);
    }
    tree_close(&t);
}

static void work(void *arg)
{
    struct first_scan *s = arg;
    struct item_record *r = NULL;

    if (disk_is_ending() || !diskping_answers(s->top, DISKPING_SPIN_UP) ||
        item_load(s->db, s->key, &r, NULL) < 0) {
        return;
    }
    s->published = tree_collect_paths(r->manifest);
    scan(s, r);
    map_free(s->published, NULL);
    item_record_free(r);
}

static void drop(void *arg)
{
    struct first_scan *s = arg;

    free(s->group);
    free(s->top);
    free(s);
}

static void done(void *arg)
{
    struct first_scan *s = arg;

    if (s->has_findings) {
        core_touch_status(s->core);
    }
    drop(s);
}

static void start(struct core *c, const struct index_row *row)
{
    struct first_scan *s = mem_calloc(1, sizeof *s);

    s->core = c;
    s->db = profile_db(c->profile);
    s->key = row->key;
    s->group = mem_strdup(row->group);
    s->top = mem_join(row->directory[1] != '\0' ? row->directory : "",
                      row->file_name);
    if (!is_due(s)) {
        drop(s);
        return;
    }
    disk_submit(c->port,
                &(struct disk_job){.work = work,
                                   .done = done,
                                   .drop = drop,
                                   .arg = s,
                                   .class = DISK_BULK,
                                   .device = diskping_remote_device(s->top)});
}

void first_scan_start(struct core *c)
{
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(c->index, NULL, &cursor)) != NULL) {
        const bool is_shared_folder =
            row->is_directory && row->is_original && !row->is_withdrawn;

        if (is_shared_folder && !row->is_watched) {
            start(c, row);
        }
    }
}
