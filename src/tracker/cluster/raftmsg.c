/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/raftmsg.h"

#include <stdlib.h>
#include <string.h>

#include "util/log.h"
#include "util/mem.h"

_Static_assert((int)PACKET_TAKE_OVER == RAFT_TIMEOUT_NOW &&
                   (int)RAFTLOG_CHANGE == RAFT_CHANGE,
               "the numbers are the library's");

void raftmsg_must(int rv)
{
    if (rv != 0) {
        log_error("cluster", "libraft cannot go on: %s", raft_strerror(rv));
        abort();
    }
}

void raftmsg_read_servers(const void *data, size_t size,
                          struct raft_configuration *out)
{
    raft_configuration_init(out);
    if (size > 0) {
        struct raft_buffer b = {mem_dup(data, size), size};

        raftmsg_must(raft_configuration_decode(&b, out));
        free(b.base);
    }
}

void raftmsg_write_servers(const struct raft_configuration *c,
                           struct raftlog_servers *out)
{
    struct raft_buffer b;

    raftmsg_must(raft_configuration_encode(c, &b));
    raftmsg_must(b.len > sizeof(out->data) ? RAFT_TOOBIG : 0);
    memcpy(out->data, b.base, b.len);
    out->size = b.len;
    raft_free(b.base);
}

static void put(struct packet *p, unsigned version, raft_term term,
                raft_index index, raft_term index_term)
{
    p->raft.version = version;
    p->raft.term = term;
    p->raft.index = index;
    p->raft.index_term = index_term;
}

void raftmsg_to_packet(const struct raft_message *m, struct packet *out)
{
    const struct raft_append_entries *a = &m->append_entries;
    const struct raft_append_entries_result *ar = &m->append_entries_result;
    const struct raft_request_vote *v = &m->request_vote;
    const struct raft_request_vote_result *vr = &m->request_vote_result;
    const struct raft_install_snapshot *s = &m->install_snapshot;
    const struct raft_timeout_now *t = &m->timeout_now;

    *out =
        (struct packet){.kind = (enum packet_kind)m->type, .to = m->server_id};
    switch (m->type) {
    case RAFT_APPEND_ENTRIES:
        put(out, a->version, a->term, a->prev_log_index, a->prev_log_term);
        out->raft.commit = a->leader_commit;
        break;
    case RAFT_APPEND_ENTRIES_RESULT:
        put(out, ar->version, ar->term, ar->last_log_index, 0);
        out->raft.rejected = ar->rejected;
        break;
    case RAFT_REQUEST_VOTE:
        put(out, v->version, v->term, v->last_log_index, v->last_log_term);
        out->raft.is_trial = v->pre_vote;
        out->raft.is_urgent = v->disrupt_leader;
        break;
    case RAFT_REQUEST_VOTE_RESULT:
        put(out, vr->version, vr->term, 0, 0);
        out->raft.is_trial = vr->pre_vote;
        out->raft.is_granted = vr->vote_granted;
        break;
    case RAFT_INSTALL_SNAPSHOT:
        put(out, s->version, s->term, s->last_index, s->last_term);
        break;
    case RAFT_TIMEOUT_NOW:
        put(out, t->version, t->term, t->last_log_index, t->last_log_term);
        break;
    }
}

/* The data of all entries lies in one block. The library's heap is malloc(). */
static void take_entries(const struct packet *p, struct raft_append_entries *a)
{
    struct packet_entry n = {0};
    uint8_t *block;

    while (packet_next_entry(p, &n)) {
        a->n_entries++;
    }
    if (a->n_entries == 0) {
        return;
    }
    a->entries = mem_calloc(a->n_entries, sizeof(*a->entries));
    block = mem_dup(p->data, p->size);
    n.next = 0;
    for (unsigned i = 0; packet_next_entry(p, &n); i++) {
        a->entries[i] =
            (struct raft_entry){n.term,
                                (enum raft_entry_type)n.type,
                                {block + (n.data - p->data), n.size},
                                block};
    }
}

void raftmsg_from_packet(const struct packet *p, struct raft_message *out)
{
    unsigned char version = (unsigned char)p->raft.version;
    raft_term term = p->raft.term, index_term = p->raft.index_term;
    raft_index index = p->raft.index;

    *out = (struct raft_message){.type = (enum raft_message_type)p->kind,
                                 .server_id = p->from,
                                 .server_address = p->address};
    switch (out->type) {
    case RAFT_APPEND_ENTRIES:
        out->append_entries = (struct raft_append_entries){
            version, term, index, index_term, .leader_commit = p->raft.commit};
        take_entries(p, &out->append_entries);
        break;
    case RAFT_APPEND_ENTRIES_RESULT:
        out->append_entries_result = (struct raft_append_entries_result){
            version, term, .rejected = p->raft.rejected,
            .last_log_index = index};
        break;
    case RAFT_REQUEST_VOTE:
        out->request_vote =
            (struct raft_request_vote){version,
                                       term,
                                       p->from,
                                       index,
                                       index_term,
                                       .disrupt_leader = p->raft.is_urgent != 0,
                                       .pre_vote = p->raft.is_trial != 0};
        break;
    case RAFT_REQUEST_VOTE_RESULT:
        out->request_vote_result = (struct raft_request_vote_result){
            version, term, .vote_granted = p->raft.is_granted != 0,
            .pre_vote = p->raft.is_trial != 0};
        break;
    case RAFT_INSTALL_SNAPSHOT:
        out->install_snapshot =
            (struct raft_install_snapshot){version, term, index, index_term,
                                           .conf_index = p->raft.servers_index};
        raftmsg_read_servers(p->data, p->size, &out->install_snapshot.conf);
        break;
    case RAFT_TIMEOUT_NOW:
        out->timeout_now =
            (struct raft_timeout_now){version, term, index, index_term};
        break;
    }
}
