/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/circle.h"

#include <jansson.h>
#include <stdlib.h>

#include "tracker/state/registry.h"
#include "util/map.h"
#include "util/mem.h"

struct circle {
    struct map *users, *groups; /* sets of ids */
};

static void add_user(struct circle *k, const char *user_id, json_t *queue)
{
    if (map_put_text(k->users, user_id, k) == NULL) {
        json_array_append_new(queue, json_string(user_id));
    }
}

static void add_group(struct circle *k, const struct registry *r,
                      const char *group_id, json_t *queue)
{
    const struct record_member *m;
    size_t cursor = 0;

    if (map_put_text(k->groups, group_id, k) != NULL) {
        return;
    }
    while ((m = registry_group_next(r, group_id, RECORD_MEMBER, &cursor))) {
        add_user(k, m->user_id, queue);
    }
}

struct circle *circle_new(const struct registry *r, const char *user_id)
{
    struct circle *k = mem_alloc(sizeof *k);
    json_t *queue = json_array(); /* the users, in the order of discovery */

    *k = (struct circle){map_new(), map_new()};
    add_user(k, user_id, queue);
    for (size_t i = 0; i < json_array_size(queue); i++) {
        const char *id = json_string_value(json_array_get(queue, i));
        const struct record_member *m;
        size_t cursor = 0;

        while ((m = registry_user_next(r, id, RECORD_MEMBER, &cursor))) {
            add_group(k, r, m->group_id, queue);
        }
    }
    json_decref(queue);
    return k;
}

void circle_free(struct circle *k)
{
    map_free(k->users, NULL);
    map_free(k->groups, NULL);
    free(k);
}

bool circle_has_user(const struct circle *k, const char *user_id)
{
    return map_get_text(k->users, user_id) != NULL;
}

bool circle_has_group(const struct circle *k, const char *group_id)
{
    return map_get_text(k->groups, group_id) != NULL;
}
