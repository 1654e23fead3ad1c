/* SPDX-License-Identifier: MIT */
/* selection_hidden: lists the entries of a version that need consent. */
#include "config.h"

#include "engine/local/selection/selection.h"

#include <stdlib.h>

#include "engine/local/selection/hidden_path.h"
#include "util/bitfield.h"
#include "util/commalist.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

enum { NAMES_SHOWN = 4 };

/* Holds one name more than is shown, to know whether the list needs "...". */
struct hidden_names {
    char *paths[NAMES_SHOWN + 1];
    size_t count;
};

/* A hidden directory stands for everything in it. */
static void add_name(struct hidden_names *h, const char *path, bool is_link)
{
    const size_t length =
        h->count <= NAMES_SHOWN ? hidden_path_length(path, is_link) : 0;
    char *name = length > 0 ? mem_strndup(path, length) : NULL;

    for (size_t i = 0; i < h->count && name != NULL; i++) {
        if (text_equal(h->paths[i], name)) {
            mem_set_string(&name, NULL);
        }
    }
    if (name != NULL) {
        h->paths[h->count++] = name;
    }
}

char *selection_list_hidden(const struct file_selection *s,
                            const struct manifest *m)
{
    struct hidden_names h = {0};
    struct bitfield *files, *excluded_extras;
    char *list = NULL;

    if (!m->has_hidden || m->name[0] == '.') {
        return m->has_hidden ? mem_strdup(m->name) : NULL;
    }
    files = selection_files(s, m);
    excluded_extras = selection_excluded_extras(s, m);
    if (selection_has(s, SELECT_GET, NULL) && !bitfield_is_full(files)) {
        bitfield_set_all(excluded_extras); /* as in item_unchosen_extras() */
    }
    for (uint32_t i = 0; i < m->file_count; i++) {
        if (bitfield_test(files, i)) {
            add_name(&h, m->files[i].path, false);
        }
    }
    for (uint32_t i = 0; i < m->extra_count; i++) {
        if (!bitfield_test(excluded_extras, i)) {
            add_name(&h, m->extras[i].path, m->extras[i].target != NULL);
        }
    }
    bitfield_free(files);
    bitfield_free(excluded_extras);
    for (size_t i = 0; i < h.count; i++) {
        commalist_add(&list, i < NAMES_SHOWN ? h.paths[i] : "...");
        free(h.paths[i]);
    }
    return list;
}

bool selection_needs_consent(const struct file_selection *s,
                             const struct manifest *m)
{
    char *names = selection_list_hidden(s, m);
    const bool needs = names != NULL;

    free(names);
    return needs;
}

struct file_selection *selection_with_consent(const struct file_selection *s)
{
    struct file_selection *copy = selection_copy(s);

    selection_drop(&copy, SELECT_NO_HIDDEN, NULL);
    return copy;
}

char *selection_list_withheld(const struct file_selection *s,
                              const struct manifest *m)
{
    struct file_selection *wanted;
    char *names;

    if (!selection_withholds(s)) {
        return NULL;
    }
    wanted = selection_with_consent(s);
    names = selection_list_hidden(wanted, m);
    selection_clear(&wanted);
    return names;
}

bool selection_lacks_hidden(const struct file_selection *s,
                            const struct manifest *m)
{
    char *names = selection_list_withheld(s, m);
    const bool lacks = names != NULL;

    free(names);
    return lacks;
}
