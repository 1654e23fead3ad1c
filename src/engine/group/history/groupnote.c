/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/groupnote.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/core/state/commit_wait.h"
#include "engine/group/history/group_parts.h"
#include "engine/group/history/groupdamage.h"
#include "engine/local/index/jsonrow.h"
#include "engine/local/profile/groupfile.h"
#include "engine/local/profile/profile.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

json_t *group_load_notes(const struct profile *p, const char *key,
                         struct err *e)
{
    int rv;
    json_t *notes = jsonrow_get(profile_db(p), PROFILEDB_NOTES, key, &rv);

    if (rv == P2P_ENOENT
            ? fd_exists_in(profile_dir(p), "profile.db.damaged")
            : rv < 0 || json_object_get(notes, GROUPNOTE_DAMAGED) != NULL) {
        err_set(e, P2P_EIO, _("%s/profile.db: the notes of %s are lost"),
                profile_dir(p), key);
    }
    json_object_del(notes, GROUPNOTE_DAMAGED);
    return notes != NULL ? notes : json_object();
}

/* Damaged notes stay as they are: the next start has to find them, too. */
static void write_changes(struct group *g, struct err *e)
{
    uint32_t count = g->history->roster->count;

    if (g->is_kept && g->damage == NULL && g->saved != count &&
        groupfile_save_history(g->dir, g->history, g->saved, e) == 0) {
        g->saved = count;
    }
    if (g->has_new_notes && g->damage != NULL &&
        g->damage->file.has_bad_notes) {
        err_set(e, P2P_EIO, "%s", g->damage->file.damage.text);
    } else if (g->has_new_notes) {
        jsonrow_put(profile_db(g->core->profile), PROFILEDB_NOTES, g->key,
                    json_incref(g->notes));
        g->has_new_notes = false;
    }
}

static void write_group(struct core *c, const char *id, void *save)
{
    struct group *g =
        c->known != NULL ? map_get_text(c->known->by_id, id) : NULL;
    struct err e = {0};

    if (g == NULL) {
        commit_wait_done(save, P2P_ECANCELED, NULL);
        return;
    }
    if (commit_wait_is_retry(save)) {
        g->saved = 0;
    }
    write_changes(g, &e);
    if (g->is_kept) {
        groupfile_flush(c->port, g->dir, &e, commit_wait_done, save);
    } else { /* it has no directory yet */
        commit_wait_done(save, e.code, e.text);
    }
}

/* Not only when the last sync has ended: kill -9 is to lose nothing. */
void group_save(struct group *g)
{
    write_changes(g, NULL);
    commit_wait_request(g->core, write_group, g->id);
}

void group_save_notes(struct group *g)
{
    g->has_new_notes = true;
    group_save(g);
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

    if (text_compare(text, group_note(g, subject, key)) == 0 &&
        !g->has_new_notes) {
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
