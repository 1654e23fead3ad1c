/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/groupnote.h"

#include "engine/core/core.h"
#include "engine/group/group_parts.h"
#include "engine/tracker/groupfile.h"
#include "engine/tracker/profile.h"
#include "util/err.h"
#include "util/text.h"

void group_save_notes(struct group *g)
{
    struct err e = {0};

    if (groupfile_save_notes(g->core->port, g->dir, g->notes, &e) < 0) {
        core_notice(g->core, NOTICE_ERROR, g->name, NULL, "%s", e.text);
    }
}

const char *group_note(const struct group *g, const char *subject,
                       const char *key)
{
    return json_string_value(
        json_object_get(json_object_get(g->notes, subject), key));
}

void group_set_note(struct group *g, const char *subject, const char *key,
                    const char *text)
{
    json_t *notes = json_object_get(g->notes, subject);

    if (text_compare(text, group_note(g, subject, key)) == 0) {
        return;
    }
    if (!json_is_object(notes)) {
        notes = json_object();
        json_object_set_new(g->notes, subject, notes);
    }
    if (text == NULL) {
        json_object_del(notes, key);
    } else {
        json_object_set_new(notes, key, json_string(text));
    }
    group_save_notes(g);
}

size_t group_count_notes(const struct group *g, const char *subject)
{
    return json_object_size(json_object_get(g->notes, subject));
}

const struct roster_member *group_me(const struct group *g)
{
    const struct roster *r = g->history->roster;
    const char *id = profile_user_id(g->core->profile);

    if (id == NULL || r->is_deleted ||
        group_note(g, "group", "abandoned") != NULL) {
        return NULL;
    }
    return roster_find(r, id);
}
