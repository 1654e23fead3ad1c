/* SPDX-License-Identifier: MIT */
/* attach_setup: what the main tells the module of itself and its engine. */
#ifndef P2P_ATTACH_ATTACH_SETUP_H
#define P2P_ATTACH_ATTACH_SETUP_H

#include <stdbool.h>

struct err;
struct link;

enum attach_role {
    ATTACH_SCRIPT,     /* an engine that it starts ends with it */
    ATTACH_SCREEN,     /* starts another one when its engine dies */
    ATTACH_HEADLESS,   /* is there to run the engine; waits for a script's */
    ATTACH_BACKGROUND, /* the same, but ends when the last screen or
                          ATTACH_SPAWNS leaves and nobody is logged in */
};

/* Bits in COMMAND_ATTACH. An engine that runs only because of `join` is
 * provisional: it gives way to one that is started with other wishes. */
enum {
    ATTACH_SPAWNS = 4, /* this front end starts engines in the background */
    ATTACH_PROVISIONAL = 8, /* it has started this one, for `join` */
    ATTACH_KEEP = 16,       /* no front end: the engine is wanted as it is */
    ATTACH_REPLACE = 32,    /* no front end: a provisional engine is to end */
};

/* All is borrowed until attach_end(). The functions may run on any thread. */
struct attach_setup {
    enum attach_role role;
    struct link *link; /* of the front end */
    const char *state_dir;
    const char *download_dir;
    bool is_usual_dir;    /* no option has named it */
    bool has_options;     /* the command line says how an engine is to work */
    bool is_provisional;  /* spawn() has started an engine for `join` */
    const char *trackers; /* named for this run, one a line; or NULL */
    const char
        *settings;      /* "KEY=VALUE" lines: what an engine here would take, */
    const char *wishes; /* and those of them that the user has set */
    /* An engine in this process. P2P_EAGAIN: the profile is locked. */
    int (*start)(void *arg, struct link *link, struct err *e);
    void (*join)(void *arg);
    /* Or in another one, which stays; true when it is ready. NULL: never. */
    bool (*spawn)(void *arg);
    /* Who holds the profile is worth any wait. May be NULL. */
    bool (*is_upgrading)(void *arg);
    void *arg;
};

#endif /* P2P_ATTACH_ATTACH_SETUP_H */
