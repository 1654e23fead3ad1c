/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/serve_unconfirmed.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/route.h"
#include "engine/local/index/metarow.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "engine/sync/transfer/filelist.h"
#include "util/map.h"
#include "util/mem.h"

static bool is_informed(const struct mirror *s)
{
    return s->has_asked && s->question == NULL &&
           route_is_open(s->core, s->group) &&
           filelist_is_current(s->core->files, s->group);
}

void serve_unconfirmed_note(struct mirror *s, const char *path)
{
    if (!is_informed(s)) {
        (void)map_put_text(s->unconfirmed.paths, path, s);
        metarow_set(profile_db(s->core->profile),
                    mem_printf("%s%s", s->unconfirmed.prefix, path), "");
    }
}

bool serve_unconfirmed_has(const struct mirror *s, const char *path)
{
    return map_get_text(s->unconfirmed.paths, path) != NULL;
}

void serve_unconfirmed_forget(struct mirror *s)
{
    struct serve_unconfirmed *u = &s->unconfirmed;

    profiledb_delete_prefix(profile_db(s->core->profile), PROFILEDB_META,
                            u->prefix, strlen(u->prefix));
    map_free(u->paths, NULL);
    u->paths = map_new();
}

void serve_unconfirmed_settle(struct mirror *s)
{
    if (map_count(s->unconfirmed.paths) > 0 && is_informed(s)) {
        serve_unconfirmed_forget(s);
    }
}

static void on_row(void *unconfirmed, const struct profiledb_row *row)
{
    struct serve_unconfirmed *u = unconfirmed;

    (void)map_put_text(u->paths, (const char *)row->key + strlen(u->prefix), u);
}

void serve_unconfirmed_open(struct mirror *s)
{
    struct serve_unconfirmed *u = &s->unconfirmed;

    u->prefix = mem_printf("unconfirmed in %s\n%s//", s->group, s->directory);
    u->paths = map_new();
    (void)profiledb_each(profile_db(s->core->profile), PROFILEDB_META,
                         u->prefix, strlen(u->prefix), on_row, u);
}

void serve_unconfirmed_close(struct mirror *s)
{
    map_free(s->unconfirmed.paths, NULL);
    free(s->unconfirmed.prefix);
}
