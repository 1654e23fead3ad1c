/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/name_escape.h"

#include <inttypes.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    HASH_DIGITS = 10,
    EXTENSION_MAX = 32, /* bytes with the dot; a longer end is no extension */
};

bool name_escape_is_portable(const char *name, size_t length)
{
    return text_is_component(name, length) &&
           memchr(name, '\\', length) == NULL && name[length - 1] != '.' &&
           name[length - 1] != ' ';
}

/* Escape the whole characters of `text` that fit into `room` bytes, and return
 * how many bytes of `text` that were. `out` has room + 1 bytes. */
static size_t escape(const char *text, size_t length, char *out, size_t room)
{
    size_t at = 0, used = 0;

    while (at < length) {
        uint32_t c = 0;
        size_t size = text_decode(text + at, length - at, &c);
        bool is_refused = size == 0 || text_is_hostile(c) || c == '\\' ||
                          c == '%' ||
                          ((c == '.' || c == ' ') && text[at + 1] == '\0');

        size += size == 0;
        if (used + (is_refused ? 3 * size : size) > room) {
            break;
        }
        for (; size > 0; size--, at++) {
            if (is_refused) {
                used += (size_t)snprintf(out + used, 4, "%%%02X",
                                         (unsigned char)text[at]);
            } else {
                out[used++] = text[at];
            }
        }
    }
    out[used] = '\0';
    return at;
}

/* FNV-1a, folded to HASH_DIGITS. It only tells names apart: what a forged true
 * name could disguise, its beginning and extension, stands beside the hash. */
static uint64_t hash_name(const char *name)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325);

    for (; *name != '\0'; name++) {
        hash = (hash ^ (unsigned char)*name) * UINT64_C(0x100000001b3);
    }
    return (hash ^ hash >> 4 * HASH_DIGITS) &
           ((UINT64_C(1) << 4 * HASH_DIGITS) - 1);
}

char *name_escape_hashed(const char *name)
{
    const char *end = name + strlen(name);
    const char *dot = strrchr(name, '.');
    char stem[TEXT_COMPONENT_MAX + 1], extension[3 * EXTENSION_MAX + 1];

    if (dot == NULL || dot == name || dot + 1 == end ||
        end - dot > EXTENSION_MAX) {
        dot = end;
    }
    escape(dot, (size_t)(end - dot), extension, sizeof extension - 1);
    escape(name, (size_t)(dot - name), stem,
           TEXT_COMPONENT_MAX - 1 - HASH_DIGITS - strlen(extension));
    return mem_printf("%s~%0*" PRIx64 "%s", stem, HASH_DIGITS, hash_name(name),
                      extension);
}

char *name_escape_name(const char *name)
{
    size_t length = strlen(name);
    char escaped[TEXT_COMPONENT_MAX + 1];

    if (name_escape_is_portable(name, length)) {
        return mem_strdup(name);
    }
    return escape(name, length, escaped, TEXT_COMPONENT_MAX) == length
               ? mem_strdup(escaped)
               : name_escape_hashed(name);
}

bool name_escape_is_file_name(const char *name, size_t length)
{
    return (length > 2 || memcmp(name, "..", length) != 0) &&
           memchr(name, '/', length) == NULL &&
           memchr(name, '\0', length) == NULL;
}

bool name_escape_matches(const char *standin, const char *name)
{
    char *usual, *hashed;
    bool matches;

    if (!name_escape_is_file_name(name, strlen(name))) {
        return false;
    }
    usual = name_escape_name(name);
    hashed = name_escape_hashed(name);
    matches = strcmp(standin, usual) == 0 || strcmp(standin, hashed) == 0;
    free(usual);
    free(hashed);
    return matches;
}

static char *unescape(const char *text)
{
    char *name = mem_strdup(text);
    char *to = name;

    for (const char *from = text; *from != '\0'; to++) {
        int byte = *from == '%' ? hex_byte(from + 1) : -1;

        if (byte >= 0) {
            *to = (char)byte;
            from += 3;
        } else {
            *to = *from++;
        }
    }
    *to = '\0';
    return name;
}

char *name_escape_decode(const char *standin)
{
    char *name = unescape(standin);

    /* "a%20b.txt" from the web is nobody's stand-in. */
    if (strchr(standin, '%') != NULL && !name_escape_matches(standin, name)) {
        mem_set_string(&name, standin);
    }
    return name;
}

char *name_escape_flat(const char *path)
{
    char *name = mem_alloc(strlen(NAME_ESCAPE_SLASH) * strlen(path) + 1);
    char *to = name;

    for (; *path != '\0'; path++) {
        if (*path == '/') {
            to = stpcpy(to, NAME_ESCAPE_SLASH);
        } else {
            *to++ = *path;
        }
    }
    *to = '\0';
    return name;
}

bool name_escape_is_flat(const char *path, const char *name)
{
    const size_t slash = strlen(NAME_ESCAPE_SLASH);

    for (; *path != '\0'; path++) {
        if (*path == '/' && strncmp(name, NAME_ESCAPE_SLASH, slash) == 0) {
            name += slash;
        } else if (*path != *name++) {
            return false;
        }
    }
    return *name == '\0';
}

static char *escape_whole(const char *name)
{
    const size_t length = strlen(name);
    char *escaped = mem_alloc(3 * length + 1);
    size_t percents = 0;

    (void)escape(name, length, escaped, 3 * length);
    for (const char *at = name; (at = strchr(at, '%')) != NULL; at++) {
        percents++;
    }
    if (strlen(escaped) == length + 2 * percents) { /* '%' alone is allowed */
        memcpy(escaped, name, length + 1);
    }
    return escaped;
}

static char *decode_whole(const char *escaped)
{
    char *name = unescape(escaped), *again = escape_whole(name);

    if (strcmp(again, escaped) != 0) {
        mem_set_string(&name, escaped);
    }
    free(again);
    return name;
}

/* `convert` may make a name three times as long. */
static char *convert_names(const char *path, char *(*convert)(const char *))
{
    char *names = mem_strdup(path), *rest = names;
    char *out = mem_alloc(3 * strlen(path) + 1), *to = out;

    while (rest != NULL) {
        char *name = convert(strsep(&rest, "/"));

        to = stpcpy(stpcpy(to, name), rest != NULL ? "/" : "");
        free(name);
    }
    free(names);
    return mem_resize(out, (size_t)(to - out) + 1, 1);
}

char *name_escape_path(const char *path)
{
    return convert_names(path, escape_whole);
}

char *name_escape_decode_path(const char *escaped)
{
    return convert_names(escaped, decode_whole);
}

bool name_escape_is_harmless(const char *name)
{
    size_t length = strlen(name);

    for (size_t at = 0; at < length;) {
        uint32_t c = 0;
        size_t size = text_decode(name + at, length - at, &c);

        if (size > 0 &&
            (c < 0x20 || (c >= 0x7f && c <= 0x9f) ||
             (c >= 0x2028 && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069))) {
            return false;
        }
        at += size + (size == 0);
    }
    return true;
}

char *name_escape_printable(const char *path, size_t length)
{
    char *escaped = mem_alloc(3 * length + 1);
    char *to = escaped;

    for (size_t at = 0; at < length;) {
        uint32_t c = 0;
        size_t size = text_decode(path + at, length - at, &c);

        if (size == 0 || c < ' ' || c == 0x7f) {
            to += snprintf(to, 4, "%%%02X", (unsigned char)path[at++]);
        } else {
            memcpy(to, path + at, size);
            to += size;
            at += size;
        }
    }
    *to = '\0';
    return escaped;
}

/* ---- A tree ------------------------------------------------------------- */

void name_escape_collect(struct map *names, const char *path,
                         const char *true_path)
{
    const char *name = path;

    while (true_path != NULL) {
        size_t length = strcspn(name, "/");
        size_t true_length = strcspn(true_path, "/");

        if (length != true_length || memcmp(name, true_path, length) != 0) {
            free(map_put(names, path, (size_t)(name - path) + length,
                         mem_strndup(true_path, true_length)));
        }
        if (name[length] == '\0' || true_path[true_length] == '\0') {
            break;
        }
        name += length + 1;
        true_path += true_length + 1;
    }
}

/* A file or directory. */
struct name_escape_node {
    const char *path; /* its true path is the first `length` bytes */
    size_t length;
    char *name;    /* true */
    char *standin; /* may be equal to the name */
    bool is_hashed;
};

struct name_escape_tree {
    struct map *by_path;   /* true path -> node, owned */
    struct map *by_folded; /* true directory and folded stand-in -> node */
};

/* Which of two twins keeps its form? The order of meeting them must not count:
 * every holder of the same files has to arrive at the same manifest. */
static bool precedes(const struct name_escape_node *a,
                     const struct name_escape_node *b)
{
    bool a_is_true = strcmp(a->name, a->standin) == 0;
    bool b_is_true = strcmp(b->name, b->standin) == 0;

    if (a->is_hashed != b->is_hashed) {
        return a->is_hashed; /* it has no other form */
    }
    return a_is_true != b_is_true ? a_is_true : strcmp(a->name, b->name) < 0;
}

/* Enter a node in its directory; a twin that has to yield is hashed. */
static void place(struct name_escape_tree *t, struct name_escape_node *n)
{
    while (n != NULL) {
        char *folded = text_fold(n->standin);
        char *key = mem_printf("%.*s%s", (int)(n->length - strlen(n->name)),
                               n->path, folded);
        struct name_escape_node *twin = map_get_text(t->by_folded, key);

        if (twin == NULL || precedes(n, twin)) {
            map_put_text(t->by_folded, key, n);
            n = twin;
        }
        free(key);
        free(folded);
        if (n == NULL || n->is_hashed) {
            return; /* equal hashes: the manifest refuses these */
        }
        free(n->standin);
        n->standin = name_escape_hashed(n->name);
        n->is_hashed = true;
    }
}

static void add_path(struct name_escape_tree *t, const char *path)
{
    for (size_t at = 0, end = 0; path[end] != '\0'; at = end + 1) {
        struct name_escape_node *n;

        end = at + strcspn(path + at, "/");
        if (map_get(t->by_path, path, end) != NULL) {
            continue;
        }
        n = mem_calloc(1, sizeof *n);
        n->path = path;
        n->length = end;
        n->name = mem_strndup(path + at, end - at);
        n->standin = name_escape_name(n->name);
        map_put(t->by_path, path, end, n);
        place(t, n);
    }
}

/* A name that only a link mentions has no place in its directory. The hashed
 * form keeps it apart from those that have. */
static char *find_standin(const struct name_escape_tree *t, const char *path,
                          size_t at, size_t end)
{
    const struct name_escape_node *n = map_get(t->by_path, path, end);
    char *name, *hashed;

    if (n != NULL) {
        return mem_strdup(n->standin);
    }
    name = mem_strndup(path + at, end - at);
    if (name_escape_is_portable(name, end - at)) {
        return name;
    }
    hashed = name_escape_hashed(name);
    free(name);
    return hashed;
}

static char *map_path(const struct name_escape_tree *t, const char *path)
{
    char *mapped = NULL;

    for (size_t at = 0, end = 0; path[end] != '\0'; at = end + 1) {
        char *directory = mapped;

        end = at + strcspn(path + at, "/");
        mapped = find_standin(t, path, at, end);
        if (directory != NULL) {
            char *name = mapped;

            mapped = mem_printf("%s/%s", directory, name);
            free(directory);
            free(name);
        }
    }
    if (text_equal(mapped, path)) {
        free(mapped);
        return NULL;
    }
    return mapped;
}

void name_escape_paths(const char *const *paths, size_t entries, size_t count,
                       char **out)
{
    struct name_escape_tree t = {map_new(), map_new()};
    struct name_escape_node *n;
    size_t cursor = 0;

    for (size_t i = 0; i < entries; i++) {
        add_path(&t, paths[i]);
    }
    for (size_t i = 0; i < count; i++) {
        out[i] = map_path(&t, paths[i]);
    }
    while ((n = map_next(t.by_path, &cursor, NULL, NULL)) != NULL) {
        free(n->name);
        free(n->standin);
        free(n);
    }
    map_free(t.by_path, NULL);
    map_free(t.by_folded, NULL);
}
