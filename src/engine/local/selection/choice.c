/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/selection/selection.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

enum {
    NEAREST_EDITS = 2,       /* at most, for "did you mean" */
    NEAREST_ENTRIES = 10000, /* of a directory that are compared for it */
};

/* Bencode sorts component by component: the end of one is before all bytes. */
static int rank(char c)
{
    return c == '/' ? 1 : (unsigned char)c;
}

/* 0 for a file at or below the path. */
static int compare(const char *file, const char *path, size_t length)
{
    for (size_t i = 0; i < length; i++) {
        if (file[i] != path[i]) {
            return rank(file[i]) < rank(path[i]) ? -1 : 1;
        }
    }
    return length > 0 && file[length] != '\0' && file[length] != '/';
}

static size_t count_before(const struct manifest *m, const char *path,
                           size_t length, int order)
{
    size_t low = 0, high = m->file_count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;

        if (compare(m->files[middle].path, path, length) < order) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

size_t choice_find(const struct manifest *m, const char *path, size_t length,
                   size_t *first)
{
    length -= length > 1 && path[length - 1] == '/';
    *first = count_before(m, path, length, 0);
    return count_before(m, path, length, 1) - *first;
}

/* The true name of the component that begins at byte `at` of its path. */
static char *true_component(const struct manifest_file *f, size_t at)
{
    const char *name = f->true_path;

    for (size_t i = 0; i < at; i++) {
        name += f->path[i] == '/' ? strcspn(name, "/") + 1 : 0;
    }
    return mem_strndup(name, strcspn(name, "/"));
}

char *choice_shown(const struct manifest_file *f, size_t from, size_t to)
{
    char *shown = mem_strdup("");

    for (size_t length; from < to; from += length + 1) {
        char *name = true_component(f, from), *before = shown;
        bool is_text =
            name_escape_is_harmless(name) && text_is_utf8(name, strlen(name));

        length = strcspn(f->path + from, "/");
        shown = mem_printf(
            "%s%.*s%s", before, (int)(is_text ? strlen(name) : length),
            is_text ? name : f->path + from, from + length < to ? "/" : "");
        free(before);
        free(name);
    }
    return shown;
}

/* `parent` ("" or ending with a slash) and its entry that `typed` names.
 * `near` gets the name that is most like `typed`, or NULL; free(). */
static char *find_entry(const struct manifest *m, const char *parent,
                        const char *typed, char **near, struct err *e)
{
    size_t best = MIN((strlen(typed) + 1) / 3, NEAREST_EDITS) + 1, seen = 0;
    size_t skip = strlen(parent), i, first;
    size_t end = choice_find(m, parent, skip, &i);
    struct spelling_search s;
    char *path = NULL;

    mem_set_string(near, NULL);
    spelling_search_init(&s, typed);
    for (end += i; i < end && strlen(m->files[i].path) > skip;) {
        const struct manifest_file *f = &m->files[i];
        char *name = mem_strndup(f->path + skip, strcspn(f->path + skip, "/"));
        char *true_name = true_component(f, skip);
        const size_t edits =
            seen++ < NEAREST_ENTRIES ? spelling_distance(typed, name) : best;

        if (edits < best) {
            best = edits;
            mem_set_string(near, name);
        }
        spelling_search_offer(&s, name, true_name);
        i += choice_find(m, f->path, skip + strlen(name), &first);
        free(name);
        free(true_name);
    }
    if (spelling_search_result(&s, e) != NULL) {
        path = mem_printf("%s%s/", parent, s.best);
    }
    spelling_search_close(&s);
    return path;
}

int choice_resolve(const struct manifest *m, const char *typed, size_t length,
                   char **out, struct err *e)
{
    char *parts = mem_strndup(typed, length), *rest = parts, *path;
    char *near = NULL;
    struct err why = {0};
    size_t first;

    if (length > 0 && choice_find(m, typed, length, &first) > 0) {
        parts[length - (parts[length - 1] == '/')] = '\0';
        *out = parts;
        return 0;
    }
    path = length > 0 ? mem_strdup("") : NULL;
    while (path != NULL && rest != NULL && *rest != '\0') {
        char *parent = path;

        path = find_entry(m, parent, strsep(&rest, "/"), &near, &why);
        free(parent);
    }
    if (path == NULL && why.code == 0 && near != NULL) {
        err_set(&why, P2P_ENOENT, _("%s has no file '%.*s'; did you mean %s?"),
                m->true_name, (int)length, typed, near);
    }
    free(near);
    free(parts);
    if (path != NULL) {
        path[strlen(path) - 1] = '\0';
        *out = path;
        return 0;
    }
    return why.code != 0
               ? err_set(e, why.code, "%s", why.text)
               : err_set(
                     e, P2P_ENOENT,
                     _("%s has no file '%.*s'; 'contents' shows what is in it"),
                     m->true_name, (int)length, typed);
}

bool choice_has_wildcard(const char *text)
{
    return text != NULL && strpbrk(text, "*?") != NULL;
}

struct ignore *choice_compile(const char *patterns)
{
    char *text = mem_calloc(2, strlen(patterns) + 1), *to = text;
    struct ignore *g;

    for (const char *at = patterns; *at != '\0'; *to++ = *at++) {
        if ((at == patterns || at[-1] == '\n') && (*at == '!' || *at == '#')) {
            *to++ = '\\';
        }
    }
    g = ignore_parse(text);
    free(text);
    return g;
}

bool choice_has(const struct bitfield *chosen, size_t file)
{
    return chosen == NULL || bitfield_test(chosen, (uint32_t)file);
}

struct bitfield *choice_copy(const struct bitfield *chosen)
{
    struct bitfield *copy = NULL;

    if (chosen != NULL) {
        copy = bitfield_new(bitfield_size(chosen));
        bitfield_copy(copy, chosen);
    }
    return copy;
}

void choice_add(struct bitfield *to, const struct bitfield *more)
{
    for (uint32_t i = bitfield_next_set(more, 0); i != BITFIELD_NONE;
         i = bitfield_next_set(more, i + 1)) {
        (void)bitfield_set(to, i);
    }
}

void choice_put_pieces(const struct manifest_file *f, struct bitfield *pieces,
                       bool is_set)
{
    for (uint32_t i = 0; i < f->piece_count; i++) {
        if (is_set) {
            (void)bitfield_set(pieces, f->first_piece + i);
        } else {
            bitfield_clear(pieces, f->first_piece + i);
        }
    }
}

static uint32_t count_pieces(const struct manifest_file *f,
                             const struct bitfield *pieces)
{
    return pieces == NULL || f->piece_count == 0
               ? 0
               : bitfield_count_range(pieces, f->first_piece,
                                      f->first_piece + f->piece_count);
}

void choice_put_chosen(const struct manifest *m, const struct bitfield *chosen,
                       struct bitfield *pieces)
{
    bitfield_set_all(pieces);
    for (size_t i = 0; chosen != NULL && i < m->file_count; i++) {
        if (!choice_has(chosen, i)) {
            choice_put_pieces(&m->files[i], pieces, false);
        }
    }
}

bool choice_is_whole(const struct manifest_file *f,
                     const struct bitfield *pieces)
{
    return count_pieces(f, pieces) == f->piece_count;
}

void choice_sum_file(struct choice_sum *sum, const struct manifest *m,
                     size_t file, const struct bitfield *have, bool is_complete)
{
    const struct manifest_file *f = &m->files[file];
    uint32_t here = count_pieces(f, have);

    sum->files++;
    sum->files_here += f->size > 0 ? here == f->piece_count : is_complete;
    sum->pieces += f->piece_count;
    sum->pieces_here += here;
    sum->bytes += f->size;
    sum->bytes_here += (uint64_t)here * m->piece_length;
    if (here > 0 && bitfield_test(have, f->first_piece + f->piece_count - 1)) {
        sum->bytes_here -= (uint64_t)f->piece_count * m->piece_length - f->size;
    }
}

struct choice_tally {
    struct choice_sum sum;
    struct bitfield *seen; /* the pieces in the sum; NULL: nothing is counted */
    bool is_complete;
};

struct choice_tally *choice_tally_new(void)
{
    return mem_calloc(1, sizeof(struct choice_tally));
}

void choice_tally_free(struct choice_tally *t)
{
    if (t != NULL) {
        bitfield_free(t->seen);
        free(t);
    }
}

struct choice_sum choice_sum_all(const struct manifest *m,
                                 const struct bitfield *chosen,
                                 const struct bitfield *have, bool is_complete)
{
    struct choice_sum sum = {0};

    for (size_t i = 0; i < m->file_count; i++) {
        if (choice_has(chosen, i)) {
            choice_sum_file(&sum, m, i, have, is_complete);
        }
    }
    return sum;
}

/* Count the new pieces of the file that has `piece`; returns the next one. */
static uint32_t tally_file(struct choice_tally *t, const struct manifest *m,
                           const struct bitfield *chosen,
                           const struct bitfield *have, uint32_t piece)
{
    uint64_t offset;
    uint32_t length;
    const struct manifest_file *f = manifest_piece(m, piece, &offset, &length);
    size_t file = (size_t)(f - m->files);
    struct choice_sum before = {0}, after = {0};

    choice_sum_file(&before, m, file, t->seen, false);
    while (piece < f->first_piece + f->piece_count) {
        bitfield_set(t->seen, piece);
        piece = bitfield_next_missing(t->seen, have, piece);
    }
    choice_sum_file(&after, m, file, t->seen, false);
    if (choice_has(chosen, file)) {
        t->sum.files_here += after.files_here - before.files_here;
        t->sum.pieces_here += after.pieces_here - before.pieces_here;
        t->sum.bytes_here += after.bytes_here - before.bytes_here;
    }
    return piece;
}

struct choice_sum choice_tally(struct choice_tally *t, const struct manifest *m,
                               const struct bitfield *chosen,
                               const struct bitfield *have, bool is_complete)
{
    uint32_t piece;

    if (t == NULL || have == NULL) {
        return choice_sum_all(m, chosen, have, is_complete);
    }
    if (t->seen != NULL && t->is_complete == is_complete &&
        bitfield_count(t->seen) == bitfield_count(have)) {
        return t->sum;
    }
    if (t->seen == NULL || t->is_complete != is_complete ||
        bitfield_next_missing(have, t->seen, 0) != BITFIELD_NONE) {
        bitfield_free(t->seen);
        t->seen = choice_copy(have);
        t->is_complete = is_complete;
        t->sum = choice_sum_all(m, chosen, t->seen, is_complete);
    }
    piece = bitfield_next_missing(t->seen, have, 0);
    while (piece != BITFIELD_NONE) {
        piece = tally_file(t, m, chosen, have, piece);
    }
    return t->sum;
}
