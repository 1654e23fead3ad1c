/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lookup/group_search.h"

#include <stdlib.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupowner.h"
#include "engine/group/history/survey.h"
#include "engine/sync/transfer/filelist.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

struct group_search {
    struct core *core;
    char *words;
    char *group, *other_group; /* the best match, and one that ties with it */
    unsigned fit;              /* 1: matched as a path; else 1 + spelling_fit */
    char *nearest;             /* a similar name to suggest, or NULL */
    unsigned lists;            /* answers still to come */
    struct err problem;        /* why a list could not be read */
    bool takes_served;         /* served paths match too */
    group_search_cb cb;
    void *arg;
};

struct searched_group {
    struct group_search *search;
    char *group;
};

/* If the two matching groups have the same name, adds their owners, so that the
 * error message tells them apart. */
static void name_by_owners(struct group_search *s)
{
    const struct group *a = group_find(s->core, s->group);
    const struct group *b = group_find(s->core, s->other_group);

    if (a != NULL && b != NULL &&
        text_equal(group_roster(a)->name, group_roster(b)->name)) {
        free(s->group);
        free(s->other_group);
        s->group = groupowner_title(s->core, a);
        s->other_group = groupowner_title(s->core, b);
    }
}

static void end_one(struct group_search *s)
{
    struct err e = {0};

    if (--s->lists > 0) {
        return;
    }
    if (s->other_group != NULL) {
        name_by_owners(s);
        err_set(&e, P2P_EINVAL,
                _("%s is in %s and in %s; say which: get GROUP "
                  "FILE"),
                s->words, s->group, s->other_group);
    } else if (s->group == NULL && s->problem.code != 0) {
        e = s->problem;
    } else if (s->group == NULL && s->nearest != NULL) {
        err_set(&e, P2P_ENOENT,
                _("none of your groups has a file %s; did you mean %s?"),
                s->words, s->nearest);
    } else if (s->group == NULL) {
        err_set(&e, P2P_ENOENT,
                _("none of your groups has a file %s; 'ls GROUP' "
                  "shows what is there"),
                s->words);
    }
    s->cb(s->arg, e.code, e.text, e.code == 0 ? s->group : NULL);
    free(s->words);
    free(s->group);
    free(s->other_group);
    free(s->nearest);
    free(s);
}

static void note_problem(struct group_search *s, int code, const char *text)
{
    if (s->problem.code == 0) {
        err_set(&s->problem, code, "%s",
                text != NULL ? text : _(err_text(code)));
    }
}

static void note_match(struct group_search *s, const char *group, unsigned fit)
{
    if (fit > s->fit) {
        s->fit = fit;
        mem_set_string(&s->group, group);
        mem_set_string(&s->other_group, NULL);
    } else if (fit == s->fit && s->other_group == NULL) {
        s->other_group = mem_strdup(group);
    }
}

static bool has_path(const struct group_search *s, const struct catalog *k)
{
    return catalog_folder_length(k, s->words) > 0 ||
           (s->takes_served && catalog_paths_has(k, s->words));
}

static void on_known_list(void *arg, int code, const char *text,
                          const struct catalog *k)
{
    struct searched_group *g = arg;
    struct group_search *s = g->search;
    struct err e = {0};

    (void)code;
    (void)text;
    if (k != NULL &&
        (catalog_find(k, s->words, &e) != NULL || e.code == P2P_EINVAL)) {
        note_match(s, g->group, 1 + catalog_fit(k, s->words));
    } else if (k != NULL && has_path(s, k)) {
        note_match(s, g->group, 1);
    } else if (k != NULL && s->nearest == NULL) {
        s->nearest = mem_strdup(catalog_nearest(k, s->words));
    }
    free(g->group);
    free(g);
    end_one(s);
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *k)
{
    struct searched_group *g = arg;
    struct group_search *s = g->search;

    if (code != 0) {
        note_problem(
            s,
            code == P2P_ENOTRACKER || code == P2P_ECANCELED ? code : P2P_ENOENT,
            text);
    }
    if (code == P2P_ENOTRACKER || code == P2P_EPIN) {
        filelist_ask_stored(s->core->files, g->group, s->words, on_known_list,
                            g);
    } else {
        on_known_list(g, code, text, k);
    }
}

static void search_in(struct group_search *s, const char *group)
{
    struct searched_group *g = mem_calloc(1, sizeof *g);

    g->search = s;
    g->group = mem_strdup(group);
    s->lists++;
    filelist_ask(s->core->files, group, s->words, on_list, g);
}

static void on_groups(void *arg, int code, const char *text, json_t *result)
{
    struct group_search *s = arg;
    const struct group *g;
    json_t *one;
    size_t i, cursor = 0;

    if (code != 0) {
        note_problem(s, code, text);
    }
    json_array_foreach(json_object_get(result, "groups"), i, one)
    {
        const char *group = json_string_value(json_object_get(one, "group"));
        const char *role = json_string_value(json_object_get(one, "role"));

        if (group != NULL && role != NULL &&
            group_role_from_word(role) >= GROUP_READER) {
            search_in(s, group);
        }
    }
    while ((code == P2P_ENOTRACKER || code == P2P_EPIN) &&
           (g = map_next(s->core->groups, &cursor, NULL, NULL)) != NULL) {
        search_in(s, group_name(g));
    }
    end_one(s);
}

static void start(struct core *c, const char *words, bool takes_served,
                  group_search_cb cb, void *arg)
{
    struct group_search *s = mem_calloc(1, sizeof *s);

    s->core = c;
    s->words = mem_strdup(words);
    s->lists = 1; /* the list of groups */
    s->takes_served = takes_served;
    s->cb = cb;
    s->arg = arg;
    session_probe(c->session);
    survey_start(c, "group.list", json_pack("{s:b}", "mine", 1), "groups",
                 on_groups, s);
}

void group_search_start(struct core *c, const char *words, group_search_cb cb,
                        void *arg)
{
    start(c, words, true, cb, arg);
}

void group_search_items(struct core *c, const char *words, group_search_cb cb,
                        void *arg)
{
    start(c, words, false, cb, arg);
}
