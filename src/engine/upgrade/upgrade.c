/* SPDX-License-Identifier: MIT */
/* The format number is written before the first step, so that an older release
 * refuses a half-converted profile. The number therefore cannot tell whether
 * the chain has ended. Each step leaves a mark in the database instead, which
 * is durable no earlier than the step's changes. */
#include "config.h"

#include "engine/upgrade/upgrade.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/group/catalog/catalog_store.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/place.h"
#include "engine/upgrade/oldbitrot.h"
#include "engine/upgrade/oldclocks.h"
#include "engine/upgrade/oldfiles.h"
#include "engine/upgrade/oldkeys.h"
#include "engine/upgrade/oldlinks.h"
#include "engine/upgrade/oldorders.h"
#include "engine/upgrade/oldpaths.h"
#include "engine/upgrade/oldpatterns.h"
#include "engine/upgrade/oldquotas.h"
#include "engine/upgrade/oldrows.h"
#include "engine/upgrade/oldrules.h"
#include "engine/upgrade/oldselections.h"
#include "engine/upgrade/oldserved.h"
#include "engine/upgrade/oldstatus.h"
#include "engine/upgrade/oldtext.h"
#include "engine/upgrade/oldtrash.h"
#include "engine/upgrade/oldupdates.h"
#include "engine/upgrade/pre01_profile.h"
#include "engine/upgrade/upgrade_private.h"
#include "engine/upgrade/upgrade_step.h"
#include "engine/upgrade/upgrade_unpublished.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

/* This file tells other front ends why the profile is locked. */
#define BEGUN "upgrading"

struct step {
    const char *mark; /* its key in the table meta; stored, so never changed */
    upgrade_step_fn run;
};

/* The file lists of 0.10 lack the served paths, and the tracker would send only
 * what has changed since. */
static int expire_lists(struct profile *p, struct err *e)
{
    return catalog_store_expire_all(profile_db(p)) < 0
               ? upgrade_step_unreadable(profile_db(p), e)
               : 0;
}

/* In the order in which they run. Add new steps at the end; but a step that
 * changes the layout of a row must precede all that load such a row. */
static const struct step steps[] = {
    {"rows in one layout", oldrows_convert},
    {"files imported", oldfiles_import},
    {"old updates converted", oldupdates_convert},
    {OLDKEYS_DONE, oldkeys_convert},
    {"parents resolved", oldpaths_convert},
    {"trash parents resolved", oldpaths_convert_trash},
    {"orders converted", oldorders_convert},
    {"rules converted", oldrules_convert},
    {"old decay recorded", oldbitrot_record},
    {"hosted quotas raised", oldquotas_raise},
    {"links converted", oldlinks_convert},
    {"text converted", oldtext_convert_patterns},
    {"ignore files converted", oldpatterns_convert},
    {"unpublished files stored", oldserved_convert},
    {"trash proofs made", oldtrash_convert},
    {"old notes dropped", oldstatus_drop_notes},
    {"selections converted", oldselections_convert},
    {"clocks converted", oldclocks_convert},
    {"private entries sampled", upgrade_private_convert},
    {"unlisted files converted", upgrade_unpublished_convert},
    {"file lists expired", expire_lists},
};

static int run_once(struct profile *p, const struct step *step, struct err *e)
{
    struct profiledb *db = profile_db(p);
    const size_t size = strlen(step->mark);
    const uint64_t changes = profiledb_changes(db);
    int rv = profiledb_get(db, PROFILEDB_META, step->mark, size, NULL, NULL);
    bool has_changed;

    if (rv == P2P_EIO) {
        return upgrade_step_unreadable(db, e);
    }
    if (rv != P2P_ENOENT) { /* a damaged mark was written, too */
        return 0;
    }
    rv = step->run(p, e);
    if (rv < 0) {
        return rv;
    }
    has_changed = profiledb_changes(db) != changes;
    profiledb_put(db, PROFILEDB_META, step->mark, size, "", 0);
    return has_changed ? profiledb_flush(db, e) : 0;
}

static int run_chain(struct profile *p, struct err *e)
{
    int rv = profiledb_write_format(profile_db(p), e);

    for (size_t i = 0; rv == 0 && i < sizeof steps / sizeof steps[0]; i++) {
        rv = run_once(p, &steps[i], e);
    }
    return rv;
}

/* Whether the upgrade may take long. Only a hint: the marks decide what runs.
 */
static bool is_due(const char *state_dir)
{
    const long format = profiledb_read_format(state_dir);

    if (format == 0) {
        return oldfiles_has_items(state_dir);
    }
    return (format > 0 && format < PROFILE_FORMAT) ||
           upgrade_has_begun(state_dir);
}

int upgrade_open_profile(const char *state_dir, struct profile **out,
                         struct err *e)
{
    struct profile *p = NULL;
    struct err why = {0};
    int rv = pre01_profile_set_aside(state_dir, e);
    char *begun;

    rv = rv < 0 ? rv : profile_open(state_dir, &p, e);
    if (rv < 0) {
        return rv;
    }
    begun = mem_join(state_dir, BEGUN);
    if (is_due(state_dir)) {
        (void)fd_create_file(begun, "", 0, 0600);
    }
    rv = run_chain(p, &why);
    if (rv == 0) {
        *out = p;
    } else {
        profile_abandon(p);
        (void)err_set(e, rv,
                      _("cannot upgrade the profile: %s. Nothing is lost; "
                        "remove the cause and start again"),
                      why.text);
    }
    /* After a failure the file stays, unless the number says that it is due. */
    if (upgrade_has_begun(state_dir) &&
        (rv == 0 || profiledb_read_format(state_dir) != PROFILE_FORMAT)) {
        (void)unlink(begun);
    }
    free(begun);
    return rv;
}

int upgrade_if_due(const char *state_dir)
{
    struct profile *p = NULL;
    struct err e = {0};
    const int rv =
        is_due(state_dir) ? upgrade_open_profile(state_dir, &p, &e) : 0;

    profile_close(p);
    return rv;
}

bool upgrade_has_begun(const char *state_dir)
{
    return place_exists(state_dir, BEGUN);
}
