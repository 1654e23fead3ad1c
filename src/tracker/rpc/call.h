/* SPDX-License-Identifier: MIT */
/* call: one request of a client on its way through the tracker.
 *
 * The dispatcher (tracker/rpc/rpc.c) has checked the session, the group and the
 * role before a handler sees the call; handlers answer at once, or return
 * CALL_LATER and the answer comes when the mutation is on disk or a worker
 * is done. A session that ended meanwhile gets no answer.
 */
#ifndef P2P_TRACKER_CALL_H
#define P2P_TRACKER_CALL_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "tracker/online/meter.h"
#include "tracker/online/sessions.h"
#include "tracker/state/mutation.h"
#include "tracker/state/registry.h"
#include "tracker/store/ledger.h"
#include "tracker/store/worker.h"
#include "util/err.h"

struct attempts;
struct buf;
struct cluster;
struct computers;
struct copystore;
struct delivery;
struct notify;
struct olddb;
struct reader;
struct rendezvous;
struct store;
struct swarmdb;
struct writer;

enum { CALL_LATER = 1 };

enum {
    CALL_INTERVAL = 600, /* seconds between announces: sessions tell of
                            changes themselves, this only heals */
    CALL_DELIVERIES = 16,
    CALL_FORWARDS = 64,
};

/* A call that waits for another session's answer. */
struct call_forward {
    struct call_later *later; /* NULL: this place is free */
    uint64_t helper;          /* that session */
};

/* What an account may take; settings of the operator. 0: no limit. */
struct rpc_limits {
    unsigned sessions_per_account;
    int64_t account_bytes; /* of manifests, unless the account has a quota */
    int64_t account_items;
    int64_t group_bytes; /* the same for groups */
    int64_t group_items;
    int64_t total_bytes; /* of all manifests */
    int64_t total_items;
};

/* What all handlers use; owned by the top. */
struct rpc {
    struct rpc_limits limits;
    struct registry *registry;
    struct store *store;
    struct writer *writer;
    struct ledger *ledger;
    struct cluster *cluster; /* NULL: it stands alone */
    struct olddb *old;       /* NULL: no accounts from before 0.1 */
    const char *data_dir;
    uint64_t memory; /* bytes that the process can get */
    struct swarmdb *swarmdb;
    struct sessions *sessions;
    struct computers *computers;
    struct copystore *copies; /* of a higher layer, hence the pointer below */
    void (*flush_copies)(struct copystore *copies);
    struct rendezvous *rendezvous;
    struct attempts *attempts;
    struct worker *parser; /* of long lines */
    struct worker *loader; /* of manifests; the reader belongs to it */
    struct reader *reader;
    struct worker *checker; /* of manifests in parts and of histories, with a
                               reader of its own: that may take seconds */
    struct reader *part_reader;
    size_t rebuilding; /* bytes of manifests that patches lead to */
    struct delivery *deliveries[CALL_DELIVERIES]; /* that wait for a page */
    struct call_forward forwards[CALL_FORWARDS];
    struct map *escrows;  /* of rpc_escrow.c; NULL before the first */
    size_t escrows_swept; /* their number after the last sweep */
    struct notify *notify;
    const char *owner; /* as in struct tracker_setup; NULL is like "" */
    bool is_hosted;    /* likewise */
    bool is_sign_up_closed;
    bool relays_for_owner_only;
    bool is_on_laptop;  /* says the owner */
    char pin[65];       /* of the tracker, hex */
    int64_t started_ms; /* monotonic */
    int64_t cert_until; /* end of the own certificate, since 1970 */
    struct meter meter;
    uint64_t requests;
    uint64_t errors;
    uint64_t logins;
    uint64_t login_failures;
    uint64_t throttled;
};

/* What the parameters alone tell of a mutation; making it may take long. */
struct call_draft {
    bool is_made;
    struct mutation *mutation; /* NULL with an error */
    struct err error;
};

struct call {
    struct rpc *rpc;
    struct client_session *session;
    json_t *params; /* borrowed; may be NULL */
    json_t *id;     /* borrowed; NULL for a notification */
    enum mutation_type writes;
    char op[RECORD_ID];
    const struct record_group *group; /* when the rule names one */
    const struct record_item *item;   /* when the rule names one */
    enum role role;                   /* in that group */
    struct buf *text;    /* of the dispatcher: a handler whose result is long
                            writes it here and leaves *result NULL */
    int64_t began_us;    /* monotonic */
    int64_t retry_after; /* seconds, for P2P_EBUSY; 0: none */
    struct call_draft *draft; /* made already when the line was long */
    struct err error;
};

/* A call that is answered later; made by call_defer(). */
struct call_later {
    struct rpc *rpc;
    uint64_t session_id;
    json_t *id; /* owned; NULL for a notification */
    enum mutation_type writes;
    int64_t began_us;
    /* Makes the result from the outcome; NULL: the usual one. */
    json_t *(*finish)(struct call_later *later, struct client_session *s,
                      const char *outcome);
    char op[RECORD_ID];
};

/* A call whose whole line the loader makes from the database. It is the first
 * member of what its job needs. */
struct call_load {
    struct worker_job job; /* first */
    struct reader *reader;
    struct call_later *later;
    json_t *id, *result; /* its own: another thread uses them */
    char *line;          /* the job makes this, or the error */
    size_t length;
    struct err error;
};

/* Say no: a code with a sentence as by printf; returns the code. */
int call_refuse(struct call *c, int code, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Say "busy, try again in `seconds`". */
int call_refuse_for_now(struct call *c, int64_t seconds);

/* A mutation for this call: its type, time, operation id, actor and group. */
struct mutation *call_mutation(const struct call *c);

/* The same for a mutation that has the rest already. */
void call_sign(const struct call *c, struct mutation *mutation);

/* Prepare to answer later; the session waits for it. */
struct call_later *call_defer(struct call *c);

/* As ledger_submit(), through the cluster when there is one. */
void call_write(struct rpc *r, struct mutation *mutation, ledger_done_cb done,
                void *arg);

/* Submit a mutation (taken) that was deferred (taken), answer when it is on
 * disk. */
void call_submit_later(struct call_later *later, struct mutation *mutation);

/* Give a job to one of the workers of struct rpc, as soon as the database has
 * all that the registry has now. */
void call_read_store(struct call *c, struct worker *const *worker,
                     struct worker_job *job);

/* The usual way of a write: defer, submit. Returns CALL_LATER. */
int call_submit(struct call *c, struct mutation *mutation);

/* End a deferred call (taken) with an error or a result (taken). */
void call_later_error(struct call_later *later, int code, const char *text,
                      int64_t retry_after);
void call_later_result(struct call_later *later, json_t *result);

/* Defer a call to `l`, whose job has its two functions; takes `result`. Returns
 * CALL_LATER. done() is call_load_end(), which answers and frees `l`, or ends
 * with it. */
int call_load(struct call *c, struct call_load *l, json_t *result);
void call_load_end(struct worker_job *job);

/* The usual result of a write with this outcome. */
json_t *call_outcome(enum mutation_type type, const char *outcome);

/* Send an answer; `result` is taken. */
void call_answer(struct rpc *r, struct client_session *s, json_t *id,
                 json_t *result);
void call_answer_text(struct rpc *r, struct client_session *s, json_t *id,
                      const struct buf *result);
void call_answer_error(struct rpc *r, struct client_session *s, json_t *id,
                       const struct err *e, int64_t retry_after);

/* A page of all accounts or groups: `add` gets a struct call_page with each
 * record. The answer has the list as `name`, and as "next" what "from" is for
 * the next page, if there is one. */
struct call_page {
    struct call *call;
    json_t *list;
};
int call_page(struct call *c, enum record_kind kind, const char *name,
              void (*add)(void *arg, const void *record), json_t **result);

/* The user of parameter "user", or NULL with the call refused. */
const struct record_user *call_user(struct call *c);

/* Parameter "group_id"; "" when it is absent. 0, or the call is refused. */
int call_group_id(struct call *c, char out[RECORD_ID]);

#endif /* P2P_TRACKER_CALL_H */
