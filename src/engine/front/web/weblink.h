/* SPDX-License-Identifier: MIT */
/* weblink: the links for browsers of who is logged in, and what each lets a
 * guest have. Only the SHA-256 of a link's token is kept. Lives on p2p-dl.
 */
#ifndef P2P_ENGINE_WEBLINK_H
#define P2P_ENGINE_WEBLINK_H

#include "engine/front/web/weblinktypes.h"
#include "engine/front/web/weblisten.h"

struct catalog_file;
struct core;
struct group;

enum {
    WEBLINK_RANDOM = 16, /* bytes of a token */
    WEBLINK_TOKEN_SIZE = 2 * WEBLINK_RANDOM + 1,
    WEBLINK_ID_SIZE = 9, /* 8 hex digits and a NUL */
    WEBLINK_MAX = 1000,
    WEBLINK_GUESTS = 32, /* addresses that a link remembers */
};

/* Make c->web; `on_listener` is that of weblisten_new(). */
void weblinks_open(struct core *c, const struct weblisten_settings *settings,
                   void (*on_listener)(struct core *c));
void weblinks_close(struct core *c);

/* At the start, and when somebody else or nobody is logged in. */
void weblinks_load(struct core *c);

/* The engine stops: store the counts, and close the listeners. */
void weblinks_stop(struct core *c);

/* End the links whose time is over, cut what ended ones were sending, and keep
 * the listeners that the others need. */
void weblinks_settle(struct core *c);

/* A group's tracker is connected: ask what the links have missed. */
void weblinks_refresh(struct core *c);

/* Apply new speed limits to the guests' transfers at once. */
void weblinks_recheck(struct core *c);

/* I am out of some group: its links stay ended even if I come back. */
void weblinks_group_lost(struct core *c);

/* Takes `l`, which lacks only id and hash, and stores it. */
void weblinks_add(struct weblinks *w, struct weblink *l,
                  char token[WEBLINK_TOKEN_SIZE]);
void weblinks_end(struct weblinks *w, struct weblink *l); /* then settle */

const struct weblink *weblinks_match(const struct weblinks *w,
                                     const char *token); /* or NULL */

struct weblink *weblink_new(void);
void weblink_free(struct weblink *l); /* one that was not added; or NULL */
const char *weblink_id(const struct weblink *l, char out[WEBLINK_ID_SIZE]);

/* Why I may not have such a link in `g` (NULL: I am not in it), as a sentence;
 * NULL when I may. */
const char *weblink_refusal(const struct group *g, enum webserver_kind kind);

/* Is it a link for home, and this computer elsewhere? */
bool weblink_is_away(const struct weblinks *w, const struct weblink *l);

/* Its item, if that is a folder which this computer publishes now; or NULL. */
const struct index_row *weblink_original(struct core *c,
                                         const struct weblink *l);

/* Why this item may not leave by the link now, or NULL. I am in its group. */
const char *weblink_withholds(struct core *c, const struct weblink *l,
                              const struct catalog_file *f);

#endif /* P2P_ENGINE_WEBLINK_H */
