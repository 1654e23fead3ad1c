/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/catalog/catalog.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    NEAREST_EDITS = 3,
    NEAREST_FILES = 20000, /* that are compared, so that a miss stays cheap */
};

char *catalog_label(const struct catalog *k, const struct catalog_file *f)
{
    const struct catalog_file *o = catalog_named(k, f->name);
    bool is_alone = true;

    for (; o != NULL; o = catalog_next_named(o)) {
        if (o != f && o->publisher == f->publisher) {
            return mem_printf("%.*s/%s", LISTING_HASH_SHORT, f->hash, f->name);
        }
        is_alone = is_alone && (o == f || o->publisher == NULL);
    }
    return is_alone ? mem_strdup(f->name)
                    : mem_printf("%s/%s", f->publisher, f->name);
}

static void refuse_several(const struct catalog *k,
                           const struct catalog_file *a,
                           const struct catalog_file *b, struct err *e)
{
    char *one = catalog_label(k, a), *other = catalog_label(k, b);

    err_set(e, P2P_EINVAL,
            _("several files have this name; say which, as in %s or %s"), one,
            other);
    free(one);
    free(other);
}

static bool is_by(const struct catalog_file *f, const char *words)
{
    struct listing l = catalog_listing(f);

    return listing_is_by(&l, f->publisher, words);
}

/* "bob/photos" means bob's own, rather than an orphan that he keeps listed.
 * With `prefers_successor`, "photos" may mean what continues the orphan. */
static bool yields(const struct catalog *k, const struct catalog_file *f,
                   const char *words, bool prefers_successor)
{
    const struct catalog_file *o =
        f->is_orphan ? catalog_named(k, f->name) : NULL;

    if (listing_name_in(words) == words) {
        return prefers_successor && catalog_yields_name(k, f);
    }
    while (o != NULL &&
           (o->is_orphan || o->publisher == NULL || !is_by(o, words))) {
        o = catalog_next_named(o);
    }
    return o != NULL;
}

static const struct catalog_file *find_exact(const struct catalog *k,
                                             const char *words,
                                             bool prefers_successor,
                                             struct err *e)
{
    const struct catalog_file *f = catalog_named(k, listing_name_in(words));
    const struct catalog_file *found = NULL;
    const char *near;
    bool has_other = false;

    for (; f != NULL; f = catalog_next_named(f)) {
        if (f->publisher == NULL) {
            has_other = true;
        } else if (is_by(f, words) && !yields(k, f, words, prefers_successor)) {
            if (found != NULL) {
                refuse_several(k, f, found, e);
                return NULL;
            }
            found = f;
        }
    }
    if (found == NULL && has_other) {
        err_set(e, P2P_EVERIFY,
                _("no current member has signed %s; ask somebody who has it to "
                  "share it again"),
                words);
    } else if (found == NULL && (near = catalog_nearest(k, words)) != NULL) {
        err_set(e, P2P_ENOENT, _("there is no such file; did you mean %s?"),
                near);
    } else if (found == NULL) {
        err_set(e, P2P_ENOENT, "%s",
                _("there is no such file; 'ls GROUP' shows all"));
    }
    return found;
}

struct catalog_query {
    const char *words;
    struct spelling_search *search;
};

/* One that is not checked yet may turn out to be a rival. */
static void offer_file(void *arg, struct catalog_file *f)
{
    const struct catalog_query *q = arg;

    if (f->publisher != NULL
            ? is_by(f, q->words)
            : f->check == CATALOG_UNCHECKED || f->check == CATALOG_WANTED ||
                  strcmp(f->name, q->search->typed) == 0) {
        spelling_search_offer(q->search, f->name, NULL);
    }
}

void catalog_search(const struct catalog *k, const char *words,
                    struct spelling_search *s)
{
    catalog_visit_alike(k, s, offer_file, &(struct catalog_query){words, s});
}

enum spelling_fit catalog_fit(const struct catalog *k, const char *words)
{
    struct spelling_search s;
    enum spelling_fit fit;

    spelling_search_init(&s, listing_name_in(words));
    catalog_search(k, words, &s);
    fit = s.fit;
    spelling_search_close(&s);
    return fit;
}

size_t catalog_folder_length(const struct catalog *k, const char *words)
{
    const char *slash = strchr(words, '/');

    /* FOLDER itself may be "bob/photos". */
    for (int n = 0; n < 2 && slash != NULL && slash != words; n++) {
        char *folder = mem_strndup(words, (size_t)(slash - words));
        const bool is_listed = catalog_fit(k, folder) != SPELLING_OTHER;

        free(folder);
        if (is_listed) {
            return (size_t)(slash - words);
        }
        slash = strchr(slash + 1, '/');
    }
    return 0;
}

/* The beginning of a name, such as "film" for "film.mkv", is as near as can be
 * allowed. */
const char *catalog_nearest(const struct catalog *k, const char *words)
{
    const char *typed = listing_name_in(words), *nearest = NULL;
    const size_t length = strlen(typed);
    const size_t limit = MIN((length + 1) / 3, NEAREST_EDITS);
    const struct catalog_file *f;
    size_t best = limit + 1, cursor = 0;

    for (int n = 0; n < NEAREST_FILES && (f = catalog_next(k, &cursor)) != NULL;
         n++) {
        const size_t other = strlen(f->name);
        size_t edits = SIZE_MAX;

        if (other + limit >= length && other <= length + limit) {
            edits = spelling_distance(typed, f->name);
        }
        if (length >= 3 && strncasecmp(typed, f->name, length) == 0) {
            edits = MIN(edits, limit);
        }
        if (edits < best &&
            (f->publisher != NULL || f->check < CATALOG_SIGNED)) {
            best = edits;
            nearest = f->name;
        }
    }
    return nearest;
}

static const struct catalog_file *find(const struct catalog *k,
                                       const char *words,
                                       bool prefers_successor, struct err *e)
{
    const char *name = listing_name_in(words);
    const struct catalog_file *found = NULL;
    struct spelling_search s;

    if (catalog_named(k, name) != NULL) {
        return find_exact(k, words, prefers_successor, e);
    }
    spelling_search_init(&s, name);
    catalog_search(k, words, &s);
    if (s.best == NULL || spelling_search_result(&s, e) != NULL) {
        char *exact = mem_printf("%.*s%s", (int)(name - words), words,
                                 s.best != NULL ? s.best : name);

        found = find_exact(k, exact, prefers_successor, e);
        free(exact);
    }
    spelling_search_close(&s);
    return found;
}

const struct catalog_file *catalog_find(const struct catalog *k,
                                        const char *words, struct err *e)
{
    return find(k, words, true, e);
}

const struct catalog_file *catalog_find_only(const struct catalog *k,
                                             const char *words, struct err *e)
{
    return find(k, words, false, e);
}

const struct catalog_file *catalog_choose(const struct catalog *k,
                                          const char *words, struct err *e)
{
    const struct catalog_file *file = catalog_find(k, words, e);

    if (file != NULL && catalog_file_is_older(file) &&
        strncmp(words, file->hash, LISTING_HASH_SHORT) != 0) {
        err_set(e, P2P_EVERIFY,
                _("%s is older than a version you saw; to download it anyway, "
                  "call it %.8s/%s"),
                file->name, file->hash, file->name);
        return NULL;
    }
    return file;
}
