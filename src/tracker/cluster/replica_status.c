/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/replica_internal.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "tracker/cluster/outage.h"

static const char *say(struct replica *r, const char *address, const char *text)
{
    err_set(&r->problem, P2P_EBUSY, "%s %s", address, text);
    return r->problem.text;
}

static const char *why_not_founded(struct replica *r, struct replica_status *s)
{
    char *missing;

    REPLICA_EACH (p, r) {
        if (p == r->peers || !p->is_seed || !replica_is_up(r, p)) {
            continue;
        }
        if (r->setup.has_data &&
            (p->cluster != 0 || (p->pong.flags & PACKET_HAS_DATA))) {
            return say(
                r, p->address,
                "has accounts and so has this tracker; they cannot be merged: "
                "move tracker.db away where they shall not count");
        } else if (p->cluster != 0) {
            return NULL;
        } else if (p->pong.voters != r->peers->pong.voters) {
            return say(
                r, p->address,
                "was started with other addresses; give all the same file");
        }
    }
    missing = outage_members(s);
    if (missing == NULL) {
        return NULL;
    }
    s->is_founding = true;
    err_set(
        &r->problem, P2P_EBUSY,
        "%s %s not answered yet; a new cluster begins when all its members run",
        missing, strchr(missing, ',') != NULL ? "have" : "has");
    free(missing);
    return r->problem.text;
}

/* Names a running tracker whose release is too old; NULL if there is none. */
static const char *blame_old_release(struct replica *r)
{
    REPLICA_EACH (p, r) {
        if (p->is_too_old && replica_is_up(r, p)) {
            char *text = outage_too_old(p->address, p->pong.version);

            err_set(&r->problem, P2P_ENOTSUP, "%s", text);
            free(text);
            return r->problem.text;
        }
    }
    return NULL;
}

/* `s` lists the members already. */
static const char *find_problem(struct replica *r, struct replica_status *s)
{
    const char *why = r->log.head.cluster == 0 ? why_not_founded(r, s) : NULL;

    if (r->log.head.standing == RAFTLOG_OUT) {
        return "the cluster goes on without this tracker; to join again, stop "
               "it, move tracker.db away and start it";
    }
    if (replica_is_ailing(r)) {
        return "this tracker cannot write, and takes no part until it can";
    }
    if (replica_is_empty(r) || r->core.needs_image) {
        why = why != NULL ? why : blame_old_release(r);
        return why != NULL ? why
                           : "waiting for a copy of the state from the leader";
    }
    if (replica_is_cut_off(r) || r->confirmed_round == 0 || !r->is_open) {
        s->lacks_majority = true;
        return "read-only: no majority";
    }
    if (replica_age_ms(r) < 0 ||
        (r->goal != 0 && replica_age_ms(r) > REPLICA_PATIENCE_MS)) {
        return "catching up with the others";
    }
    return NULL;
}

static const char *role_of(struct replica *r, const struct replica_peer *p)
{
    if (p == r->peers && r->log.head.standing == RAFTLOG_OUT) {
        return "removed";
    }
    if (!replica_is_up(r, p)) {
        return "down";
    }
    if (p->pong.flags & PACKET_IS_AILING) {
        return "ailing";
    }
    if (!p->is_voter || p->id != p->member || (p->pong.flags & PACKET_IS_NEW)) {
        return "joining";
    }
    if (p == r->peers && r->core.raft.state == RAFT_CANDIDATE) {
        return "candidate";
    }
    return p == replica_leader(r) ? "leader" : "follower";
}

static int compare_members(const void *a, const void *b)
{
    return strverscmp(((const struct replica_member *)a)->address,
                      ((const struct replica_member *)b)->address);
}

/* An answer from another tracker at a member's address is not the member's. */
static void take_report(const struct replica_peer *p, struct replica_member *m)
{
    if (p->id != 0 && (p->member == 0 || p->id == p->member)) {
        m->version = p->pong.version;
        m->is_too_old = p->is_too_old;
    }
}

static void compare_versions(struct replica_status *s)
{
    uint64_t newest = 0;

    for (size_t i = 0; i < s->count; i++) {
        newest = MAX(newest, s->members[i].version);
    }
    for (size_t i = 0; i < s->count; i++) {
        struct replica_member *m = &s->members[i];

        m->needs_upgrade = m->version != 0 && m->version < newest;
    }
}

void replica_status(struct replica *r, struct replica_status *out)
{
    const struct replica_peer *leader = replica_leader(r);
    uint64_t commit = MAX(r->applied, leader == NULL ? r->core.raft.commit_index
                                                     : leader->pong.commit);

    *out = (struct replica_status){
        .role = role_of(r, r->peers),
        .leader = leader == NULL ? NULL : leader->address,
        .is_leader = leader == r->peers,
        .is_idle = TAILQ_EMPTY(&r->commands) && TAILQ_EMPTY(&r->shipping) &&
                   r->taken == r->applied,
        .term = r->log.head.term,
        .applied = r->applied,
        .lag = commit - r->applied,
        .elections = r->elections,
    };
    REPLICA_EACH (p, r) {
        if (out->count < REPLICA_MEMBERS &&
            (r->listed.size > 0 ? p->member != 0 : p->is_seed)) {
            out->members[out->count++] = (struct replica_member){
                .address = p->address,
                .role = role_of(r, p),
                .is_self = p == r->peers,
                .is_up = replica_is_up(r, p),
                .applied = p->pong.applied,
                .lag = commit - MIN(commit, p->pong.applied),
                .sessions = p->pong.sessions,
                .delay_ms = p->delay_ms,
            };
            take_report(p, &out->members[out->count - 1]);
        }
    }
    compare_versions(out);
    qsort(out->members, out->count, sizeof(out->members[0]), compare_members);
    out->problem = find_problem(r, out);
}
