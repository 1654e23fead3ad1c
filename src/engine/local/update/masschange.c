/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/masschange.h"

#include <fcntl.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/layout.h"
#include "engine/local/scan/hidden_names.h"
#include "engine/local/store/leaves.h"
#include "engine/local/store/place.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/filetype.h"
#include "wire/manifest.h"

enum {
    LOST_MIN = 5,    /* files; fewer are ordinary work in any folder */
    OVERHEAD = 1024, /* bytes that encryption may add to a file */
    OLD_S = 7 * 86400,
    /* Stop looking further back once the losses add up to this many times the
     * number of files. No older version would be a better way back then. */
    TURNS_MAX = 8,
};

struct mass_judge {
    struct profiledb *db;
    const struct manifest *old;
    struct signed_manifest new;
    struct masschange_row row;
    struct mass_loss step; /* the loss from `old` to `new` */
    uint32_t same;         /* files of `new` that `old` has */
    enum mass_source source;
    const char *top; /* of the folder that was published here; or NULL */
    bool is_harmful; /* the change would damage even a copy with --keep */
    bool was_open;
    bool loses_old; /* most files that the step loses are old */
    /* The manifest of the version that find_way_back() chose, or NULL. Its
     * roots are saved when a mass change has just been opened. */
    struct manifest *way_back;
};

/* The comparison of an earlier version with the new one. */
struct mass_look {
    struct mass_loss loss;
    uint32_t old_lost; /* of the lost files, those with an old date */
    uint32_t removed;
};

struct mass_loss masschange_loss(const struct diff_counts *changes)
{
    const uint32_t *of = changes->of,
                   lost = of[DIFF_CHANGED] + of[DIFF_REMOVED];

    return (struct mass_loss){.lost = lost,
                              .all = lost + of[DIFF_SAME] + of[DIFF_MOVED],
                              .added = of[DIFF_NEW]};
}

bool masschange_is_most(struct mass_loss loss)
{
    return loss.lost >= LOST_MIN && loss.lost > loss.all / 2;
}

bool masschange_is_old(int64_t mtime, int64_t when)
{
    return mtime < when - OLD_S;
}

static bool is_old(const struct manifest_file *f, const struct listing *now)
{
    return f->has_mtime && masschange_is_old(f->mtime, (int64_t)now->serial);
}

/* A diff counts each entry of the new version under its kind, and of the old
 * version only the removed ones. New files stay in their count, which tells
 * the user how many a revert would move to the trash. */
static void drop_new(enum diff_kind *kind, uint32_t counts[DIFF_KINDS])
{
    counts[*kind] -= *kind != DIFF_NEW;
    *kind = DIFF_SAME;
}

static void drop_old(enum diff_kind *kind, uint32_t counts[DIFF_KINDS])
{
    counts[DIFF_REMOVED] -= *kind == DIFF_REMOVED;
    *kind = DIFF_SAME;
}

/* The diff behind masschange_count(). Entries that do not count get the kind
 * DIFF_SAME. */
static struct diff *counted_diff(const struct manifest *old,
                                 const struct manifest *m, const char *top)
{
    struct diff *d = diff_new(old, m);

    for (size_t i = 0; i < old->file_count; i++) {
        const char *path = old->files[i].true_path;

        if (hidden_names_is_tool_data(path) ||
            (top != NULL && d->old_files[i].kind == DIFF_REMOVED &&
             place_exists(top, path))) {
            drop_old(&d->old_files[i].kind, d->files);
        }
    }
    for (size_t i = 0; i < old->extra_count; i++) {
        if (hidden_names_is_tool_data(old->extras[i].true_path)) {
            drop_old(&d->old_extras[i], d->extras);
        }
    }
    for (size_t i = 0; i < m->file_count; i++) {
        if (hidden_names_is_tool_data(m->files[i].true_path)) {
            drop_new(&d->new_files[i].kind, d->files);
        }
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        if (hidden_names_is_tool_data(m->extras[i].true_path)) {
            drop_new(&d->new_extras[i], d->extras);
        }
    }
    return d;
}

static struct diff *diff_to_new(const struct mass_judge *j,
                                const struct manifest *m)
{
    return counted_diff(m, j->new.manifest, j->top);
}

struct diff_counts masschange_count(const struct manifest *old,
                                    const struct manifest *m, const char *top)
{
    struct diff *d = counted_diff(old, m, top);
    const struct diff_counts counts = diff_count(d);

    diff_free(d);
    return counts;
}

/* Count the old files of `m` that have this kind in `d`, the diff from `m` to
 * the new version. */
static uint32_t count_old(const struct mass_judge *j, const struct manifest *m,
                          const struct diff *d, enum diff_kind kind)
{
    uint32_t count = 0;

    for (size_t i = 0; i < m->file_count; i++) {
        count += d->old_files[i].kind == kind &&
                 is_old(&m->files[i], j->new.listing);
    }
    return count;
}

/* The length of a path up to the first dot in its name. */
static size_t stem_length(const char *path)
{
    const char *name = strrchr(path, '/');

    name = name != NULL ? name + 1 : path;
    return (size_t)(strchrnul(name + 1, '.') - path);
}

/* Count the new files that may be removed ones, encrypted and renamed: they
 * have the stem of a removed file, or about its size. */
static uint32_t count_disguised(const struct manifest *old,
                                const struct manifest *m, const struct diff *d)
{
    struct map *stems = map_new(), *sizes = map_new();
    uint32_t count = 0;

    for (size_t i = 0; i < old->file_count; i++) {
        const struct manifest_file *f = &old->files[i];

        if (d->old_files[i].kind == DIFF_REMOVED) {
            const uint64_t near[] = {f->size / OVERHEAD,
                                     f->size / OVERHEAD + 1};

            (void)map_put(stems, f->path, stem_length(f->path), stems);
            (void)map_put(sizes, &near[0], sizeof *near, sizes);
            (void)map_put(sizes, &near[1], sizeof *near, sizes);
        }
    }
    for (size_t i = 0; i < m->file_count; i++) {
        const struct manifest_file *f = &m->files[i];
        const uint64_t size = f->size / OVERHEAD;

        count += d->new_files[i].kind == DIFF_NEW &&
                 (map_get(stems, f->path, stem_length(f->path)) != NULL ||
                  map_get(sizes, &size, sizeof size) != NULL);
    }
    map_free(stems, NULL);
    map_free(sizes, NULL);
    return MIN(count, d->files[DIFF_REMOVED]);
}

/* Whether most files are overwritten, in place or under new names. */
static bool harms_archive(const struct manifest *old, const struct manifest *m,
                          const struct diff *d)
{
    const uint32_t changed = d->files[DIFF_CHANGED];
    uint32_t all = 0;

    for (size_t i = 0; i < old->file_count; i++) {
        all += !hidden_names_is_tool_data(old->files[i].true_path);
    }
    return masschange_is_most((struct mass_loss){
               .lost = changed, .all = all - d->files[DIFF_REMOVED]}) ||
           masschange_is_most((struct mass_loss){
               .lost = changed + count_disguised(old, m, d), .all = all});
}

/* Compare the earlier version `m` with the new one. A step that loses most
 * files counts as a repair if it takes most of their replacements from `m`, or
 * only removes recent files that `m` lacks. */
static struct mass_look compare(struct mass_judge *j, const struct manifest *m)
{
    struct diff *d = diff_to_new(j, m);
    const struct diff_counts counts = diff_count(d);
    struct mass_look look = {masschange_loss(&counts), 0,
                             counts.of[DIFF_REMOVED]};

    memcpy(look.loss.hash, m->hash, MANIFEST_HASH);
    look.old_lost =
        count_old(j, m, d, DIFF_CHANGED) + count_old(j, m, d, DIFF_REMOVED);
    j->is_harmful |=
        j->source == MASS_ARCHIVED && harms_archive(m, j->new.manifest, d);
    j->loses_old |= m == j->old && look.old_lost > look.loss.lost / 2;
    j->row.verdict.is_repair |=
        masschange_is_most(j->step) &&
        (look.loss.all - look.loss.lost > j->same + j->step.lost / 2 ||
         (look.loss.lost == 0 && counts.of[DIFF_NEW] == 0 && !j->loses_old));
    diff_free(d);
    return look;
}

/* The versions of the last day, newest first, and the one before them. */
struct mass_window {
    uint8_t (*hashes)[MANIFEST_HASH];
    size_t count;
    uint64_t sum;    /* of their lost files */
    uint32_t fewest; /* the smallest file count among them */
};

static struct mass_window find_window(const struct mass_judge *j)
{
    const uint64_t begin = j->new.listing->serial > MASSCHANGE_DAY_S
                               ? j->new.listing->serial - MASSCHANGE_DAY_S
                               : 0;
    struct mass_window w = {mem_dup(j->old->hash, MANIFEST_HASH), 1,
                            j->step.lost, j->step.all};
    uint64_t serial = UINT64_MAX, most = j->step.all;
    struct version v;

    /* Follow the history back. Stop where the serials no longer fall: a hash
     * that was published again has the entry of that later time. */
    while (w.sum <= TURNS_MAX * most &&
           versions_get(j->db, j->new.listing, w.hashes[w.count - 1], &v) ==
               0 &&
           v.listing.serial <= serial && v.previous_serial != 0 &&
           v.previous_serial < v.listing.serial && v.listing.serial >= begin &&
           v.listing.serial > j->row.floor) {
        const struct mass_loss loss = masschange_loss(&v.changes);

        w.hashes = mem_resize(w.hashes, w.count + 1, sizeof *w.hashes);
        memcpy(w.hashes[w.count++], v.previous, MANIFEST_HASH);
        w.sum += loss.lost;
        w.fewest = loss.all < w.fewest ? loss.all : w.fewest;
        most = loss.all > most ? loss.all : most;
        serial = v.previous_serial;
    }
    return w;
}

static struct mass_look find_way_back(struct mass_judge *j,
                                      const struct mass_window *w)
{
    struct manifest *near = manifest_ref(j->old), *m;
    struct mass_look best = compare(j, near);

    j->way_back = manifest_ref(near);
    for (size_t i = 1; i < w->count && !disk_is_ending() &&
                       versions_load(j->db, j->new.listing, w->hashes[i], near,
                                     &m, NULL) == 0;
         i++) {
        const struct mass_look look = compare(j, m);

        if (look.loss.lost > best.loss.lost) {
            best = look;
            manifest_free(j->way_back);
            j->way_back = manifest_ref(m);
        }
        manifest_free(near);
        near = m;
    }
    manifest_free(near);
    return best;
}

/* An earlier note stays unless more is lost now, since the later way back may
 * itself be damaged already. */
static void note_if_worse(struct masschange_row *row, struct mass_loss loss)
{
    if (row->noted_until <= clock_wall() || loss.lost > row->noted.lost) {
        row->noted = loss;
        row->noted_until = clock_wall() + MASSCHANGE_NOTE_S;
        row->noted_slack = 0;
    }
}

/* Judge the new version against the versions of the last day. `told` is the way
 * back of the previous verdict. */
static void judge_day(struct mass_judge *j, const struct mass_loss *told)
{
    struct masschange_row *row = &j->row;
    struct mass_window w = find_window(j);
    struct mass_look best = {
        .loss = {.lost = (uint32_t)w.sum, .all = w.fewest}};

    if (masschange_is_most(best.loss)) {
        best = find_way_back(j, &w);
    }
    free(w.hashes);
    row->slack = best.loss.all / 2;
    if (row->verdict.is_repair) {
        row->floor = j->new.listing->serial;
    } else if (!masschange_is_most(best.loss)) {
        row->slack -= best.loss.lost < row->slack ? best.loss.lost : row->slack;
    } else {
        row->verdict.is_mass =
            masschange_is_most(j->step) ||
            memcmp(told->hash, best.loss.hash, MANIFEST_HASH) != 0;
        row->verdict.way_back = best.loss;
        row->is_open = best.old_lost > best.loss.lost / 2 &&
                       (j->source != MASS_ARCHIVED || j->is_harmful);
        row->may_be_work =
            best.loss.lost < MASSCHANGE_MANY && best.removed == 0;
        /* So far the change may have been taken for ordinary work, and so have
         * no note. */
        if (row->noted_until == 0) {
            note_if_worse(row, best.loss);
        }
    }
    if (row->is_open) {
        row->held = best.loss;
        row->since = clock_wall();
        row->released_before =
            row->released != 0 ? row->released : row->released_before;
        row->released = 0;
        row->slack = 0;
    }
}

/* Judge the new version while a mass change is open. Returns false if its way
 * back has expired, which closes the change. */
static bool judge_open(struct mass_judge *j)
{
    struct masschange_row *row = &j->row;
    struct mass_look look;
    struct manifest *m;
    uint32_t lost;

    if (versions_load(j->db, j->new.listing, row->held.hash, j->old, &m, NULL) <
        0) {
        row->is_open = disk_is_ending();
        row->released = clock_wall();
        return row->is_open;
    }
    look = compare(j, m);
    lost = look.loss.lost;
    row->held.added = look.loss.added;
    row->may_be_work &= lost < MASSCHANGE_MANY && look.removed == 0;
    manifest_free(m);
    row->held.lost = lost > row->held.lost ? lost : row->held.lost;
    if (2 * lost < row->held.lost) {
        row->verdict.is_repair = true;
        row->floor = j->new.listing->serial;
        row->is_open = false;
        row->since = 0;
        row->released = clock_wall();
    } else {
        row->verdict.is_mass =
            masschange_is_most(j->step) && !row->verdict.is_repair;
        row->verdict.way_back = row->held;
        /* For its first day the change may still be going on, so compare again
         * at each step. */
        row->slack = clock_wall() - row->since < MASSCHANGE_DAY_S
                         ? 0
                         : lost - row->held.lost / 2;
    }
    return true;
}

/* Whether the noted version has most of its lost files back, after a step that
 * has added or changed `come` files. */
static bool is_note_repaired(struct mass_judge *j, uint32_t come)
{
    struct masschange_row *row = &j->row;
    struct diff_counts counts;
    struct manifest *m;
    struct diff *d;
    uint32_t lost;

    if (come <= row->noted_slack) {
        row->noted_slack -= come;
        return false;
    }
    if (versions_load(j->db, j->new.listing, row->noted.hash, j->old, &m,
                      NULL) < 0) {
        return false;
    }
    d = diff_to_new(j, m);
    counts = diff_count(d);
    lost = masschange_loss(&counts).lost;
    row->noted.added = counts.of[DIFF_NEW];
    diff_free(d);
    manifest_free(m);
    row->noted.lost = lost > row->noted.lost ? lost : row->noted.lost;
    row->noted_slack =
        lost > row->noted.lost / 2 ? lost - row->noted.lost / 2 - 1 : 0;
    return 2 * lost < row->noted.lost;
}

static void judge_note(struct mass_judge *j, uint32_t come)
{
    struct masschange_row *row = &j->row;
    const bool is_noted = row->noted_until > clock_wall();

    if (row->is_open || (is_noted && is_note_repaired(j, come))) {
        row->noted_until = 0;
    } else if (row->verdict.is_mass) {
        note_if_worse(row, row->verdict.way_back);
    }
}

static void add_to_tally(struct masschange_row *row, const struct manifest *old,
                         uint64_t serial, uint32_t lost)
{
    if (row->tally.lost == 0 || serial > row->tally_since + MASSCHANGE_DAY_S) {
        row->tally = (struct mass_loss){0};
        memcpy(row->tally.hash, old->hash, MANIFEST_HASH);
        row->tally_since = serial;
    }
    row->tally.lost += lost;
}

/* Add the `lost` old files of this step to the day's tally, and make a note if
 * they are many. A file may count in several steps, so the sum only says when
 * to compare the manifests. */
static void judge_tally(struct mass_judge *j, uint32_t lost)
{
    struct masschange_row *row = &j->row;
    struct manifest *m = NULL;

    if (row->is_open || row->verdict.is_mass || row->verdict.is_repair) {
        row->tally.lost = 0;
        return;
    }
    if (lost == 0) {
        return;
    }
    add_to_tally(row, j->old, j->new.listing->serial, lost);
    if (row->tally.lost < MASSCHANGE_MANY) {
        return;
    }
    if (memcmp(row->tally.hash, j->old->hash, MANIFEST_HASH) == 0) {
        m = manifest_ref(j->old);
    }
    if (m != NULL || versions_load(j->db, j->new.listing, row->tally.hash,
                                   j->old, &m, NULL) == 0) {
        const struct mass_look look = compare(j, m);

        row->tally.lost = look.old_lost;
        if (look.old_lost >= MASSCHANGE_MANY) {
            note_if_worse(row, look.loss);
        }
        manifest_free(m);
    }
}

/* Judge the step, and update j->row in memory. Returns false if the row need
 * not be stored. */
static bool judge(struct mass_judge *j)
{
    struct masschange_row *row = &j->row;
    struct diff_counts counts;
    struct mass_loss told;
    struct version known;
    struct diff *d;
    uint32_t spent, old_lost;
    bool is_known, was_noted;

    if (!j->old->is_directory || !j->new.manifest->is_directory) {
        return false;
    }
    masschange_store_load(j->db, j->new.listing, row);
    j->was_open = row->is_open;
    is_known =
        versions_get(j->db, j->new.listing, j->new.manifest->hash, &known) == 0;
    if (row->item.serial >= j->new.listing->serial ||
        (is_known && known.listing.serial >= j->new.listing->serial)) {
        return false;
    }
    d = diff_to_new(j, j->old);
    counts = diff_count(d);
    old_lost = count_old(j, j->old, d, DIFF_CHANGED);
    /* The publisher has another note for many removals; see removedfiles.h. */
    if (j->source != MASS_PUBLISHED ||
        counts.of[DIFF_REMOVED] < MASSCHANGE_MANY) {
        old_lost += count_old(j, j->old, d, DIFF_REMOVED);
    }
    diff_free(d);
    row->held.added += counts.of[DIFF_NEW];
    row->noted.added += counts.of[DIFF_NEW];
    j->step = masschange_loss(&counts);
    j->same = j->step.all - j->step.lost;
    spent = j->step.lost + (row->is_open ? counts.of[DIFF_NEW] : 0);
    told = row->verdict.way_back;
    row->item.serial = j->new.listing->serial;
    row->verdict =
        (struct mass_verdict){.is_repair = is_known, .way_back = told};
    row->slack = row->slack < j->step.all / 2 ? row->slack : j->step.all / 2;
    if (spent <= row->slack) {
        row->slack -= spent;
    } else if (!row->is_open || !judge_open(j)) {
        judge_day(j, &told);
    }
    was_noted = row->noted_until > clock_wall();
    judge_note(j, counts.of[DIFF_NEW] + counts.of[DIFF_CHANGED]);
    judge_tally(j, old_lost);
    return spent > 0 || was_noted;
}

struct mass_verdict masschange_preview(struct profiledb *db,
                                       const struct manifest *old,
                                       struct signed_manifest new)
{
    struct mass_judge j = {.db = db, .old = old, .new = new};

    (void)judge(&j);
    manifest_free(j.way_back);
    return j.row.item.serial == new.listing->serial ? j.row.verdict
                                                    : (struct mass_verdict){0};
}

void masschange_judge(struct profiledb *db, const struct manifest *old,
                      struct signed_manifest new, enum mass_source source,
                      const char *top)
{
    bool is_done = false;

    /* Start again if the user has answered meanwhile, which fails the save. */
    while (!is_done) {
        struct mass_judge j = {
            .db = db, .old = old, .new = new, .source = source, .top = top};

        is_done = !judge(&j);
        if (j.row.is_open && j.way_back != NULL) {
            masschange_store_save_roots(db, new.listing, j.way_back);
        }
        is_done = is_done || masschange_store_save(db, &j.row, j.was_open);
        manifest_free(j.way_back);
    }
}

void masschange_count_file(struct profiledb *db, const struct manifest *old,
                           struct signed_manifest new)
{
    static pthread_mutex_t counting = PTHREAD_MUTEX_INITIALIZER;
    struct listing author = *new.listing;
    struct masschange_row row;

    if (old->is_directory || new.manifest->is_directory ||
        !is_old(old->files, new.listing) ||
        memcmp(old->files->root, new.manifest->files->root, MANIFEST_HASH) ==
            0 ||
        versions_get(db, new.listing, new.manifest->hash,
                     &(struct version){0}) == 0) {
        return;
    }
    author.name[0] = '\0';
    pthread_mutex_lock(&counting);
    masschange_store_load(db, &author, &row);
    row.item.serial = author.serial;
    add_to_tally(&row, old, author.serial, 1);
    if (row.tally.lost >= MASSCHANGE_MANY) {
        note_if_worse(&row, row.tally);
    }
    (void)masschange_store_save(db, &row, false);
    pthread_mutex_unlock(&counting);
}

/* ---- Telling work from damage -------------------------------------------- */

/* Whether the suffix is that of a binary format. The old content is gone, so
 * only the name can show that a file was not text. */
static bool has_binary_name(const char *path)
{
    static const char *const suffixes[] = {
        ".jpg", ".jpeg", ".png",  ".gif", ".heic", ".mp3",
        ".mp4", ".mov",  ".pdf",  ".zip", ".doc",  ".docx",
        ".xls", ".xlsx", ".pptx", ".odt", ".ods"};
    const char *suffix = strrchr(path, '.');

    for (size_t i = 0; suffix != NULL && i < sizeof suffixes / sizeof *suffixes;
         i++) {
        if (strcasecmp(suffix, suffixes[i]) == 0) {
            return true;
        }
    }
    return false;
}

static bool keeps_most_pieces(const struct manifest *old,
                              const struct manifest_file *was,
                              const struct manifest *m,
                              const struct manifest_file *f)
{
    uint64_t kept = 0;

    for (uint32_t i = 0; old->piece_length == m->piece_length &&
                         i < f->piece_count && i < was->piece_count;
         i++) {
        if (memcmp(manifest_piece_hash(old, was->first_piece + i),
                   manifest_piece_hash(m, f->first_piece + i),
                   MANIFEST_HASH) == 0) {
            kept += m->piece_length;
        }
    }
    return kept > was->size / 2;
}

/* Whether the file looks edited rather than encrypted: it was empty, is still
 * text, or was only appended to. */
static bool reads_as_edited(int top, const char *path,
                            const struct manifest_file *was)
{
    uint8_t head[FILETYPE_SAMPLE], root[MANIFEST_HASH];
    struct stat status;
    const int fd = beneath_open_file(top, path, O_RDONLY, &status);
    const ssize_t size = fd >= 0 ? pread(fd, head, sizeof head, 0) : -1;
    const bool is_edited =
        size > 0 &&
        (was->size == 0 ||
         (filetype_is_text(head, (size_t)size) && !has_binary_name(path)) ||
         ((uint64_t)status.st_size > was->size &&
          leaves_hash_file(fd, was->size, root) &&
          memcmp(root, was->root, sizeof root) == 0));

    fd_close(fd);
    return is_edited;
}

/* Whether the change from `old` to `m` looks like ordinary work: no file is
 * removed, and the few changed ones look edited. A partial copy is judged by
 * its selected files, but at least one file must show an edit. */
static bool is_work(const struct manifest *old, const struct manifest *m,
                    const char *top, const struct item_layout *layout,
                    const struct bitfield *chosen)
{
    struct diff *d = counted_diff(old, m, NULL);
    const int dir = open(top, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool is = dir >= 0 && d->files[DIFF_REMOVED] == 0 &&
              d->files[DIFF_CHANGED] < MASSCHANGE_MANY;
    bool has_proof = false;

    for (size_t i = 0; is && i < m->file_count; i++) {
        if (d->new_files[i].kind == DIFF_CHANGED) {
            const struct manifest_file *was =
                &old->files[d->new_files[i].at_path];
            const char *path = layout != NULL ? layout_file(layout, m, i)
                                              : m->files[i].true_path;

            if (keeps_most_pieces(old, was, m, &m->files[i]) ||
                reads_as_edited(dir, path, was)) {
                has_proof = true;
            } else {
                is = chosen != NULL && !bitfield_test(chosen, (uint32_t)i);
            }
        }
    }
    fd_close(dir);
    diff_free(d);
    return is && has_proof;
}

void masschange_review(struct profiledb *db, struct signed_manifest new,
                       const char *top, const struct item_layout *layout,
                       const struct bitfield *chosen)
{
    struct manifest *old = NULL;
    const uint8_t *way_back;
    struct masschange_row row;
    bool was_open;

    masschange_store_load(db, new.listing, &row);
    if (!row.may_be_work || row.item.serial > new.listing->serial) {
        return;
    }
    was_open = row.is_open;
    way_back = was_open ? row.held.hash : row.noted.hash;
    row.may_be_work = false;
    if (memcmp(way_back, row.verdict.way_back.hash, MANIFEST_HASH) == 0 &&
        versions_load(db, new.listing, way_back, new.manifest, &old, NULL) ==
            0 &&
        is_work(old, new.manifest, top, layout, chosen)) {
        row.released = was_open ? 0 : row.released; /* it was no alarm */
        row.is_open = false;
        row.noted_until = 0;
    }
    (void)masschange_store_save(db, &row, was_open);
    manifest_free(old);
}
