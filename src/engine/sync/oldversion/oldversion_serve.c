/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/oldversion/oldversion_serve.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/membership.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/oldversion/oldversion_parts.h"
#include "engine/sync/oldversion/oldversion_access.h"
#include "engine/sync/oldversion/oldversion_job.h"
#include "engine/sync/oldversion/oldversion_poll.h"
#include "engine/sync/oldversion/oldversion_seed.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/glimpse.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct oldversion_request {
    LIST_ENTRY(oldversion_request) link;
    struct oldversion *past;
    char group[ENTRY_HASH_SIZE], key[PUBKEY_SIZE];
    struct conn *conn; /* NULL once the request has ended */
    struct timer *deadline;
    uint8_t query[OLDVERSION_MSG_QUERY_MAX];
    size_t length;
    bool is_read;
    /* A callback is pending, which frees the request if it has ended. */
    bool is_busy;
    struct oldversion_job job;
    const struct content *lane; /* disk lane of the job; never dereferenced */
};

static void request_free(void *request)
{
    struct oldversion_request *r = request;

    LIST_REMOVE(r, link);
    oldversion_job_close(&r->job);
    free(r);
}

static void end(void *request)
{
    struct oldversion_request *r = request;

    conn_free(r->conn);
    timer_free(r->deadline);
    r->conn = NULL;
    r->deadline = NULL;
    if (!r->is_busy) {
        request_free(r);
    }
}

static void send_chunk(struct oldversion_request *r)
{
    const size_t left = buf_length(&r->job.answer);
    const size_t size =
        left < OLDVERSION_MSG_CHUNK ? left : OLDVERSION_MSG_CHUNK;

    if (size > 0) {
        conn_write(r->conn, buf_head(&r->job.answer), size);
        buf_consume(&r->job.answer, size);
        timer_start(r->deadline, OLDVERSION_POLL_ANSWER_MS);
    }
}

static void reply(struct oldversion_request *r, bool is_given)
{
    r->is_busy = false;
    if (r->conn == NULL) {
        request_free(r);
        return;
    }
    if (!is_given || buf_length(&r->job.answer) == 0) {
        buf_clear(&r->job.answer);
        oldversion_msg_put_frame(&r->job.answer, NULL, 0);
    }
    send_chunk(r);
}

/* Returns the query's group if the peer has access now, or else NULL. Also sets
 * the job's row. */
static const struct group *check_access(struct oldversion_request *r,
                                        struct oldversion_access *a)
{
    struct core *c = r->past->core;
    const struct oldversion_msg_query *q = &r->job.query;
    const struct group *g = r->conn != NULL ? group_find_id(c, r->group) : NULL;

    if (!oldversion_access_find(c, g, q, a)) {
        return NULL;
    }
    r->job.held = a->row->key;
    return oldversion_access_is_author(g, q->by, r->key) ||
                   (a->is_for_members &&
                    roster_find_key(group_roster(g), r->key) != NULL)
               ? g
               : NULL;
}

static void work(void *request)
{
    oldversion_job_run(&((struct oldversion_request *)request)->job);
}

static void on_worked(void *request);

/* The disk lane of the copy's update. Jobs of one lane run in sequence, so the
 * update cannot move files while our job looks for them. */
static const struct content *lane_of(const struct index_row *row)
{
    return row->transfer != NULL ? row->transfer->content : NULL;
}

static void submit(struct oldversion_request *r, const struct index_row *row)
{
    r->lane = lane_of(row);
    disk_submit(r->past->core->port, &(struct disk_job){.work = work,
                                                        .done = on_worked,
                                                        .drop = request_free,
                                                        .arg = r,
                                                        .lane = r->lane,
                                                        .class = DISK_BULK});
}

static void on_worked(void *request)
{
    struct oldversion_request *r = request;
    const struct index_key held = r->job.held;
    struct oldversion_access a;
    const struct group *g = check_access(r, &a);

    if (g != NULL &&
        (!index_key_equal(&held, &r->job.held) || lane_of(a.row) != r->lane)) {
        submit(r, a.row);
        return;
    }
    reply(r,
          r->job.content != NULL
              ? oldversion_seed_start(r->past, g, &r->job.query, r->job.content)
              : g != NULL);
}

static void on_manifest(void *request, int code, const char *text,
                        struct manifest *m)
{
    struct oldversion_request *r = request;
    const struct core *c = r->past->core;
    struct oldversion_access a;

    (void)text;
    r->job.newest = m;
    if (code != 0 || check_access(r, &a) == NULL) {
        reply(r, false);
        return;
    }
    r->job.db = profile_db(c->profile);
    r->job.scratch = mem_printf(GLIMPSE_SCRATCH "/past-%u", c->state_dir,
                                r->past->scratches++);
    submit(r, a.row);
}

static void refuse(void *request)
{
    reply(request, false);
}

/* If the query is from the item's author, first try to restore its listing. The
 * author asks again once the file list has the item. */
static void refuse_after_relisting(struct oldversion_request *r)
{
    struct core *c = r->past->core;
    const struct group *g = group_find_id(c, r->group);

    if (g != NULL && oldversion_access_is_author(g, r->job.query.by, r->key) &&
        filelist_is_current(c->files, group_name(g))) {
        r->past->relist(c, g, &r->job.query, refuse, r);
    } else {
        refuse(r);
    }
}

static void on_listed(void *request, int code, const char *text,
                      const struct catalog *k)
{
    struct oldversion_request *r = request;
    const struct oldversion_msg_query *q = &r->job.query;
    const struct manifest *served =
        oldversion_seed_manifest(r->past, q->version);
    struct oldversion_access a;

    (void)text;
    (void)k;
    if (code != 0) {
        refuse(r);
    } else if (check_access(r, &a) == NULL) {
        refuse_after_relisting(r);
    } else if (!a.is_listed_version ||
               memcmp(q->version, r->job.held.hash, MANIFEST_HASH) == 0) {
        on_manifest(r, 0, NULL, NULL);
    } else if (served != NULL && inquiry_fits(&a.listed, served)) {
        on_manifest(r, 0, NULL, manifest_ref(served));
    } else {
        inquiry_start(r->past->core, &a.listed, on_manifest, r);
    }
}

static void take_query(struct oldversion_request *r)
{
    struct core *c = r->past->core;
    struct oldversion_msg_query *q = &r->job.query;
    const struct group *g = group_find_id(c, r->group);
    json_t *o = json_loadb((const char *)r->query + OLDVERSION_MSG_HEADER,
                           r->length - OLDVERSION_MSG_HEADER, 0, NULL);

    r->is_read = r->is_busy = true;
    if (g != NULL && oldversion_msg_read_query(o, q) &&
        (strcmp(q->name, OLDVERSION_MSG_FOLDERS) == 0 ||
         index_version(c->index, r->group, q->by, q->name, NULL) != NULL)) {
        filelist_ask_known(c->files, group_name(g), q->name, on_listed, r);
    } else {
        reply(r, false);
    }
    json_decref(o);
}

static void on_readable(void *request)
{
    struct oldversion_request *r = request;
    uint8_t byte;

    while (conn_read(r->conn, &byte, 1) > 0) {
        if (r->is_read ? r->is_busy || buf_length(&r->job.answer) == 0
                       : r->length == sizeof r->query) {
            end(r);
            return;
        }
        if (r->is_read) {
            send_chunk(r);
            continue;
        }
        r->query[r->length++] = byte;
        if (r->length >= OLDVERSION_MSG_HEADER &&
            r->length - OLDVERSION_MSG_HEADER ==
                oldversion_msg_frame_size(r->query, r->length)) {
            take_query(r);
        }
    }
}

static void on_close(void *request, int code, const char *why)
{
    (void)code;
    (void)why;
    end(request);
}

static unsigned count_requests(const struct oldversion *p, const char *key)
{
    const struct oldversion_request *r;
    unsigned count = 0;

    LIST_FOREACH(r, &p->requests, link)
    {
        count += strcmp(r->key, key) == 0;
    }
    return count;
}

void oldversion_serve_incoming(struct oldversion *p, const struct group *g,
                               struct conn *parcel)
{
    static const struct conn_ops ops = {.on_readable = on_readable,
                                        .on_close = on_close};
    struct cert *leaf = conn_peer_cert(parcel);
    const struct membership_user *u =
        leaf != NULL ? membership_check(group_membership(g), leaf) : NULL;
    struct oldversion_request *r;

    cert_free(leaf);
    if (u == NULL || count_requests(p, u->key) >= OLDVERSION_SERVE_EACH) {
        conn_free(parcel);
        return;
    }
    r = mem_calloc(1, sizeof *r);
    r->past = p;
    r->conn = parcel;
    r->deadline = timer_new(p->core->loop, end, r);
    memcpy(r->group, group_roster(g)->group, sizeof r->group);
    memcpy(r->key, u->key, sizeof r->key);
    buf_init(&r->job.answer, SIZE_MAX / 2);
    LIST_INSERT_HEAD(&p->requests, r, link);
    timer_start(r->deadline, OLDVERSION_POLL_ANSWER_MS);
    conn_attach(parcel, p->core->loop, &ops, r);
    conn_write(parcel, "", 1);
}

void oldversion_serve_stop_all(struct oldversion *p)
{
    for (struct oldversion_request *r = LIST_FIRST(&p->requests), *next;
         r != NULL; r = next) {
        next = LIST_NEXT(r, link);
        end(r);
    }
}
