/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/plan_certificate.h"

#include <string.h>

#include "tracker/state/mutation.h"
#include "tracker/state/registry.h"
#include "trust/root.h"
#include "trust/roster.h"
#include "util/err.h"

bool plan_certificate_is_creator(const struct registry *r, const char *group_id,
                                 const char *user_id)
{
    return strcmp(registry_entry(r, group_id, 0)->by_id, user_id) == 0;
}

bool plan_certificate_is_due(const struct registry *r, const char *group_id,
                             const struct card *member, int64_t now)
{
    const struct record_member *m = registry_member(r, group_id, member->id);

    return m != NULL && (strcmp(m->certified_key, member->key) != 0 ||
                         m->certified <= now - ROOT_SIGNS_AGAIN);
}

/* NULL at the end. */
static const char *next_text(const struct record_blob *b, size_t *at)
{
    const char *text;

    if (*at >= b->size || b->data[b->size - 1] != '\0') {
        return NULL;
    }
    text = (const char *)b->data + *at;
    *at += strlen(text) + 1;
    return text;
}

int plan_certificate_put(const struct registry *r, const struct mutation *c,
                         struct effects *out, struct err *e)
{
    const struct roster *roster = registry_group(r, c->group_id)->roster;
    const char *key, *pem;
    size_t at = 0;

    if (!plan_certificate_is_creator(r, c->group_id, c->actor_id)) {
        return err_set(e, P2P_EACCES, "%s", err_text(P2P_EACCES));
    }
    while ((key = next_text(&c->blob, &at)) != NULL &&
           (pem = next_text(&c->blob, &at)) != NULL) {
        const struct roster_member *m = roster_find_key(roster, key);
        struct record_member *n;

        if (m == NULL ||
            !plan_certificate_is_due(r, c->group_id, &m->card, c->time)) {
            continue;
        }
        n = record_copy(RECORD_MEMBER,
                        registry_member(r, c->group_id, m->card.id));
        record_set_text(&n->certificate, pem);
        record_set_text(&n->certified_key, key);
        n->certified = c->time;
        effects_put(out, RECORD_MEMBER, n);
    }
    return 0;
}
