/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/presence.h"

#include <string.h>

/* Where in an array the entry stands whose `key` is this text; the length of
 * the array when there is none. */
static size_t find(json_t *array, const char *key, json_t *text)
{
    const char *wanted = json_string_value(text);
    json_t *one;
    size_t i;

    json_array_foreach(array, i, one)
    {
        const char *is = json_string_value(json_object_get(one, key));

        if (is != NULL && wanted != NULL && strcmp(is, wanted) == 0) {
            return i;
        }
    }
    return json_array_size(array);
}

static json_t *find_group(json_t *list, json_t *notice)
{
    json_t *groups = json_object_get(list, "groups");

    return json_array_get(
        groups, find(groups, "group", json_object_get(notice, "group")));
}

bool presence_in_groups(json_t *list, json_t *notice)
{
    return json_object_set(find_group(list, notice), "online",
                           json_object_get(notice, "online")) == 0;
}

/* Those who came, or left at the time of the notice. */
static bool set_online(json_t *members, json_t *users, bool online,
                       json_t *time)
{
    bool found = false;
    json_t *user;
    size_t i;

    json_array_foreach(users, i, user)
    {
        json_t *member = json_array_get(members, find(members, "user", user));

        if (member == NULL) {
            continue;
        }
        found = true;
        json_object_set_new(member, "online", json_boolean(online));
        if (online || time == NULL) {
            json_object_del(member, "seen");
        } else {
            json_object_set(member, "seen", time);
        }
    }
    return found;
}

bool presence_in_members(json_t *list, json_t *notice)
{
    json_t *members = json_object_get(list, "members");
    json_t *time = json_object_get(notice, "time");
    bool found =
        set_online(members, json_object_get(notice, "came"), true, time);

    found |= set_online(members, json_object_get(notice, "left"), false, time);
    return found;
}
