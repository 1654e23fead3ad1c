/* SPDX-License-Identifier: MIT */
/* plainsetup: what a run of plain.h is to do. */
#ifndef P2P_TUI_PLAINSETUP_H
#define P2P_TUI_PLAINSETUP_H

#include <stdbool.h>
#include <stddef.h>

#include "tui/plain/askinvitation.h"

struct link;
struct options;
struct setuplog;
struct subcommand;

struct plain_setup {
    struct link *link;           /* to a running engine; borrowed */
    const char *const *commands; /* run first, in order */
    size_t command_count;
    struct setuplog *log;          /* of them, with --setup; or NULL */
    struct subcommand *subcommand; /* then this, parsed; or NULL */
    bool has_no_engine;            /* nothing would answer a request */
    bool has_spawned; /* the engine was put into the background for it */
    bool owns_engine; /* no other was running, so it runs in this process */
    bool reads_input; /* then lines from standard input */
    bool serves;      /* then serve until SIGTERM or SIGINT */
    bool is_new;      /* no account, no tracker: the prompt says how to begin */
    const char *invitation; /* to begin with, or NULL */
    const char *first_dir;  /* for the file that it offers */
    askinvitation_parser *parse_invitation;
    const char *(*find_local_tracker)(void); /* its address, or NULL */
    bool json;
    bool quiet;                /* no progress and no notices */
    long timeout_s;            /* a command may take so long; 0: for ever */
    const char *password;      /* instead of asking; NULL: ask */
    const char *password_file; /* is to get a made-up one; or NULL */
    struct options *options;   /* for "set" and "autostart" */
};

#endif /* P2P_TUI_PLAINSETUP_H */
