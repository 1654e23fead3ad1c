/* SPDX-License-Identifier: MIT */
/* plainsetup: the parameters of plain_run(), the command-line front end. */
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
    const char *const *commands; /* the -c lines; run first, in order */
    size_t command_count;
    struct setuplog *log; /* with --setup: the -c lines done; or NULL */
    struct subcommand *subcommand; /* parsed; run after the -c lines; or NULL */
    bool has_no_engine;            /* no engine runs, and none was started */
    bool has_spawned; /* this run started the engine in the background */
    bool owns_engine; /* the engine runs in this process */
    bool reads_input; /* --plain: finally run lines from standard input */
    bool serves;      /* --headless: finally serve until SIGTERM or SIGINT */
    bool is_new;      /* no account, no tracker: the prompt says how to begin */
    const char *invitation; /* to accept before anything else; or NULL */
    const char *first_dir;  /* download directory for the invitation's file */
    askinvitation_parser *parse_invitation;
    /* Returns the address of a tracker that runs on this computer, or NULL. */
    const char *(*find_local_tracker)(void);
    bool json;
    bool quiet;                   /* no progress and no notices */
    long timeout_s;               /* time limit for each command; 0: none */
    const char *password;         /* instead of asking; NULL: ask */
    const char *password_refusal; /* as in struct options */
    /* A password file that does not exist yet and is to receive a generated
     * password; or NULL. */
    const char *password_file;
    struct options *options; /* for "set" and "autostart" */
};

#endif /* P2P_TUI_PLAINSETUP_H */
