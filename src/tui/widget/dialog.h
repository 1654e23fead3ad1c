/* SPDX-License-Identifier: MIT */
/* dialog: a box of text, fields, choices, a list and a row of buttons.
 *
 * The owner builds it once; dialog_key() says which button was pressed. Fields,
 * lists and choices have names, by which their owner asks for what was typed or
 * chosen. The body scrolls when the terminal is too small, the buttons stay
 * visible.
 */
#ifndef P2P_TUI_DIALOG_H
#define P2P_TUI_DIALOG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tui/terminal/hit.h"

struct canvas;
struct dialog;
struct edit;
struct ui;

enum {
    DIALOG_NONE = -1,      /* dialog_key: go on */
    DIALOG_CANCEL = -2,    /* Esc */
    DIALOG_GUARD_MS = 300, /* a question ignores what was typed ahead */
    DIALOG_PARTS = 48,
    DIALOG_BUTTONS = 6,
    DIALOG_KEYS = 4,       /* that do something without a button */
    DIALOG_LIST_ROWS = 10, /* of a list shown at once */
};

/* What happens when a button is pressed (its number, or DIALOG_CANCEL).
 * Return true to close the dialog. */
typedef bool dialog_button_cb(struct ui *ui, struct dialog *d, int button);

/* Complete the text of a field; false when it stayed as it was. */
typedef bool dialog_complete_cb(struct ui *ui, struct dialog *d,
                                struct edit *e);

/* A key was taken: texts that depend on the state can be set anew. */
typedef void dialog_change_cb(struct dialog *d);

/* There is much room, or not: show the parts that fit. Called before the
 * first drawing and whenever that changes. */
typedef void dialog_layout_cb(struct dialog *d, bool wide);

/* Something that fills the left column of a dialog, with its parts in the
 * right one. The dialog's data owns the state. */
struct dialog_widget {
    /* `bare`: there are no frames, and every cell counts. */
    void (*draw)(void *state, struct canvas *c, bool focused, bool bare);
    /* Rows it needs. NULL: it is a column; else it is all of the dialog. */
    int (*height)(void *state, int width);
    bool (*key)(void *state, int key); /* false: the dialog's turn */
    bool (*paste)(void *state, const char *text);
    void (*click)(void *state, int row); /* of its HIT_PART number 0 */
    hit_id_fn row_id; /* for rows that were drawn with an id; else NULL */
    bool (*opens)(void *state); /* does a second click mean Enter? */
    bool (*tick)(void *state);  /* works on; true: it changed */
    bool (*wants_tick)(void *state);
};

enum part_kind {
    PART_NONE,
    PART_TEXT,
    PART_HEADER, /* one line that is cut, never wrapped */
    PART_BLANK,
    PART_FIELD,
    PART_RADIO, /* of those with one name exactly one is on */
    PART_LIST,
    PART_WIDGET, /* only the first part: the column beside the others */
};

struct part {
    enum part_kind kind;
    const char *name;  /* what it is asked for by; borrowed, or NULL */
    const char *must;  /* said when a field is left out; borrowed, or NULL */
    const char *value; /* of a radio button that is on, or what a field must
                          hold; borrowed, or NULL */
    char *text;        /* or label */
    char *lead;        /* in front of a text that is indented, or NULL */
    struct edit *edit;
    int bit; /* that a radio button sets in the options of a command */
    bool on;
    bool hidden;
    bool beside; /* a radio button in the row of the one before */
    int indent;
    char **rows, **values; /* of a list */
    int row_count, row, row_top;
};

struct plain_key {
    int number, key;
};

struct button {
    int number;
    char *label;
    bool hidden;
    int key;      /* shown in it; 0 none */
    int shortcut; /* works as well, not shown; 0 none */
};

struct dialog {
    /* Set by the owner, if at all, before it is opened. Texts are borrowed. */
    int width;            /* at most, with the frame */
    const char *hint;     /* the line of keys */
    const char *cut_hint; /* instead, while not all of the body is shown */
    const char *after;    /* advice below the buttons, where there is room */
    bool copying;     /* people copy from it: the mouse is left to the terminal
                         while it is open */
    bool closes;      /* a form: it does not wait for the answer */
    bool is_question; /* it waits for a decision, even without a field */
    /* Up and Down go from one radio button to the next, and Enter from there to
     * the first button. */
    bool arrows_choose;
    dialog_button_cb *on_button;
    dialog_complete_cb *on_complete;
    dialog_change_cb *on_change;
    dialog_layout_cb *on_layout;

    /* Read by the owner. */
    void *data;
    char *problem; /* what went wrong with the last try, or NULL */
    bool busy;     /* only Esc and its button work */

    /* The dialog's own. */
    unsigned long serial; /* from ui_open(); an address may be used again */
    void (*free_data)(void *);
    char *title, *about, *note;
    char *foot, *foot_text; /* a line and some lines above the buttons */
    char *bare_title, *bare_about, *bare_foot; /* NULL: the usual ones */
    bool guarded, same, is_wide, is_laid_out, is_cut;
    int64_t opened_ms;
    struct part parts[DIALOG_PARTS];
    int part_count;
    struct button buttons[DIALOG_BUTTONS];
    struct plain_key keys[DIALOG_KEYS];
    int key_count;
    int button_count, default_button;
    int focus; /* a part, or part_count + a button */
    int first; /* part drawn: where every row counts no blank one */
    int top;   /* first line of the body shown */
    const struct dialog_widget *widget;
    void *widget_state;
};

/* `title` stands in the frame, `about` at its right end (NULL allowed). */
struct dialog *dialog_new(const char *title, const char *about);
void dialog_free(struct dialog *d); /* NULL allowed; secrets are wiped */

/* What is typed now was meant for something else. */
void dialog_set_guard(struct dialog *d, int64_t now_ms);
/* Whether it ignores `key` now, also because it is busy. The guard lets arrows
 * pass, since they decide nothing. */
bool dialog_is_guarded(const struct dialog *d, int key, int64_t now_ms);
void dialog_set_data(struct dialog *d, void *data, void (*free_data)(void *));
/* A title of NULL stays as it is. */
void dialog_set_title(struct dialog *d, const char *title, const char *about);

/* A line and some lines of text between the parts and the buttons of a dialog
 * with a widget. */
void dialog_set_foot(struct dialog *d, const char *line, const char *text);
/* What stands in place of title and foot on a small screen. */
void dialog_set_bare(struct dialog *d, const char *title, const char *about,
                     const char *foot);

/* Parts from top to bottom. Names are borrowed, texts are not. */
struct part *dialog_add(struct dialog *d, enum part_kind kind,
                        const char *text);
struct part *dialog_add_text(struct dialog *d, const char *text);
struct part *dialog_add_format(struct dialog *d, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void dialog_add_blank(struct dialog *d);
/* A line of "label  text", the text broken at `indent` columns. */
struct part *dialog_add_entry(struct dialog *d, const char *label,
                              const char *text, int indent);
struct part *dialog_add_field(struct dialog *d, const char *name,
                              const char *label, const char *text, size_t max);
struct part *dialog_add_secret(struct dialog *d, const char *name,
                               const char *label, size_t max);
/* The first of its name is on by itself. */
struct part *dialog_add_radio(struct dialog *d, const char *name,
                              const char *value, const char *label);
struct part *dialog_add_list(struct dialog *d, const char *name);
/* `value` is what the row stands for; NULL: itself. */
void dialog_list_add(struct dialog *d, struct part *list, const char *row,
                     const char *value);
/* Must be the first part. */
void dialog_add_widget(struct dialog *d, const struct dialog_widget *widget,
                       void *state);

/* The first part of that name, which must be there. */
struct part *dialog_part(struct dialog *d, const char *name);
void dialog_set_text(struct part *p, const char *text);
/* The radio button of this name with this value, from now on. */
struct part *dialog_choose(struct dialog *d, const char *name,
                           const char *value);
void dialog_focus(struct dialog *d, const struct part *p);

/* What was typed, or the value of what is chosen; "": nothing. */
const char *dialog_text(const struct dialog *d, const char *name);
/* Which radio button or row is chosen, from 0; -1: there is none. */
int dialog_chosen(const struct dialog *d, const char *name);

/* A button; `key` presses it from anywhere but a field (0: none). The first
 * one is the default. */
struct button *dialog_add_button(struct dialog *d, int number,
                                 const char *label, int key);
struct button *dialog_button(struct dialog *d, int number);
void dialog_set_label(struct button *b, const char *label);
void dialog_add_key(struct dialog *d, int number, int key); /* without one */
void dialog_focus_button(struct dialog *d, int number);

/* The first secret was wrong: what is typed now must not add to it. */
void dialog_retry_secret(struct dialog *d);

/* NULL takes it away. */
void dialog_set_problem(struct dialog *d, const char *problem);

/* What is shown in the same place when there is no problem: what the waited
 * for answer is, or what a field can be completed to. NULL: nothing. */
void dialog_set_note(struct dialog *d, const char *note);
const char *dialog_note(const struct dialog *d);
/* A note that is shown without a sign in front: the command that does the
 * same. */
void dialog_set_same(struct dialog *d, const char *same);
bool dialog_note_is_same(const struct dialog *d);
/* The line of keys, in which Enter is named after the button that it presses.
 * Valid until the next call. */
const char *dialog_hint(const struct dialog *d);

/* Whether it has a question or input, and does not just show something. */
bool dialog_asks(const struct dialog *d);

/* A dialog with a widget has two columns. */
bool dialog_is_split(const struct dialog *d);
void dialog_draw(struct dialog *d, struct canvas *c);
int dialog_key(struct dialog *d, struct ui *ui, int key, int64_t now_ms);
/* A widget that reads goes on in slices, while dialog_wants_tick(). True when
 * something changed. */
bool dialog_tick(struct dialog *d);
bool dialog_wants_tick(const struct dialog *d);

/* On a small screen a dialog with a widget takes the status line as well. */
bool dialog_takes_status(const struct dialog *d, int width, int height);
bool dialog_paste(struct dialog *d, const char *text);

/* Update `hit` to where its row is now. False if what it drew there is gone or
 * hidden. */
bool dialog_find_hit(const struct dialog *d, struct hit *hit);

/* A click on something it drew: gives it the focus, turns a check, chooses a
 * row. Returns a button like dialog_key(). */
int dialog_click(struct dialog *d, const struct hit *hit, int64_t now_ms);

/* Does a second click on the same place mean Enter? */
bool dialog_click_again(const struct dialog *d, const struct hit *hit);

/* Calls the on_button function; true when the dialog is to be closed. */
bool dialog_press(struct dialog *d, struct ui *ui, int button);

#endif /* P2P_TUI_DIALOG_H */
