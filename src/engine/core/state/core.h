/* SPDX-License-Identifier: MIT */
/* core: the engine's own object and what all its command files need: answers,
 * notices, and the lists of groups and transfers. Lives on thread p2p-dl.
 */
#ifndef P2P_ENGINE_CORE_H
#define P2P_ENGINE_CORE_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "msgq/command.h"
#include "msgq/event.h"

struct leftout;
struct index_row;
struct link;
struct listing;
struct limits;
struct throttle;
struct login;
struct loop;
struct wake;
struct timer;
struct profile;
struct rowfeed;
struct session;
struct catalog_file;
struct disk;
struct disk_port;
struct server;
struct reach;
struct announce;
struct dialer;
struct gossip;
struct mirrors;
struct contact;
struct filelist;
struct group;
struct trackers;
struct lan;
struct follows;
struct local_copies;
struct map;
struct membership;
struct err;

enum {
    CORE_TICK_MS = 250,  /* rates and pictures while something moves */
    CORE_IDLE_MS = 2000, /* the same while a screen watches and nothing moves */
    CORE_STATUS_MS = 1000, /* gathers reasons to derive the status list */
    CORE_FILES_MS = 500,   /* gathers reasons to ask for the list of files */
    CORE_DISK_MS = 10000,  /* between two looks at the free space */
    CORE_PEER_ID = 20,     /* bytes (BEP 3) */
};

struct core_outgoing {
    STAILQ_ENTRY(core_outgoing) link;
    struct event *event;
};

/* A screen or a script. */
struct core_front {
    struct core *core; /* NULL: this place is free */
    uint64_t id;
    char *download_dir; /* NULL: the engine's */
    uint64_t disk_free; /* bytes there; 0: unknown */
    int64_t disk_ms;    /* when that was looked up */
    uint64_t watch;     /* its last COMMAND_WATCH; 0: it is no screen */
    char *group, *name; /* what that named */
    bool watches_takers, watches_trackers;
    uint64_t seen_pieces, seen_peers;  /* fingerprints of what it got last */
    struct rowfeed *files, *transfers; /* NULL: it is no screen */
    struct rows shares;                /* being hashed, at the last tick */
};

struct core {
    struct loop *loop;
    struct link *link;
    struct profile *profile;
    struct path_monitor *monitor;
    struct path_looks *looks;
    struct session *session; /* NULL when no tracker is known */
    struct disk *disk;
    struct disk_port *port;
    struct limits *limits; /* which looks after the throttle */
    struct throttle *throttle;
    struct server *server;
    struct reach *reach;
    enum callable callable; /* this computer */
    struct announce *announce;
    struct dialer *dialer;
    struct gossip *gossip;
    struct mirrors *mirrors;
    struct hostcmd *host;
    struct logout *logout;
    struct lan *lan;            /* NULL while the engine stops */
    struct manifest *last_look; /* kept for a walk through its folders */
    struct oldversion *oldversion;
    struct undo *undo;
    struct dedup_sources *dedup_sources;
    struct weblinks *web;
    LIST_HEAD(, playback) playbacks;     /* the latest to read comes first */
    bool hosts, can_undo, is_double_nat; /* as in struct event_session */
    struct diary *diary;
    struct download_hook *download_hook;
    struct newscmd *news;
    struct upkeep *upkeep;
    struct commit_wait *commit_wait;
    struct status *status;
    struct timer *status_timer; /* derives its list soon; may be NULL */
    LIST_HEAD(, publications) publications; /* under way, for each group */
    struct login *logins; /* the one under way, then those that wait */
    struct pre01_round *first_rounds; /* the same: upgrade/pre01_groups.h */
    struct trackers *trackers;        /* what is known of each, and who waits */
    char *state_dir;
    char *download_dir; /* where downloads go that name no place */
    bool is_dir_named;  /* by an option, which a script's directory yields to */
    uint8_t peer_id[CORE_PEER_ID];
    struct map *groups;   /* name -> struct group: those that I am in */
    struct groups *known; /* all of them; NULL while nobody is logged in */
    struct index *index;
    struct transfer_pool *pool;
    struct map *ended_reverts; /* for the status list: struct listing */
    struct map *shares;        /* request number -> struct sharecmd */
    struct tasks *tasks;
    struct local_copies *local_copies;
    struct follows *follows;
    TAILQ_HEAD(, inquiry) inquiries;
    struct timer *patience; /* somebody waits for a transfer */
    struct timer *tick;
    STAILQ_HEAD(, core_outgoing) outbox; /* facts for a full queue */
    bool is_watched; /* a screen wants tables without asking */
    struct core_front fronts[COMMAND_FRONTS_MAX];
    struct grouplist *lists; /* of groups, requests and members */
    struct {                 /* fingerprints of what was posted last */
        uint64_t rates, takers;
    } seen;
    bool asks_router; /* to pass on our ports */
    char *dht;        /* as in struct engine_setup */
    bool is_stopping;
    unsigned asks; /* unfinished work that a stop waits for */
    /* Takes each answer (task.h). */
    void (*post_reply)(struct core *c, struct event *e);
    /* True: commit_wait.h took the answer, and posts it later. May be NULL. */
    bool (*hold_reply)(struct core *c, struct event *e);
    /* Something that was under way has ended: perhaps the engine can stop. */
    void (*on_ended)(struct core *c);
    /* A group has other members; set from above, so that group need not know
     * who uses it. */
    void (*on_membership)(struct core *c, struct membership *m);
    /* The tracker has the same history as we, after a change or a new
     * connection. */
    void (*on_group)(struct core *c, struct group *g);
    /* I am a member from now on, or none any more. */
    void (*on_group_joined)(struct core *c, const char *group);
    void (*on_group_lost)(struct core *c, const char *group);
    /* The files of some group are others; may be NULL. */
    void (*on_files)(struct core *c);
    /* A group has arrived at another tracker. */
    void (*on_group_moved)(struct core *c);
    /* Logged out, or in as somebody else: forget groups, stop transfers. */
    void (*on_user_change)(struct core *c);
    /* A download is complete whose signer went meanwhile. */
    void (*on_unsigned)(struct core *c, const char *group);
    /* An item is in another stage, or has another signature. May be NULL. */
    void (*on_item)(struct core *c, const uint8_t hash[32]);
    /* webcover_moved(); may be NULL. */
    void (*on_served_moved)(struct core *c, const struct listing *v);
    /* webcover_published(); may be NULL. */
    void (*on_published)(struct core *c, const struct listing *l,
                         const struct manifest *m, uint64_t request);
    /* status_is_dismissed(); may be NULL. */
    bool (*is_dismissed)(struct core *c, const struct index_row *row);
    /* webcover_restored(); may be NULL. */
    void (*on_restored)(struct core *c, const struct index_row *row);
    /* An entry of a group's file list has changed. May be NULL. */
    void (*on_listed)(struct core *c, const char *group,
                      const struct catalog_file *f);
    /* local_copies_fill_update(); may be NULL. */
    void (*fill_update)(struct core *c, const struct catalog_file *f,
                        struct row_file *out);
    /* backlog_fill_row(); may be NULL. */
    void (*fill_backlog)(struct core *c, const struct catalog_file *f,
                         struct row_file *out);
    /* continuation_yields_name() and continuation_await(); may be NULL. */
    bool (*yields_name)(struct core *c, const char *group,
                        const struct catalog_file *f);
    bool (*await_claims)(struct core *c, const char *group, const char *name,
                         void (*then)(void *arg), void *arg);
    /* Add where others find the primary tracker if it runs here; or NULL. */
    void (*add_host_addresses)(const struct core *c, struct rows *fields);
    /* There was no session yet: open one to this tracker. */
    void (*on_first_tracker)(struct core *c, const struct contact *tracker);
    uint64_t reserve;            /* bytes of a disk that downloads leave free */
    struct filelist *files;      /* of my groups */
    struct timer *files_timer;   /* shows them soon */
    uint64_t rate_down, rate_up; /* of all transfers, for EVENT_RATES */
    bool tick_is_soon;           /* the timer runs with CORE_TICK_MS */
};

/* Post an event. Facts are kept until there is room; pictures are dropped.
 * Taken in any case. */
void core_post(struct core *c, struct event *e);
void core_deliver(struct core *c, struct event *e); /* for post_reply() */

/* The front end that made a request; NULL when nothing is known of it. */
struct core_front *core_front(struct core *c, uint64_t request);

/* The same, known from now on, until core_forget_front(). */
struct core_front *core_meet_front(struct core *c, uint64_t request);
void core_forget_front(struct core_front *f);

bool core_is_of_screen(struct core *c, uint64_t request);
const char *core_download_dir(struct core *c, uint64_t request);

/* Does some screen show this group? */
bool core_watches(const struct core *c, const char *group);

/* Those groups, each once; NULL after the last. `cursor` begins at 0. */
const char *core_next_watched(const struct core *c, size_t *cursor);

/* A refusal that only repeats its code should say what to do. `out`, of
 * ERR_TEXT_MAX bytes, holds what has a number in it. */
const char *core_explain(int code, const char *text, char *out);

/* Answer a command. */
void core_reply(struct core *c, uint64_t request, int code, const char *text);
void core_reply_rows(struct core *c, uint64_t request, struct rows *rows);

/* A refusal with the field "remedy": a stable word, by which a screen offers
 * the way out. `remedy` may be NULL. */
void core_refuse(struct core *c, uint64_t request, int code, const char *text,
                 const char *remedy);

/* Tell the user that something happened (a translated sentence). `group` and
 * `name` say what it is about, or NULL. */
void core_notice(struct core *c, enum notice_level level, const char *group,
                 const char *name, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* A warning that scripts know by `word`: two_histories, other_tracker,
 * weak_password, one_owner, old_list, not_stored, damaged_history. They get it
 * with the next answer, so it is posted before the one it belongs to. Only who
 * made `request` gets it; 0: everybody. `group` may be NULL. */
void core_warn(struct core *c, uint64_t request, const char *word,
               const char *group, const char *format, ...)
    __attribute__((format(printf, 5, 6)));

/* The warning "not_published", with the list; nothing when that is empty. */
void core_warn_left_out(struct core *c, uint64_t request, const char *group,
                        struct leftout *l);

/* Before an answer that may lack the files of a disk that does not answer. */
void core_warn_of_silent_disk(struct core *c, uint64_t request);

/* Before an answer with such rows: how old it is, if the trackers have no
 * majority. A screen has that in its status line all the time. */
void core_warn_if_old(struct core *c, uint64_t request, enum rows_kind kind);

/* Post a table that changed; takes the content of `rows`. Nothing happens, but
 * the release, when no screen watches. */
void core_post_rows(struct core *c, const char *group, const char *name,
                    struct rows *rows);

/* For the screens: the row with this hash (hex) may be new, changed or gone.
 * NULL: every row may, which costs a pass over all; a group's files are shown
 * from the first such call on. */
void core_touch_file(struct core *c, const char *group, const char *hash);
void core_touch_transfer(struct core *c, const char *hash);

/* Append a line to ROWS_FIELDS; the texts are copied, no value is "-". */
void core_add_field(struct rows *rows, const char *key, const char *label,
                    const char *value);
void core_add_number(struct rows *rows, const char *key, const char *label,
                     uint64_t value);

/* Post EVENT_SESSION from what the session and the profile know. */
void core_post_session(struct core *c);

/* Set a flag of `c` that struct event_session has; a change is posted. */
void core_set_session_flag(struct core *c, bool *flag, bool value);

/* One of `asks` has ended. */
void core_ask_ended(struct core *c);

/* Derive the status list soon. Notices, answers and sessions do that too. */
void core_touch_status(struct core *c);

/* Make the tick run soon: something began to move. */
void core_stir(struct core *c);

/* Ask for the watched group's files soon, with what else changes meanwhile. */
void core_refresh_files_soon(struct core *c);

/* A string member of an object, copied; NULL when it is missing or no string.
 */
char *core_json_text(json_t *object, const char *key);
int64_t core_json_integer(json_t *object, const char *key);

/* Reply with the sentence of `e` when there is no tracker to ask; true then. */
bool core_refuse_without_tracker(struct core *c, uint64_t request);

#endif /* P2P_ENGINE_CORE_H */
