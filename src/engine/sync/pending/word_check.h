/* SPDX-License-Identifier: MIT */
/* word_check: warns of typed --only and --exclude words that probably do not do
 * what the user meant. Each word is checked alone, against the file lists of
 * all items that the command is about. */
#ifndef P2P_ENGINE_WORD_CHECK_H
#define P2P_ENGINE_WORD_CHECK_H

#include <stdbool.h>
#include <stdint.h>

struct catalog;
struct core;
struct manifest;
struct word_check;

/* `only` and `exclude` have one word a line, or are NULL. */
struct word_check *word_check_new(const char *only, const char *exclude);

/* `check` and `m` may be NULL, here and below. */
void word_check_add_item(struct word_check *check, const struct manifest *m);

/* Who gets the warnings, and what is known when the check ends. */
struct word_report {
    uint64_t request; /* 0: nobody */
    const char *group;
    const struct catalog *items; /* of a rule for the whole group; or NULL */
    bool lacks_lists;            /* some file lists have not arrived */
    bool refuses_only; /* the command fails if an --only matches nothing */
};

/* Sends the warnings, frees `*check` and sets it to NULL. */
void word_check_end(struct word_check **check, struct core *c,
                    struct word_report to);

/* The whole check for a `get` of one item. */
void word_check_get(struct core *c, uint64_t request, const char *group,
                    const char *only, const char *exclude,
                    const struct manifest *m);

#endif /* P2P_ENGINE_WORD_CHECK_H */
