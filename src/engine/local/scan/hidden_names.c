/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/hidden_names.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/rules/rules.h"
#include "util/commalist.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "wire/manifest.h"

enum { SHOWN = 3 /* besides the secrets */ };

struct hidden_list {
    struct map *seen; /* a set of names */
    char *text;
    unsigned room; /* how many more non-secret names may be listed */
};

static void add_name(struct hidden_list *l, const char *start, size_t length)
{
    char *name = name_escape_printable(start, length);
    const bool is_first = rules_lies_in_secret(name);

    if ((is_first || l->room > 0) && map_put_text(l->seen, name, l) == NULL) {
        l->room -= !is_first;
        if (is_first && l->text != NULL) {
            commalist_add(&name, l->text);
            mem_set_string(&l->text, name);
        } else {
            commalist_add(&l->text, name);
        }
    }
    free(name);
}

static void add_path(struct hidden_list *l, const char *path)
{
    for (; path != NULL; path = strstr(path, "/.")) {
        path += *path == '/';
        if (*path == '.') {
            add_name(l, path, strcspn(path, "/"));
        }
    }
}

char *hidden_names_list(const struct manifest *m)
{
    struct hidden_list l = {.seen = map_new(), .room = SHOWN};

    for (size_t i = 0; m->is_directory && i < m->file_count; i++) {
        add_path(&l, m->files[i].true_path);
    }
    map_free(l.seen, NULL);
    return l.text;
}

bool hidden_names_is_tool_data(const char *path)
{
    static const char *const directories[] = {".git/", ".hg/", ".svn/",
                                              ".cache/"};

    for (const char *slash; (slash = strchr(path, '/')) != NULL;
         path = slash + 1) {
        for (size_t i = 0;
             *path == '.' && i < sizeof directories / sizeof *directories;
             i++) {
            if (strncmp(path, directories[i], strlen(directories[i])) == 0) {
                return true;
            }
        }
    }
    return false;
}
