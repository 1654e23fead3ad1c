/* SPDX-License-Identifier: MIT */
/* webroute: p2p-dl's part of a request: which link is it, and which items may
 * leave by it?
 *
 *   resolve -> the catalog -> the manifests -> answered -> checked each second
 */
#ifndef P2P_ENGINE_WEBROUTE_H
#define P2P_ENGINE_WEBROUTE_H

#include <stdatomic.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/queue.h>

#include "engine/front/web/webscope.h"
#include "trust/listing.h"

struct bitfield;
struct index_row;
struct manifest;
struct webpage_entry;
struct webroutes;

enum { WEBROUTE_ITEMS_MAX = 10000 /* in the ZIP of a group */ };

/* Shared by requests, and constant once they are answered. */
struct webroute_item {
    struct listing listing;
    char *publisher;
    int64_t time;
    struct manifest *manifest;
};

enum webroute_outcome {
    WEBROUTE_NO_LINK,
    WEBROUTE_NO_FILE,
    WEBROUTE_UNAVAILABLE,
    WEBROUTE_TOO_MANY,
    WEBROUTE_GROUP, /* its `entries`; for a ZIP also its `items` */
    WEBROUTE_ITEM,  /* `rest` below `top` of the one of `items` */
};

/* p2p-web makes it, and reads it between the answer and webroute_end(). */
struct webroute {
    char token[WEBSERVER_TOKEN_MAX + 1];
    char *path;        /* of the URL, after the token */
    char *address;     /* NULL: no guest's request, so it is not counted */
    bool is_upload;    /* it needs no catalog, and gets no items, */
    bool wants_folder; /* unless `path` names the folder for the file */
    bool wants_zip;
    bool wants_view;    /* a single file of a group then gets `entries` too */
    bool wants_changed; /* to leave them out */
    bool is_renewal;    /* see webrenewal.h */
    void *response;     /* p2p-web's own */

    enum webroute_outcome outcome;
    char *group, *top;
    char *maker; /* of the link */
    bool is_of_group, is_at_home;
    const char *rest; /* in `path` */
    int64_t until;
    struct webpage_entry *entries;
    struct webroute_item **items;
    /* For each item, or NULL: the changed and excluded files, which are left
     * out, and the excluded empty directories. */
    struct bitfield **changed, **excluded_extras;
    size_t entry_count, item_count;
    size_t left_out; /* of `entries`: spoiled items, and changed files */

    struct {
        struct webinbox *inbox; /* of the link, or NULL */
        char *top;              /* of the item; NULL: it takes nothing now */
        bool is_watched;
        struct listing item;
        char *added; /* p2p-web's result, for on_upload() */
        int code;
    } upload;

    _Atomic uint64_t received;
    _Atomic uint64_t sent;   /* bytes that p2p-dl has not counted yet */
    atomic_bool is_cut;      /* it may not go on, or the guest has gone */
    atomic_bool is_withheld; /* an item may not leave, in any listed version */
    atomic_bool is_outdated; /* an item is listed in another version */

    /* p2p-dl's own. */
    struct webroutes *all; /* NULL before webroute_start() */
    TAILQ_ENTRY(webroute) link;
    uint64_t id;
    int64_t counted_ms;
    bool is_put_off;
    bool is_waiting; /* for manifests */
    bool is_answered;
};

struct webroute_ops {
    void (*on_answer)(void *arg, struct webroute *r);
    void (*on_checked)(void *arg); /* the flags of routes may have been set */
};

struct webroutes *webroutes_new(const struct webserver_setup *setup,
                                const struct webroute_ops *ops, void *arg);
void webroutes_free(struct webroutes *all); /* ends those that are left */
void webroutes_check(struct webroutes *all);

/* It is known to be changed or away. NULL is not. */
bool webroute_is_spoiled(const struct index_row *row);

void webroute_start(struct webroutes *all, struct webroute *r);
void webroute_end(struct webroute *r); /* frees it, also if it never started */

#endif /* P2P_ENGINE_WEBROUTE_H */
