/* SPDX-License-Identifier: MIT */
/* typed_command: recognises commands that are typed into the TUI without the
 * leading colon, so that their letters do not act as shortcut keys. Otherwise
 * "share x" on the first page would open "Start a group" and name it "hare x",
 * and an error dialog would swallow the next command. */
#ifndef P2P_TUI_TYPED_COMMAND_H
#define P2P_TUI_TYPED_COMMAND_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct dialog;
struct page;
struct prompt;
struct ui;

enum { TYPED_COMMAND_MAX = 128 };

struct typed_command {
    const struct dialog *first; /* the first page, if the typing began there */
    char word[TYPED_COMMAND_MAX]; /* the text typed since then */
    size_t length;
    int64_t began_ms; /* when its first letter was typed */
    /* The next key came too soon for the user to have read the form that the
     * first letter opened. */
    bool is_fluent;
    /* The last key was "l", which went to a page as its shortcut, but may also
     * be the first letter of a command. */
    bool holds_l;
    bool needs_no_colon; /* until Esc, a letter opens the command line */
};

/* Turn `needs_no_colon` on or off, and store that in the profile for later
 * starts. If this start names a tracker on the command line, "on" applies only
 * to later starts that do so too. */
void typed_command_set(struct typed_command *t, const struct ui *ui,
                       bool is_on);
/* At startup, load the stored `needs_no_colon`. */
void typed_command_restore(struct typed_command *t, const struct ui *ui);

/* Whether a command may begin with `key`. */
bool typed_command_is_letter(int key);

/* Call it for each key before the page gets the key. If the keys spell a
 * command, it closes the form that they have opened and moves the text into the
 * first page's field. Enter there runs the command, or explains why it cannot
 * run. Returns true if the key was consumed. */
bool typed_command_key(struct typed_command *t, struct ui *ui,
                       struct prompt *prompt, int key);

/* Whether the next command may close the top dialog or page: `needs_no_colon`
 * is on, and the dialog or page asks for no input. */
bool typed_command_may_close(const struct typed_command *t,
                             const struct ui *ui);

/* If `key` begins or continues a command, close dialogs and pages for as long
 * as typed_command_may_close() allows. */
void typed_command_dismiss(struct typed_command *t, struct ui *ui,
                           struct prompt *prompt, int key);

/* Handle text that is pasted on the first page `p`. Returns true if it was a
 * command, and has gone into the command line or the page's field. */
bool typed_command_paste(struct typed_command *t, struct page *p,
                         struct prompt *prompt, const char *text);

#endif /* P2P_TUI_TYPED_COMMAND_H */
