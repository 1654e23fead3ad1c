/* SPDX-License-Identifier: MIT */
/* swarm_parts: what a swarm is made of; for the files that make it up alone.
 * Calls go down: swarm (life), swarm_peers (whom the tracker names) and
 * swarm_view (numbers) > member (connections) > meet (who introduces whom) >
 * swarm_dial (whom to call) > fetch (what to ask whom) > reuse > search >
 * sum_requests, hash_requests, room, late > requestable, stream_priority, busy,
 * heads > choke (whom we give something) > spread, throttle > loadmeter > this.
 * The other way go the calls of struct swarm_above.
 */
#ifndef P2P_ENGINE_SWARM_PARTS_H
#define P2P_ENGINE_SWARM_PARTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "crypto/pubkey.h"
#include "engine/peers/member/endpoint.h"
#include "engine/peers/member/introduce.h"
#include "engine/peers/peer/peer.h"
#include "engine/peers/policy/hash_share.h"
#include "engine/peers/policy/hash_window.h"
#include "engine/peers/policy/origin.h"
#include "engine/peers/policy/pace.h"
#include "engine/peers/policy/speedometer.h"
#include "engine/peers/policy/superseed.h"
#include "engine/peers/policy/valve.h"
#include "engine/peers/swarm/intake.h"
#include "engine/peers/swarm/rate_parts.h"
#include "engine/peers/swarm/swarm_ops.h"
#include "msgq/rows.h"
#include "util/ratelimit.h"
#include "util/state.h"
#include "util/way.h"

struct bitfield;
struct conn;
struct content;
struct dialer;
struct disk_port;
struct hashes;
struct loop;
struct manifest;
struct membership;
struct picker;
struct runpool;
struct swarm;
struct book;
struct book_entry;
struct look;
struct map;
struct meet_job;
struct timer;

enum {
    MEMBERS_MAX = 200,          /* SWARM_PEERS_MAX */
    MEMBERS_OF_USER = 8,        /* connections of one user: its computers;
                                   nobody takes all places */
    SWARM_TICK_MS = 1000,       /* while something moves */
    SWARM_POLL_MS = 100,        /* while blocks are under way */
    SWARM_FAR_MS = 120,         /* round trip */
    SWARM_IDLE_TICK_MS = 20000, /* while connections are only kept */
    SWARM_PARKED_MS = 5000,     /* between looks at a full disk */
    SWARM_HELD_MS = 10000,      /* nobody has what is missing: call more */
    SWARM_HUNGRY_MS = 30000,    /* between calls for more addresses */
    SWARM_NAME = 65,            /* bytes of a user's name or id with NUL */
    ASK_AT_ONCE = 16,           /* requests: one run, when a peer has many */
    LEAF_WAIT_MS = 10000,       /* then a piece goes on without leaves */
    LEAF_FRESH_MS = 1000,       /* then they are asked of others too */
    SWARM_MOVED_MS = 2000,      /* of one who is said to be elsewhere */
    STALLED_TIMEOUTS = 3,       /* so many without one block: close */
    REJECTED_MS = 1000,         /* rest after a rejected request */
    REJECTS_IN_A_ROW = 64,      /* then the rest is longer */
    REJECTED_LONG_MS = 15000,
    SPREAD_KEPT = 64, /* suggestions that are remembered */
    /* New addresses that are taken from one user: a message full at once, then
     * as many as a swarm of friends needs. A liar makes us call no more. */
    MEET_NAMES_BURST = PEERMSG_PEERS_MAX,
    MEET_NAMES_PER_MINUTE = 5,
};

/* What moves in one direction. */
struct rate {
    uint64_t total; /* bytes */
    struct speedometer speed;
    double per_second;            /* at the last tick */
    uint64_t told, told_rate;     /* by the last tally */
    uint32_t history[ROWS_RATES]; /* up to then, newest last */
};

/* Who gave something: a user, as the group names it. Never forgotten
 * while the swarm lives, so that blame finds the user after it left. */
struct party {
    char user[SWARM_NAME], user_id[SWARM_NAME];
    char address[64], letter; /* its last ones */
    uint32_t bad_blocks;
    uint32_t sum_failures; /* connections that left requests for sums open */
    bool banned;
    struct ratelimit names;           /* addresses it may still name */
    uint64_t spent[SPEED_DIRECTIONS]; /* of speed limits, lately */
    struct hash_share hash_share;
};

/* What a connection knows of the other side's history of the group. */
struct heads {
    uint64_t ticket; /* names the connection to the swarm's owner */
    uint32_t length; /* theirs; 0: not told */
    char head[65];
    bool is_told;   /* of ours as it is now */
    bool is_asked;  /* for the page at `from` */
    bool is_asking; /* we owe it a page */
    uint32_t from;
    int64_t heard_ms;              /* it last said something of it */
    struct ratelimit said, passed; /* heads to it, and from it to the owner */
};

struct member {
    struct swarm *swarm;
    struct peer *peer;
    struct book_entry *entry;   /* its computer, when it is known */
    char place[INTRODUCE_TEXT]; /* where it can be called, or "" */
    uint32_t slot;              /* in swarm->members and the picker */
    uint32_t party;             /* index; INTAKE_NOBODY before TLS is up */
    char letter;
    char key[PUBKEY_SIZE]; /* that it has shown */
    struct way way;
    bool was_active, in_picker;
    bool has_moved; /* the tracker says so: silence is no hiccup then */
    struct rate down, up;
    int64_t tally_ms;
    struct heads heads;
    struct throttle_member throttle;
    struct loadmeter_share meter;
    struct busy_reports busy;
    /* fetch */
    struct intake_landing landing;
    bool refuses_hashes, refuses_sums, is_slow, is_snubbed;
    struct pace pace;
    uint32_t rtt_ms;       /* as it was at rtt_at_ms */
    bool is_far;           /* the path limits its rate, rather than an uplink */
    int64_t rtt_at_ms;     /* 0: never looked at */
    uint32_t rejects;      /* since the last block */
    int64_t rest_until_ms; /* ask nothing before */
    int64_t joined_ms;     /* it got active; then: its pieces were known */
    bool is_origin;
    enum origin_use origin_use;
    bool has_suggested;     /* so it was the first holder */
    struct bitfield *offer; /* what may be asked; or NULL */
    uint32_t offer_at;      /* value of others_changed it was made at */
    /* serving */
    struct superseed_recent recent;
    uint32_t suggested; /* pieces, since ever; the last ones: */
    uint32_t suggestions[SPREAD_KEPT];
    int64_t suggested_ms[SPREAD_KEPT]; /* when */
    struct peermsg_load load;          /* what it told of itself */
    int64_t turn_ms;                   /* it is served, or waits, since then */
    bool skips_turns;      /* it is urgent, and served beside the places */
    struct introduce told; /* of other members */
    uint32_t told_at;      /* value of live_changed it is up to date with */
};

/* A piece that failed, and the party that gave it, or INTAKE_NOBODY. */
struct bad_piece {
    uint32_t piece, party;
};

enum swarm_state {
    SWARM_LOADING,
    SWARM_PARKED,
    SWARM_FINISHING,
    SWARM_SERVING,
    SWARM_STOPPING,
    SWARM_STOPPED,
};

/* What those below want of those above. */
struct swarm_above {
    /* A call was answered; false: all places are taken, `c` is the caller's */
    bool (*connected)(struct swarm *s, struct book_entry *e, struct conn *c);
    void (*end_member)(struct swarm *s, struct member *m, bool failed);
    void (*follow)(struct swarm *s, struct member *m); /* it is elsewhere */
    void (*blame)(struct swarm *s, uint32_t party, uint32_t piece);
    void (*loaded)(struct swarm *s); /* all of it, under its final name */
    void (*park)(struct swarm *s, int code, const char *why);
    void (*go_on)(struct swarm *s);                  /* after that */
    void (*fill)(struct swarm *s, struct member *m); /* it may be asked again */
    void (*fill_all)(struct swarm *s);
};

/* Each field stands under the file that looks after it. */
struct swarm {
    /* Given by whoever has it. */
    struct loop *loop;
    struct disk_port *port;
    struct content *content;
    const struct manifest *m;
    struct membership *membership;
    const struct swarm_ops *ops;
    void *arg;
    bool load, sequential;
    uint8_t own_id[PEER_ID];
    uint16_t listen_port;
    struct dialer *dialer;
    struct dialer *own_dialer; /* the same, when none was given */
    uint64_t reserve;

    /* swarm.c: its life, and what all look at. */
    const struct swarm_above *above;
    struct state state;
    bool paused, unreadable;
    struct hashes *hashes;
    struct runpool *pool;
    struct timer *tick, *poll, *stop_timer;
    bool tick_is_slow;
    int64_t sampled_ms;

    /* member.c: connections, and the users behind them. */
    struct member *members[MEMBERS_MAX];
    uint32_t member_count;
    uint32_t slots; /* of `members`; those behind were never used */
    struct party *parties;
    uint32_t party_count, party_room;
    struct map *party_by_id; /* user id -> index + 1 */
    struct map *refused;     /* user name -> second it may come back */
    struct rate up;

    /* meet.c */
    struct meet_job *cache_job; /* reads where members were met */
    uint32_t live_changed;      /* counts up when who may be told of changes */

    /* swarm_dial.c */
    struct book *book;
    struct timer *dial_timer;
    int64_t hungry_ms;
    int64_t held_ms; /* somebody had what was missing, or it began */

    /* spread.c and choke.c */
    struct bitfield *spread; /* pieces that left, or will; or NULL */
    struct bitfield *seen;   /* pieces that takers have; or NULL */
    double spread_ms;        /* from a suggestion until its taker has it */
    uint32_t spread_next;    /* the piece to suggest next */
    LIST_ENTRY(swarm) spread_link; /* while `spread` exists */
    double spread_weight;      /* of its downloaders that have room for more */
    int spread_open;           /* suggestions in the line's window */
    int64_t spread_counted_ms; /* as of then */
    bool has_more;             /* pieces to suggest, and a taker for them */
    bool is_spreading;         /* new pieces keep our line busy */
    int64_t seen_ms;           /* a piece last reached its first taker */
    uint32_t served;           /* takers, now */
    bool is_crowded;           /* others wait */

    /* fetch.c; picker and intake are NULL when it is complete. */
    struct picker *picker;
    struct intake *intake;
    struct reuse *reuse;         /* NULL unless it is an update */
    struct swarm_search *search; /* NULL until reuse.c looks for moved data */
    bool is_flushed;             /* the journal is closed */
    struct leaf_ask *leaf_asks;
    struct swarm_reader *readers;
    size_t leaf_count, leaf_room, reader_count;
    struct hash_window leaf_window;
    int64_t passed_ms;       /* another taker was last sending to us */
    uint32_t others_changed; /* counts up */
    int64_t able_since_ms;   /* others can be asked since then; 0: nobody can */
    int park_code, failed_syncs;  /* since the last retry by hand */
    bool is_queued, has_lost;     /* a sync has failed since any retry */
    struct stopwatch disk_wait;   /* nothing is asked for until it has room */
    struct bad_piece *bad_pieces; /* that failed and are not there yet */
    uint32_t bad_count, bad_room;
    struct pace_jam jam;
    struct rate down;
    uint64_t wasted;
    uint32_t bad_blocks;
    char *sources; /* a letter for each piece; '.' from disk, '=' reused, 0
                      missing */

    /* throttle.c */
    struct throttle_swarm throttle;

    /* room.c */
    bool has_room;     /* that was looked at once */
    struct look *look; /* at the free space, under way */
    struct timer *park_timer;
};

/* Bytes of the item came from `m`, or went to it. */
void swarm_count(struct member *m, enum speed_direction d, uint64_t bytes);

/* Make the tick run soon: something began to move. */
void swarm_wake_tick(struct swarm *s);

/* Nothing is under way any more: it is told when this turn is over. */
void swarm_stopped_soon(struct swarm *s);

#endif /* P2P_ENGINE_SWARM_PARTS_H */
