/* SPDX-License-Identifier: MIT */
/* weblinktypes: the structs of a browser link and of the list of links, shared
 * by weblink.c, weblinkcmd.c and webcover.c. */
#ifndef P2P_ENGINE_WEBLINKTYPES_H
#define P2P_ENGINE_WEBLINKTYPES_H

#include <jansson.h>
#include <sys/queue.h>

#include "crypto/sha256.h"
#include "engine/front/web/webscope.h"

/* Why a link's URL does not lead here (weburl.h). `text` is NULL if it does. */
struct weblink_breakage {
    const char *cause; /* a keyword for `status` */
    char *text;        /* with the URL's new form, or the remedy */
    bool is_problem;   /* false: a note, about a URL for the LAN */
};

struct weblink {
    TAILQ_ENTRY(weblink) entry;
    uint32_t id; /* shown to the user; not a secret */
    /* The hash of the secret token. */
    uint8_t hash[SHA256_SIZE];
    char *group_id;
    char *name;    /* of the linked item; NULL for a link to a whole group */
    char *path;    /* linked file or folder inside that item, or NULL */
    json_t *items; /* the covered items: "BY/NAME" -> pin (webcover.h) */
    /* Those that were removed, while `undo` can restore them:
     * "BY/NAME" -> [copy key, deadline in seconds since 1970]. */
    json_t *removed;
    /* Those whose original was missing at the last check (link_originals.h):
     * "BY/NAME" -> its copy key and a sample of its files, in hex. */
    json_t *absent;
    json_t *record;  /* of the files that it gives (webrecord.h) */
    json_t *uploads; /* guests' files that no version has had yet (likewise) */
    json_t *guests;  /* [address, bytes, time] for each, most recent first */
    json_t *url;     /* what its URLs name (weburl.c); may be NULL */
    struct weblink_breakage breakage;
    /* Creation and expiry in seconds since 1970, and the bytes sent to
     * guests. */
    int64_t made, until, sent;
    int64_t number; /* sort key: later links have higher numbers */
    enum webserver_kind kind;
    char *network; /* of a home link: its network's identity (webhome.h) */
    int64_t quota; /* bytes that guests may upload; 0: no uploads */
    char *inside;  /* with a quota: `path` as spelled on the disk */
    struct webinbox *inbox;
    int64_t upload_ms;  /* when the last upload request ended, or 0 */
    int told;           /* code of the last upload error reported to the user */
    bool is_for_player; /* for a media player; neither stored nor listed */
    /* An item has left the link because it is gone from this computer. */
    bool has_lost_items;
    /* Uploads go into a directory with the user's name by default. */
    bool is_for_own_phone;
    /* Unsaved changes: to `sent` and `guests`, and to the pins. */
    bool is_changed, has_new_pins;
};

struct weblinks {
    struct core *core;
    TAILQ_HEAD(, weblink) list;
    unsigned count;
    char *user_id; /* the owner of the links; NULL if nobody is logged in */
    struct weblisten *listen;
    struct link_originals *originals;
    LIST_HEAD(, weblinkcmd) commands; /* waiting for the router */
    struct timer *tick, *refresh, *review;
    size_t pins;      /* number of pins at the last webcover_review() */
    json_t *fetching; /* hashes of the manifests that webcover.c is fetching */
    int64_t refreshed_ms;
    /* Until when each listener stays open without a link, so that a guest who
     * is uploading learns that the link has ended. */
    int64_t linger_ms[WEBSERVER_KINDS];
    /* The last link has ended, so the thumbnail cache is to be cleared. */
    bool has_stale_cache;
};

/* Returns the link that has this id, or NULL. */
static inline struct weblink *weblinks_find(const struct weblinks *w,
                                            uint64_t id)
{
    struct weblink *l = TAILQ_FIRST(&w->list);

    while (l != NULL && l->id != id) {
        l = TAILQ_NEXT(l, entry);
    }
    return l;
}

#endif /* P2P_ENGINE_WEBLINKTYPES_H */
