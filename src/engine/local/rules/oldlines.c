/* SPDX-License-Identifier: MIT */
/* oldlines: tells the old lines of a .p2pignore from the new ones. A line is
 * old if it was there when the previous version was published. A published file
 * that it matches was then published by a release, or a computer, that did not
 * apply it; it may be somebody's backup, so only a new line withdraws it.
 *
 * The previous version has the file's size and hash, which show whether it is
 * unchanged or only has lines appended. For other edits, and for files that are
 * not published, each scan stores the lines that have spared something. If
 * neither is known, all lines count as old. */
#include "config.h"

#include "engine/local/rules/oldlines.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/metarow.h"
#include "engine/local/rules/absolute.h"
#include "engine/local/rules/rows.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/leaves.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/textfile.h"
#include "wire/ignore.h"
#include "wire/ignore_lines.h"
#include "wire/manifest.h"

/* The rest of a key is a directory, or SCANNED. */
#define ALL_PREFIX "old lines "
#define GROUP_PREFIX ALL_PREFIX "%s\n"
#define OLD_PREFIX GROUP_PREFIX "%s//" /* group, top */
/* This row exists once a whole scan has stored the others. Its value tells
 * whether that scan obeyed nested files. */
#define SCANNED "/"
#define WITH_NESTED "nested"

int oldlines_open(struct rules *r)
{
    const char *group = r->setup.group;

    return rules_rows_load(
        &r->old, group != NULL ? r->setup.db : NULL,
        mem_printf(OLD_PREFIX, group != NULL ? group : "", r->top));
}

bool rules_were_stored(const struct rules *r)
{
    return map_get_text(r->old.values, SCANNED) != NULL;
}

bool rules_have_verdicts(struct profiledb *db, const char *group,
                         const char *top)
{
    return metarow_has(db, mem_printf(OLD_PREFIX SCANNED, group, top));
}

int oldlines_move(const struct rows_move *m, const char *group)
{
    char *prefix = mem_printf(GROUP_PREFIX, group);
    const int rv = rules_rows_move(m, prefix);

    free(prefix);
    return rv;
}

bool oldlines_has_other_group(struct profiledb *db, const char *group,
                              const char *top)
{
    struct rules_rows rows;
    bool has = rules_rows_load(&rows, db, mem_strdup(ALL_PREFIX)) < 0;
    const size_t length = strlen(group);
    size_t cursor = 0;
    char *key = NULL;

    while (rules_rows_next(rows.values, &cursor, &key) != NULL) {
        const char *end = strchr(key, '\n');
        const bool is_own =
            end == key + length && strncmp(key, group, length) == 0;

        has |= end != NULL && !is_own && mounts_is_below(end + 1, top);
    }
    rules_rows_close(&rows);
    return has;
}

static char *read_start(int fd, const struct manifest_file *published)
{
    uint8_t root[MANIFEST_HASH], *data = mem_alloc(published->size);
    char *text = NULL;

    if (leaves_hash_file(fd, published->size, root) &&
        memcmp(root, published->root, sizeof root) == 0 &&
        fd_pread_all(fd, data, published->size, 0) == 0) {
        (void)textfile_decode(IGNORE_FILE, data, published->size, &text, NULL,
                              NULL);
    }
    free(data);
    return text;
}

/* The text that the file of `d` has in the previous version, if the file on
 * disk still begins with it; or NULL. free(). */
static char *find_published_text(const struct rules *r,
                                 const struct rules_directory *d)
{
    const struct manifest *m = r->setup.previous;
    char *path = d->parent != NULL ? mem_join(d->path, IGNORE_FILE)
                                   : mem_strdup(IGNORE_FILE);
    char *text = NULL;
    size_t i;

    if (m != NULL && m->is_directory &&
        choice_find(m, path, strlen(path), &i) == 1 &&
        m->files[i].size <= IGNORE_TEXT_MAX) {
        const int fd = openat(r->fd, path, O_RDONLY | O_NONBLOCK | O_CLOEXEC);

        text = m->files[i].size == 0 ? mem_strdup("")
                                     : read_start(fd, &m->files[i]);
        fd_close(fd);
    }
    free(path);
    return text;
}

/* The text that has the old lines of `d`, and perhaps others; free(). */
static char *find_old_text(const struct rules *r,
                           const struct rules_directory *d)
{
    const char *scanned = map_get_text(r->old.values, SCANNED);
    const char *stored = map_get_text(r->old.values, d->path);
    const bool was_applied =
        d->parent == NULL ? scanned != NULL : text_equal(scanned, WITH_NESTED);
    char *published = d->is_remembered ? NULL : find_published_text(r, d);

    if (published != NULL) {
        return published;
    }
    if (d->is_remembered || !was_applied || text_equal(stored, ROW_UNKNOWN)) {
        return mem_strdup(d->text);
    }
    return mem_strdup(stored != NULL ? stored : "");
}

/* A line that is written once more is new too. */
static void split_lines(const struct rules *r, struct rules_directory *d)
{
    char *old_text = find_old_text(r, d);
    char *new = ignore_lines_minus(d->text, old_text, IGNORE_LINES_EXCLUDING);

    d->old_lines = ignore_lines_common(d->text, old_text);
    d->new_patterns = absolute_parse(r, d, new);
    free(new);
    free(old_text);
}

const struct ignore *oldlines_new_patterns(struct rules *r,
                                           struct rules_directory *d)
{
    if (d->old_lines == NULL) {
        split_lines(r, d);
    }
    return d->new_patterns;
}

/* Only a walk that saw everything shows that a directory spares nothing. */
static bool may_spare(const struct rules *r, const struct rules_directory *d,
                      bool is_whole)
{
    const bool did_spare =
        !rules_were_stored(r) || map_get_text(r->old.values, d->path) != NULL;

    return d->may_spare || (did_spare && (r->has_gaps || !is_whole));
}

void oldlines_store(struct rules *r, bool is_whole)
{
    struct rules_directory *d;
    size_t cursor = 0;

    while ((d = map_next(r->directories, &cursor, NULL, NULL)) != NULL) {
        if (d->text != NULL && may_spare(r, d, is_whole)) {
            (void)oldlines_new_patterns(r, d);
            (void)rules_rows_set(&r->old, d->path, d->old_lines);
        } else if (d->text != NULL) {
            (void)rules_rows_set(&r->old, d->path, NULL);
        } else if (d->problem != NULL && !rules_were_stored(r)) {
            /* The lines that it has after its repair are not new. */
            (void)rules_rows_set(&r->old, d->path, ROW_UNKNOWN);
        }
    }
    if (is_whole) {
        (void)rules_rows_set(&r->old, SCANNED,
                             r->obeys_nested ? WITH_NESTED : "top");
    }
}
