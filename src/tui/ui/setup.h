/* SPDX-License-Identifier: MIT */
/* setup: what the main tells the screen before it starts. */
#ifndef P2P_TUI_SETUP_H
#define P2P_TUI_SETUP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct browser_source;
struct options;
struct recorder;
struct settings;

/* Strings are borrowed for as long as the screen runs; NULL means "not set". */
struct tui_setup {
    bool first_run;              /* no account yet: begin with the first page */
    bool is_old_profile;         /* from before 0.1; no login until the start */
    bool is_demo;                /* a recording plays: nothing is really done */
    bool has_demo;               /* the first page can offer one */
    const char *user;            /* who logged in last, offered in the dialog */
    const char *invitation;      /* begin with its page */
    const char *invitation_path; /* where one is kept that was put off */
    const char *local_tracker; /* on this computer; the first page offers it */
    const char *download_dir;  /* offered by "Download to..." */
    const char *home;          /* "~" of the file browser; NULL: $HOME */
    const char *share_dir;     /* where it begins; NULL: the present one */
    const struct browser_source *files; /* NULL: those of this computer */
    const char *history_path;      /* lines typed before; no file when NULL */
    const char *log_path;          /* where standard error goes meanwhile */
    struct settings *settings;     /* changed by the user; NULL: all built in */
    const struct options *options; /* of this run; NULL: there is no profile */
    const char *const *commands;   /* run first, in order */
    size_t command_count;
    struct recorder *recorder; /* is told every event; NULL: nobody is */
    int64_t now; /* the time that is shown, seconds since 1970; 0: the real */
};

#endif /* P2P_TUI_SETUP_H */
