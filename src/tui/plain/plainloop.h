/* SPDX-License-Identifier: MIT */
/* plainloop: the event loop of the command-line front end. It sends one command
 * at a time to the engine, waits for events, signals and input, and prints the
 * answer. plain.c decides which command comes next. */
#ifndef P2P_TUI_PLAINLOOP_H
#define P2P_TUI_PLAINLOOP_H

#include <stdint.h>

#include "msgq/command.h"
#include "tui/plain/askpass.h"
#include "tui/plain/plainanswer.h"
#include "tui/plain/plaininput.h"
#include "tui/plain/plainout.h"
#include "tui/plain/plainsetup.h"
#include "tui/plain/plainwrite.h"
#include "tui/plain/timelimit.h"

struct lineparse;

enum {
    PLAIN_OUTPUT_MAX = INT32_MAX, /* bytes; twice the largest reply */
    PLAIN_INTERRUPTED = 130,      /* exit status after SIGINT */
    PLAIN_SILENCE_MS = 1000, /* before "Connecting to the tracker" is shown */
};

/* The state of one run of the command-line front end. */
struct plain {
    const struct plain_setup *setup;
    struct link *link;
    struct plaininput input;
    struct plainwrite out;
    size_t next_command;           /* index into setup->commands */
    struct subcommand *subcommand; /* until all of it is sent */
    char *group;                   /* the group in use; NULL: none */
    uint64_t waiting; /* request ID of the running command; 0: none */
    struct timelimit limit;
    const char *command; /* name of the running command */
    /* A copy of the user's running command, so that it can be sent again. NULL
     * for a local command. */
    struct command *typed;
    enum command_kind sent; /* the kind that was sent last */
    bool was_refused;       /* the engine refused `typed` without a password */
    bool is_typed_in_shell; /* `typed` is the subcommand */
    struct askpass askpass;
    /* Input lines and replies go to the guide, or another caller of
     * plainloop_call(), instead of being run and printed. */
    bool is_guided;
    bool is_new;          /* nothing is set up yet */
    struct event *answer; /* the reply that plainloop_call() waits for */
    /* Request ID of a download that the guide began without waiting for it; 0:
     * none. */
    uint64_t begun;
    struct plain_share *share; /* of plainloop_call_share(); or NULL */
    struct plainout_warnings warnings;
    struct plainanswer sentences;
    struct rows found; /* search results that are not printed yet */
    bool input_is_tty;
    /* The exit status of the last command. */
    int status;
    /* The last `status` found a problem. That sets the exit status, but does
     * not stop later commands. */
    bool has_problem;
    bool leaving;     /* QUIT was sent */
    bool ends_engine; /* QUIT stops the engine, even if others use it */
    bool runs_on;     /* the engine keeps running after this run */
    bool has_warned;  /* plainloop_warn_unserved() has printed */
    /* A list has shown items that will not be shared, because the engine exits
     * with this run. */
    bool lists_unserved;
    bool is_calling; /* the tracker connection is still being tried */
    bool stopped;
    bool interrupted; /* by SIGINT: the exit status says so */
    int signals;      /* a signalfd */
    char *to_accept;  /* the group of a running accept_all; or NULL */
};

/* Print a result of the command `name` that was produced in this front end.
 * plainloop_print() frees `e`. plainloop_succeed() prints only with --json. */
void plainloop_print(struct plain *p, const char *name, struct event *e);
void plainloop_fail(struct plain *p, const char *name, int code,
                    const char *text);
void plainloop_succeed(struct plain *p, const char *name);

/* Print the prompt, if --plain is ready for a line from a terminal. */
void plainloop_prompt(struct plain *p);
/* Print `text` on standard error, except with -q, and free it. */
void plainloop_remark(struct plain *p, char *text);

/* Whether input and output are terminals, and there is no -c, --json or -q. */
bool plainloop_is_interactive(const struct plain *p);

/* If the engine exits with this run, warn once that members can download only
 * while p2ptui runs. */
void plainloop_warn_unserved(struct plain *p);

/* Send the user's command to the engine, first asking for any passwords that it
 * lacks. The answer is printed when it arrives. */
void plainloop_run(struct plain *p, const struct lineparse *line);
/* Send `c` directly, taking ownership. `name` (may be NULL) labels the answer,
 * and must stay valid until that arrives. */
void plainloop_send(struct plain *p, struct command *c, const char *name);

/* Block in one poll(), then handle signals, events, the time limit and
 * input. */
void plainloop_wait_once(struct plain *p);
/* Repeat that until the running command is answered or the loop has stopped. */
void plainloop_wait_for_answer(struct plain *p);

/* The `call` of struct guide, with a struct plain as `arg`: send `c`, taking
 * ownership, and block until the reply. Returns the reply, for event_free();
 * its code is P2P_ECANCELED if the run ends first. Set `is_guided` before the
 * first call, and call plainloop_end_questions() after the last. */
struct event *plainloop_call(void *arg, struct command *c);
/* The `share` of struct guide. */
struct event *plainloop_call_share(void *arg, struct command *c,
                                   void (*cb)(void *talk, const char *name),
                                   void *talk);
/* Clear `is_guided`, and handle a signal that arrived during a question. */
void plainloop_end_questions(struct plain *p);

/* Like plainloop_call(), for an extra query in the course of the user's
 * command. It sets `is_guided` itself, and preserves that command's name and
 * time limit. */
struct event *plainloop_call_aside(void *arg, struct command *c);

/* Send QUIT to detach from the engine, or with `ends_engine` to stop it. The
 * loop normally stops when the engine confirms. */
void plainloop_leave(struct plain *p);

#endif /* P2P_TUI_PLAINLOOP_H */
