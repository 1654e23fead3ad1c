/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionexact.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/guard.h"
#include "engine/local/index/pack.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/leaves.h"
#include "engine/local/update/checkout.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/manifest.h"

/* A scan finds more once a .p2pignore has gone. */
enum { SCANS_MAX = 4 };

struct strays {
    const struct item_record *record;
    struct map *wanted; /* a set of paths, with their directories */
    struct map *keys;   /* spelling_key() -> one of those */
    bool has_ctimes;
    struct tree tree;
    struct buf steps;
    size_t count; /* without directories, which litter may keep */
};

/* This disk may ignore case, or compose accents otherwise. */
static bool is_wanted(const struct strays *s, const char *path)
{
    char *key = spelling_key(path);
    const char *alike = map_get_text(s->keys, key);
    struct stat one, other;

    free(key);
    return map_get_text(s->wanted, path) != NULL ||
           (alike != NULL && beneath_stat(s->tree.dir, path, &one) == 0 &&
            beneath_stat(s->tree.dir, alike, &other) == 0 &&
            one.st_ino == other.st_ino);
}

static void add_step(struct strays *s, const char *path, struct planfile old)
{
    const size_t top = strlen(s->record->file_name);
    struct plan_step step = {
        .action = PLAN_REMOVE,
        .old = old,
        .stays = (uint32_t)top,
        .replaces_any = true /* no version has it: it never expires */};
    char *full = mem_join(s->record->file_name, path);

    for (size_t i = 0; path[i] != '\0'; i++) {
        if (path[i] == '/' && map_get(s->wanted, path, i) != NULL) {
            step.stays = (uint32_t)(top + 1 + i);
        }
    }
    step.old.path = full;
    planfile_pack(&s->steps, &step);
    s->count += !old.is_directory;
    free(full);
}

/* Without a ctime, a plan knows a file only by its content. */
static void add_file(struct strays *s, const struct tree_file *f)
{
    struct planfile old = {.size = f->stamp.size, .stamp = f->stamp};
    struct stat status;
    const int fd =
        (!s->has_ctimes || f->stamp.ctime_ns == 0) && old.size > 0
            ? beneath_open_file(s->tree.dir, f->path, O_RDONLY, &status)
            : -1;

    if (fd >= 0) {
        (void)leaves_hash_file(fd, old.size, old.root);
    }
    add_step(s, f->path, old);
    fd_close(fd);
}

static void add_steps(struct strays *s)
{
    for (size_t i = 0; i < s->tree.count; i++) {
        if (!is_wanted(s, s->tree.files[i].path)) {
            add_file(s, &s->tree.files[i]);
        }
    }
    for (size_t i = 0; i < s->tree.extra_count; i++) {
        const struct tree_extra *x = &s->tree.extras[i];
        char *link =
            x->target != NULL ? extras_link_text(x->path, x->target) : NULL;

        if (!is_wanted(s, x->path)) {
            add_step(
                s, x->path,
                (struct planfile){.link = link, .is_directory = link == NULL});
        }
        free(link);
    }
}

static int trash_once(struct strays *s, const struct checkout *k,
                      const struct tree_setup *setup, struct err *e)
{
    int rv = tree_scan(&s->tree, setup, e);

    if (rv < 0) {
        return rv;
    }
    s->count = 0;
    buf_init(&s->steps, PACK_MAX);
    add_steps(s);
    tree_close(&s->tree);
    rv = buf_length(&s->steps) > 0 ? plan_run(k->db, k->record, &s->steps, e)
                                   : 0;
    if (rv == 0) {
        plan_save_done(k->db, k->record, NULL);
    }
    buf_close(&s->steps);
    return rv;
}

int versionexact_trash(const struct checkout *k, const char *downloads,
                       struct err *e)
{
    const struct item_record *r = k->record;
    char *top = mem_join(r->directory, r->file_name);
    const struct tree_setup setup = {
        .path = top, .downloads = downloads, .cancel = k->is_canceled};
    struct strays s = {.record = r,
                       .wanted = tree_collect_paths(r->manifest),
                       .keys = map_new(),
                       .has_ctimes = guard_works(r->directory),
                       .count = r->manifest->is_directory};
    int rv = 0;

    for (size_t i = 0; i < r->manifest->file_count; i++) {
        char *key = spelling_key(r->manifest->files[i].true_path);

        (void)map_put_text(s.keys, key, r->manifest->files[i].true_path);
        free(key);
    }
    for (int scans = 0; rv == 0 && s.count > 0; scans++) {
        rv = scans < SCANS_MAX
                 ? trash_once(&s, k, &setup, e)
                 : err_set(e, P2P_EBUSY, _("%s has changed on disk"), top);
    }
    map_free(s.wanted, NULL);
    map_free(s.keys, NULL);
    free(top);
    return rv;
}
