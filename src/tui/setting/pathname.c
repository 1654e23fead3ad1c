/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/pathname.h"

#include <dirent.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "util/mem.h"
#include "util/spelling.h"

enum { PATHNAME_ENTRIES = 100000 /* looked at; more is no help to people */ };

char *pathname_literal(const char *path)
{
    char here[PATH_MAX];

    return path[0] == '/' || getcwd(here, sizeof(here)) == NULL
               ? mem_strdup(path)
               : mem_printf("%s/%s", here, path);
}

char *pathname_absolute(const char *text)
{
    bool is_home = text[0] == '~' && (text[1] == '/' || text[1] == '\0');
    /* A directory that is called "~" is written "./~". */
    char *typed = mem_printf("%s%s", is_home ? "${HOME}" : "", text + is_home);
    char *path = spelling_path(typed);
    char *whole = pathname_literal(path);

    free(typed);
    free(path);
    return whole;
}

const char *pathname_base(const char *path)
{
    const char *slash = path == NULL ? NULL : strrchr(path, '/');

    return slash == NULL || slash[1] == '\0' ? path : slash + 1;
}

static bool is_directory(const char *parent, const char *name)
{
    char *path = mem_printf("%s/%s", parent, name);
    struct stat s;
    bool yes = stat(path, &s) == 0 && S_ISDIR(s.st_mode);

    free(path);
    return yes;
}

void pathname_keep_common(char *common, const char *name)
{
    size_t i = 0;

    while (common[i] != '\0' && common[i] == name[i]) {
        i++;
    }
    while (i > 0 && ((unsigned char)common[i] & 0xc0) == 0x80) {
        i--; /* not in the middle of a character */
    }
    common[i] = '\0';
}

static int compare(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

/* Keep the first names in their order; what is kept last falls out. */
static void keep_name(struct pathname_list *l, const char *name)
{
    if (l->count == PATHNAME_LIST) {
        if (strcmp(name, l->names[l->count - 1]) >= 0) {
            return;
        }
        free(l->names[--l->count]);
    }
    l->names[l->count++] = mem_strdup(name);
    qsort(l->names, l->count, sizeof(l->names[0]), compare);
}

/* `start` is a spelling_key() if `is_loose`. */
static bool fits(const char *name, const char *start, bool is_loose)
{
    char *key = is_loose ? spelling_key(name) : mem_strdup(name);
    bool begins = strncmp(key, start, strlen(start)) == 0;

    free(key);
    return begins && (name[0] != '.' || start[0] == '.') &&
           strcmp(name, ".") != 0 && strcmp(name, "..") != 0;
}

/* All entries of `parent` that begin with `start`. */
static void read_entries(const char *parent, const char *start, bool is_loose,
                         struct pathname_list *l)
{
    DIR *dir = opendir(parent);
    struct dirent *entry;
    int seen = 0;

    if (dir == NULL) {
        return;
    }
    for (entry = readdir(dir); entry != NULL && seen < PATHNAME_ENTRIES;
         entry = readdir(dir)) {
        seen++;
        if (!fits(entry->d_name, start, is_loose)) {
            continue;
        }
        l->matches++;
        keep_name(l, entry->d_name);
        if (l->common == NULL) {
            l->common = mem_strdup(entry->d_name);
        } else {
            pathname_keep_common(l->common, entry->d_name);
        }
    }
    closedir(dir);
}

static void append(char **text, const char *more)
{
    char *longer = mem_printf("%s%s", *text, more);

    free(*text);
    *text = longer;
}

void pathname_complete(const char *text, struct pathname_list *out)
{
    const char *slash = strrchr(text, '/');
    size_t kept = slash == NULL ? 0 : (size_t)(slash - text) + 1;
    char *typed = mem_strndup(text, kept);
    char *parent = pathname_absolute(kept == 0 ? "." : typed);
    size_t i;

    memset(out, 0, sizeof(*out));
    read_entries(parent, text + kept, false, out);
    if (out->matches == 0) {
        char *key = spelling_key(text + kept);

        read_entries(parent, key, true, out);
        if (out->matches > 1 && !fits(out->common, key, true)) {
            mem_set_string(&out->common, text + kept);
        }
        free(key);
    }
    if (out->common != NULL) {
        char *whole = mem_printf("%s%s", typed, out->common);

        free(out->common);
        out->common = whole;
    }
    for (i = 0; i < out->count; i++) {
        if (is_directory(parent, out->names[i])) {
            append(&out->names[i], "/");
            if (out->matches == 1) {
                append(&out->common, "/");
            }
        }
    }
    free(parent);
    free(typed);
}

void pathname_list_close(struct pathname_list *l)
{
    size_t i;

    for (i = 0; i < l->count; i++) {
        free(l->names[i]);
    }
    free(l->common);
    memset(l, 0, sizeof(*l));
}

char *pathname_quote(const char *word)
{
    char *out, *to;

    if (word[0] != '\0' && word[strcspn(word, " \t\"'\\#")] == '\0') {
        return mem_strdup(word);
    }
    out = mem_alloc(2 * strlen(word) + 3);
    to = out;
    *to++ = '"';
    for (; *word != '\0'; word++) {
        if (*word == '"' || *word == '\\') {
            *to++ = '\\';
        }
        *to++ = *word;
    }
    *to++ = '"';
    *to = '\0';
    return out;
}
