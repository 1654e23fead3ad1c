/* SPDX-License-Identifier: MIT */
/* The copies of swarmdb.h: seeds, joined with what copydb.h remembers. */
#include "config.h"

#include "tracker/online/copydb.h"
#include "tracker/online/swarmdb_internal.h"

struct copydb *swarmdb_copydb(struct swarmdb *db)
{
    return db->copies;
}

uint64_t swarmdb_computer(const struct swarmdb *db, uint64_t session)
{
    const struct owner *o = owner_of(db, session);

    return o != NULL && o->computer != NULL ? o->computer->id : 0;
}

struct settling {
    const struct swarmdb *db;
    const struct owner *owner;
};

static bool is_announced(void *arg, const struct copydb_computer *c,
                         const uint8_t *hash)
{
    const struct settling *s = arg;

    (void)c;
    return member_in(swarm_of(s->db, hash), s->owner) != NULL;
}

void swarmdb_settle(struct swarmdb *db, uint64_t session, const char *user_id,
                    uint64_t computer)
{
    struct copydb_computer *slots = copydb_slots(db->copies, user_id, false);
    struct settling s = {db, owner_of(db, session)};

    for (size_t k = 0; slots != NULL && k < COPYDB_COMPUTERS; k++) {
        if (slots[k].id == computer) {
            copydb_prune(db->copies, &slots[k], is_announced, &s);
        }
    }
}

void swarmdb_copies(const struct swarmdb *db, const uint8_t hash[SWARMDB_HASH],
                    swarmdb_copy_cb cb, void *arg)
{
    const struct copydb_item *i = copydb_get(db->copies, hash);
    const struct swarmdb_swarm *s = swarm_of(db, hash);
    const uint64_t mark = copydb_new_mark(db->copies);

    for (uint32_t k = 0; s != NULL && k < s->count; k++) {
        const struct owner *o = s->members[k].owner;

        if (is_seed(s, &s->members[k]) && o->computer != NULL) {
            cb(arg, &(struct swarmdb_copy){o->computer, o->session,
                                           o->computer->mark == mark});
            o->computer->mark = mark;
        }
    }
    for (uint32_t k = 0; i != NULL && k < i->count; k++) {
        if (i->holders[k]->mark != mark) {
            cb(arg, &(struct swarmdb_copy){.computer = i->holders[k]});
        }
    }
}
