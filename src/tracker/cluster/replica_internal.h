/* SPDX-License-Identifier: MIT */
/* replica_internal: a replica laid open to its own files. Each calls only those
 * that stand before it here; replica.c calls all.
 */
#ifndef P2P_TRACKER_REPLICA_INTERNAL_H
#define P2P_TRACKER_REPLICA_INTERNAL_H

#include <sys/queue.h>

#include "tracker/cluster/consensus.h"
#include "tracker/cluster/replica.h"
#include "util/buf.h"
#include "util/err.h"

enum {
    REPLICA_PEERS = 3 * REPLICA_MEMBERS,
    REPLICA_SILENT_MS = 1500,           /* then a member counts as down */
    REPLICA_WINDOW = 4 * 1024 * 1024,   /* bytes on their way to one member */
    REPLICA_BACKLOG = 64 * 1024 * 1024, /* bytes that wait to be applied */
    REPLICA_LABEL = 16, /* bytes before a command: a run and a serial number */
    REPLICA_SHORT = REPLICA_LABEL + 8 * PACKET_HASH, /* the same and a hash */
    REPLICA_RESEND_MS = 250,
    REPLICA_BYTES_A_MS = 512, /* what is long gets more time */
};

/* An address, and who is there. The first is our own. */
struct replica_peer {
    char address[RAFTLOG_ADDRESS]; /* "": a free place */
    bool is_seed;
    int64_t named_ms; /* when it last asked us, or was called the leader */
    /* By the log: */
    uint64_t member; /* its id; 0: none */
    bool is_voter;
    /* By its last answer: */
    uint64_t id, cluster;
    struct packet_pong pong;
    /* Its release is not supported: it counts as ailing, and only pings and
     * pongs pass between us, so that we notice its upgrade. */
    bool is_too_old;
    int64_t heard_ms, delay_ms;
    double peak_ms; /* the longest delay of late */
    /* What the leader has given it: */
    struct replica_feed {
        uint64_t sent, match, commit;
        int64_t beat_ms, moved_ms, rewound_ms;
        bool needs_beat;
    } feed;
};

struct replica {
    struct replica_setup setup;
    struct raftlog log;
    struct consensus core;
    bool is_open; /* the core */
    int64_t now;  /* stands still while the process does */
    int64_t host_ms;
    uint64_t run; /* tells this start from all others */
    struct replica_peer peers[REPLICA_PEERS];
    struct raftlog_servers listed; /* what `peers` were made from */
    int64_t slack_ms;              /* that elections get for a bad path */
    int64_t patience_ms;           /* that silence gets, by the worst path */
    uint64_t sessions;
    struct buf out;
    struct err problem;

    /* The disk */
    struct raftlog_write write;
    bool is_writing, has_failed, can_apply;
    int64_t write_ms; /* when the last write began */
    int64_t sync_ms;  /* how long the last good one took */
    uint64_t safe_id, safe_term, safe_vote;
    STAILQ_HEAD(, replica_held) held; /* packets that wait for those */
    uint64_t taken, shown, applied;
    struct replica_peer *source; /* of the image on its way */
    int64_t fetch_ms;
    bool has_image;
    uint64_t installed_round; /* the last one before an image was in place */

    /* Leading */
    uint64_t seen_term, elections;
    uint64_t led_round; /* the last one before we were elected */
    uint64_t append_version;
    struct map *origins; /* run -> its last command in this term */
    uint64_t doomed;     /* the member that somebody wants removed, */
    int64_t doomed_ms;   /* and when he said so */
    bool is_resigning;

    /* Own commands */
    TAILQ_HEAD(replica_commands, replica_command) commands;
    struct replica_commands
        shipping; /* long ones, until a majority holds them */
    TAILQ_HEAD(, replica_cargo) cargo; /* of all members, the oldest first */
    size_t cargo_bytes;
    uint64_t serial;
    uint64_t sent_term, sent_serial;
    int64_t sent_ms, resend_ms;

    /* Rounds of pings, and reads */
    STAILQ_HEAD(, replica_wait) reads;
    uint64_t round, wanted_round, confirmed_round;
    int64_t round_ms, confirmed_ms;
    uint64_t goal;               /* a state with this index was current */
    int64_t goal_ms, current_ms; /* at this time; both by the host's clock */

    /* The operator's wishes */
    uint64_t unwanted;
    bool is_promoting;
};

#define REPLICA_EACH(p, r)                                                    \
    for (struct replica_peer *p = (r)->peers; p < (r)->peers + REPLICA_PEERS; \
         p++)

/* replica_peers.c: who is there, and sending to them. */
struct replica_peer *replica_peer(struct replica *r, const char *address);
struct replica_peer *replica_meet(struct replica *r, const char *address);
struct replica_peer *replica_leader(struct replica *r);
void replica_list_peers(struct replica *r);
bool replica_is_up(const struct replica *r, const struct replica_peer *p);
bool replica_is_fit(const struct replica *r, const struct replica_peer *p);
bool replica_is_ailing(const struct replica *r);
bool replica_is_active(const struct replica *r);
bool replica_is_leading(const struct replica *r);
bool replica_is_established(const struct replica *r);
bool replica_is_yielding(const struct replica *r);
bool replica_is_cut_off(const struct replica *r);
bool replica_is_empty(const struct replica *r);
bool replica_has_own_data(const struct replica *r);
bool replica_may_exchange(struct replica *r, const char *address,
                          enum packet_kind kind);
void replica_release_held(struct replica *r, bool may_send);
void replica_close_core(struct replica *r);

/* replica_cargo.c: long commands, beside the log. */
struct replica_shipment {
    uint64_t hash[PACKET_HASH];
    unsigned copies[REPLICA_PEERS]; /* sent to each */
    bool is_missed[REPLICA_PEERS], is_held[REPLICA_PEERS];
    int64_t asked_ms; /* 0: not begun */
};
/* Go on with it; true when the leader and a majority hold it. */
bool replica_ship(struct replica *r, struct replica_shipment *s,
                  const uint8_t *data, size_t size);
void replica_note_hold(struct replica *r, struct replica_shipment *s,
                       const struct packet *p);
void replica_on_cargo(struct replica *r, const struct packet *p);
void replica_shorten(const uint8_t *label, const uint64_t *hash,
                     uint8_t out[REPLICA_SHORT]);
bool replica_shorten_row(const struct replica *r, const struct raftlog_row *row,
                         uint8_t out[REPLICA_SHORT]);
/* Give a short packet its long data, in `room`. False when we lack that. */
bool replica_lengthen(struct replica *r, struct packet *p, struct buf *room);
void replica_drop_cargo(struct replica *r, bool is_all);

/* replica_feed.c: the leader's entries and heartbeats. */
void replica_relay(void *arg, const char *address, struct packet *p);
void replica_on_refusal(struct replica *r, const struct packet *p);
void replica_feed(struct replica *r);

/* replica_write.c: commands on their way into the log, exactly once. */
void replica_on_propose(struct replica *r, const struct packet *p);
void replica_on_hold(struct replica *r, const struct packet *p);
void replica_propose(struct replica *r);
void replica_lose_commands(struct replica *r);

/* replica_read.c: pings, and the reads that they confirm. */
void replica_on_ping(struct replica *r, const struct packet *p);
bool replica_on_pong(struct replica *r, const struct packet *p);
void replica_confirm(struct replica *r);
void replica_end_reads(struct replica *r);

/* replica_member.c: founding, joining, leaving. */
void replica_check_standing(struct replica *r, const struct packet *pong);
void replica_govern(struct replica *r);

#endif /* P2P_TRACKER_REPLICA_INTERNAL_H */
