/* SPDX-License-Identifier: MIT */
/* plainanswer: answers in sentences, for a subcommand on a terminal. A table
 * names the function that words each command's answer; the other commands
 * print their rows (plainout.h). */
#ifndef P2P_TUI_PLAINANSWER_H
#define P2P_TUI_PLAINANSWER_H

#include <stdbool.h>
#include <stdint.h>

#include "msgq/rows.h"

struct buf;
struct command;
struct event;

struct plainanswer {
    /* Asks the engine what an answer lacks; as in struct guide. */
    struct event *(*call)(void *arg, struct command *c);
    void *arg;
    int64_t began;      /* seconds since 1970 */
    char *keepers;      /* a sentence on the copies of what is unpublished */
    bool is_new;        /* no account, no tracker */
    bool was_running;   /* the engine, before this run */
    bool hosts;         /* the profile's own tracker runs */
    struct rows shared; /* ROWS_FILES: what this run has shared */
    size_t found;       /* results of a search that are printed */
    size_t found_here;  /* those of them that need no download */
};

/* Before `c` is sent: find out what its answer can no longer ask for. */
void plainanswer_prepare(struct plainanswer *a, struct command *c);

/* Append the sentences (prose.h) for the reply `e` to `c`, with its text.
 * False if that command has none. */
bool plainanswer_success(struct plainanswer *a, const struct command *c,
                         struct event *e, struct buf *out);

/* Append a line for each of these results of a search. */
void plainanswer_found(struct plainanswer *a, const struct rows *rows,
                       struct buf *out);

/* What is said once, after the last path of `share`; free(). It
 * releases `a`. */
char *plainanswer_end(struct plainanswer *a);

char *plainanswer_quit(const struct plainanswer *a); /* free() */

/* Reword the failure `e` of the command `name` (or NULL), where a person needs
 * other advice than a script. `c` may be NULL. */
void plainanswer_failure(struct plainanswer *a, const char *name,
                         const struct command *c, struct event *e);

#endif /* P2P_TUI_PLAINANSWER_H */
