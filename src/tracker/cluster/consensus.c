/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/consensus.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "tracker/cluster/raftmsg.h"
#include "util/mem.h"

enum { SNAPSHOT_AGAIN_MS = 1000 /* only its facts are repeated */ };

/* ---- Memory ------------------------------------------------------------- */

/* The library takes configurations over; after 0.22.1 it copies them. */
static void gave(struct raft_configuration *servers)
{
    if (RAFT_VERSION_NUMBER > 2201) {
        raft_configuration_close(servers);
    }
}

/* After 0.22.1 the array of an update is made for us to free. */
static bool is_lent(const struct raft *r, const struct raft_event *e,
                    const struct raft_entry *batch)
{
    if (e->type == RAFT_RECEIVE &&
        e->receive.message->type == RAFT_APPEND_ENTRIES) {
        const struct raft_append_entries *a =
            &e->receive.message->append_entries;

        return batch >= a->entries && batch < a->entries + a->n_entries;
    }
    return batch == &r->barrier ||
           (e->type == RAFT_SUBMIT && batch == e->submit.entries);
}

static struct raft_snapshot_metadata describe(const struct raftlog_snapshot *s)
{
    struct raft_snapshot_metadata m = {.index = s->index,
                                       .term = s->term,
                                       .configuration_index = s->servers.index};

    raftmsg_read_servers(s->servers.data, s->servers.size, &m.configuration);
    return m;
}

/* ---- One event in, its consequences out --------------------------------- */

static void keep_term(struct consensus *c, raft_term term, raft_id vote)
{
    c->log->head.term = term;
    c->log->head.vote = vote;
    c->log->is_dirty = true;
}

/* A follower files a change of members under the first index of its message,
 * and can take back only one. It would refuse changes for ever as a leader, or
 * count the wrong votes. The log knows better. */
static void mend_servers(struct consensus *c)
{
    const struct raftlog_servers *s = &c->log->servers;

    raft_configuration_close(&c->raft.configuration);
    raftmsg_read_servers(s->data, s->size, &c->raft.configuration);
    c->raft.configuration_uncommitted_index = s->index;
}

static void keep_entries(struct consensus *c, const struct raft_event *e,
                         const struct raft_update *u)
{
    bool has_change = c->log->servers.index >= u->entries.index;

    raftlog_truncate(c->log, u->entries.index);
    for (unsigned i = 0; i < u->entries.n; i++) {
        const struct raft_entry *n = &u->entries.batch[i];

        raftlog_append(c->log, n->term, (enum raftlog_type)n->type, n->buf.base,
                       n->buf.len);
        has_change = has_change || n->type == RAFT_CHANGE;
    }
    raft_free(u->entries.batch[0].batch);
    if (!is_lent(&c->raft, e, u->entries.batch)) {
        raft_free(u->entries.batch);
    }
    if (has_change && c->raft.state == RAFT_FOLLOWER) {
        mend_servers(c);
    }
}

static void send_message(struct consensus *c, const struct raft_message *m,
                         bool answers_outdated)
{
    const struct raftlog_servers *s = &c->log->head.snapshot.servers;
    struct packet p;

    raftmsg_to_packet(m, &p);
    if (p.kind == PACKET_SNAPSHOT) {
        p.raft.servers_index = s->index;
        p.data = s->data;
        p.size = s->size;
    }
    if (answers_outdated) {
        /* The refusal of an old leader has an uninitialised index. Should that
         * one lead again, it would commit what nobody else has. */
        p.raft.index = 0;
        /* That of a pre-vote echoes the asker's term. The longer log and the
         * higher term would refuse each other for ever. */
        p.raft.term = c->raft.current_term;
    }
    c->send(c->arg, m->server_address, &p);
}

static void need_image(struct consensus *c, struct raft_update *u)
{
    struct raft_snapshot_metadata *m = &u->snapshot.metadata;

    c->needs_image = true;
    c->image.index = m->index;
    c->image.term = m->term;
    c->image.servers.index = m->configuration_index;
    raftmsg_write_servers(&m->configuration, &c->image.servers);
    raft_configuration_close(&m->configuration);
    raft_free(u->snapshot.chunk.base);
}

static int try_step(struct consensus *c, struct raft_event *e, bool is_outdated)
{
    struct raft *r = &c->raft;
    raft_index commit = r->commit_index;
    struct raft_update u;
    int rv;

    e->time = (raft_time)*c->now;
    e->capacity = USHRT_MAX;
    rv = raft_step(r, e, &u);
    if (rv != 0) {
        return rv;
    }
    r->commit_index = MAX(r->commit_index, commit); /* late packets lower it */
    if (u.flags & (RAFT_UPDATE_CURRENT_TERM | RAFT_UPDATE_VOTED_FOR)) {
        keep_term(c, raft_current_term(r), raft_voted_for(r));
    }
    if (u.flags & RAFT_UPDATE_ENTRIES) {
        keep_entries(c, e, &u);
    }
    for (unsigned i = 0; (u.flags & RAFT_UPDATE_MESSAGES) && i < u.messages.n;
         i++) {
        send_message(c, &u.messages.batch[i], is_outdated);
    }
    if (u.flags & RAFT_UPDATE_SNAPSHOT) {
        need_image(c, &u);
    }
    return 0;
}

static void step(struct consensus *c, struct raft_event *e)
{
    raftmsg_must(try_step(c, e, false));
}

/* ---- Life --------------------------------------------------------------- */

/* The library makes the only voter leader without a new term: a second leader
 * in a term that had one. */
static void raise_term_if_alone(struct consensus *c)
{
    const struct raftlog *l = c->log;
    struct raft_configuration list;
    unsigned voters = 0;
    bool is_voter = false;

    raftmsg_read_servers(l->servers.data, l->servers.size, &list);
    for (unsigned i = 0; i < list.n; i++) {
        if (list.servers[i].role == RAFT_VOTER) {
            voters++;
            is_voter = is_voter || list.servers[i].id == l->head.id;
        }
    }
    raft_configuration_close(&list);
    if (is_voter && voters == 1) {
        keep_term(c, l->head.term + 1, l->head.id);
        c->raft.current_term = l->head.term;
        c->raft.voted_for = l->head.id;
    }
}

static void start(struct consensus *c)
{
    const struct raftlog_head *h = &c->log->head;
    struct raft_snapshot_metadata m = describe(&h->snapshot);
    unsigned count = (unsigned)(h->last + 1 - h->first);
    struct raft_entry *entries = mem_calloc(count + 1, sizeof(*entries));
    struct raft_event e = {.type = RAFT_START};

    for (unsigned i = 0; i < count; i++) {
        struct raftlog_row *row = c->log->rows[i];

        entries[i] = (struct raft_entry){row->term,
                                         (enum raft_entry_type)row->type,
                                         {row->data, row->size},
                                         NULL};
    }
    e.start.term = h->term;
    e.start.voted_for = h->vote;
    e.start.metadata = m.index != 0 ? &m : NULL;
    e.start.start_index = h->first;
    e.start.entries = count > 0 ? entries : NULL;
    e.start.n_entries = count;
    step(c, &e);
    gave(&m.configuration);
    free(entries);
}

void consensus_open(struct consensus *c, unsigned seed)
{
    struct raft *r = &c->raft;

    memset(r, 0, sizeof(*r)); /* raft_init() leaves fields out */
    raftmsg_must(
        raft_init(r, NULL, NULL, c->log->head.id, c->log->head.address));
    raft_seed(r, seed);
    raft_set_pre_vote(r, true);
    raft_set_election_timeout(r, CONSENSUS_ELECTION_MS);
    raft_set_heartbeat_timeout(r, CONSENSUS_HEARTBEAT_MS);
    raft_set_install_snapshot_timeout(r, SNAPSHOT_AGAIN_MS);
    raise_term_if_alone(c);
    start(c);
}

void consensus_close(struct consensus *c)
{
    raft_close(&c->raft, NULL);
    memset(&c->raft, 0, sizeof(c->raft));
    c->needs_image = false;
}

/* ---- Events ------------------------------------------------------------- */

static void time_out(struct consensus *c)
{
    struct raft *r = &c->raft;
    bool has_waited = r->state == RAFT_FOLLOWER && !c->needs_image;

    if (has_waited) {
        raise_term_if_alone(c);
    }
    step(c, &(struct raft_event){.type = RAFT_TIMEOUT});
    if (has_waited && r->state == RAFT_FOLLOWER) {
        /* Who cannot stand never forgets a dead leader, and would refuse the
         * vote that another one needs. */
        r->follower_state.current_leader.id = 0;
        raft_free(r->follower_state.current_leader.address);
        r->follower_state.current_leader.address = NULL;
    }
}

/* A follower draws its own wait only when it begins to follow, and would keep
 * that however the time-out changes. */
void consensus_set_timeout(struct consensus *c, unsigned ms)
{
    struct raft *r = &c->raft;

    if (ms != r->election_timeout && r->state == RAFT_FOLLOWER) {
        unsigned share =
            (unsigned)(raft_digest(r->address, r->id + r->current_term) % 256);

        r->follower_state.randomized_election_timeout = ms + ms * share / 256;
    }
    r->election_timeout = ms;
}

void consensus_tick(struct consensus *c)
{
    raft_index change = c->raft.configuration_uncommitted_index;

    if (change != 0 && change <= c->raft.commit_index && !c->needs_image) {
        struct raft_event e = {.type = RAFT_CONFIGURATION};

        e.configuration.index = change;
        raftmsg_read_servers(c->log->servers.data, c->log->servers.size,
                             &e.configuration.conf);
        step(c, &e);
        gave(&e.configuration.conf);
    }
    if (raft_timeout(&c->raft) <= (raft_time)*c->now) {
        time_out(c);
    }
}

uint64_t consensus_match(const struct consensus *c, uint64_t id)
{
    raft_index match = 0;

    return raft_match_index(&c->raft, id, &match) == 0 ? match : 0;
}

/* Make a packet one that the library bears; false when there is no such. */
static bool mend_packet(struct consensus *c, struct packet *p)
{
    const struct raftlog_snapshot *s = &c->log->head.snapshot;

    if (p->kind == PACKET_APPENDED && p->raft.rejected != 0) {
        /* A refusal that was overtaken by good news must not undo them. */
        uint64_t match = consensus_match(c, p->from);

        p->raft.index = MAX(p->raft.index, match);
        if (p->raft.rejected <= match) {
            p->raft.rejected = 0;
            p->raft.index = match;
        }
    }
    if (p->kind == PACKET_APPEND && p->raft.index < s->index &&
        raftlog_term(c->log, p->raft.index) == 0) {
        /* We are ahead of what the leader thinks, not behind. */
        p->raft.index = s->index;
        p->raft.index_term = s->term;
        p->size = 0;
    }
    return p->kind != PACKET_SNAPSHOT || !c->needs_image; /* it would leak */
}

void consensus_receive(struct consensus *c, const struct packet *p)
{
    struct raft *r = &c->raft;
    struct raft_server me = {r->id, r->address, RAFT_VOTER};
    struct raft_configuration servers = r->configuration;
    bool is_asked = p->kind == PACKET_VOTE && r->state != RAFT_LEADER;
    bool is_request = p->kind != PACKET_VOTED && p->kind != PACKET_APPENDED;
    struct raft_message m;
    struct raft_event e = {.type = RAFT_RECEIVE, .receive.message = &m};
    struct packet mended = *p;

    if (!mend_packet(c, &mended)) {
        return;
    }
    raftmsg_from_packet(&mended, &m);
    /* Raft needs the vote of everybody whom the candidate counts. The library
     * refuses when its own list, which may be old, gives it none. */
    if (is_asked) {
        r->configuration = (struct raft_configuration){&me, 1};
    }
    raftmsg_must(try_step(c, &e, is_request && p->raft.term < r->current_term));
    if (is_asked) {
        r->configuration = servers;
    } else if (m.type == RAFT_APPEND_ENTRIES) {
        free(m.append_entries.entries); /* their data went with the event */
    } else if (m.type == RAFT_INSTALL_SNAPSHOT) {
        gave(&m.install_snapshot.conf);
    }
}

bool consensus_submit(struct consensus *c, enum raftlog_type type,
                      const void *data, size_t size)
{
    void *block = mem_dup(data, size);
    struct raft_entry n = {
        c->raft.current_term, (enum raft_entry_type)type, {block, size}, block};
    struct raft_event e = {.type = RAFT_SUBMIT, .submit = {&n, 1}};

    if (try_step(c, &e, false) != 0) {
        free(block);
        return false;
    }
    return true;
}

void consensus_written(struct consensus *c, uint64_t index)
{
    struct raft_event e = {.type = RAFT_PERSISTED_ENTRIES};

    if (!c->needs_image && index > c->raft.last_stored) {
        e.persisted_entries.index = index;
        step(c, &e);
    }
}

void consensus_compact(struct consensus *c, uint64_t index, uint64_t first)
{
    struct raft_event e = {.type = RAFT_SNAPSHOT};

    raftlog_compact(c->log, index, first);
    e.snapshot.metadata = describe(&c->log->head.snapshot);
    e.snapshot.trailing = (unsigned)(index + 1 - first);
    step(c, &e);
    gave(&e.snapshot.metadata.configuration);
}

void consensus_installed(struct consensus *c)
{
    struct raft_event e = {.type = RAFT_PERSISTED_SNAPSHOT};

    raftlog_restart(c->log, &c->image);
    c->needs_image = false;
    e.persisted_snapshot.metadata = describe(&c->image);
    e.persisted_snapshot.last = true;
    step(c, &e);
    gave(&e.persisted_snapshot.metadata.configuration);
}

void consensus_hand_over(struct consensus *c, uint64_t id)
{
    struct raft_event e = {.type = RAFT_TRANSFER, .transfer.server_id = id};

    (void)try_step(c, &e, false); /* refused while one is under way */
}
