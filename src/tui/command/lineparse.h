/* SPDX-License-Identifier: MIT */
/* lineparse: a typed line into an action and the command it makes. Pure; used
 * by the ":" line, --plain, -c and subcommands alike.
 *
 * Words are separated by blanks; quotes ("..." and '...') and backslashes keep
 * blanks inside a word. Of the arguments (ui/argument.h) those that may be left
 * out are left out in their order. Options may stand anywhere behind the
 * command, their value behind "=" or as the next word.
 */
#ifndef P2P_TUI_LINEPARSE_H
#define P2P_TUI_LINEPARSE_H

#include <stdbool.h>
#include <stddef.h>

struct action;
struct command;
struct err;

enum {
    LINEPARSE_LINE_MAX = 8192, /* bytes of a line; twice a longest path */
    LINEPARSE_WORDS_MAX = 64,
};

struct lineparse {
    const struct action *action; /* NULL for an empty line or a comment */
    struct command *command;     /* fields filled from the words (kind is the
                                    action's; meaningless for local ones) */
    bool had_secret; /* the line held a password or an invitation: keep it out
                        of histories */
    bool is_literal; /* the words are the shell's */

    /* Of "share A B C GROUP": B and C. Of "get A B C DIR/": A, B and C. */
    char **paths;
    size_t path_count;
    size_t next_path; /* the first that `command` has not had */
};

/* Parse `line`. `group` is the group in use (NULL: none): it fills GROUP when
 * the words leave it out. P2P_EUSAGE with a sentence that says what to type.
 * On 0 release with lineparse_close(). */
int lineparse_line(const char *line, const char *group, struct lineparse *out,
                   struct err *e);

/* The same for the words of a subcommand. None is unquoted or expanded, "--"
 * ends the options, and an unknown option is refused. `group` is NULL, or the
 * first argument, which the words leave out. */
int lineparse_words(char *const *words, size_t count, const char *group,
                    struct lineparse *out, struct err *e);
void lineparse_close(struct lineparse *p);

/* One more PATH for `share`. */
int lineparse_add_path(struct lineparse *p, const char *word, struct err *e);

/* Put the next of `paths` into the command. Returns false after the last. */
bool lineparse_next_path(struct lineparse *p);

/* P2P_EUSAGE for a word that is no command, with the nearest one in `e`. */
int lineparse_unknown(const char *word, bool is_literal, struct err *e);

/* Does `c`, filled in otherwise, lack an argument that must not be left out? */
bool lineparse_lacks(const struct action *a, struct command *c);

/* Does the command want a password that the line left out? Which one, as a
 * field of struct command: 1 secret, 2 secret2, 0 none. */
int lineparse_missing_secret(const struct lineparse *p);

/* Split into words (new memory, lineparse_free_words). P2P_EUSAGE for an open
 * quote, P2P_ETOOBIG. */
int lineparse_split(const char *line, char ***words, size_t *count,
                    struct err *e);
void lineparse_free_words(char **words, size_t count);

/* The words with a blank between each two; free(). */
char *lineparse_join(char *const *words, size_t count);

#endif /* P2P_TUI_LINEPARSE_H */
