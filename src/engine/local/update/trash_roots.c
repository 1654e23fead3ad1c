/* SPDX-License-Identifier: MIT */
/* trash_roots: records the Merkle root of each file in a bin. It also decides
 * which files are only interim revisions of a large file that keeps changing,
 * and which are archived by --keep.
 *
 * A row has the group id, `by`, the bin's path, the copy's directory and the
 * time. Then, for each file, come its `kept_ms` and a packed plan step, whose
 * `stays` holds its `enum retention`.
 */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "crypto/sha256.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/leaves.h"
#include "engine/local/update/masschange_store.h"
#include "engine/local/store/place.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/trash.h"
#include "engine/local/update/trash_internal.h"
#include "msgq/rows.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    ROOTS_PREFIX = 17, /* bytes of the key that identify the item */
    ROOTS_KEY = ROOTS_PREFIX + SHA256_SIZE,
    THIN_BYTES = 1 << 20, /* only files larger than this are thinned */
    /* Only revisions that were current for less than this are thinned. */
    BRIEF_MS = 10 * 60 * 1000,
    /* Of a burst of such revisions, one in each such interval stays. */
    SAMPLE_MS = 3600 * 1000,
};

static const uint8_t stray_root[SHA256_SIZE] = "never published";

/* The values are stored. Files from release 0.7 are undecided. */
enum retention { RETENTION_UNDECIDED, RETENTION_EXPIRES, RETENTION_ARCHIVED };

struct trash_note {
    struct planfile file;
    /* 0 unless this revision was short-lived. Otherwise the time of the latest
     * revision of its burst that is not thinned, which may be this one. */
    int64_t kept_ms;
    enum retention retention;
};

struct trash_roots {
    struct trash_roots *next;
    uint8_t *value; /* all texts point into it */
    const char *group_id, *by, *place, *home;
    int64_t time_ms;
    struct map *notes; /* by path */
};

/* ---- Rows --------------------------------------------------------------- */

static void roots_key(const char *group, const char *name, const char *place,
                      uint8_t out[ROOTS_KEY])
{
    char *item = mem_join(group, name);

    out[0] = 't'; /* unlike any enum item_part */
    sha256_digest(item, strlen(item), out + 1);
    sha256_digest(place, strlen(place), out + ROOTS_PREFIX);
    free(item);
}

static bool read_head(struct unpack *u, struct trash_roots *out)
{
    out->group_id = unpack_text(u);
    out->by = unpack_text(u);
    out->place = unpack_text(u);
    out->home = unpack_text(u);
    out->time_ms = (int64_t)unpack_number(u);
    return !u->has_failed && out->place != NULL;
}

static bool read_note(struct unpack *u, struct trash_note *out)
{
    struct plan_step s;

    out->kept_ms = (int64_t)unpack_number(u);
    if (u->has_failed || !planfile_unpack(u, &s)) {
        return false;
    }
    out->file = s.old;
    out->retention = (enum retention)s.stays;
    return s.old.path != NULL;
}

/* Takes ownership of `value`. */
static struct trash_roots *parse(uint8_t *value, size_t size)
{
    struct trash_roots *roots = mem_calloc(1, sizeof *roots);
    struct unpack u = {value, size, false};
    const bool has_head = read_head(&u, roots);
    struct trash_note note;

    roots->value = value;
    roots->notes = map_new();
    while (has_head && read_note(&u, &note)) {
        free(map_put_text(roots->notes, note.file.path,
                          mem_dup(&note, sizeof note)));
    }
    return roots;
}

struct trash_roots *trash_roots_load(struct profiledb *db, const struct bin *b)
{
    uint8_t key[ROOTS_KEY], *value;
    size_t size;

    roots_key(b->group, b->name, b->place, key);
    return profiledb_get(db, PROFILEDB_COPIES, key, sizeof key, &value,
                         &size) == 0
               ? parse(value, size)
               : parse(NULL, 0);
}

void trash_roots_free(struct trash_roots *roots)
{
    for (struct trash_roots *next; roots != NULL; roots = next) {
        next = roots->next;
        map_free(roots->notes, free);
        free(roots->value);
        free(roots);
    }
}

void trash_roots_forget(struct profiledb *db, const struct bin *b)
{
    uint8_t key[ROOTS_KEY];

    roots_key(b->group, b->name, b->place, key);
    profiledb_delete(db, PROFILEDB_COPIES, key, sizeof key);
}

bool trash_roots_is_published(const struct trash_roots *roots, const char *path)
{
    const struct trash_note *note = map_get_text(roots->notes, path);
    const struct plan_top top = {
        .fd = note != NULL ? open(roots->place, O_PATH | O_CLOEXEC) : -1};
    struct storage_stamp now;
    const bool fits =
        top.fd >= 0 && planfile_examine(&top, path, &note->file, STAMP_CHANGED,
                                        &now) == PLANFILE_FITS;

    fd_close(top.fd);
    return fits;
}

static void begin_value(struct buf *value, const struct trash_roots *head)
{
    buf_init(value, PACK_MAX);
    pack_text(value, head->group_id);
    pack_text(value, head->by);
    pack_text(value, head->place);
    pack_text(value, head->home);
    pack_number(value, (uint64_t)head->time_ms);
}

static void add_note(struct buf *value, const struct trash_note *note)
{
    pack_number(value, (uint64_t)note->kept_ms);
    planfile_pack(value, &(struct plan_step){.old = note->file,
                                             .stays = note->retention});
}

/* Closes `value`. */
static void save(struct profiledb *db, const char *group, const char *name,
                 const char *place, struct buf *value)
{
    uint8_t key[ROOTS_KEY];

    roots_key(group, name, place, key);
    profiledb_put(db, PROFILEDB_COPIES, key, sizeof key, buf_head(value),
                  buf_length(value));
    buf_close(value);
}

/* Whether no version has had this file. Either `revert --exact` has put it into
 * the trash, or the repair of an original, which records no root. After a
 * repair, it may be the published hash that is wrong, and not the file. */
static bool is_stray(const struct trash_roots *roots, const char *path)
{
    static const uint8_t no_root[SHA256_SIZE];
    const struct trash_note *note = map_get_text(roots->notes, path);

    return note != NULL &&
           (memcmp(note->file.root, stray_root, sizeof stray_root) == 0 ||
            (note->file.size > 0 &&
             memcmp(note->file.root, no_root, sizeof no_root) == 0));
}

bool trash_roots_mark_work(struct profiledb *db, const struct bin *b,
                           struct rows *rows, size_t first)
{
    struct trash_roots *roots = trash_roots_load(db, b);
    bool has_any = false;

    for (size_t i = first; i < rows->count; i++) {
        struct row_trash *row = rows_at(rows, i);
        const char *path = row->place + strlen(b->place) + 1;
        struct storage_stamp stamp;
        struct stat status;

        if (lstat(row->place, &status) < 0 || !S_ISREG(status.st_mode)) {
            continue;
        }
        storage_make_stamp(&status, &stamp);
        if (is_stray(roots, path) || (stamp.mtime_ns / 1000000 > b->time_ms &&
                                      !trash_roots_is_published(roots, path))) {
            row->until = 0;
            row->retention = TRASH_OWN_WORK;
            has_any = true;
        }
    }
    trash_roots_free(roots);
    return has_any;
}

bool trash_roots_mark_held(struct profiledb *db, const struct bin *b,
                           struct map *cache, struct rows *rows, size_t first)
{
    struct trash_roots *roots = trash_roots_load(db, b);
    struct listing item = {0};
    struct masschange_row mass = {0};
    struct map *held = NULL;
    bool has_any = false;

    if (roots->group_id != NULL && roots->by != NULL) {
        (void)snprintf(item.group, sizeof item.group, "%s", roots->group_id);
        (void)snprintf(item.by, sizeof item.by, "%s", roots->by);
        (void)snprintf(item.name, sizeof item.name, "%s", b->name);
        masschange_store_load(db, &item, &mass);
    }
    if (mass.until > trash_clock_agreed()) {
        held = map_get(cache, mass.held.hash, sizeof mass.held.hash);
        held = held != NULL ? held : masschange_store_load_roots(db, &item);
        (void)map_put(cache, mass.held.hash, sizeof mass.held.hash, held);
    }
    for (size_t i = first; held != NULL && i < rows->count; i++) {
        struct row_trash *row = rows_at(rows, i);
        const struct trash_note *note =
            map_get_text(roots->notes, row->place + strlen(b->place) + 1);

        if (note != NULL && row->until != 0 && row->until < mass.until &&
            map_get(held, note->file.root, MASSCHANGE_STORE_ROOT) != NULL) {
            row->until = mass.until;
            has_any = true;
        }
    }
    trash_roots_free(roots);
    return has_any;
}

static void free_held(void *roots)
{
    map_free(roots, NULL);
}

void trash_roots_free_cache(struct map *cache)
{
    map_free(cache, free_held);
}

struct roots_walk {
    const struct listing *listing;
    trash_root_cb found;
    void *arg;
};

static void visit_roots(void *walk, const struct profiledb_row *row)
{
    const struct roots_walk *w = walk;
    struct unpack u = {row->value, row->is_damaged ? 0 : row->size, false};
    struct trash_roots head;
    struct trash_note note;

    if (!read_head(&u, &head) ||
        !text_equal(head.group_id, w->listing->group) ||
        !text_equal(head.by, w->listing->by)) {
        return;
    }
    while (read_note(&u, &note)) {
        if (note.file.size > 0) {
            w->found(w->arg, note.file.root, head.place, note.file.path);
        }
    }
}

void trash_each_root(struct profiledb *db, const struct item_record *r,
                     trash_root_cb found, void *arg)
{
    uint8_t key[ROOTS_KEY];

    roots_key(r->group, r->name, "", key);
    (void)profiledb_each(db, PROFILEDB_COPIES, key, ROOTS_PREFIX, visit_roots,
                         &(struct roots_walk){&r->listing, found, arg});
}

/* ---- Thinning ----------------------------------------------------------- */

static bool is_brief(int64_t from_ms, int64_t to_ms)
{
    return from_ms <= to_ms && to_ms - from_ms < BRIEF_MS;
}

static bool is_interim(const struct trash_roots *roots, const char *path)
{
    const struct trash_note *note = map_get_text(roots->notes, path);

    return note != NULL && note->kept_ms != 0 &&
           note->retention == RETENTION_EXPIRES &&
           note->kept_ms != roots->time_ms;
}

/* The bins that the same copy has filled within BRIEF_MS before `own`. They are
 * read at the first use. */
struct recent_bins {
    struct profiledb *db;
    const char *group, *name;
    const struct trash_roots *own;
    struct trash_roots *list;
    bool is_read;
};

static void add_recent(void *recent, const struct profiledb_row *row)
{
    struct recent_bins *r = recent;
    struct unpack u = {row->value, row->is_damaged ? 0 : row->size, false};
    struct trash_roots head, *roots;

    if (read_head(&u, &head) && is_brief(head.time_ms, r->own->time_ms) &&
        text_equal(head.by, r->own->by) &&
        text_equal(head.home, r->own->home) &&
        !text_equal(head.place, r->own->place)) {
        roots = parse(mem_dup(row->value, row->size), row->size);
        roots->next = r->list;
        r->list = roots;
    }
}

/* Returns the bin with the revision before `f`, if `f` is large and was current
 * only briefly; otherwise NULL. */
static const struct trash_roots *find_before(struct recent_bins *r,
                                             const struct planfile *f)
{
    const struct trash_roots *best = NULL;
    uint8_t key[ROOTS_KEY];

    if (f->size <= THIN_BYTES) {
        return NULL;
    }
    if (!r->is_read) {
        r->is_read = true;
        roots_key(r->group, r->name, "", key);
        (void)profiledb_each(r->db, PROFILEDB_COPIES, key, ROOTS_PREFIX,
                             add_recent, r);
    }
    for (const struct trash_roots *at = r->list; at != NULL; at = at->next) {
        if (map_get_text(at->notes, f->path) != NULL &&
            (best == NULL || at->time_ms > best->time_ms)) {
            best = at;
        }
    }
    return best;
}

/* Returns the `kept_ms` for the old file of step `s`. The last revision of a
 * removed file is never thinned. */
static int64_t choose_kept(struct recent_bins *r, const struct plan_step *s)
{
    const struct trash_roots *before =
        s->action == PLAN_PLACE ? find_before(r, &s->old) : NULL;
    const struct trash_note *note =
        before != NULL ? map_get_text(before->notes, s->old.path) : NULL;

    if (note == NULL) {
        return 0;
    }
    return note->kept_ms != 0 && r->own->time_ms - note->kept_ms < SAMPLE_MS
               ? note->kept_ms
               : r->own->time_ms;
}

void trash_note_roots(struct profiledb *db, const struct item_record *r,
                      const char *place, const struct buf *steps)
{
    const struct trash_roots own = {.group_id = r->listing.group,
                                    .by = r->listing.by,
                                    .place = place,
                                    .home = r->directory,
                                    .time_ms = clock_wall_ms()};
    struct recent_bins recent = {db, r->group, r->name, &own, NULL, false};
    struct unpack u = {buf_head(steps), buf_length(steps), false};
    uint8_t copy[ITEM_COPY_KEY];
    enum retention retention;
    struct plan_step s;
    struct buf value;

    item_copy_key(r, copy);
    retention = kept_choice(db, copy) == KEEP_ON ? RETENTION_UNDECIDED
                                                 : RETENTION_EXPIRES;
    begin_value(&value, &own);
    while (planfile_unpack(&u, &s)) {
        if (s.replaces_any) { /* the stamp may be that of an edit */
            s.old.stamp = (struct storage_stamp){0};
        }
        if (s.replaces_any && s.action == PLAN_REMOVE) {
            memcpy(s.old.root, stray_root, sizeof stray_root);
        }
        /* Record nothing for a file that a repair replaces, since it does not
         * have the root that it should. */
        if (s.old.path != NULL &&
            !(s.replaces_any && s.action == PLAN_PLACE &&
              memcmp(s.old.root, s.new.root, sizeof s.old.root) == 0)) {
            add_note(&value, &(struct trash_note){
                                 s.old, choose_kept(&recent, &s), retention});
        }
    }
    save(db, r->group, r->name, place, &value);
    trash_roots_free(recent.list);
}

void trash_roots_thin(struct profiledb *db, const struct bin *b,
                      void (*on_thinned)(struct profiledb *db,
                                         const char *place))
{
    struct trash_roots *own = trash_roots_load(db, b);
    struct recent_bins recent = {db, b->group, b->name, own, NULL, false};
    struct map *thinned = map_new();
    const struct trash_note *note;
    size_t cursor = 0;

    while ((note = map_next(own->notes, &cursor, NULL, NULL)) != NULL) {
        const struct trash_roots *before = find_before(&recent, &note->file);
        const char *path = note->file.path;

        if (before != NULL && is_interim(before, path) &&
            trash_roots_is_published(own, path) &&
            trash_roots_is_published(before, path)) {
            char *file = mem_join(before->place, path);

            (void)unlink(file); /* on failure it expires with its bin */
            (void)map_put_text(thinned, before->place, own);
            free(file);
        }
    }
    for (const struct trash_roots *at = recent.list; at != NULL;
         at = at->next) {
        if (map_get_text(thinned, at->place) != NULL) {
            on_thinned(db, at->place);
        }
    }
    map_free(thinned, NULL);
    trash_roots_free(recent.list);
    trash_roots_free(own);
}

void trash_roots_set_until(struct profiledb *db, const struct bin *b,
                           struct rows *rows, size_t first)
{
    struct trash_roots *roots =
        is_brief(b->time_ms, clock_wall_ms()) ? trash_roots_load(db, b) : NULL;

    for (size_t i = first; roots != NULL && i < rows->count; i++) {
        struct row_trash *row = rows_at(rows, i);

        if (is_interim(roots, row->place + strlen(b->place) + 1)) {
            row->until = (b->time_ms + BRIEF_MS) / 1000;
        }
    }
    trash_roots_free(roots);
}

/* ---- A copy that has moved ---------------------------------------------- */

/* Returns the name that the bin's copy had, for free(), and puts the item's key
 * into `item`. NULL if the name is not known. */
static char *find_old_name(const struct trash_roots *roots, const struct bin *b,
                           uint8_t item[XATTR_TAG_ITEM])
{
    size_t cursor = 0;
    const struct trash_note *any = map_next(roots->notes, &cursor, NULL, NULL);

    if (any == NULL) {
        return NULL;
    }
    xattr_tag_item(roots->group_id, roots->by, b->name, item);
    return mem_strndup(any->file.path, strcspn(any->file.path, "/"));
}

/* Like find_old_name(), but gives the key of the copy. */
static char *find_copy_key(const struct trash_roots *roots, const struct bin *b,
                           uint8_t copy[INDEX_HASH])
{
    char *name = find_old_name(roots, b, copy);

    if (name != NULL) {
        indexrow_copy_key(&(struct index_row){.group_id = roots->group_id,
                                              .by = roots->by,
                                              .name = b->name,
                                              .directory = b->home,
                                              .file_name = name},
                          copy);
    }
    return name;
}

char *trash_roots_find_copy(struct profiledb *db, const struct bin *b)
{
    struct trash_roots *roots = trash_roots_load(db, b);
    uint8_t copy[INDEX_HASH], *row = NULL;
    char *name = find_copy_key(roots, b, copy);
    char *path = name != NULL ? mem_join(b->home, name) : mem_strdup(b->home);

    if (name != NULL && profiledb_get(db, PROFILEDB_ITEMS, copy, sizeof copy,
                                      &row, &(size_t){0}) < 0) {
        mem_set_string(&path, NULL);
    }
    free(row);
    free(name);
    trash_roots_free(roots);
    return path;
}

static void save_as(struct profiledb *db, const struct trash_roots *roots,
                    const struct bin *moved, const char *name)
{
    struct trash_roots head = *roots;
    const struct trash_note *old;
    struct buf value;
    size_t cursor = 0;

    head.place = moved->place;
    head.home = moved->home;
    begin_value(&value, &head);
    while ((old = map_next(roots->notes, &cursor, NULL, NULL)) != NULL) {
        char *path = mem_printf("%s%s", name, strchrnul(old->file.path, '/'));
        struct trash_note note = *old;

        note.file.path = path;
        add_note(&value, &note);
        free(path);
    }
    save(db, moved->group, moved->name, moved->place, &value);
}

struct copy_search {
    const struct bin *bin;
    const char *old_name;
    bool is_here;              /* the bin exists at its stored path */
    bool has_stayed;           /* a row still has the copy's old path */
    char *place, *home, *name; /* NULL: not found */
};

/* Returns where the bin is if it belongs to the copy `row`, for free(), or
 * NULL. A bin that still exists can only follow the main copy. A missing one
 * may have moved with the disk of any copy. */
static char *find_bin(const struct copy_search *s, const struct index_row *row)
{
    char *parent, *top, *place;

    if (s->is_here) {
        return row->role == INDEX_MAIN ? mem_strdup(s->bin->place) : NULL;
    }
    parent = staging_parent(row->directory, row->file_name);
    top = staging_trash(parent, EXCLUSION_TRASH);
    place = mem_printf("%s%s", top, strrchr(s->bin->place, '/'));
    free(top);
    free(parent);
    if (access(place, F_OK) < 0) { /* release 0.7 made it beside the folder */
        free(place);
        place = mem_printf("%s/" EXCLUSION_TRASH "%s", row->directory,
                           strrchr(s->bin->place, '/'));
    }
    if (access(place, F_OK) < 0) {
        mem_set_string(&place, NULL);
    }
    return place;
}

static void try_copy(void *search, const struct profiledb_row *stored)
{
    struct copy_search *s = search;
    struct index_row row;

    if (stored->is_damaged || stored->key_size != INDEX_HASH ||
        !indexrow_decode(stored->key, stored->value, stored->size, &row)) {
        return;
    }
    s->has_stayed |= s->is_here && strcmp(row.directory, s->bin->home) == 0 &&
                     strcmp(row.file_name, s->old_name) == 0;
    if (s->place == NULL && place_exists(row.directory, row.file_name) &&
        (s->place = find_bin(s, &row)) != NULL) {
        s->home = mem_strdup(row.directory);
        s->name = mem_strdup(row.file_name);
    }
}

static bool rename_top(const char *place, const char *from, const char *to)
{
    const int dir = open(place, O_PATH | O_DIRECTORY | O_CLOEXEC);
    const bool is_done = dir >= 0 && (strcmp(from, to) == 0 ||
                                      beneath_rename(dir, from, dir, to) == 0 ||
                                      errno == ENOENT);

    fd_close(dir);
    return is_done;
}

bool trash_roots_follow_copy(struct profiledb *db, struct bin *b)
{
    struct trash_roots *roots = trash_roots_load(db, b);
    uint8_t item[XATTR_TAG_ITEM];
    char *name = find_old_name(roots, b, item);
    struct copy_search s = {b, name, .is_here = access(b->place, F_OK) == 0};
    bool has_moved =
        name != NULL && !(s.is_here && place_exists(b->home, name));

    if (has_moved) {
        (void)profiledb_each(db, PROFILEDB_ITEMS, item, sizeof item, try_copy,
                             &s);
        has_moved = s.place != NULL && !s.has_stayed &&
                    rename_top(s.place, name, s.name);
    }
    if (has_moved) {
        trash_roots_forget(db, b);
        mem_set_string(&b->place, s.place);
        mem_set_string(&b->home, s.home);
        save_as(db, roots, b, s.name);
    }
    free(s.place);
    free(s.home);
    free(s.name);
    free(name);
    trash_roots_free(roots);
    return has_moved;
}

/* ---- Archives ----------------------------------------------------------- */

/* A file that shares a block with its successor was edited, not replaced by
 * another, unless it has lost over half its size: then it may be truncated.
 * A database's journal shares no block, but is no less temporary. */
static enum retention choose_retention(int bin, int home, const char *path)
{
    struct stat before, after;
    const int old = beneath_open_file(bin, path, O_RDONLY, &before);
    const int new = beneath_open_file(home, path, O_RDONLY, &after);
    const bool keeps_half =
        old >= 0 && new >= 0 && after.st_size >= (before.st_size + 1) / 2;
    const bool expires = (path[sidecar_stem(path)] != '\0' &&
                          sidecar_has_database(home, path)) ||
                         (keeps_half && leaves_share_block(old, new));

    fd_close(old);
    fd_close(new);
    return expires ? RETENTION_EXPIRES : RETENTION_ARCHIVED;
}

uint64_t trash_roots_archive(struct profiledb *db, const struct bin *b)
{
    struct trash_roots *roots = trash_roots_load(db, b);
    uint8_t copy[INDEX_HASH];
    char *name = find_copy_key(roots, b, copy);
    const bool keeps = name != NULL && kept_choice(db, copy) == KEEP_ON;
    const int bin = open(b->place, O_PATH | O_DIRECTORY | O_CLOEXEC);
    const int home = keeps ? open(b->home, O_PATH | O_CLOEXEC) : -1;
    bool has_decided = false;
    struct trash_note *note;
    struct stat status;
    uint64_t bytes = 0;

    for (size_t at = 0;
         (note = map_next(roots->notes, &at, NULL, NULL)) != NULL;) {
        if (note->retention == RETENTION_EXPIRES || note->file.size == 0 ||
            (bin >= 0 && beneath_stat(bin, note->file.path, &status) < 0)) {
            continue;
        }
        if (note->retention == RETENTION_UNDECIDED && keeps) {
            note->retention = choose_retention(bin, home, note->file.path);
            has_decided = true;
        }
        bytes += note->retention == RETENTION_ARCHIVED ? note->file.size : 0;
    }
    if (has_decided) {
        save_as(db, roots, b, name);
    }
    fd_close(bin);
    fd_close(home);
    free(name);
    trash_roots_free(roots);
    return bytes;
}

bool trash_roots_mark_archived(struct profiledb *db, const struct bin *b,
                               int64_t period_s, bool protects,
                               struct rows *rows, size_t first)
{
    struct trash_roots *roots = trash_roots_load(db, b);
    uint8_t copy[INDEX_HASH];
    char *name = find_copy_key(roots, b, copy);
    const int64_t ended = name != NULL ? kept_end_time(db, copy) : 0;
    const int64_t until = ended != 0 ? ended + period_s : 0;
    const bool is_over = until != 0 && until <= trash_clock_agreed();
    bool has_any = false;

    for (size_t i = first; !is_over && i < rows->count; i++) {
        struct row_trash *row = rows_at(rows, i);
        const struct trash_note *note =
            map_get_text(roots->notes, row->place + strlen(b->place) + 1);

        if (note != NULL && note->retention == RETENTION_ARCHIVED &&
            row->until != 0) {
            row->retention = TRASH_ARCHIVED;
            if (protects) {
                row->until = until != 0 ? MAX(until, row->until) : 0;
                has_any = true;
            }
        }
    }
    free(name);
    trash_roots_free(roots);
    return has_any;
}
