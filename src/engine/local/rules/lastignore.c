/* SPDX-License-Identifier: MIT */
/* A directory's row is packed (pack.h) as the state, the patterns and an unused
 * number, then the path, inode, ctime and checksum of each sampled file. */
#include "config.h"

#include "engine/local/rules/lastignore.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/crc32c.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/rules/sample.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/ignore.h"

/* Keys in the table PROFILEDB_META. An item's "place" is the path under which
 * its patterns are stored. */
#define PATTERNS_KEY "patterns " /* followed by the path */
#define PLACE_PREFIX "patterns-at "
#define PLACE_KEY PLACE_PREFIX "%s/%s" /* group, name */

/* A pseudo-group whose item names are paths. The place of such an item is where
 * lastignore_release() has moved the patterns of that path. */
#define RELEASED "/released"
/* Appended to that place for an item that was later shared from the path
 * without those patterns. */
#define UNUSED_SUFFIX "-unused"

struct stored_patterns {
    enum lastignore_state state;
    const char *patterns;
    struct unpack sample;
    int error; /* P2P_EIO or P2P_EVERIFY: the row's content is unknown */
};

static struct stored_patterns decode(const uint8_t *value, size_t size)
{
    struct stored_patterns s = {.sample = {.at = value, .left = size}};

    s.state = (enum lastignore_state)unpack_number(&s.sample);
    s.patterns = unpack_text(&s.sample);
    (void)unpack_number(&s.sample);
    return s.patterns != NULL ? s : (struct stored_patterns){0};
}

/* Returns the row of `top`, whose state is LASTIGNORE_NONE if there is none.
 * The result points into `*value`, which the caller frees. */
static struct stored_patterns load(struct profiledb *db, const char *top,
                                   uint8_t **value)
{
    char *key = mem_printf(PATTERNS_KEY "%s", top);
    size_t size = 0;
    int rv;

    *value = NULL;
    rv = profiledb_get(db, PROFILEDB_META, key, strlen(key), value, &size);
    free(key);
    if (rv < 0) {
        return (struct stored_patterns){.error = rv != P2P_ENOENT ? rv : 0};
    }
    return decode(*value, size);
}

/* Get the item's stored place, or NULL; free() it. Returns 0, also if there is
 * none, P2P_EIO or P2P_EVERIFY. */
static int read_place(struct profiledb *db, const char *group, const char *name,
                      char **place)
{
    char *key = mem_printf(PLACE_KEY, group, name);
    uint8_t *value = NULL;
    const int rv =
        profiledb_get(db, PROFILEDB_META, key, strlen(key), &value, NULL);

    free(key);
    *place = (char *)value;
    return rv != P2P_ENOENT ? rv : 0;
}

/* Returns that place, or NULL if it is missing or unreadable; free() it. */
static char *load_place(struct profiledb *db, const char *group,
                        const char *name)
{
    return metarow_get(db, mem_printf(PLACE_KEY, group, name));
}

/* A `place` of NULL deletes the row. */
static void store_place(struct profiledb *db, const char *group,
                        const char *name, const char *place)
{
    char *old = load_place(db, group, name);

    if (place != NULL ? !text_equal(old, place) : old != NULL) {
        metarow_set(db, mem_printf(PLACE_KEY, group, name), place);
    }
    free(old);
}

static void store(struct profiledb *db, const char *top,
                  struct stored_patterns s)
{
    char *key = mem_printf(PATTERNS_KEY "%s", top);
    struct buf value;

    buf_init(&value, PACK_MAX);
    if (s.state == LASTIGNORE_CLEARED) {
        profiledb_delete(db, PROFILEDB_META, key, strlen(key));
    } else {
        pack_number(&value, s.state);
        pack_text(&value, s.patterns);
        pack_number(&value, 0);
        (void)buf_append(&value, s.sample.at, s.sample.left);
        profiledb_put(db, PROFILEDB_META, key, strlen(key), buf_head(&value),
                      buf_length(&value));
    }
    buf_close(&value);
    free(key);
}

/* Store the patterns with a new sample. If no file is left, the old sample is
 * kept, since it may identify the files at their new location. An unchanged row
 * is not rewritten. */
static void store_anew(struct profiledb *db, const char *top,
                       enum lastignore_state state, const char *patterns)
{
    uint8_t *value;
    const struct stored_patterns old = load(db, top, &value);
    struct unpack sample;
    struct buf packed;

    buf_init(&packed, PACK_MAX);
    sample_take(top, &packed);
    sample = (struct unpack){buf_head(&packed), buf_length(&packed), false};
    if (sample.left == 0) {
        sample = old.sample;
    }
    if (old.state != state || strcmp(old.patterns, patterns) != 0 ||
        old.sample.left != sample.left ||
        (sample.left > 0 &&
         memcmp(old.sample.at, sample.at, sample.left) != 0)) {
        store(db, top, (struct stored_patterns){state, patterns, sample, 0});
    }
    buf_close(&packed);
    free(value);
}

/* ---- One place ----------------------------------------------------------- */

int lastignore_refuse(const char *directory, struct err *e)
{
    return err_set(e, P2P_EIO,
                   _("%s has no .p2pignore, and its remembered ignore patterns "
                     "cannot be read from profile.db; create a .p2pignore "
                     "there, even an empty one"),
                   directory);
}

int lastignore_fail_read(struct err *e)
{
    return err_set(e, P2P_EIO, _("cannot read %s"), "profile.db");
}

/* Report the `error` of a row that the patterns of `top` depend on. Only damage
 * lasts, and so needs a remedy. */
static int refuse_row(int error, const char *top, struct err *e)
{
    return error == P2P_EVERIFY ? lastignore_refuse(top, e)
                                : lastignore_fail_read(e);
}

enum lastignore_state lastignore_apply(struct profiledb *db, const char *top,
                                       bool stores, const char *text,
                                       char **remembered, struct err *e)
{
    enum lastignore_state state = LASTIGNORE_NONE;
    struct stored_patterns s;
    uint8_t *value;

    if (text != NULL && db != NULL && stores) {
        store_anew(db, top, LASTIGNORE_PRESENT, text);
    }
    if (text != NULL || db == NULL) {
        return text != NULL ? LASTIGNORE_PRESENT : LASTIGNORE_NONE;
    }
    s = load(db, top, &value);
    if (s.error < 0 && e->code == 0) {
        (void)refuse_row(s.error, top, e);
    } else if (s.error < 0) {
        e->code = P2P_EIO; /* no last text can stand in for the unusable file */
    }
    if (s.state != LASTIGNORE_NONE) {
        state = *s.patterns != '\0' ? LASTIGNORE_LOST : LASTIGNORE_CLEARED;
    }
    if (state == LASTIGNORE_LOST) {
        *remembered = mem_strdup(s.patterns);
    }
    if (stores && state == LASTIGNORE_LOST) {
        store_anew(db, top, state, s.patterns);
    } else if (stores && state == LASTIGNORE_CLEARED) {
        /* Released patterns of this path end too. */
        store_place(db, RELEASED, top, NULL);
        store(db, top, (struct stored_patterns){.state = state});
    }
    free(value);
    return state;
}

enum lastignore_state rules_get_patterns_state(struct profiledb *db,
                                               const char *top)
{
    uint8_t *value;
    const enum lastignore_state state = load(db, top, &value).state;

    free(value);
    return state;
}

char *rules_recall_patterns(struct profiledb *db, const char *top)
{
    uint8_t *value;
    const struct stored_patterns s = load(db, top, &value);
    const bool has = s.state != LASTIGNORE_NONE && *s.patterns != '\0';
    char *text = has ? mem_strdup(s.patterns) : NULL;

    free(value);
    return text;
}

void rules_remember_patterns(struct profiledb *db, const char *top,
                             const char *patterns)
{
    store_anew(db, top, LASTIGNORE_LOST, patterns);
}

/* ---- A new place --------------------------------------------------------- */

/* Returns the place to store for an item at `top`, which has no patterns: NULL,
 * unless some were released there. free() it. */
static char *place_without_patterns(struct profiledb *db, const char *top)
{
    char *released = load_place(db, RELEASED, top);
    char *place =
        released != NULL ? mem_printf("%s" UNUSED_SUFFIX, released) : NULL;

    free(released);
    return place;
}

void rules_set_place(struct profiledb *db, const char *group, const char *name,
                     const char *top)
{
    uint8_t *value;
    const struct stored_patterns s = load(db, top, &value);
    char *place = s.state != LASTIGNORE_NONE || s.error < 0
                      ? mem_strdup(top)
                      : place_without_patterns(db, top);

    store_place(db, group, name, place);
    free(place);
    free(value);
}

/* Give `top` the patterns stored for `from`; returns as rules_inherit(). A
 * readable .p2pignore at `from` takes precedence, since it may have been edited
 * after its last scan. */
static int copy_patterns(struct profiledb *db, const char *from,
                         const char *top, struct err *e)
{
    uint8_t *value;
    const struct stored_patterns s = load(db, from, &value);
    const bool has_row = s.state != LASTIGNORE_NONE || s.error == P2P_EVERIFY;
    char *text = has_row ? rules_read_patterns(from) : NULL;
    int rv = 0;

    if (text != NULL || s.state != LASTIGNORE_NONE) {
        rules_remember_patterns(db, top, text != NULL ? text : s.patterns);
        rv = 1;
    } else if (s.error < 0) {
        rv = refuse_row(s.error, top, e);
    }
    free(text);
    free(value);
    return rv;
}

/* Returns 1 if `top` has no stored patterns, 0 if it has, or P2P_EIO. */
static int lacks_patterns(struct profiledb *db, const char *top, struct err *e)
{
    uint8_t *value;
    const struct stored_patterns s = load(db, top, &value);

    free(value);
    return s.error < 0 ? refuse_row(s.error, top, e)
                       : s.state == LASTIGNORE_NONE;
}

/* Restore the patterns that were released at `top`. This covers an item that
 * has no stored place, because the patterns were stored for another group or
 * for a download. An item that was shared after their release does not get
 * them. */
static int inherit_released(struct profiledb *db, const char *place,
                            const char *top, struct err *e)
{
    char *released, *unused;
    int rv = read_place(db, RELEASED, top, &released);

    if (released == NULL) {
        return rv < 0 ? refuse_row(rv, top, e) : 0;
    }
    unused = mem_printf("%s" UNUSED_SUFFIX, released);
    if (!text_equal(place, unused)) {
        rv = lacks_patterns(db, top, e);
    }
    if (rv == 1) {
        rv = copy_patterns(db, released, top, e);
    }
    free(unused);
    free(released);
    return rv;
}

int rules_inherit(struct profiledb *db, const char *group, const char *name,
                  const char *top, struct err *e)
{
    char *place;
    int rv = read_place(db, group, name, &place);

    if (rv < 0) {
        return refuse_row(rv, top, e);
    }
    if (place != NULL && strcmp(place, top) != 0) {
        rv = copy_patterns(db, place, top, e);
    }
    if (rv == 0 && strcmp(group, RULES_SERVED) != 0) {
        rv = inherit_released(db, place, top, e);
    }
    free(place);
    return rv;
}

struct place_change {
    struct profiledb *db;
    const char *from, *to;
};

static void change_place(void *arg, const struct profiledb_row *row)
{
    const struct place_change *c = arg;

    if (!row->is_damaged && row->size == strlen(c->from) &&
        memcmp(row->value, c->from, row->size) == 0) {
        profiledb_put(c->db, PROFILEDB_META, row->key, row->key_size, c->to,
                      strlen(c->to));
    }
}

/* The row is moved to a path that cannot exist, and that path becomes the place
 * of the items that were at `top`. */
void lastignore_release(struct profiledb *db, const char *top)
{
    uint8_t *value;
    const struct stored_patterns s = load(db, top, &value);

    if (s.state != LASTIGNORE_NONE && sample_is_gone(top, s.sample)) {
        char *aside =
            mem_printf("%s/" IGNORE_FILE "/%08x", top,
                       (unsigned)crc32c(0, s.patterns, strlen(s.patterns)));

        store(db, aside, s);
        store_place(db, RELEASED, top, aside);
        if (profiledb_each(db, PROFILEDB_META, PLACE_PREFIX,
                           strlen(PLACE_PREFIX), change_place,
                           &(struct place_change){db, top, aside}) == 0) {
            store(db, top,
                  (struct stored_patterns){.state = LASTIGNORE_CLEARED});
        }
        free(aside);
    }
    free(value);
}

bool lastignore_is_unrelated(struct profiledb *db, const char *from,
                             const char *top)
{
    uint8_t *value;
    const bool is = sample_is_gone(top, load(db, from, &value).sample);

    free(value);
    return is;
}

bool lastignore_is_reused(struct profiledb *db, const char *top)
{
    return !fd_exists_in(top, IGNORE_FILE) &&
           lastignore_is_unrelated(db, top, top);
}

struct closest_source {
    struct profiledb *db;
    const char *top;
    char *found;
    int64_t newest_ns;
    char *doubted; /* a directory that can be neither matched nor ruled out */
};

static bool is_released(const char *place)
{
    return strstr(place, "/" IGNORE_FILE "/") != NULL;
}

static void compare_source(struct closest_source *s, const char *from,
                           struct stored_patterns stored)
{
    const struct sample_match n = sample_compare(s->top, stored.sample);

    if (2 * n.equal > n.all && n.newest_ns >= s->newest_ns) {
        mem_set_string(&s->found, from);
        s->newest_ns = n.newest_ns;
    }
}

/* In place of a damaged sample, the directory's present files are compared. */
static void compare_damaged(struct closest_source *s, const char *from)
{
    struct buf packed;

    buf_init(&packed, PACK_MAX);
    sample_take(from, &packed);
    if (buf_length(&packed) == 0) {
        mem_set_string(&s->doubted, from);
    }
    compare_source(
        s, from,
        (struct stored_patterns){
            .sample = {buf_head(&packed), buf_length(&packed), false}});
    buf_close(&packed);
}

static bool has_empty_file(const char *top)
{
    char *text = rules_read_patterns(top);
    const bool has = text_equal(text, "");

    free(text);
    return has;
}

/* An empty .p2pignore ends unknown patterns like any others, even if its
 * directory is never scanned again. */
static void on_candidate(void *arg, const struct profiledb_row *row)
{
    struct closest_source *s = arg;
    const char *from = (const char *)row->key + strlen(PATTERNS_KEY);

    if (!row->is_damaged) {
        compare_source(s, from, decode(row->value, row->size));
    } else if (has_empty_file(from)) {
        store(s->db, from,
              (struct stored_patterns){.state = LASTIGNORE_CLEARED});
    } else {
        compare_damaged(s, from);
    }
}

static int refuse_doubted(const char *top, const char *from, struct err *e)
{
    if (is_released(from)) {
        return err_set(
            e, P2P_EIO,
            _("%s may have been moved or copied from %s, whose remembered "
              "ignore patterns cannot be read from profile.db; create a "
              ".p2pignore in the new folder, even an empty one"),
            top, from);
    }
    return err_set(
        e, P2P_EIO,
        _("%s may have been moved or copied from %s, whose remembered ignore "
          "patterns cannot be read from profile.db; create a .p2pignore in "
          "the new folder, even an empty one. To discard those patterns for "
          "all folders, create an empty %s/.p2pignore"),
        top, from, from);
}

int rules_inherit_from_source(struct profiledb *db, const char *top,
                              struct err *e)
{
    struct closest_source s = {.db = db, .top = top};
    int rv = lacks_patterns(db, top, e);

    if (rv != 1) {
        return rv;
    }
    rv = profiledb_each(db, PROFILEDB_META, PATTERNS_KEY, strlen(PATTERNS_KEY),
                        on_candidate, &s);
    if (rv < 0) {
        rv = lastignore_fail_read(e);
    } else if (s.found != NULL) {
        rv = copy_patterns(db, s.found, top, e);
    } else if (s.doubted != NULL) {
        rv = refuse_doubted(top, s.doubted, e);
    }
    free(s.doubted);
    free(s.found);
    return rv;
}
