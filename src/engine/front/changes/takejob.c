/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/changes/takejob.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/metarow.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/rules/rules.h"
#include "engine/local/store/item.h"
#include "engine/local/store/removal.h"
#include "engine/local/update/checkout.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/versionfiles.h"
#include "engine/sync/mirror/stat_compare.h"
#include "util/bitfield.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Scans pass over it, as over the uploads of guests. */
#define SCRATCH EXCLUSION_UPLOAD "additions"

enum { NAME_TRIES = 100 };

/* In the table meta, with the version of the additions that gave the file. If
 * the author deletes it, no later one brings it back. */
static char *taken_key(const struct takejob *j, const struct manifest_file *f)
{
    char root[2 * MANIFEST_HASH + 1];

    hex_encode(f->root, MANIFEST_HASH, root);
    return mem_printf("taken %s/%s/%s", j->record->listing.group,
                      j->record->name, root);
}

static bool was_taken(const struct takejob *j, const struct manifest_file *f)
{
    char *from = metarow_get(j->db, taken_key(j, f));
    const bool was = from != NULL && strcmp(from, j->record->listing.hash) != 0;

    free(from);
    return was;
}

static void note_taken(const struct takejob *j, const struct manifest_file *f)
{
    metarow_set(j->db, taken_key(j, f), j->record->listing.hash);
}

static void choose_files(struct takejob *j, const struct manifest *folder,
                         struct rules *rules)
{
    const struct manifest *m = j->record->manifest;
    struct map *roots = map_new();

    for (size_t i = 0; i < folder->file_count; i++) {
        (void)map_put(roots, folder->files[i].root, MANIFEST_HASH, j);
    }
    j->record->chosen = bitfield_new((uint32_t)m->file_count);
    j->needed = bitfield_new((uint32_t)m->file_count);
    for (uint32_t i = 0; i < m->file_count; i++) {
        const struct manifest_file *f = &m->files[i];
        const enum leftout_cause cause = rules_ask_path(rules, f->true_path);

        if (cause != LEFTOUT_NONE) {
            leftout_add(&j->left_out, f->true_path, cause);
        } else if (f->size > 0 &&
                   map_get(roots, f->root, MANIFEST_HASH) == NULL &&
                   was_taken(j, f)) {
            leftout_add(&j->left_out, f->true_path, LEFTOUT_TAKEN);
        } else if (f->size == 0 ||
                   map_put(roots, f->root, MANIFEST_HASH, j) == NULL) {
            (void)bitfield_set(j->record->chosen, i);
            if (f->size > 0 && !versionfiles_verify(j->files, f)) {
                (void)bitfield_set(j->needed, i);
            }
        }
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        if (m->extras[i].target != NULL) {
            leftout_add(&j->left_out, m->extras[i].true_path, LEFTOUT_LINK);
        }
    }
    map_free(roots, NULL);
}

void takejob_choose(struct takejob *j)
{
    struct hash_reuse *folder = hash_reuse_load(j->db, j->folder, NULL);
    struct hash_reuse *held =
        hash_reuse_load(j->db, item_key(j->record), j->record->manifest);

    j->files = versionfiles_open(
        j->db, held != NULL
                   ? held->record
                   : &(struct item_record){.group = j->record->group,
                                           .name = j->record->name,
                                           .listing = j->record->listing});
    if (access(j->path, F_OK) < 0) {
        (void)err_set(
            &j->err, P2P_EIO,
            _("cannot read %s; if you have moved it, share its new path"),
            j->path);
    } else if (folder == NULL) {
        (void)err_set(&j->err, P2P_EAGAIN, _("%s has changed on disk"),
                      j->path);
    } else {
        /* A hidden file, such as a hook of git, could act on her folder. */
        struct rules *rules = rules_load(
            j->path, &(struct rules_setup){.db = j->db,
                                           .hidden = HIDDEN_NONE,
                                           .downloads = j->downloads});

        mem_set_string(&j->true_name, folder->record->manifest->true_name);
        choose_files(j, folder->record->manifest, rules);
        (void)rules_check(rules, &j->err);
        rules_free(rules);
    }
    hash_reuse_free(folder);
    hash_reuse_free(held);
}

/* 0 also when it lies there already; else an errno. */
static int move_to(struct takejob *j, int dir, const struct planfile *f,
                   const char *path)
{
    const char *old, *new;
    const int from = beneath_open_parent(dir, f->path, false, &old);
    const int to = from < 0 ? -1 : beneath_open_parent(dir, path, true, &new);
    int number = to < 0 || beneath_rename(from, old, to, new) < 0 ||
                         beneath_sync_parents(dir, path, "") < 0
                     ? errno
                     : 0;
    struct storage_stamp now;

    j->taken += number == 0;
    if (number == EEXIST &&
        planfile_examine(&(struct plan_top){.fd = dir}, path, f, STAMP_PROVEN,
                         &now) == PLANFILE_FITS) {
        number = 0;
    }
    fd_close(from);
    fd_close(to);
    return number;
}

/* Beside a namesake of hers it is "IMG_0001 (bob).JPG". Where a file or link
 * has the name of its directory, it goes to the top. */
static void place_file(struct takejob *j, int dir, size_t file)
{
    const struct item_record *r = j->record;
    const struct planfile f = planfile_describe(r, SCRATCH "/files", file);
    char *path = mem_strdup(layout_file(r->layout, r->manifest, file));
    char *kept = strstr(path, " (" PLAN_KEPT_WORD " ");
    const char *rest = kept != NULL ? kept + strcspn(kept, ")/") : "";
    const char *name = path;
    int number;

    if (*rest == ')' && kept > path &&
        kept[-1] != '/') { /* they are not hers */
        memmove(kept, rest + 1, strlen(rest));
    }
    number = move_to(j, dir, &f, name);
    if ((number == ENOTDIR || number == ELOOP) && strchr(path, '/') != NULL) {
        name = strrchr(path, '/') + 1;
        number = move_to(j, dir, &f, name);
    }
    for (int i = 1; number == EEXIST && i <= NAME_TRIES; i++) {
        char *other = plan_label_path(name, false, r->publisher, i);

        number = move_to(j, dir, &f, other);
        free(other);
    }
    if (number != 0) {
        (void)err_set_errno(&j->err, number, _("cannot make %s"), name);
    }
    free(path);
    planfile_close(&f);
}

/* The user may have gone on working during the download. */
static bool has_other_changes(struct takejob *j)
{
    struct hash_reuse *folder = hash_reuse_load(j->db, j->folder, NULL);
    struct stat_compare_job s = {.cancel = j->is_canceled,
                                 .downloads = j->downloads};
    const bool has = folder == NULL ||
                     stat_compare_run(&s, folder, &(struct err){0}) < 0 ||
                     s.counts[CHANGE_NEW] > j->taken ||
                     s.counts[CHANGE_CHANGED] + s.counts[CHANGE_RENAMED] +
                             s.counts[CHANGE_REMOVED] >
                         0;

    hash_reuse_free(folder);
    return has;
}

void takejob_place(struct takejob *j)
{
    struct item_record *r = j->record;
    struct checkout k = {.db = j->db,
                         .record = r,
                         .files = j->files,
                         .is_canceled = j->is_canceled,
                         .inside = j->folder.copy};
    const int dir = open(j->path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);

    if (dir < 0) {
        (void)err_set_errno(&j->err, errno, _("cannot open %s"), j->path);
        return;
    }
    r->directory = mem_join(j->path, SCRATCH);
    r->file_name = mem_strdup("files");
    removal_delete_scratch(r->directory); /* of a run that was killed */
    if (bitfield_count(r->chosen) > 0 && checkout_run(&k, &j->err) == 0 &&
        bitfield_count(k.missing) > 0) {
        (void)err_set(&j->err, P2P_EAGAIN,
                      _("nobody online has it; try again later"));
    }
    for (uint32_t i = 0; j->err.code == 0 && i < r->manifest->file_count; i++) {
        if (bitfield_test(r->chosen, i)) {
            place_file(j, dir, i);
        }
    }
    removal_delete_scratch(r->directory);
    if (j->err.code == 0 && fd_sync_open_dir(dir) < 0) {
        (void)err_set_errno(&j->err, errno, _("cannot make %s"), j->path);
    }
    for (uint32_t i = 0; j->err.code == 0 && i < r->manifest->file_count; i++) {
        if (bitfield_test(r->chosen, i)) {
            note_taken(j, &r->manifest->files[i]);
        }
    }
    j->has_changes = has_other_changes(j);
    bitfield_free(k.missing);
    fd_close(dir);
}

void takejob_reset(struct takejob *j)
{
    item_record_free(j->record);
    versionfiles_free(j->files);
    bitfield_free(j->needed);
    j->record = NULL;
    j->files = NULL;
    j->needed = NULL;
}
