/* SPDX-License-Identifier: MIT */
/* form: the dialogs that ask for what an action needs, then send it. */
#ifndef P2P_TUI_FORM_H
#define P2P_TUI_FORM_H

#include <stdbool.h>

#include "msgq/command.h"
#include "tui/widget/dialog.h"

struct browser;
struct event;
struct row_file;
struct rows;
struct ui;
struct ui_request;

/* Send `c` again, with the password. */
void form_unlock(struct ui *ui, const struct command *c, const char *title);

/* The ui_reply_cb of COMMAND_INVITES, and of COMMAND_LINKS. */
void form_links(struct ui *ui, struct ui_request *r, struct event *e);
void form_invites(struct ui *ui, struct ui_request *r, struct event *e);

/* The answers to COMMAND_SESSIONS and COMMAND_REVOKE. */
void form_sessions(struct ui *ui, struct ui_request *r, struct event *e);
void form_revoked(struct ui *ui, struct ui_request *r, struct event *e);

/* ---- Files and answers -------------------------------------------------- */

/* A browser at `start` (NULL: the present directory), and how a dialog shows
 * it. The caller frees it. */
struct browser *form_browser(struct ui *ui, const char *start);
extern const struct dialog_widget form_browser_widget;

/* The progress of ui->sharing. */
void form_hashing(struct ui *ui);
void form_share(struct ui *ui, const char *group);
/* Choose a file, or a folder, in a browser over dialog `below`; the path goes
 * into its field. */
void form_pick(struct ui *ui, struct dialog *below, const char *field,
               bool directory);
void form_download(struct ui *ui);
/* Ask for another folder for a download that was refused. */
void form_download_elsewhere(struct ui *ui, const struct command *c);
/* Load what is marked, or what is chosen, into the folder for downloads. */
void form_download_now(struct ui *ui);
void form_download_shown(struct ui *ui); /* look_offer(), whatever is marked */

/* Ask whether to stop, remove or unpublish these files; the kind of the first
 * command is chosen at first. Takes the commands, not the array. */
void form_remove(struct ui *ui, struct command *const *c, size_t count);
/* Is one of their files here, and confirmed by no other computer? */
bool form_is_only_here(const struct ui *ui, struct command *const *c,
                       size_t count);
bool form_may_unpublish(const struct ui *ui, const char *group,
                        const char *name);
/* The same by its row, which may be NULL. */
bool form_may_unpublish_file(const struct ui *ui, const char *group,
                             const struct row_file *f);

/* Ask whether to send `kind` for the files of the marked or chosen directories.
 * `removes`: with the question of form_remove(), and not by `verb`. */
void form_directory(struct ui *ui, enum command_kind kind, const char *verb,
                    bool removes);
void form_directory_details(struct ui *ui); /* of the chosen one */

/* Follow the folder that `c` names, or else its group; or change that rule. */
void form_follow(struct ui *ui, struct command *c);
/* The rule of the group; a new one selects only the chosen directory. */
void form_follow_directory(struct ui *ui);
/* Asks first where that would undo edits. */
void form_repair(struct ui *ui, const struct command *about);
/* Share the original that `about` names again, with COMMAND_OPTION_ bits. */
void form_publish(struct ui *ui, const struct command *about, int64_t options);
/* The answers to COMMAND_FOLLOWS, COMMAND_CHANGES and COMMAND_TRASH. */
void form_follows(struct ui *ui, struct ui_request *r, struct event *e);
void form_changes(struct ui *ui, struct ui_request *r, struct event *e);
void form_trash(struct ui *ui, struct ui_request *r, struct event *e);

/* Give the film or recording that `about` names to a player, by a local link.
 */
void form_play(struct ui *ui, const struct command *about);
void form_phone(struct ui *ui); /* a folder for "link --home --upload" */

/* Copy what is chosen; of an item its name, hash or place. */
void form_copy(struct ui *ui);

/* What a report of a problem should say. */
void form_report(struct ui *ui);

/* Choose the column that the view is sorted by. */
void form_sort(struct ui *ui);

/* Show the rows or the text of a reply; `about` is a name or NULL. */
void form_rows(struct ui *ui, const char *title, const char *about,
               const struct event *e);
/* A dialog with the rows as its list "row", still without buttons. */
struct dialog *form_table(const char *title, const char *about,
                          const struct rows *rows);
/* The same of the rows of `e`, which the dialog keeps as its data. */
struct dialog *form_list(const char *title, const struct event *e,
                         dialog_button_cb *on_button);
/* A request failed while its user waits: say so in a dialog, unless a key was
 * pressed since, or much time has passed. */
bool form_error_fits(const struct ui *ui, const struct ui_request *r);
void form_error(struct ui *ui, const struct ui_request *r,
                const struct event *e, const char *title);
void form_about(struct ui *ui);
void form_message(struct ui *ui, const char *title, const char *text);
/* The same, with a button that copies the text. */
void form_notice(struct ui *ui, const char *title, const char *text);
/* The dialog_button_cb of a dialog whose data is what FORM_COPY copies. */
bool form_on_copy(struct ui *ui, struct dialog *d, int button);

/* ---- Forms that fill a command ----------------------------------------- */

enum { FORM_SEND = 1, FORM_CLOSE = 2, FORM_COPY = 3, FORM_BROWSE = 4 };
enum { FORM_LINES = 8 };

/* A part of a form. `text` is N_() and may have %s for whom or what the command
 * is about. A field or choice is named as the argument that it fills; `must`,
 * N_(), is said when it is left out. */
struct form_line {
    enum part_kind kind;
    const char *text, *name;
    const char *value; /* of a radio button */
    size_t max;        /* bytes of a field; 0: as many as there are */
    const char *must;
    int bit; /* that a radio button sets in the command's options */
};

struct form {
    const char *title; /* N_(), with %s like the lines */
    int width;         /* 0: the usual one */
    struct form_line lines[FORM_LINES];
    const char *send, *close; /* N_(); words on the buttons */
    const char *hint;         /* N_(); the line of keys, or NULL */
    bool is_question;         /* it ignores what was typed ahead */
    bool is_place;            /* PATH is a folder, which can be looked for */
    bool closes;              /* at once, and does not wait for the answer */
};

/* Ask for what `c` lacks, then send it. What it has stands in the fields. */
void form_open(struct ui *ui, const struct form *f, const struct command *c);

/* The same, for those that change something before ui_open(). */
struct dialog *form_new(struct ui *ui, const struct form *f,
                        const struct command *c);

/* The dialog_button_cb of a dialog whose data is the command to be filled: it
 * waits for the answer of FORM_SEND, and closes on success. */
bool form_answer(struct ui *ui, struct dialog *d, int button);

/* For dialogs: complete a path in a field. */
bool form_complete_path(struct ui *ui, struct dialog *d, struct edit *e);

#endif /* P2P_TUI_FORM_H */
