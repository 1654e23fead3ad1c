/* SPDX-License-Identifier: MIT */
/* remote: the engine runs in another process; commands and events of the front
 * end here go through the socket of the profile.
 */
#ifndef P2P_ATTACH_REMOTE_H
#define P2P_ATTACH_REMOTE_H

#include <stdbool.h>

struct attach_setup;
struct err;
struct front;
struct remote;

enum remote_end {
    REMOTE_NOT_YET,
    REMOTE_LEFT,    /* the engine goes on */
    REMOTE_QUIT,    /* it has ended, as this front end wanted */
    REMOTE_ENDED,   /* or somebody else */
    REMOTE_MOVED,   /* it was a script's; what is not answered is not done */
    REMOTE_LOST,    /* without a word */
    REMOTE_REFUSED, /* it is of no use to us: see the error */
};

/* Connect, and wait for its banner. P2P_ENOENT: there is none. P2P_EEXIST: it
 * stays, and this process is there to run one. P2P_EAGAIN: it was asked to give
 * way. Other codes with a sentence. */
int remote_new(const struct attach_setup *setup, struct front *front,
               struct remote **out, struct err *e);

/* The setting net.listen of the engine that runs with a profile; NULL if none
 * does. free() it. */
char *remote_listen_setting(const char *state_dir);

/* Releases it. */
enum remote_end remote_run(struct remote *r, struct err *e);

#endif /* P2P_ATTACH_REMOTE_H */
