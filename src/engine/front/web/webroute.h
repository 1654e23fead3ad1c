/* SPDX-License-Identifier: MIT */
/* webroute: the access check for a guest's request, on the thread p2p-dl. A
 * route is the message that p2p-web sends for a request. p2p-dl finds the link,
 * fills in the items that the request may read, and sends the route back. It
 * repeats the check each second until the route is ended.
 *
 *    find the link -> get the catalog -> get the manifests -> answer -> recheck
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

enum { WEBROUTE_ITEMS_MAX = 10000 /* of a group's ZIP or search */ };

/* One version of an item. Routes share it, and it does not change once a route
 * that uses it is answered. */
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
    /* The group's top, or a directory (webtree.h): `entries` has the items
     * below it. `items` has all of them for a ZIP, and the folders among them
     * for a search, in the same order. */
    WEBROUTE_GROUP,
    WEBROUTE_ITEM, /* the path `rest` below `top` in `items[0]` */
};

/* p2p-web allocates a route and fills in the first group of fields. It may read
 * the answer from when that arrives until it sends the route back to be
 * ended. */
struct webroute {
    char token[WEBSERVER_TOKEN_MAX + 1];
    char *path;    /* of the URL, after the token */
    char *address; /* the guest's; NULL for an internal request */
    /* An upload needs no catalog and gets no `items`, unless it has
     * `wants_folder`. */
    bool is_upload;
    bool wants_folder; /* `path` names the subfolder to upload into */
    bool wants_zip, wants_search;
    /* For the viewer page. An item of a group's link that is a single file then
     * also gets the group's `entries`. */
    bool wants_view;
    bool omits_changed; /* find the changed files, to leave them out */
    bool is_renewal;    /* see webrenewal.h */
    void *response;     /* p2p-web's object for this request */

    /* The answer, from p2p-dl. */
    enum webroute_outcome outcome;
    /* The group's name, and the link's path inside its item or "". */
    char *group, *top;
    char *prefix; /* of the directory in a group's link; else NULL */
    char *maker;  /* name of the user who made the link */
    bool is_of_group, is_at_home;
    const char *rest; /* points into `path` */
    /* For WEBROUTE_NO_FILE: the slash in `path` that ends the deepest directory
     * that exists. */
    const char *last_directory;
    int64_t until;
    struct webpage_entry *entries;
    struct webroute_item **items;
    /* For each item, what to leave out, or NULL: `changed` has the files that
     * were changed on the disk or are excluded by the download's selection, and
     * `excluded_extras` the excluded empty directories. */
    struct bitfield **changed, **excluded_extras;
    /* The items of which this computer lacks some data. */
    struct bitfield *incomplete;
    size_t entry_count, item_count;
    /* Number of changed files and of damaged or unavailable items that
     * `entries` omits. */
    size_t left_out;
    bool has_lost_items;  /* as in struct webserver_scope */
    bool has_paused_item; /* see webpause_stops_item() */

    struct {
        struct webinbox *inbox; /* the link's; NULL if it allows no uploads */
        char *top; /* the item's directory; NULL: it takes no uploads now */
        bool is_watched;
        struct listing item;
        char *added; /* with `code`: p2p-web's result, for on_upload() */
        int code;
    } upload;

    /* Both threads use these fields. The first two are bytes that p2p-web has
     * transferred and p2p-dl has not counted yet. */
    _Atomic uint64_t received;
    _Atomic uint64_t sent;
    atomic_bool is_cut; /* abort: access has ended, or the guest has gone */
    /* For one of the items, the link may not serve any listed version. */
    atomic_bool is_withheld;
    atomic_bool is_outdated; /* an item was replaced by another version */

    /* Private to p2p-dl. */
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
    void (*on_checked)(void *arg); /* called after webroutes_check() */
};

struct webroutes *webroutes_new(const struct webserver_setup *setup,
                                const struct webroute_ops *ops, void *arg);
void webroutes_free(struct webroutes *all); /* also ends remaining routes */
/* Check the routes against the links and catalogs again, and set their
 * `is_cut`, `is_withheld` and `is_outdated`. */
void webroutes_check(struct webroutes *all);

/* Whether the copy is known to be changed on the disk, or unavailable. False
 * for NULL. */
bool webroute_is_spoiled(const struct index_row *row);

/* Whether the link of an answered route is known to give a folder or a group,
 * and not a single file. For p2p-web. */
bool webroute_has_pages(const struct webroute *r);

/* Begin to answer `r`. on_answer follows, possibly before this returns. */
void webroute_start(struct webroutes *all, struct webroute *r);
/* Report the route's traffic and upload result, and free it. It need not have
 * been started. */
void webroute_end(struct webroute *r);

#endif /* P2P_ENGINE_WEBROUTE_H */
