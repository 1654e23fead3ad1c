/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webpath.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "engine/front/web/webpage.h"
#include "engine/local/selection/selection.h"
#include "util/bitfield.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

enum { WINDOWS_NAME_MAX = 255 };

#define UTF8_TEXT "text/plain; charset=utf-8"

const char *webpath_split(const char *path, char token[WEBSERVER_TOKEN_MAX + 1])
{
    size_t length = path[0] == '/' ? strcspn(path + 1, "/") : 0;

    if (length == 0 || length > WEBSERVER_TOKEN_MAX) {
        return NULL;
    }
    memcpy(token, path + 1, length);
    token[length] = '\0';
    path += 1 + length;
    /* rclone puts "./" before a name with a colon. */
    return strncmp(path, "/./", 3) == 0 ? path + 2 : path;
}

/* In any case, since the author's disk may not tell the spellings apart. */
bool webpath_is_hidden(const char *path)
{
    const char *slash = strrchr(path, '/');

    return strcasecmp(slash != NULL ? slash + 1 : path, IGNORE_FILE) == 0;
}

static bool locate(const struct manifest *m, const char *path, size_t length,
                   struct webpath *out)
{
    out->length = length;
    out->count = choice_find(m, path, length, &out->first);
    out->is_folder = length == 0 || (out->count > 0 &&
                                     m->files[out->first].path[length] == '/');
    return length == 0 || out->count > 0;
}

/* The entry of `folder` that begins with file number `file`. */
static struct webpath entry_at(const struct manifest *m,
                               const struct webpath *folder, size_t file)
{
    const char *path = m->files[file].path;
    size_t skip = folder->length + (folder->length > 0);
    struct webpath entry;

    (void)locate(m, path, skip + strcspn(path + skip, "/"), &entry);
    return entry;
}

char *webpath_readable(const struct manifest *m, const char *path, size_t from,
                       size_t to)
{
    size_t length = strcspn(path + from, "/"), first;
    char *name = mem_strndup(path + from, length),
         *shown = spelling_shown(name);
    char *twin = mem_printf("%.*s%s", (int)from, path, shown);
    char *rest = from + length < to
                     ? webpath_readable(m, path, from + length + 1, to)
                     : NULL;
    bool is_fit =
        name_escape_is_portable(shown, strlen(shown)) &&
        name_escape_is_harmless(shown) &&
        (m == NULL || choice_find(m, twin, strlen(twin), &first) == 0);
    char *out = mem_printf("%s%s%s", is_fit ? shown : name,
                           rest != NULL ? "/" : "", rest != NULL ? rest : "");

    free(name);
    free(shown);
    free(twin);
    free(rest);
    return out;
}

/* The length of a device's name at the start of `name`, if only an extension
 * follows; else 0. Underscores count as blanks do, since one will be added. */
static size_t device_length(const char *name)
{
    static const char *const devices[] = {"CONIN$", "CONOUT$", "CON", "PRN",
                                          "AUX",    "NUL",     "COM", "LPT"};
    static const char *const ports[] = {"0", "1", "2", "3", "4", "5", "6",
                                        "7", "8", "9", "¹", "²", "³"};
    size_t length = strcspn(name, "._ ");
    char next = name[length + strspn(name + length, "_ ")];

    for (size_t i = 0;
         (next == '.' || next == '\0') && i < sizeof devices / sizeof *devices;
         i++) {
        size_t size = strlen(devices[i]);
        bool has_port = i >= 6;

        if (strncasecmp(name, devices[i], size) != 0) {
            continue;
        }
        for (size_t k = 0; k < sizeof ports / sizeof *ports; k++) {
            const char *port = has_port ? ports[k] : "";

            if (size + strlen(port) == length &&
                strncmp(name + size, port, strlen(port)) == 0) {
                return length;
            }
        }
    }
    return 0;
}

/* A '%' is escaped only where it would look like one of these escapes. */
static char *name_for_windows(const char *name)
{
    char *out = mem_calloc(3 * strlen(name) + 1, 1), *to = out;
    size_t device = device_length(name);

    for (size_t i = 0; name[i] != '\0'; i++) {
        int c = name[i] == '%' ? hex_byte(name + i + 1) : (uint8_t)name[i];

        if (c > 0 && strchr(":?*\"<>|%", c) != NULL) {
            to += snprintf(to, 4, "%%%02X", (uint8_t)name[i]);
        } else {
            *to++ = name[i];
        }
        if (i + 1 == device) {
            *to++ = '_';
        }
    }
    if (to - out > WINDOWS_NAME_MAX) {
        to = out;
        out = name_escape_hashed(to);
        free(to);
    }
    return out;
}

char *webpath_for_windows(const char *path)
{
    size_t length = strcspn(path, "/");
    char *name = mem_strndup(path, length), *out = name_for_windows(name);

    free(name);
    if (path[length] == '/') {
        char *rest = webpath_for_windows(path + length + 1);

        name = out;
        out = mem_printf("%s/%s", name, rest);
        free(name);
        free(rest);
    }
    return out;
}

char *webpath_component(const struct manifest *m, const struct manifest_file *f,
                        size_t end)
{
    size_t from = end;
    char *name;

    while (from > 0 && f->path[from - 1] != '/') {
        from--;
    }
    name = f->true_path == f->path ? mem_strndup(f->path + from, end - from)
                                   : choice_shown(f, from, end);
    if (strchr(name, '%') != NULL &&
        strncmp(name, f->path + from, end - from) == 0) {
        free(name);
        name = webpath_readable(m, f->path, from, end);
    }
    return name;
}

static char *served_name(const char *path)
{
    const char *slash = strrchr(path, '/');
    char *escaped = name_escape_name(slash != NULL ? slash + 1 : path);
    char *name = webpath_readable(NULL, escaped, 0, strlen(escaped));

    free(escaped);
    return name;
}

char *webpath_name(const struct manifest *m, const struct webpath *p)
{
    const struct manifest_file top = {.path = m->name,
                                      .true_path = m->true_name};

    if (m->served_path != NULL) {
        return served_name(m->served_path);
    }
    return p->length > 0 ? webpath_component(m, &m->files[p->first], p->length)
                         : webpath_component(NULL, &top, strlen(m->name));
}

static bool is_called(const struct manifest *m, const struct webpath *p,
                      const char *name, size_t length)
{
    char *shown = webpath_name(m, p);
    bool is_it = strlen(shown) == length && memcmp(shown, name, length) == 0;

    free(shown);
    return is_it;
}

/* A name that has a stand-in is out of order, and must be searched for. */
static bool enter(const struct manifest *m, struct webpath *p, const char *name,
                  size_t length)
{
    const struct webpath folder = *p;
    char *path = mem_printf("%.*s%s%.*s", (int)p->length,
                            p->length > 0 ? m->files[p->first].path : "",
                            p->length > 0 ? "/" : "", (int)length, name);
    bool is_found =
        locate(m, path, strlen(path), p) && is_called(m, p, name, length);

    free(path);
    for (size_t i = folder.first;
         !is_found && m->has_standins && i < folder.first + folder.count;
         i += p->count) {
        *p = entry_at(m, &folder, i);
        is_found = is_called(m, p, name, length);
    }
    return is_found;
}

static bool resolve(const struct manifest *m, const char *top, const char *rest,
                    struct webpath *out)
{
    top = m->is_directory || *top != '\0' ? top : m->files[0].path;
    if (!locate(m, top, strlen(top), out)) {
        return false;
    }
    rest += *rest == '/';
    if (!out->is_folder) {
        const char *slash = strrchr(top, '/');

        return *rest == '\0' || is_called(m, out, rest, strlen(rest)) ||
               strcmp(rest, slash != NULL ? slash + 1 : top) == 0;
    }
    while (*rest != '\0') {
        size_t length = strcspn(rest, "/");

        if (length == 0 || !out->is_folder || !enter(m, out, rest, length)) {
            return false;
        }
        rest += length + (out->is_folder && rest[length] == '/');
    }
    return true;
}

bool webpath_find(const struct manifest *m, const char *top, const char *rest,
                  struct webpath *out)
{
    return resolve(m, top, rest, out) &&
           (out->is_folder || !webpath_is_hidden(m->files[out->first].path));
}

struct webpath webpath_parent(const struct manifest *m, size_t file)
{
    const char *path = m->files[file].path, *slash = strrchr(path, '/');
    struct webpath folder;

    (void)locate(m, path, slash != NULL ? (size_t)(slash - path) : 0, &folder);
    return folder;
}

bool webpath_find_cover(const struct manifest *m,
                        const struct bitfield *left_out, struct webpath *p)
{
    for (size_t i = p->first; i < p->first + p->count; i++) {
        const struct manifest_file *f = &m->files[i];
        const struct webpage_entry e = {
            .name = f->path, .type = webpath_type(f->path), .size = f->size};

        if (webpage_has_thumbnail(&e, true) &&
            (left_out == NULL || !bitfield_test(left_out, (uint32_t)i))) {
            *p = (struct webpath){i, 1, strlen(f->path), false};
            return true;
        }
    }
    return false;
}

char *webpath_on_disk(const struct manifest_file *f, size_t length)
{
    const char *whole = f->true_path != NULL ? f->true_path : f->path;
    size_t end = length > 0 ? strcspn(whole, "/") : 0;

    for (size_t i = 0; i < length; i++) {
        end += f->path[i] == '/' ? 1 + strcspn(whole + end + 1, "/") : 0;
    }
    return mem_strndup(whole, end);
}

char *webpath_on_disk_below(const struct manifest_file *f, size_t top,
                            size_t length)
{
    char *above = webpath_on_disk(f, top), *whole = webpath_on_disk(f, length);
    const char *rest = whole + strlen(above);
    char *below = mem_strdup(rest + (*rest == '/'));

    free(above);
    free(whole);
    return below;
}

bool webpath_find_same(const struct manifest *m, const struct manifest_file *f,
                       size_t *out)
{
    return choice_find(m, f->path, strlen(f->path), out) == 1 &&
           strcmp(m->files[*out].path, f->path) == 0 &&
           m->files[*out].size == f->size &&
           memcmp(m->files[*out].root, f->root, sizeof f->root) == 0;
}

void webpath_visit(const struct manifest *m, const struct webpath *folder,
                   const struct bitfield *left_out, webpath_visitor *visit,
                   void *arg)
{
    for (size_t i = folder->first; i < folder->first + folder->count;) {
        const struct webpath p = entry_at(m, folder, i);
        struct webpage_entry e = {.is_folder = p.is_folder};

        for (; i < p.first + p.count; i++) {
            const struct manifest_file *f = &m->files[i];

            if (!webpath_is_hidden(f->path) &&
                (left_out == NULL || !bitfield_test(left_out, (uint32_t)i))) {
                e.file_count++;
                e.size += f->size;
                e.mtime =
                    f->has_mtime && f->mtime > e.mtime ? f->mtime : e.mtime;
            }
        }
        if (e.file_count > 0) {
            char *name = webpath_name(m, &p);

            e.name = name;
            e.type = p.is_folder ? NULL : webpath_type(name);
            visit(arg, &e, &p);
            free(name);
        }
    }
}

struct entry_list {
    struct webpage_entry *entries;
    size_t count;
};

static void append_entry(void *arg, const struct webpage_entry *e,
                         const struct webpath *p)
{
    struct entry_list *list = arg;

    (void)p;
    list->entries[list->count] = *e;
    list->entries[list->count++].name = mem_strdup(e->name);
}

struct webpage_entry *webpath_list(const struct manifest *m,
                                   const struct webpath *folder,
                                   const struct bitfield *left_out,
                                   size_t *count)
{
    struct entry_list list = {
        .entries = mem_calloc(folder->count, sizeof *list.entries)};

    webpath_visit(m, folder, left_out, append_entry, &list);
    *count = list.count;
    return list.entries;
}

void webpath_free_list(struct webpage_entry *entries, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        free((void *)(uintptr_t)entries[i].name);
    }
    free(entries);
}

/* No HTML, SVG or XML, which hold scripts, and no PDF, which browsers do not
 * show in a sandbox. */
const char *webpath_type(const char *name)
{
    static const char *const types[][2] = {
        {"jpg", "image/jpeg"},       {"jpeg", "image/jpeg"},
        {"png", "image/png"},        {"gif", "image/gif"},
        {"webp", "image/webp"},      {"avif", "image/avif"},
        {"mp3", "audio/mpeg"},       {"m4a", "audio/mp4"},
        {"aac", "audio/aac"},        {"flac", "audio/flac"},
        {"ogg", "audio/ogg"},        {"opus", "audio/ogg"},
        {"wav", "audio/wav"},        {"mp4", "video/mp4"},
        {"m4v", "video/mp4"},        {"mov", "video/quicktime"},
        {"webm", "video/webm"},      {"ogv", "video/ogg"},
        {"mkv", "video/x-matroska"}, {"txt", UTF8_TEXT},
    };
    const char *dot = strrchr(name, '.');

    for (size_t i = 0; dot != NULL && i < sizeof types / sizeof *types; i++) {
        if (strcasecmp(dot + 1, types[i][0]) == 0) {
            return types[i][1];
        }
    }
    return NULL;
}

const char *webpath_check_type(const char *type, const char *data, size_t size,
                               bool has_more)
{
    if (strcmp(type, UTF8_TEXT) != 0) {
        return type;
    }
    for (size_t cut = 0; cut <= (has_more ? 3 : 0) && cut <= size; cut++) {
        if (text_is_utf8(data, size - cut)) {
            return type;
        }
    }
    return "text/plain";
}
