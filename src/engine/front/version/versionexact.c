/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionexact.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/front/version/versionignore.h"
#include "engine/front/version/versionjob_parts.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/scan/tree.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/leaves.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "engine/sync/mirror/watches_record.h"
#include "msgq/command.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

/* Files may appear or change between a scan and its plan. */
enum { SCANS_MAX = 4 };

struct strays {
    struct versionjob *job;
    const struct item_record *record;
    struct map *wanted; /* a set of paths, with their directories */
    struct map *keys;   /* spelling_key() -> one of those */
    bool has_ctimes;
    bool moves; /* else they are only counted */
    bool has_private;
    struct tree tree;
    struct buf steps;
    bool has_any;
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
           rules_is_nested_file(path) ||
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
    s->has_private |=
        s->job->ignore.is_unsure ||
        rules_ask_private(s->job->ignore.rules, path, old.is_directory,
                          false) != LEFTOUT_NONE;
    s->count += !old.is_directory;
    s->has_any = true;
    free(full);
}

/* Without a ctime, a plan knows a file only by its content. */
static void add_file(struct strays *s, const struct tree_file *f)
{
    struct planfile old = {.size = f->stamp.size, .stamp = f->stamp};
    struct stat status;
    const int fd =
        s->moves && (!s->has_ctimes || f->stamp.ctime_ns == 0) && old.size > 0
            ? beneath_open_file(s->tree.dir, f->path, O_RDONLY, &status)
            : -1;

    if (fd >= 0) {
        (void)leaves_hash_file(fd, old.size, old.root);
    }
    add_step(s, f->path, old);
    fd_close(fd);
}

/* A database that was left out keeps its journals. */
static bool is_left_out(const struct strays *s, const char *path)
{
    char *full = mem_join(s->record->file_name, path);
    const bool is = map_get(s->job->left_out, full, sidecar_stem(full)) != NULL;

    free(full);
    return is;
}

static void add_steps(struct strays *s)
{
    for (size_t i = 0; i < s->tree.count; i++) {
        const char *path = s->tree.files[i].path;

        if (!is_wanted(s, path) && !is_left_out(s, path)) {
            add_file(s, &s->tree.files[i]);
        } else if (!rules_is_nested_file(path)) { /* as this disk spells it */
            tree_collect_path(s->wanted, path);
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

static int run_steps(struct strays *s)
{
    struct versionjob *j = s->job;
    const int rv = s->moves && buf_length(&s->steps) > 0
                       ? plan_run(j->db, s->record, &s->steps, &j->err)
                       : 0;

    if (rv == 0) {
        plan_save_done(j->db, s->record, NULL);
    }
    buf_clear(&s->steps);
    return rv;
}

/* What has the name of a lost .p2pignore goes to the trash. */
static int replace_patterns(struct strays *s, const char *top)
{
    char name[] = IGNORE_FILE;
    struct tree_file f = {.path = name};
    struct stat status;
    int rv;

    s->moves = true;
    s->tree.dir = open(top, O_PATH | O_DIRECTORY | O_CLOEXEC);
    if (beneath_stat(s->tree.dir, name, &status) == 0) {
        storage_make_stamp(&status, &f.stamp);
        add_file(s, &f);
    }
    rv = run_steps(s);
    if (rv == 0 && beneath_stat(s->tree.dir, name, &status) == 0) {
        rv = err_set(&s->job->err, P2P_EEXIST, _("%s/%s has changed on disk"),
                     top, name);
    }
    fd_close(s->tree.dir);
    return rv < 0 ? rv : versionignore_restore(s->job, s->record);
}

/* Only a file that the version lacks can be removed. */
static bool must_read(void *strays, const char *path)
{
    return map_get_text(((const struct strays *)strays)->wanted, path) == NULL;
}

static int scan(struct strays *s, const char *top)
{
    struct versionjob *j = s->job;
    const struct tree_setup setup = {.path = top,
                                     .rules = {.db = j->db,
                                               .downloads = j->downloads,
                                               .must_read = must_read,
                                               .arg = s},
                                     .cancel = &j->task.is_stopped};

    for (int scans = 0; scans < SCANS_MAX; scans++) {
        int rv = tree_scan(&s->tree, &setup, &j->err);

        if (rv < 0) {
            return rv;
        }
        s->count = 0;
        s->has_any = s->has_private = false;
        add_steps(s);
        tree_close(&s->tree);
        rv = run_steps(s);
        if (rv < 0 || s->count == 0 || !s->moves) {
            j->strays = s->count;
            return rv;
        }
    }
    return err_set(&j->err, P2P_EBUSY, _("%s has changed on disk"), top);
}

/* Neither the watch nor a repeated revert would know the former patterns. */
static void remember_doubt(struct versionjob *j, const char *top)
{
    char *key = mem_printf(WATCHES_PRIVATE_KEY, top);

    j->ignore.is_unsure |=
        profiledb_get(j->db, PROFILEDB_META, key, strlen(key), NULL, NULL) == 0;
    if (j->ignore.is_unsure || j->ignore.is_named) {
        profiledb_put(j->db, PROFILEDB_META, key, strlen(key), "", 0);
    }
    free(key);
}

int versionexact_run(struct versionjob *j, const struct item_record *r)
{
    char *top = mem_join(r->directory, r->file_name);
    /* With --only, the rest of the newest version stays. */
    const struct manifest *whole =
        r->chosen != NULL ? j->copy->manifest : r->manifest;
    struct strays s = {.job = j,
                       .record = r,
                       .wanted = tree_collect_paths(whole),
                       .keys = map_new(),
                       .has_ctimes = guard_works(r->directory)};
    int rv;

    tree_collect_path(s.wanted, IGNORE_FILE);
    for (size_t i = 0; i < r->manifest->file_count; i++) {
        char *key = spelling_key(r->manifest->files[i].true_path);

        if (r->chosen != NULL && choice_has(r->chosen, i)) {
            tree_collect_path(s.wanted, r->manifest->files[i].true_path);
        }
        (void)map_put_text(s.keys, key, r->manifest->files[i].true_path);
        free(key);
    }
    remember_doubt(j, top);
    buf_init(&s.steps, PACK_MAX);
    rv = j->ignore.is_lost ? replace_patterns(&s, top) : 0;
    s.moves = (j->command->options & COMMAND_OPTION_EXACT) != 0;
    rv = rv < 0 ? rv : scan(&s, top);
    j->may_expose = j->strays > 0 && s.has_private;
    if (s.has_any) {
        j->publishable = s.wanted;
    } else {
        map_free(s.wanted, NULL);
    }
    buf_close(&s.steps);
    map_free(s.keys, NULL);
    free(top);
    return rv;
}
