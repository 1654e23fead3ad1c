/* SPDX-License-Identifier: MIT */
/* plainanswer_lists: the part of plainanswer that formats lists, and the types
 * and helpers that both of its source files use. */
#ifndef P2P_TUI_PLAINANSWER_LISTS_H
#define P2P_TUI_PLAINANSWER_LISTS_H

#include <stdbool.h>
#include <stdint.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/rows.h"

struct buf;

/* The state that all answers of one run of the program share. */
struct plainanswer {
    /* Queries the engine for facts that a reply lacks; as in struct guide. */
    struct event *(*call)(void *arg, struct command *c);
    void *arg;
    int64_t began;    /* start of the run, in seconds since 1970 */
    char *keepers;    /* for `unpublish`: a clause on who has a copy; or NULL */
    bool is_new;      /* no account, no tracker */
    bool was_running; /* the engine runs independently of this run */
    bool hosts;       /* the profile's own tracker runs */
    bool is_paused;   /* the engine has warned of paused transfers */
    struct rows shared; /* ROWS_FILES: what this run has shared */
    size_t found;       /* search results printed so far */
    size_t found_here;  /* those of them that need no download */
};

/* One reply while it is being turned into sentences. */
struct answer {
    struct plainanswer *run;
    const struct command *command;
    /* The reply's text is printed after the sentences, unless it was used or
     * dropped before. */
    struct event *reply;
    const struct rows *rows;
    struct buf *out;
};

/* Append a sentence to the answer, formatted as by prose_format(). */
#define SAY(a, ...) answer_put((a)->out, prose_format(__VA_ARGS__))

/* Append one line for each search result in `rows`, and count them in `a`. */
void plainanswer_found(struct plainanswer *a, const struct rows *rows,
                       struct buf *out);

/* Append the styled text `safe` (prose.h) to `out`, then wipe and free it. */
void answer_put(struct buf *out, char *safe);
/* Send a command of this kind about `group` (may be NULL). Returns the reply,
 * for event_free(). */
struct event *answer_ask(const struct plainanswer *run, enum command_kind kind,
                         const char *group);
/* Append a comma and `more` to the string `*details`. Frees `more`. */
void answer_add_detail(char **details, char *more);
/* Move the text of the engine's reply, if it has any, to the output. */
void answer_put_engine_text(struct answer *a);
/* Drop the text of the engine's reply if it equals `known`, which the sentences
 * say already. Returns whether it did. Frees `known`. */
bool answer_drop_engine_text(struct answer *a, char *known);
/* Append the answers to `ls`, `contents`, `search`, `versions` and `trash`. */
void answer_word_files(struct answer *a);
void answer_word_contents(struct answer *a);
void answer_word_search(struct answer *a);
void answer_word_versions(struct answer *a);
void answer_word_trash(struct answer *a);
/* List who has these copies, as in "this computer, bob and eve (last online
 * Tue)". With `skips_own`, leave out this computer and the dates. Returns NULL
 * if nobody is listed; the caller frees the result. */
char *answer_name_holders(const struct row_copy *copies, size_t count,
                          bool skips_own);
/* Append the answer to `copies`. */
void answer_word_copies(struct answer *a);

#endif /* P2P_TUI_PLAINANSWER_LISTS_H */
