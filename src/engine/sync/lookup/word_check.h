/* SPDX-License-Identifier: MIT */
/* word_check: warns of --only and --exclude arguments ("words") that probably
 * do not do what the user meant, such as one that matches no file. Each word is
 * checked separately, against the manifests of all items that the command
 * covers. */
#ifndef P2P_ENGINE_WORD_CHECK_H
#define P2P_ENGINE_WORD_CHECK_H

#include <stdbool.h>
#include <stdint.h>

struct catalog;
struct core;
struct manifest;
struct word_check;

/* `only` and `exclude` have one word per line, or are NULL. word_check_end()
 * frees the result. */
struct word_check *word_check_new(const char *only, const char *exclude);

/* Matches the words against one item. Does nothing if `check` or `m` is
 * NULL. */
void word_check_add_item(struct word_check *check, const struct manifest *m);

/* Who gets the warnings, and what is known when the check ends. */
struct word_report {
    uint64_t request; /* the command to warn; 0: none */
    const char *group;
    /* The catalog, if a follow rule covers the whole group; or NULL. */
    const struct catalog *items;
    bool lacks_lists;  /* some manifests have not arrived */
    bool refuses_only; /* the command fails if an --only matches nothing */
};

/* Sends the warnings, frees `*check` and sets it to NULL. It may be NULL
 * already. */
void word_check_end(struct word_check **check, struct core *c,
                    struct word_report to);

/* Runs the whole check for a `get` of one item. Does nothing if `m` is NULL. */
void word_check_get(struct core *c, uint64_t request, const char *group,
                    const char *only, const char *exclude,
                    const struct manifest *m);

#endif /* P2P_ENGINE_WORD_CHECK_H */
