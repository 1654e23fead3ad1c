/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/replica_internal.h"

#include <string.h>
#include <sys/param.h>

#include "tracker/cluster/raftmsg.h"
#include "util/log.h"

/*   empty --found, or be added--> without a vote --caught up--> voter --> out
 *
 * Who has the secret and an empty disk is added by the leader. Where the log
 * names another id at its address, that one is removed first. One change at a
 * time, each in an entry of its own.
 */
enum { REMOVED = -1 /* beside libraft's roles */ };

/* ---- Founding ----------------------------------------------------------- */

/* The state is the first snapshot. With an index below 2 the library would
 * never send it. */
static void found(struct replica *r, bool is_alone)
{
    struct raftlog_head *h = &r->log.head;
    struct raftlog_snapshot s = {.index = MAX(r->applied, h->last) + 2,
                                 .term = h->term + 1,
                                 .servers.index = 1};
    struct raft_configuration list;

    replica_close_core(r);
    raft_configuration_init(&list);
    REPLICA_EACH (p, r) {
        if (p == r->peers || (p->is_seed && !is_alone)) {
            raftmsg_must(
                raft_configuration_add(&list, p->id, p->address, RAFT_VOTER));
        }
    }
    raftmsg_write_servers(&list, &s.servers);
    log_info("cluster", "founding a cluster of %u", list.n);
    raft_configuration_close(&list);
    h->parent = h->cluster > RAFTLOG_LOST && h->standing != RAFTLOG_OUT
                    ? h->cluster
                    : 0;
    h->cluster = r->run + s.index;
    h->standing = RAFTLOG_JOINED;
    h->term = s.term;
    h->vote = 0;
    raftlog_restart(&r->log, &s);
    r->taken = r->applied = s.index;
    r->confirmed_ms = r->now;
    r->goal = 0;
    r->is_promoting = false;
}

/* All of the file have answered that they are in no cluster. Then it is for the
 * one with data, or else for the lowest address. */
static bool is_founder(struct replica *r)
{
    const struct replica_peer *me = r->peers;

    if (!r->setup.may_found || r->log.head.cluster != 0) {
        return false;
    }
    REPLICA_EACH (p, r) {
        if (p != me && p->is_seed &&
            (!replica_is_up(r, p) || p->is_too_old || p->cluster != 0 ||
             p->pong.voters != me->pong.voters ||
             (p->pong.flags & PACKET_HAS_DATA) ||
             (!r->setup.has_data && strcmp(p->address, me->address) < 0))) {
            return false;
        }
    }
    return true;
}

int replica_promote(struct replica *r, struct err *e)
{
    if (replica_is_ailing(r) || r->has_image) {
        return err_set(e, P2P_EBUSY,
                       "this tracker cannot write now; see its log");
    }
    REPLICA_EACH (p, r) {
        if (replica_is_up(r, p) && p->pong.commit != 0) {
            return err_set(e, P2P_EEXIST,
                           "the cluster has a leader, %s; remove-member takes "
                           "a lost member out",
                           p->address);
        }
        if (replica_is_fit(r, p) &&
            p->pong.applied > MAX(r->log.head.last, r->applied)) {
            return err_set(e, P2P_EEXIST,
                           "%s has more than this tracker; promote that one",
                           p->address);
        }
    }
    if (r->log.head.snapshot.index == 0 && !r->setup.has_data) {
        return err_set(
            e, P2P_ENOENT,
            "this tracker is empty; promote another one, or restore a backup");
    }
    replica_close_core(r);
    r->is_promoting = true;
    return 0;
}

bool replica_is_alone(const struct raftlog *log)
{
    struct raft_configuration list;
    bool is_alone;

    raftmsg_read_servers(log->servers.data, log->servers.size, &list);
    is_alone = list.n == 1 && list.servers[0].id == log->head.id;
    raft_configuration_close(&list);
    return is_alone;
}

/* ---- Leaving ------------------------------------------------------------ */

/* A leader that is too old to know of us has committed less than we have. */
void replica_check_standing(struct replica *r, const struct packet *pong)
{
    struct raftlog_head *h = &r->log.head;
    bool is_ours = pong->cluster == h->cluster;

    if (h->cluster <= RAFTLOG_LOST || r->has_image || r->is_promoting) {
        return;
    }
    if (is_ours && h->parent == 0) {
        h->parent = pong->pong.parent;
    }
    if (pong->pong.parent == h->cluster ||
        (is_ours && h->standing == RAFTLOG_JOINED &&
         (pong->pong.flags & PACKET_YOU_ARE_OUT) &&
         pong->pong.commit >= r->taken)) {
        replica_close_core(r);
        h->standing = RAFTLOG_OUT;
        r->log.is_dirty = true;
        r->unwanted = 0;
    }
}

static bool can_do_without(struct replica *r, const struct replica_peer *gone)
{
    unsigned voters = 0, fit = 0;

    REPLICA_EACH (p, r) {
        if (p != gone && p->is_voter) {
            voters++;
            fit += replica_is_fit(r, p);
        }
    }
    return fit > voters / 2;
}

int replica_remove(struct replica *r, const char *address, struct err *e)
{
    const struct replica_peer *p;

    if (address == NULL) {
        r->unwanted = 0;
        return 0;
    }
    p = replica_peer(r, address);
    if (p == NULL || p->member == 0) {
        return err_set(
            e, P2P_ENOENT,
            "there is no such member; 'p2p-tracker status' lists them");
    }
    if (replica_is_cut_off(r) || !can_do_without(r, p)) {
        return err_set(e, P2P_ENOMAJORITY,
                       "those who would be left have no majority; bring the "
                       "others back first, or see promote");
    }
    r->unwanted = p->member;
    return 0;
}

bool replica_is_removing(const struct replica *r)
{
    return r->unwanted != 0 || r->is_promoting;
}

/* ---- The leader's part -------------------------------------------------- */

/* The library wants the order of the list kept. */
static void change(struct replica *r, const struct replica_peer *p, int role)
{
    const struct raft_configuration *old = &r->core.raft.configuration;
    struct raft_configuration list;
    struct raftlog_servers s;
    int rv = 0;

    raft_configuration_init(&list);
    for (unsigned i = 0; i < old->n; i++) {
        const struct raft_server *one = &old->servers[i];
        int next = one->id == p->member ? role : one->role;

        if (next != REMOVED) {
            raftmsg_must(
                raft_configuration_add(&list, one->id, one->address, next));
        }
    }
    if (p->member == 0) {
        rv = raft_configuration_add(&list, p->id, p->address, role);
    }
    raftmsg_write_servers(&list, &s);
    raft_configuration_close(&list);
    if (rv == 0 && consensus_submit(&r->core, RAFTLOG_CHANGE, s.data, s.size)) {
        log_info("cluster", "%s %s", p->address,
                 role == REMOVED      ? "is taken out"
                 : role == RAFT_VOTER ? "has caught up and gets a vote"
                                      : "joins");
    }
}

static bool wants_in(const struct replica *r, const struct replica_peer *p)
{
    return replica_is_up(r, p) && !p->is_too_old && p->id != p->member &&
           p->pong.round > r->led_round && (p->pong.flags & PACKET_IS_NEW) &&
           (p->cluster <= RAFTLOG_LOST || p->cluster == r->log.head.cluster);
}

static bool has_caught_up(const struct replica *r, const struct replica_peer *p)
{
    uint64_t match = consensus_match(&r->core, p->member);

    return replica_is_fit(r, p) && match >= r->log.servers.index &&
           match >= r->log.head.snapshot.index &&
           raftlog_bytes(&r->log, match, r->log.head.last) < REPLICA_WINDOW;
}

/* True when a change was due. */
static bool look_after(struct replica *r, const struct replica_peer *p)
{
    if (p->member == 0) {
        if (!wants_in(r, p) ||
            r->core.raft.configuration.n >= REPLICA_MEMBERS) {
            return false;
        }
        change(r, p, RAFT_STANDBY);
    } else if ((wants_in(r, p) || p->member == r->doomed) &&
               can_do_without(r, p)) {
        change(r, p, REMOVED);
    } else if (!p->is_voter && has_caught_up(r, p)) {
        change(r, p, RAFT_VOTER);
    } else {
        return false;
    }
    return true;
}

static void lead(struct replica *r)
{
    REPLICA_EACH (p, r) {
        if (p == r->peers) {
            continue;
        }
        if (!replica_is_yielding(r)) {
            if (r->core.raft.configuration_uncommitted_index != 0 ||
                look_after(r, p)) {
                return;
            }
        } else if (p->is_voter && replica_is_fit(r, p) &&
                   p->pong.round + 1 >= r->confirmed_round &&
                   consensus_match(&r->core, p->member) == r->log.head.last) {
            consensus_hand_over(&r->core, p->member);
            return;
        }
    }
}

/* The newest list of members is committed. */
static void take_list(struct replica *r)
{
    struct raftlog_head *h = &r->log.head;
    bool is_listed = false;

    if (h->standing == RAFTLOG_NEW && r->peers->member == h->id &&
        r->peers->is_voter) {
        h->standing = RAFTLOG_JOINED;
        r->log.is_dirty = true;
    }
    REPLICA_EACH (p, r) {
        is_listed = is_listed || p->member == r->unwanted;
    }
    if (!is_listed) {
        r->unwanted = 0;
    }
}

void replica_govern(struct replica *r)
{
    if (!r->is_writing &&
        (r->is_promoting ? r->applied >= r->log.head.last : is_founder(r))) {
        found(r, r->is_promoting);
    }
    if (!r->core.needs_image &&
        r->log.servers.index <= MIN(r->core.raft.commit_index, r->applied)) {
        take_list(r);
    }
    if (r->unwanted != 0 || r->now - r->doomed_ms > REPLICA_SILENT_MS) {
        r->doomed = r->unwanted;
    }
    if (replica_is_established(r)) {
        lead(r);
    }
    replica_list_peers(r);
}
