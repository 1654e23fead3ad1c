/* SPDX-License-Identifier: MIT */
/* argument: the names in the argument text of an action, like "[GROUP] FILE
 * [TO]", and the field of a command that each fills:
 *
 *   USER GROUP FILE     user, group, name
 *   KEY                 name
 *   NAME                as, of upload_file; else text
 *   PATH TO DIRECTORY   path (made absolute; "~/" is the home directory)
 *   PASSWORD NEW_PASSWORD  secret, secret2
 *   MESSAGE REASON ROLE TEXT COMMAND VALUE THEME PICTURE   text
 *   INVITATION WORD NUMBERS ID   text
 *   INSIDE              only, of download_file, revert and follow; else text
 *   PATTERN             exclude
 *   DATA NEW_PATH       text (made absolute)
 *   PIECE PIECE_SIZE N  number
 *   PLACE RATE          number ("2M", "none")
 *   SIZE                bytes ("20G")
 *   TIME                seconds ("7d")
 *
 * Options stand last: "[--hidden]" sets a bit of options, "[--for=TIME]" has a
 * value, and "[--upload[=SIZE]]" may have one.
 *
 * Typed lines, completion and the fields of forms use the same names.
 */
#ifndef P2P_TUI_ARGUMENT_H
#define P2P_TUI_ARGUMENT_H

#include <stdbool.h>
#include <stddef.h>

struct command;

enum { ARGUMENT_NAME = 24 /* bytes, with the NUL */ };

struct argument {
    char name[ARGUMENT_NAME];  /* "GROUP", "--delete" */
    char value[ARGUMENT_NAME]; /* of an option: "TIME"; or "" */
    bool optional;             /* "[TO]" may be left out */
    bool rest;                 /* "TEXT..." takes the rest of the line */
    bool value_is_optional;
};

/* The n-th of the text (from 0); false after the last. */
bool argument_at(const char *text, size_t n, struct argument *out);
bool argument_has(const char *text, const char *name);

/* The option that `word` names, with or without "=VALUE". */
bool argument_find_option(const char *text, const char *word,
                          struct argument *out);

/* Set the COMMAND_OPTION_ bit of an option without a value, such as "--all". */
void argument_set_flag(struct command *c, const char *name);

bool argument_is_path(const char *name);
bool argument_is_read(const struct command *c); /* its path must exist */

/* Where the command keeps it; NULL: it is a number. */
char **argument_field(struct command *c, const char *name);

/* Put a word there (NULL: none). Not for numbers. */
void argument_set(struct command *c, const char *name, const char *word);

/* The same for a word of the shell, in which nothing is expanded. */
void argument_set_literal(struct command *c, const char *name,
                          const char *word);

/* Is there an invitation in it, or what is left of one? It is a secret. */
bool argument_is_invitation(const char *text);

/* Whether `text` begins with "p2p:", or with the "p2ptui join" that is printed
 * before it. Blanks, quotes and the ">" of a quoted mail are skipped. */
bool argument_begins_invitation(const char *text);

/* Whether `text` (or NULL) has "p2p:" and enough letters for a group's code.
 * Only the engine can verify their checksum. */
bool argument_has_whole_code(const char *text);

#endif /* P2P_TUI_ARGUMENT_H */
