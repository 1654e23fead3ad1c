/* SPDX-License-Identifier: MIT */
/* options: the command line, the environment and the configuration file of
 * p2ptui, read into one struct. One table makes the parser and --help.
 *
 * Precedence: built in < system file < user's file < environment P2PTUI_... <
 * command line. What the files may say is the table of tui/setting/setting.h.
 */
#ifndef P2P_TUI_OPTIONS_H
#define P2P_TUI_OPTIONS_H

#include <stdbool.h>
#include <stddef.h>

#include "tui/setting/setting.h"
#include "util/contact.h"

struct buf;
struct err;

enum {
    OPTIONS_COMMANDS_MAX = 256, /* -c options */
};

enum options_mode {
    OPTIONS_SCREEN,
    OPTIONS_PLAIN,    /* lines from standard input */
    OPTIONS_COMMANDS, /* only -c, or a subcommand */
    OPTIONS_HEADLESS,
    OPTIONS_HELP, /* print and exit 0 */
    OPTIONS_VERSION,
    OPTIONS_PRINT_CONFIG,
};

/* A line of a settings file whose key is not a setting. */
struct unknown_key {
    char *path, *key;
    int line;
    const char *nearest; /* the setting that may be meant, or NULL */
};

struct options {
    enum options_mode mode;
    struct contact trackers[CONTACT_LIST_MAX];
    size_t tracker_count;
    struct contact listen; /* host "" and port 0 by default */
    char *profile;         /* "default" */
    char *state_dir;       /* absolute */
    char *download_dir;    /* absolute */
    char *first_dir;       /* the same for the file that an invitation offers */
    char *invitation; /* of the command line, where it is blanked; or NULL */
    char *demo;       /* recording to play, absolute; or NULL */
    char *record;     /* file to make, absolute; or NULL */
    bool json, quiet;
    bool in_background;       /* OPTIONS_HEADLESS, in a process of its own */
    bool has_profile;         /* --profile or --state-dir was given */
    bool has_config;          /* settings.path was named, or --no-config */
    long timeout_s;           /* a command may take so long; 0: for ever */
    struct settings settings; /* with all of the above that may be kept */
    char *password_file;      /* that was named, and is not there yet */
    char *password;           /* from a file or the environment; wiped */
    char *password_refusal;   /* the error if that file is not UTF-8; or NULL */
    const char *commands[OPTIONS_COMMANDS_MAX]; /* borrowed from argv */
    size_t command_count;
    bool is_setup; /* each of them needs to succeed only once */
    bool has_subcommand;
    bool has_wrong_line; /* options_read() failed only for a line of a file, and
                            has read everything else */
    struct unknown_key *unknown_keys;
    size_t unknown_key_count;
};

/* Read everything. P2P_EUSAGE or another code with a sentence in `e`. Release
 * with options_close() in any case. A subcommand is not in `argv` any more. */
int options_read(int argc, char **argv, bool has_subcommand,
                 struct options *out, struct err *e);
void options_close(struct options *o);

/* Find the profile's directory and the user's settings file, without reading
 * either; free() both. Returns false if no such file is used. */
bool options_locate(int argc, char **argv, char **state_dir, char **settings);

/* The index of the first word that is no option and no value of one. */
int options_first_operand(int argc, char **argv);

/* Is it a valid command line with the operands HOST PORT [LISTEN_PORT]? */
bool options_name_tracker(int argc, char **argv);

/* Is `word` an option that is spelled in full? Then `value` is the name of its
 * value if that is the next word, else NULL. */
bool options_know(const char *word, const char **value);
const char *options_name(size_t n); /* "json"; NULL after the last */

/* Append the text of --help, with that overview of the commands. */
void options_help(struct buf *out, const struct buf *overview);
void options_print_version(void);
void options_print_config(const struct options *o);

#endif /* P2P_TUI_OPTIONS_H */
