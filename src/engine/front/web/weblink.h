/* SPDX-License-Identifier: MIT */
/* weblink: stores the browser links of the logged-in user, and decides what
 * each one gives access to. A link is a URL with a secret token, by which a
 * guest without an account reads shared files. Only the SHA-256 of the token is
 * kept. Runs on the thread p2p-dl. */
#ifndef P2P_ENGINE_WEBLINK_H
#define P2P_ENGINE_WEBLINK_H

#include "engine/front/web/weblinktypes.h"
#include "engine/front/web/weblisten.h"

struct catalog_file;
struct core;
struct group;

enum {
    WEBLINK_RANDOM = 16, /* random bytes in a token */
    WEBLINK_TOKEN_SIZE = 2 * WEBLINK_RANDOM + 1,
    WEBLINK_ID_SIZE = 9, /* 8 hex digits and a NUL */
    WEBLINK_MAX = 1000,
    WEBLINK_GUESTS = 32, /* most recent guest addresses kept for a link */
};

/* Create c->web. `on_listener` is passed to weblisten_new() as its `cb`. */
void weblinks_open(struct core *c, const struct weblisten_settings *settings,
                   void (*on_listener)(struct core *c));
void weblinks_close(struct core *c);

/* Replace the links in memory with the stored ones of the current user. Call it
 * at startup, and after each login or logout. */
void weblinks_load(struct core *c);

/* At shutdown: close the listeners, store the changes and unload the links. */
void weblinks_stop(struct core *c);

/* End expired links, abort the responses of ended ones, store changes, and open
 * or close listeners as the remaining links need. A timer repeats this while
 * links exist. */
void weblinks_settle(struct core *c);

/* Soon fetch the file lists of the links' groups, unless they are current.
 * Called when a group's tracker has connected, to catch up on missed
 * changes. */
void weblinks_refresh(struct core *c);

/* Run weblinks_settle() at once, after a change of speed limits or network. */
void weblinks_recheck(struct core *c);

/* End the links to groups that the user is no longer in, so that they do not
 * work again if the user rejoins. */
void weblinks_group_lost(struct core *c);

/* Give `l` an id and a new random token, add it to the list and store it. Takes
 * ownership of `l`. The token is written to `token`, and cannot be recovered
 * later. */
void weblinks_add(struct weblinks *w, struct weblink *l,
                  char token[WEBLINK_TOKEN_SIZE]);
/* Delete `l` from the profile and free it. Call weblinks_settle() afterwards,
 * to abort its responses. */
void weblinks_end(struct weblinks *w, struct weblink *l);

/* Returns the link that has this token, or NULL. The comparison takes constant
 * time. */
const struct weblink *weblinks_match(const struct weblinks *w,
                                     const char *token);

struct weblink *weblink_new(void);
/* Free a link that is not in the list. NULL is allowed. */
void weblink_free(struct weblink *l);
/* Write the link's id to `out` in hex, and return `out`. */
const char *weblink_id(const struct weblink *l, char out[WEBLINK_ID_SIZE]);

/* Returns a message that says why the user may not have a link of this kind in
 * the group `g`, or NULL if it is allowed. `g` is NULL for a group that the
 * user is not in. */
const char *weblink_refusal(const struct group *g, enum webserver_kind kind);

/* Returns the copy that the link's uploads would go into: the folder from which
 * the user currently shares the link's item on this computer. NULL if there is
 * none, or it is unavailable, stopped or not the version that the link
 * covers. */
const struct index_row *weblink_original(struct core *c,
                                         const struct weblink *l);

/* Returns a message that says why the link may not serve `f` now, or NULL if it
 * may. The user must be in the link's group. */
const char *weblink_withholds(struct core *c, const struct weblink *l,
                              const struct catalog_file *f);

#endif /* P2P_ENGINE_WEBLINK_H */
