/* SPDX-License-Identifier: MIT */
/* plainanswer_lists: the part of plainanswer.c that words lists. */
#ifndef P2P_TUI_PLAINANSWER_LISTS_H
#define P2P_TUI_PLAINANSWER_LISTS_H

#include <stdbool.h>
#include <stdint.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/rows.h"

struct buf;

/* The answers of one run. */
struct plainanswer {
    /* Asks the engine what an answer lacks; as in struct guide. */
    struct event *(*call)(void *arg, struct command *c);
    void *arg;
    int64_t began;      /* seconds since 1970 */
    char *keepers;      /* a sentence on the copies of what is unpublished */
    bool is_new;        /* no account, no tracker */
    bool was_running;   /* the engine, before this run */
    bool hosts;         /* the profile's own tracker runs */
    bool is_paused;     /* the engine has warned that transfers wait */
    struct rows shared; /* ROWS_FILES: what this run has shared */
    size_t found;       /* results of a search that are printed */
    size_t found_here;  /* those of them that need no download */
};

/* One answer while it is worded. */
struct answer {
    struct plainanswer *run;
    const struct command *command;
    struct event *reply; /* its text, unless taken, follows the sentences */
    const struct rows *rows;
    struct buf *out;
};

#define SAY(a, ...) answer_put((a)->out, prose_format(__VA_ARGS__))

/* Append a line for each of these results of a search. */
void plainanswer_found(struct plainanswer *a, const struct rows *rows,
                       struct buf *out);

void answer_put(struct buf *out, char *safe);
struct event *answer_ask(const struct plainanswer *run, enum command_kind kind,
                         const char *group);
void answer_add_detail(char **details, char *more);
void answer_put_engine_text(struct answer *a);
bool answer_drop_engine_text(struct answer *a, char *known);
void answer_word_files(struct answer *a);
void answer_word_contents(struct answer *a);
void answer_word_search(struct answer *a);
void answer_word_versions(struct answer *a);
void answer_word_trash(struct answer *a);
char *answer_name_holders(const struct row_copy *copies, size_t count,
                          bool skips_own);
void answer_word_copies(struct answer *a);

#endif /* P2P_TUI_PLAINANSWER_LISTS_H */
