/* SPDX-License-Identifier: MIT */
/* plainloop: the event loop of the front end without a screen. It sends one
 * command at a time to the engine, waits for events, signals and input, and
 * prints the answer. plain.c decides which command comes next. */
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
    PLAIN_OUTPUT_MAX = INT32_MAX, /* bytes; twice what an answer has */
    PLAIN_INTERRUPTED = 130,      /* exit status after SIGINT */
    PLAIN_SILENCE_MS = 1000,      /* before a command says what it waits for */
};

struct plain {
    const struct plain_setup *setup;
    struct link *link;
    struct plaininput input;
    struct plainwrite out;
    size_t next_command;           /* of setup->commands */
    struct subcommand *subcommand; /* until all of it is sent */
    char *group;                   /* in use; NULL: none */
    uint64_t waiting; /* request of the command that runs; 0: none */
    struct timelimit limit;
    const char *command;    /* its name */
    struct command *typed;  /* itself, to be sent again; NULL for a local one */
    enum command_kind sent; /* for it, last */
    bool was_refused;       /* for want of the password */
    bool is_typed_in_shell; /* it is the subcommand */
    struct askpass askpass;
    bool is_guided;       /* the guide takes lines and answers */
    bool is_new;          /* nothing is set up yet */
    struct event *answer; /* for the guide */
    uint64_t begun; /* by the guide, which did not wait for it; 0: nothing */
    struct plainout_warnings warnings;
    struct plainanswer sentences;
    struct rows found; /* by the running search, and not printed yet */
    bool input_is_tty;
    int status;
    bool has_problem; /* by the last `status`, which stops no later command */
    bool leaving;     /* QUIT was sent */
    bool ends_engine; /* also one that others use */
    bool runs_on;     /* the engine, after this */
    bool has_warned;  /* that it does not */
    bool lists_unserved; /* a list had items that no running engine shares */
    bool is_calling;     /* the tracker has neither answered nor failed yet */
    bool stopped;
    bool interrupted; /* by SIGINT: the exit status says so */
    int signals;      /* signalfd */
    char *to_accept;  /* accept_all: the group whose list was asked for */
};

/* Print the answer to the command `name`, which this process has made. The
 * first takes `e`. Success is printed only as JSON. */
void plainloop_print(struct plain *p, const char *name, struct event *e);
void plainloop_fail(struct plain *p, const char *name, int code,
                    const char *text);
void plainloop_succeed(struct plain *p, const char *name);

void plainloop_prompt(struct plain *p);             /* if one is due */
void plainloop_remark(struct plain *p, char *text); /* takes; not with -q */

/* Input and output are terminals, and there is no -c, --json or -q. */
bool plainloop_is_interactive(const struct plain *p);

/* Warn once if what is shared will end with this run. */
void plainloop_warn_unserved(struct plain *p);

/* Send a typed command, with the passwords that it needs, or take and send `c`.
 * The answer is printed when it comes. */
void plainloop_run(struct plain *p, const struct lineparse *line);
void plainloop_send(struct plain *p, struct command *c, const char *name);

void plainloop_wait_once(struct plain *p);
void plainloop_wait_for_answer(struct plain *p);

/* The `call` of struct guide, with a struct plain as `arg`. Set `is_guided`
 * before the first call, and end the questions after the last. */
struct event *plainloop_call(void *arg, struct command *c);
void plainloop_end_questions(struct plain *p);

/* The same while the answer to the typed command is being worded. */
struct event *plainloop_call_aside(void *arg, struct command *c);

/* Leave the engine. The run ends when that is confirmed. */
void plainloop_leave(struct plain *p);

#endif /* P2P_TUI_PLAINLOOP_H */
