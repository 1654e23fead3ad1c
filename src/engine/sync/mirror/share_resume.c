/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/share_resume.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/mirror/mirrorplan.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/filelist.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

struct share_resume {
    struct core *core;
    char *group, *path;
    struct listing listing;
};

/* Whether the share still needs finishing. It does not if this version or a
 * later one has a row, or if the path has a watch, which publishes by
 * itself. */
static bool is_wanted(void *arg)
{
    const struct share_resume *r = arg;
    const struct index_row *old =
        sharing_find_own(r->core, r->group, r->listing.name, NULL);

    return old == NULL ||
           (old->serial < r->listing.serial &&
            !(old->is_watched &&
              old == sharing_find_own(r->core, r->group, r->listing.name,
                                      r->path)));
}

/* After a transient error the next share_resume_run() tries again. If the files
 * no longer match, the user is only warned: nobody asked to publish the
 * changes. */
static void on_end(void *arg, int code, const char *text)
{
    struct share_resume *r = arg;

    (void)text;
    if (!r->core->is_stopping && mirrorplan_is_transient(code)) {
        (void)map_remove_text(r->core->mirrors->recovered, r->listing.hash);
    } else if (!r->core->is_stopping && code != 0 && is_wanted(r)) {
        core_notice(r->core, NOTICE_WARNING, r->group, r->listing.name,
                    _("Sharing %s was interrupted, and it is no longer as "
                      "listed; share it again"),
                    r->path);
    }
    free(r->group);
    free(r->path);
    free(r);
}

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct share_resume *r = arg;

    if (code != 0 || r->core->is_stopping ||
        sharecmd_order(r->core, &(struct sharecmd_order){.group = r->group,
                                                         .path = r->path,
                                                         .name = m->true_name,
                                                         .model = m,
                                                         .listing = &r->listing,
                                                         .is_wanted = is_wanted,
                                                         .on_end = on_end,
                                                         .arg = r}) == 0) {
        on_end(r, P2P_ECANCELED, text);
    }
    manifest_free(m);
}

static void on_catalog(void *arg, int code, const char *text,
                       const struct catalog *k)
{
    struct share_resume *r = arg;
    const struct catalog_file *f =
        code == 0 ? catalog_get(k, r->listing.hash) : NULL;

    if (f != NULL && text_equal(f->by, profile_user_id(r->core->profile)) &&
        f->publisher != NULL) {
        r->listing = catalog_listing(f);
        if (is_wanted(r)) {
            inquiry_start(r->core, &r->listing, on_manifest, r);
            return;
        }
    }
    on_end(r, code == 0 ? 0 : P2P_ECANCELED, text);
}

static void on_note(void *arg, const struct listing *l, const char *path)
{
    struct mirrors *v = arg;
    const struct group *g = group_find_id(v->core, l->group);

    if (!sharing_settle_note(v->core, l, path) && g != NULL &&
        map_put_text(v->recovered, l->hash, v) == NULL) {
        struct share_resume r = {v->core, mem_strdup(group_name(g)),
                                 mem_strdup(path), *l};

        filelist_ask(v->core->files, r.group, l->name, on_catalog,
                     mem_dup(&r, sizeof r));
    }
}

void share_resume_run(struct mirrors *v)
{
    sharing_each_note(v->core, on_note, v);
}
