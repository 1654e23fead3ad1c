/* SPDX-License-Identifier: MIT */
/* guide: the first minute without a screen: one question after the other, each
 * with an answer that Enter takes. */
#ifndef P2P_TUI_GUIDE_H
#define P2P_TUI_GUIDE_H

#include <stdbool.h>

struct askpass;
struct command;
struct event;
struct lineparse;

/* `name` is that of the item. */
typedef void guide_hashing_cb(void *talk, const char *name);

struct guide {
    /* Takes `c`, and returns its answer; P2P_ECANCELED when p2ptui ends. */
    struct event *(*call)(void *arg, struct command *c);
    void (*begin)(void *arg, struct command *c); /* does not wait; or NULL */
    char *(*read)(void *arg); /* a line; NULL: no more come */
    void *arg;
    const char *download_dir; /* NULL: no download is offered */
    bool is_terminal;
    const char *password; /* from the environment or a file; or NULL */
    bool may_use_dht;     /* so a first share asks for net.dht = always */
    /* Like `call`, for a share. If that is still running when hashing begins,
     * `cb` is called, and may use `call`. */
    struct event *(*share)(void *arg, struct command *c, guide_hashing_cb *cb,
                           void *talk);
};

/* Is it a pasted invitation, or one of the words start, login and demo? */
bool guide_knows(const char *line);

/* Go through what that line begins. Returns the answer that it failed with, or
 * NULL. */
struct event *guide_run(const struct guide *g, const char *line);

/* The same for the subcommands "share" and "join" of a new profile,
 * with one question for all. It also finishes a set-up that has failed.
 * Returns the answer. */
struct event *guide_begin(const struct guide *g, const struct lineparse *line);

/* Run "invite", and print the message for the friend. Returns the answer. */
struct event *guide_invite(const struct guide *g, const struct command *c);

/* Put the new account `user` in the place of the present one. It asks for
 * passwords as passwd does, and for nothing else. Returns the answer. */
struct event *guide_replace_account(const struct guide *g, struct askpass *a,
                                    const char *user);

/* The command of `accept_all` that follows the answer `e`; NULL at the end. */
struct command *guide_accept_next(const char *group, const struct event *e);

#endif /* P2P_TUI_GUIDE_H */
