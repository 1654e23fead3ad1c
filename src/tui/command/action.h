/* SPDX-License-Identifier: MIT */
/* action: everything a person can ask for, a row each: its name, keys, menu
 * entry and command, when it is possible, what it does, what is asked before
 * and said after it. Menus, keys, the key bar, help, completion, the ":" line,
 * --plain, -c and the man page's command section all come from the rows, so
 * nothing exists in one place only.
 *
 * They stand in action_account.c, action_group.c and so on, below the functions
 * that nobody else calls. perform.c says in which order those are called.
 */
#ifndef P2P_TUI_ACTION_H
#define P2P_TUI_ACTION_H

#include <stdbool.h>
#include <stddef.h>

#include "msgq/command.h"
#include "tui/setting/setting.h"
#include "tui/ui/view.h"

struct event;
struct ui_request;

enum action_menu {
    ACTION_MENU_NONE,
    ACTION_MENU_ACCOUNT,
    ACTION_MENU_GROUP,
    ACTION_MENU_FILE,
    ACTION_MENU_TRANSFER,
    ACTION_MENU_VIEW,
    ACTION_MENU_CLUSTER,
    ACTION_MENU_HELP,
    ACTION_MENU_COUNT
};

/* In place of a command of the engine: the screen does it itself. */
#define ACTION_LOCAL COMMAND_KIND_COUNT

/* Which of several marked files it is done with, all at once. */
enum action_marks {
    ACTION_MARKS_NONE, /* it knows only what is chosen */
    ACTION_MARKS_ALL,
    ACTION_MARKS_HERE, /* those on this computer */
};

struct action {
    /* What people see and type. The first eleven are given in this order. */
    const char *id; /* stable word, unique, for tests: "group.create" */
    enum action_menu menu;
    const char *label;     /* of the menu entry, N_(); "..." asks for more */
    const char *key;       /* "c" or "s F7"; NULL: none */
    const char *bar;       /* word in the line of keys, N_(); NULL: not there */
    const char *command;   /* name on the command line; NULL: none */
    const char *aliases;   /* other names, separated by blanks; NULL: none */
    const char *arguments; /* "[GROUP] FILE [TO]": see argument.h */
    const char *help;      /* one sentence, N_() */
    unsigned contexts;     /* ACTION_IN_... */
    enum command_kind kind; /* sent to the engine, or ACTION_LOCAL */

    bool has_no_entry; /* a pane or another entry leads to it */
    bool takes_away;   /* something from somebody: lines of keys name it last */
    bool group_in_use; /* which a typed line means when it leaves GROUP out */

    /* When it is possible. */
    bool offline;   /* also without a login */
    bool any_group; /* GROUP is none that was chosen before */
    bool or_group;  /* without a chosen FILE it is about the whole group */
    unsigned roles; /* 1 << enum group_role: in which groups; 0: all of mine */
    /* Why not with what is chosen, as a sentence; NULL: it is possible. */
    const char *(*why_not)(const struct ui *ui, const struct selection *at);

    /* What it does. */
    int value; /* which one, for rows that share a function */
    enum action_marks marks;
    /* What it does if a served directory's row is chosen. Without this, an
     * action with `marks` asks about the files below, and no other applies. */
    void (*on_directory)(struct ui *ui);
    /* What its key means for what is chosen; NULL: always the same. */
    const struct action *(*means)(const struct ui *ui,
                                  const struct selection *at);
    /* From a key or the menu, or without a password: ask for what `c` lacks. */
    void (*form)(struct ui *ui, struct command *c);
    unsigned wish; /* UI_... bits: the loop does it */
    /* Do it on the screen: without arguments, or with those in `c`, which has
     * `value` as its number. */
    void (*act)(struct ui *ui);
    void (*run)(struct ui *ui, const struct command *c);
    /* Show the answer in a view. False: the engine must be asked. */
    bool (*show)(struct ui *ui, struct command *c);
    bool shows_rows; /* of the answer, in a dialog */
    /* Or shows the answer in its own way; nothing else is said. */
    void (*answer)(struct ui *ui, struct ui_request *r, struct event *e);

    /* The question before it, which takes the command; or one about several
     * files, which takes the commands, not the array. The setting turns it off
     * (0: none can). */
    void (*ask)(struct ui *ui, struct command *c);
    void (*ask_about)(struct ui *ui, struct command *const *c, size_t count);
    enum setting_id asks;
    /* Typed in full it runs at once, or the next typed line would answer the
     * question. It still asks if the user has turned its setting on. */
    bool runs_if_typed;

    /* After it: N_(), with %s for the group, user or file it is about. */
    const char *done, *failed;
    /* Does a notice of the engine say it already? */
    bool (*is_said)(const struct ui *ui, const struct ui_request *r);
    void (*after)(struct ui *ui, const struct ui_request *r); /* new rows */
};

/* The rows of a file. */
struct action_rows {
    const struct action *rows;
    size_t count;
};

extern const struct action_rows action_account, action_group, action_file,
    action_version, action_link, action_news, action_speed, action_view,
    action_cluster, action_help;

/* The why_not of actions that need the right to read the chosen group. */
const char *action_why_not_read(const struct ui *ui,
                                const struct selection *at);

size_t action_count(void);
const struct action *action_at(size_t n); /* n < action_count() */

/* By name or alias, exactly; NULL when there is none. */
const struct action *action_find_command(const char *word);

/* The same at the beginning of a line's words: a name may have two of them.
 * `used` says how many it took (0: there is none, NULL). */
const struct action *action_find_words(char *const *words, size_t count,
                                       size_t *used);

/* By its stable word; NULL when there is none. */
const struct action *action_find(const char *id);

/* The first action that sends this command, or NULL. */
const struct action *action_for_kind(enum command_kind kind);

/* The action of a key name ("d", "F5", "^L") in a context, or NULL. What it
 * means there counts for more than what it means anywhere; context 0 is any
 * place without keys of its own. */
const struct action *action_for_key(const char *key, unsigned context);

/* The shortest of its names, which the help of the shell teaches. */
enum { ACTION_NAME = 24 /* bytes, with the NUL */ };
const char *action_short_name(const struct action *a, char out[ACTION_NAME]);

/* The command most like `word`, for "did you mean"; NULL when nothing is. */
const struct action *action_nearest(const char *word);

/* The n-th action (from 0) whose command or alias begins with what is typed,
 * then those with it inside their name; NULL after the last. */
const struct action *action_complete(const char *typed, size_t n);

/* "Account", "Group", ... in the language of the user; "": no menu. */
const char *action_menu_title(enum action_menu menu);

#endif /* P2P_TUI_ACTION_H */
