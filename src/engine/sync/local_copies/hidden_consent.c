/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/hidden_consent.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/selection/selection.h"
#include "engine/local/selection/selection_internal.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/request_attempt.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_selection.h"
#include "engine/sync/local_copies/request_store.h"
#include "msgq/event.h"
#include "msgq/rows.h"
#include "util/bitfield.h"
#include "util/commalist.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

enum { NAMES_SHOWN = 4 };

/* Holds one name more than is shown, to know whether the list needs "...". */
struct hidden_names {
    char *paths[NAMES_SHOWN + 1];
    size_t count;
};

static bool is_harmless(const char *name, bool is_link)
{
    static const char *const names[] = {
        ".directory", ".picasa.ini", ".nomedia",   ".thumbnails",
        ".hidden",    ".localized",  ".gitignore", ".gitkeep",
    };
    bool is_known = ignore_is_litter(name);

    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        is_known |= strcmp(name, names[i]) == 0;
    }
    return name[0] != '.' || strcmp(name, IGNORE_FILE) == 0 ||
           (is_known && !is_link);
}

/* Adds `path` to `h`, cut after its first component that needs consent. Does
 * nothing if no component does. */
static void note_path(struct hidden_names *h, const char *path, bool is_link)
{
    char *copy = mem_strdup(path), *rest = copy, *name = strsep(&rest, "/");
    bool is_new = h->count <= NAMES_SHOWN;

    while (name != NULL && is_harmless(name, is_link && rest == NULL)) {
        if (rest != NULL) {
            rest[-1] = '/';
        }
        name = strsep(&rest, "/");
    }
    for (size_t i = 0; i < h->count; i++) {
        is_new &= !text_equal(h->paths[i], copy);
    }
    if (name != NULL && is_new) {
        h->paths[h->count++] = copy;
    } else {
        free(copy);
    }
}

/* Returns the first few paths that need consent, separated by commas, or NULL
 * if there are none. The caller frees it. */
static char *list_names(const struct manifest *m,
                        const struct file_selection *filter)
{
    struct hidden_names h = {0};
    struct bitfield *files, *extras;
    char *list = NULL;

    if (!m->has_hidden || m->name[0] == '.') {
        return m->has_hidden ? mem_strdup(m->name) : NULL;
    }
    files = selection_excluded(filter, m);
    extras = selection_excluded_extras(filter, m);
    for (uint32_t i = 0; i < m->file_count; i++) {
        if (!bitfield_test(files, i)) {
            note_path(&h, m->files[i].path, false);
        }
    }
    for (uint32_t i = 0; i < m->extra_count; i++) {
        if (!bitfield_test(extras, i)) {
            note_path(&h, m->extras[i].path, m->extras[i].target != NULL);
        }
    }
    bitfield_free(files);
    bitfield_free(extras);
    for (size_t i = 0; i < h.count; i++) {
        commalist_add(&list, i < NAMES_SHOWN ? h.paths[i] : "...");
        free(h.paths[i]);
    }
    return list;
}

bool hidden_consent_needs_consent(const struct manifest *m,
                                  const struct file_selection *filter)
{
    char *names = list_names(m, filter);
    const bool has_any = names != NULL;

    free(names);
    return has_any;
}

/* A named destination counts as consent. So does updating a copy outside the
 * default directory, unless that copy's dotfiles came without consent. */
static bool has_consent(const struct open_request *o,
                        const struct index_row *older)
{
    return o->options.takes_hidden ||
           (o->target == TARGET_NAMED &&
            (older == NULL || !older->lacks_consent));
}

/* Like list_names(), with the filter that the copy will have. */
static char *list_coming(const struct open_request *o, const struct manifest *m,
                         const struct index_row *older)
{
    struct file_selection *filter = request_selection_filter(o, m, older);
    char *names = list_names(m, filter);

    selection_clear(&filter);
    return names;
}

bool hidden_consent_are_unasked(const struct open_request *o,
                                const struct index_row *older)
{
    const struct manifest *m = o->attempt->manifest;
    char *names = list_coming(o, m, older);
    const bool are = m->has_hidden && !has_consent(o, older) && names == NULL;

    free(names);
    return are;
}

bool hidden_consent_refuse(struct open_request *o, const struct manifest *m,
                           const struct index_row *older)
{
    struct err *e = &o->attempt->err;
    char *names = !has_consent(o, older) ? list_coming(o, m, older) : NULL;

    if (names == NULL) {
        return false;
    }
    err_set(e, P2P_EINVAL,
            _("%s has names that begin with a dot (%s); say where to put "
              "it: get GROUP FILE DIRECTORY/"),
            o->name, names);
    if (o->request == 0) {
        request_queue_answer_rule(
            o, (struct request_result){.code = P2P_ECANCELED,
                                       .needs_consent = true});
        request_attempt_refuse(o);
    } else {
        struct event *reply = event_new(EVENT_REPLY);

        reply->request = o->request;
        reply->code = e->code;
        reply->text = mem_strdup(e->text);
        rows_init(&reply->rows, ROWS_FIELDS);
        core_add_field(&reply->rows, "hidden", "", names);
        o->request = 0;
        core_post(o->all->core, reply);
        request_store_drop(o);
    }
    free(names);
    return true;
}
