/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/store/storage_choice.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/disk/attributes.h"
#include "engine/disk/beneath.h"
#include "engine/disk/layout.h"
#include "engine/disk/part.h"
#include "engine/index/profiledb.h"
#include "engine/store/choice.h"
#include "engine/store/item.h"
#include "engine/store/storage.h"
#include "engine/store/storage_files.h"
#include "engine/store/storage_room.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Without attributes, or from an older release, only the record knows whose it
 * is, so such a directory is taken where one `is_expected`. */
static int make_top(const struct storage *s, int dir, enum part_stage stage,
                    bool is_expected, struct err *e)
{
    const char *name = stage == PART_FINAL ? s->name : s->part;
    bool is_ours;
    int fd;

    if (part_adopt(s->m, dir, name, stage) ||
        part_make(s->m, dir, name, stage) == 0) {
        return 0;
    }
    if (errno != EEXIST) {
        return storage_refuse_top(s, name, e);
    }
    fd = part_open(s->m, dir, name);
    is_ours = is_expected && fd >= 0 && part_owner(s->m, fd) != PART_FOREIGN;
    fd_close(fd);
    return is_ours ? 0
                   : err_set(e, P2P_EEXIST, _("%s/%s exists already"),
                             s->directory, name);
}

/* NAME and NAME.part. Returns the directory that holds them, or a code. */
static int make_tops(const struct storage *s, bool has_name, bool has_part,
                     struct err *e)
{
    int dir = storage_open_directory(s, e);
    int rv = dir < 0 ? dir : make_top(s, dir, PART_FINAL, has_name, e);

    rv = rv == 0 ? make_top(s, dir, PART_UNFINISHED, has_part, e) : rv;
    if (rv < 0) {
        fd_close(dir);
        return rv;
    }
    return dir;
}

int storage_choice_claim(const struct item_record *r, struct err *e)
{
    struct storage *s, *taken = NULL;
    bool has_part;
    char *part;
    int rv;

    if (!layout_is_name(r->file_name)) {
        return err_set(e, P2P_EINVAL, _("this cannot be the name of a file"));
    }
    rv = storage_make_directory(r->directory, e);
    rv = rv == 0 ? storage_take_part(r, &taken, e) : rv;
    if (rv < 0) {
        return rv;
    }
    s = storage_new(ITEM_SITE(r));
    part = mem_join(s->directory, s->part);
    has_part = access(part, F_OK) == 0;
    rv = make_tops(s, false, taken != NULL, e);
    fd_close(rv);
    free(part);
    storage_unref(taken);
    storage_unref(s);
    return rv < 0 ? rv : has_part;
}

/* `name` in the item's directory, if a download of it has made that; or -1. */
static int open_ours(const struct item_record *r, const char *name)
{
    int dir = open(r->directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
    int top = dir < 0 ? -1 : part_open(r->manifest, dir, name);

    fd_close(dir);
    if (top >= 0 && part_owner(r->manifest, top) != PART_OURS) {
        close(top);
        return -1;
    }
    return top;
}

bool storage_choice_is_begun(const struct item_record *r)
{
    int top = r->manifest->is_directory ? open_ours(r, r->file_name) : -1;

    fd_close(top);
    return top >= 0;
}

static bool holds_standin(const struct item_record *r, int top)
{
    for (size_t i = 0; i < r->manifest->file_count; i++) {
        const struct manifest_file *f = &r->manifest->files[i];
        struct stat status;

        if (strcmp(f->path, f->true_path) != 0 &&
            strcmp(f->path, layout_file(r->layout, r->manifest, i)) != 0 &&
            beneath_stat(top, f->path, &status) == 0) {
            return true;
        }
    }
    return false;
}

bool storage_choice_has_standins(const struct item_record *r, const char *name)
{
    char *part = part_name(name);
    const int tops[] = {open_ours(r, part),
                        r->manifest->is_directory ? open_ours(r, name) : -1};
    bool result = false;

    for (size_t i = 0; i < 2; i++) {
        result |= tops[i] >= 0 && (strcmp(name, r->file_name) != 0 ||
                                   holds_standin(r, tops[i]));
        fd_close(tops[i]);
    }
    free(part);
    return result;
}

static void find_placed(struct storage *s, int dir, uint32_t file)
{
    char *path = storage_final_path(s, file);
    struct stat status;

    if (beneath_stat(dir, path, &status) == 0) {
        (void)bitfield_set(s->placed, file);
        if (S_ISREG(status.st_mode)) {
            storage_stamp_of(s, &status, &s->stamps[file]);
        }
    } else {
        (void)bitfield_set(s->dirty, file); /* it may never have been synced */
    }
    free(path);
}

/* A finished choice may have left other files in NAME.part. If no mark says so,
 * they must be the item's. */
static int check_leftover(const struct storage *s, const struct item_record *r,
                          struct err *e)
{
    int dir = storage_open_directory(s, NULL);
    struct stat status;
    int rv = dir >= 0 && beneath_stat(dir, s->part, &status) == 0 &&
                     !part_adopt(s->m, dir, s->part, PART_UNFINISHED)
                 ? storage_check_part(r, dir, NULL, e)
                 : 0;

    fd_close(dir);
    return rv;
}

int storage_choice_open(const struct item_record *r, bool was_complete,
                        struct storage **out, struct err *e)
{
    struct storage *s = storage_new(ITEM_SITE(r));
    int rv = was_complete ? check_leftover(s, r, e) : 0;
    int dir = rv < 0 ? rv : make_tops(s, true, true, e);

    if (dir < 0) {
        storage_unref(s);
        return dir;
    }
    if (was_complete) {
        attributes_make_private(dir, s->part); /* the copy may be */
    }
    s->placed = bitfield_new(bitfield_size(r->chosen));
    s->stamps = mem_calloc(s->m->file_count + 1, sizeof *s->stamps);
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (choice_has(r->chosen, i)) {
            find_placed(s, dir, i);
        }
    }
    close(dir);
    *out = s;
    return 0;
}

/* Only a file that has changed since the last choice is hashed. */
static int check_placed(struct storage *s, const struct item_record *r,
                        size_t file, bool *fits, struct err *e)
{
    const struct manifest_file *f = &s->m->files[file];
    enum storage_likeness likeness =
        r->stamps != NULL
            ? storage_stamp_compare(&r->stamps[file], &s->stamps[file])
            : STAMP_CHANGED;
    uint8_t(*leaves)[32];
    int rv = 0;

    *fits = s->stamps[file].inode != 0 && s->stamps[file].size == f->size;
    if (likeness != STAMP_CHANGED &&
        (r->good == NULL || choice_is_whole(f, r->good))) {
        if (likeness == STAMP_ASSUMED) {
            s->stamps[file].ctime_ns = 0;
        }
        return 0;
    }
    leaves = mem_calloc(s->m->piece_length / MANIFEST_BLOCK, sizeof *leaves);
    for (uint32_t i = 0; i < f->piece_count && *fits && rv == 0; i++) {
        rv = storage_hash_piece(s, f->first_piece + i, leaves, fits, e);
    }
    free(leaves);
    return rv;
}

static int check_size(struct storage *s, struct err *e)
{
    int dir = storage_open_directory(s, e);
    int rv = dir < 0 ? dir : storage_check_size(s, dir, e);

    if (dir >= 0 && rv < 0) {
        (void)unlinkat(dir, s->name, AT_REMOVEDIR);
    }
    fd_close(dir);
    return rv;
}

static void set_blocked(struct item_record *r, uint32_t file, bool is_blocked)
{
    if (is_blocked && r->blocked == NULL) {
        r->blocked = bitfield_new(bitfield_size(r->chosen));
    }
    if (is_blocked) {
        (void)bitfield_set(r->blocked, file);
    } else if (r->blocked != NULL) {
        bitfield_clear(r->blocked, file);
    }
}

int storage_choice_settle(struct storage *s, struct item_record *r,
                          const struct bitfield *wanted,
                          const struct bitfield *before,
                          struct bitfield *verified, struct err *e)
{
    bool wants_all = wanted == NULL || bitfield_is_full(wanted);

    s->skipped = bitfield_new(s->m->piece_count);
    bitfield_set_all(s->skipped);
    s->wanted_bytes = 0;
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        const struct manifest_file *f = &s->m->files[i];
        bool is_placed = storage_is_placed(s, i);
        bool stays = choice_has(r->chosen, i) && choice_has(wanted, i);
        int rv = is_placed ? check_placed(s, r, i, &stays, e) : 0;

        if (rv < 0) {
            return rv;
        }
        if (stays && !is_placed) {
            choice_put_pieces(f, s->skipped, false);
            s->wanted_bytes += f->size;
        } else {
            choice_put_pieces(f, verified, stays);
        }
        if (is_placed && (stays || wants_all || choice_has(before, i))) {
            set_blocked(r, i, !stays);
        }
        if (!stays) {
            bitfield_clear(r->chosen, i);
            bitfield_clear(s->placed, i);
        }
    }
    s->chosen = choice_copy(r->chosen);
    return check_size(s, e);
}

/* The record comes first: a NAME that it does not know of would block the
 * rename of NAME.part. */
static int choose_all(struct storage *s, struct profiledb *db, struct err *e)
{
    struct bitfield *all;
    struct stat status;
    int rv;

    if (lstat(s->path, &status) == 0) {
        return err_set(e, P2P_EEXIST, _("%s exists already"), s->path);
    }
    all = bitfield_new((uint32_t)s->m->file_count);
    bitfield_set_all(all);
    item_save_chosen(db, s->m, all);
    rv = profiledb_flush(db, e);
    if (rv < 0) {
        bitfield_free(all);
        return rv;
    }
    pthread_mutex_lock(&s->lock);
    if (s->stamps == NULL) {
        s->stamps = mem_calloc(s->m->file_count + 1, sizeof *s->stamps);
    }
    pthread_mutex_unlock(&s->lock);
    s->chosen = all;
    s->skipped = bitfield_new(s->m->piece_count);
    s->placed = bitfield_new(bitfield_size(all));
    return 0;
}

/* With their stamps the next start need not hash the placed files. */
static void note_placed(struct storage *s, struct profiledb *db)
{
    struct storage_stamp *stamps = storage_expected(s);

    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (bitfield_test(s->placed, i)) {
            choice_put_pieces(&s->m->files[i], s->skipped, true);
        } else {
            stamps[i] = (struct storage_stamp){0};
        }
    }
    if (s->base == NULL) { /* an update keeps its own account */
        item_save_stamps(db, s->m, stamps);
    }
    free(stamps);
}

int storage_choice_place(struct storage *s, struct profiledb *db,
                         const struct bitfield *files, struct err *e)
{
    int rv;

    if (storage_is_complete(s)) {
        return 0;
    }
    rv = s->chosen == NULL ? choose_all(s, db, e) : 0;
    if (rv == 0 && s->base == NULL) {
        rv = make_tops(s, true, true, e);
        fd_close(rv);
    }
    if (rv < 0) {
        return rv;
    }
    rv = storage_finish_some(s, files, e);
    note_placed(s, db);
    return rv;
}

void storage_choice_fill(const struct storage *s, struct bitfield *verified)
{
    for (uint32_t i = 0; i < s->m->file_count; i++) {
        if (!storage_is_pending(s, i)) {
            choice_put_pieces(&s->m->files[i], verified,
                              bitfield_test(s->placed, i));
        }
    }
}

const struct bitfield *storage_choice_placed(const struct storage *s)
{
    return s->placed;
}

int storage_choice_scratch(const struct manifest *m, const char *directory,
                           uint32_t first, uint32_t count, struct storage **out,
                           struct err *e)
{
    int rv = storage_create_at(
        &(struct storage_site){m, NULL, directory, "data"}, out, e);

    if (rv == 0) {
        struct storage *s = *out;

        s->is_scratch = true;
        s->wanted_bytes = (uint64_t)count * m->piece_length;
        s->skipped = bitfield_new(m->piece_count);
        bitfield_set_all(s->skipped);
        for (uint32_t i = first; i < first + count; i++) {
            bitfield_clear(s->skipped, i);
        }
    }
    return rv;
}
