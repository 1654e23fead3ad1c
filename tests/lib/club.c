/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/group/history/gossip.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupnote.h"
#include "engine/group/history/groupowner.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/serials.h"
#include "lib/club.h"
#include "lib/corelab.h"
#include "lib/sample.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct club the_club;

static struct profiledb *db;
static struct serials *seen;
static struct catalog *catalog;

void club_open(void)
{
    the_club = (struct club){.anna = person_new("anna"),
                             .bob = person_new("bob"),
                             .history = history_new(),
                             .directory = sample_directory()};
    assert_int_equal(people_create(the_club.history, the_club.anna), 0);
    assert_int_equal(people_add(the_club.history, the_club.anna->key,
                                the_club.bob, "member"),
                     0);
    assert_int_equal(profiledb_open(the_club.directory, &db, NULL), 0);
    seen = serials_open(db, "club");
    catalog = NULL;
}

void club_close(void)
{
    catalog_free(catalog);
    serials_free(seen);
    profiledb_close(db);
    history_free(the_club.history);
    person_free(the_club.anna);
    person_free(the_club.bob);
    sample_remove(the_club.directory);
}

void club_remove_bob(void)
{
    assert_int_equal(people_act(the_club.history, the_club.anna->key,
                                ENTRY_REMOVE, the_club.bob->card.id, NULL),
                     0);
}

struct listing club_listing(const struct person *by, const char *name,
                            uint64_t size)
{
    const struct roster *r = the_club.history->roster;
    struct manifest *m = sample_single(name, size, CLUB_PIECE);
    struct listing l = {.size = size, .serial = size, .entries = r->count};

    memcpy(l.group, r->group, sizeof l.group);
    memcpy(l.by, by->card.id, sizeof l.by);
    snprintf(l.name, sizeof l.name, "%s", name);
    hex_encode(m->hash, MANIFEST_HASH, l.hash);
    listing_sign(&l, by->key);
    manifest_free(m);
    return l;
}

json_t *club_row(struct listing l)
{
    return json_pack("{s:s,s:s,s:s,s:s,s:s,s:s,s:s,s:I,s:I,s:i}", "group",
                     "club", "publisher", "a lie", "name", l.name, "hash",
                     l.hash, "by_id", l.by, "signer", l.signer, "signature",
                     l.signature, "size", (json_int_t)l.size, "serial",
                     (json_int_t)l.serial, "entries", (int)l.entries);
}

struct catalog *club_catalog(struct listing l)
{
    json_t *row = club_row(l);

    catalog_free(catalog);
    catalog = catalog_new(the_club.history->roster, seen);
    assert_non_null(catalog_put(catalog, row));
    catalog_checked(catalog, &l, listing_is_signed(&l));
    json_decref(row);
    return catalog;
}

/* ---- What is played ---------------------------------------------------- */

struct group *group_find(struct core *c, const char *name)
{
    (void)c;
    return strcmp(name, "club") == 0 && !the_club.is_forgotten
               ? (struct group *)(void *)&the_club
               : NULL;
}

struct group *group_find_id(struct core *c, const char *id)
{
    if (id[0] == '\0') {
        return NULL;
    }
    assert_string_equal(id, the_club.history->roster->group);
    return group_find(c, "club");
}

/* The club has no notes, and no test may depend on one. */
const char *group_note(const struct group *g, const char *subject,
                       const char *key)
{
    (void)g;
    (void)subject;
    (void)key;
    return NULL;
}

void group_set_note(struct group *g, const char *subject, const char *key,
                    const char *text)
{
    (void)g;
    (void)subject;
    (void)key;
    assert_null(text);
}

const char *group_name(const struct group *g)
{
    (void)g;
    return "club";
}

char *groupowner_title(struct core *c, const struct group *g)
{
    (void)c;
    return mem_strdup(group_name(g));
}

const char *group_pin(const struct group *g)
{
    (void)g;
    return CORELAB_PIN;
}

void group_need(struct core *c, const char *name, group_ready_cb cb, void *arg)
{
    assert_string_equal(name, "club");
    cb(arg, 0, NULL, group_find(c, name));
}

void group_forget_waiter(struct core *c, const void *arg)
{
    (void)c;
    (void)arg;
}

void group_sync(struct group *g, group_ready_cb cb, void *arg)
{
    the_club.syncs++;
    cb(arg, 0, NULL, g);
}

void group_doubt(struct group *g)
{
    (void)g;
    the_club.doubts++;
}

const struct roster *group_roster(const struct group *g)
{
    (void)g;
    return the_club.history->roster;
}

const char *group_id(const struct group *g)
{
    return group_roster(g)->group;
}

const char *group_key(const struct group *g)
{
    (void)g;
    return the_club.directory;
}

const char *group_root_pem(const struct group *g)
{
    (void)g;
    return "root";
}

bool group_is_damaged(const struct group *g)
{
    (void)g;
    return false;
}

bool group_is_parted(const struct group *g)
{
    (void)g;
    return the_club.is_parted;
}

struct chronicle *group_chronicle(const struct group *g)
{
    (void)g;
    return NULL;
}

struct membership *group_membership(const struct group *g)
{
    (void)g;
    return NULL;
}

void gossip_hear(struct gossip *s, const char *group, const char *user,
                 const struct gossip_way *way, const struct peermsg_history *h)
{
    (void)s;
    (void)way;
    (void)h;
    fail_msg("%s is not connected for %s", user, group);
}

void gossip_doubt(struct gossip *s, const char *group)
{
    (void)s;
    fail_msg("nobody is connected for %s", group);
}
