/* SPDX-License-Identifier: MIT */
/* weblinktypes: a link and the list of links, for weblink.c and webcover.c. */
#ifndef P2P_ENGINE_WEBLINKTYPES_H
#define P2P_ENGINE_WEBLINKTYPES_H

#include <jansson.h>
#include <sys/queue.h>

#include "crypto/sha256.h"
#include "engine/front/web/webscope.h"

struct weblink {
    TAILQ_ENTRY(weblink) entry;
    uint32_t id; /* no secret */
    uint8_t hash[SHA256_SIZE];
    char *group_id;
    char *name;       /* of its item; NULL: it is the group's link */
    char *path;       /* inside that item, or NULL */
    json_t *items;    /* that it covers: pins (webcover.h) by "BY/NAME" */
    json_t *sample;   /* of the files at `path` in the pinned version */
    uint32_t changes; /* versions in which `path` seemed to be another folder */
    json_t *guests;   /* [address, bytes, time] each, the latest first */
    int64_t made, until, sent;
    int64_t number; /* rises in the order of their making */
    enum webserver_kind kind;
    char *network; /* of one at home: webhome.h's identity */
    int64_t quota; /* bytes that guests may add; 0: none */
    char *inside;  /* if so: `path` as the disk spells it */
    struct webinbox *inbox;
    int told; /* the last failure of an upload that the user has heard of */
    bool is_for_player; /* neither stored nor listed */
    bool is_for_own_phone;
    bool has_new_upload; /* since the last version that had files at `path` */
    bool is_changed, has_new_pins; /* since it was stored */
};

struct weblinks {
    struct core *core;
    TAILQ_HEAD(, weblink) list;
    unsigned count;
    char *user_id; /* whose they are, or NULL */
    struct weblisten *listen;
    LIST_HEAD(, weblinkcmd) commands; /* that wait for a listener */
    struct timer *tick, *refresh, *review;
    size_t pins;      /* at the last review */
    json_t *fetching; /* hashes of the versions that webcover.c waits for */
    int64_t refreshed_ms;
    bool has_stale_cache; /* the last link has just ended */
};

#endif /* P2P_ENGINE_WEBLINKTYPES_H */
