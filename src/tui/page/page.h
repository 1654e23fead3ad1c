/* SPDX-License-Identifier: MIT */
/* page: a whole screen that says one thing and asks one thing: the first
 * minute, and the moments in which somebody must trust.
 *
 * A page is a table of lines over a set of named values. Fields edit values,
 * answers of the engine become values, and texts show them as {name}. In texts
 * *this* is bold, ~this~ is faint, ^this^ stands out and `this` is good; in
 * values no sign has a meaning. A flow turns from table to table and keeps its
 * values.
 *
 * Pages lie among the dialogs of the ui, and hide all that is below them.
 */
#ifndef P2P_TUI_PAGE_H
#define P2P_TUI_PAGE_H

#include <stdbool.h>
#include <stdint.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/widget/edit.h"

struct canvas;
struct dialog;
struct page;
struct succession;
struct ui;
struct ui_request;

enum { PAGE_COLUMNS = 80, PAGE_ROWS = 24 }; /* that pages are made for */

enum page_kind {
    PAGE_END,
    PAGE_BLANK,
    PAGE_TEXT,
    PAGE_DONE,   /* a text behind a tick */
    PAGE_FIELD,  /* `text` stands behind it */
    PAGE_CHECK,  /* its value is "" or not */
    PAGE_RADIO,  /* on while the value "chosen" is its name; with a width, a
                    field follows */
    PAGE_CHOICE, /* Enter on it, or a click, presses `key` */
    PAGE_HEAD,   /* in the first row */
    PAGE_SAYS,   /* in the line below, while there is no news */
    PAGE_KEYS,   /* "Enter Join  Esc Not now" */
    PAGE_HELP,   /* behind the key ? */
};

enum {
    PAGE_SECRET = 1 << 0, /* dots */
    PAGE_PATH = 1 << 1,   /* Tab completes */
    PAGE_QUIET = 1 << 2,  /* looks like text until it has the focus */
    PAGE_SHY = 1 << 3,    /* while it is empty, letters are keys of the page */
    PAGE_EXTRA = 1 << 4,  /* left out on a small screen */
};

struct page_line {
    enum page_kind kind;
    const char *text;  /* N_(), as the next two */
    const char *label; /* in a column in front; "": just that far in */
    const char *empty; /* stands in a field while nothing else does */
    const char *name;  /* of the value that it changes */
    const char *when;  /* "a !b": only while a is set and b is "" */
    const char *keys;  /* shown in front */
    int key; /* a text that has one is a choice too, but never the first focus
              */
    int indent, width; /* columns; 0: all that there are */
    unsigned flags;
};

struct page_table {
    const struct page_line *lines;
    int labels;          /* columns of them at least; 0: the usual ones */
    bool is_copied_from; /* the mouse is left to the terminal */

    /* Each may be NULL. `key` gets what no field took, and returns false for a
     * key that it does not know; Esc then closes the page. */
    void (*enter)(struct page *p);
    bool (*key)(struct page *p, int key);
    bool (*paste)(struct page *p, const char *text);
    void (*hear)(struct page *p, const struct event *e); /* notices, sessions */
    void (*update)(struct page *p); /* values that follow from others */
    void (*wake)(struct page *p);   /* at `due_ms` */
    /* Draw something else, and narrow `body` to what is left for the lines. */
    void (*draw)(struct page *p, struct canvas *body);
};

typedef void page_reply_cb(struct page *p, const struct event *e);

struct page {
    struct ui *ui;
    struct dialog *dialog; /* owns the page */
    const struct page_table *table;
    struct page_value *values;
    const struct page_line *focus; /* NULL: nothing has it */
    int top;                       /* rows that are scrolled away */
    bool is_scrolled;              /* by hand: the focus may be out of sight */
    enum notice_level level;       /* of the value "said" */
    int64_t due_ms;                /* 0: never */
    page_reply_cb *done, *failed;  /* of the command under way */
    void (*again)(struct page *p); /* of page_await_password() */
    struct succession *succession; /* owned; under way, or NULL */
    bool is_closed;
};

/* ---- For the screen ----------------------------------------------------- */

struct page *page_of(const struct dialog *d); /* NULL: it is none */
void page_key(struct page *p, int key);
bool page_paste(struct page *p, const char *text);
void page_click(struct page *p, int line);
void page_hear(struct page *p, const struct event *e);
void page_tick(struct page *p);

/* Without `has_foot` the two last rows are left to a dialog above it. */
void page_draw(struct page *p, struct canvas *c, bool has_foot);

/* ---- For pages ---------------------------------------------------------- */

struct page *page_open(struct ui *ui, const struct page_table *t);
void page_turn(struct page *p, const struct page_table *t);

/* They go when the present key or answer is dealt with. */
void page_close(struct page *p);
void page_close_below(struct page *p);

/* A value that was never set is "". These are always there: "me", and "host",
 * the tracker in use. */
struct edit *page_edit(struct page *p, const char *name);
const char *page_get(struct page *p, const char *name);
bool page_has(struct page *p, const char *name);
int64_t page_number(struct page *p, const char *name);
void page_set(struct page *p, const char *name, const char *text);
void page_give(struct page *p, const char *name, char *text); /* takes it */
void page_set_flag(struct page *p, const char *name, bool on);
void page_set_number(struct page *p, const char *name, int64_t number);
void page_take(struct page *p, const struct rows *fields);
void page_update(struct page *p);

bool page_shows(struct page *p, const struct page_line *l);
const char *page_text(struct page *p, enum page_kind kind); /* the first */
bool page_is_on_choice(struct page *p); /* Enter presses the key of the focus */
void page_focus(struct page *p, const char *name);

/* In the line below, until the next key. */
void page_say(struct page *p, enum notice_level level, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
void page_complain(struct page *p, const struct event *e);

/* What was told behind the page stays in the log only. */
void page_forget_notices(struct page *p);

/* Is the field filled? If not it gets the focus, and `must` is said. */
bool page_needs(struct page *p, const char *name, const char *must);

/* A command about the value "group"; `user` names a value, or is NULL. */
struct command *page_command(struct page *p, enum command_kind kind,
                             const char *user);

/* Takes `c`. Only Esc works until it is answered. `failed` NULL: it is said. */
void page_send(struct page *p, struct command *c, page_reply_cb *done,
               page_reply_cb *failed);

/* The same without waiting: the fields of the answer just become values. */
void page_fetch(struct page *p, struct command *c);

/* Send `c` as a menu would, and close. */
void page_finish(struct page *p, struct command *c);

/* ---- A new account: the values "user", "password" (made up) and "own" --- */

/* clang-format off */
#define PAGE_NAME_LINE(columns, condition)                                     \
    {.kind = PAGE_FIELD, N_("~the group sees it~"), N_("Your name"),           \
     .name = "user", .when = (condition), .width = (columns)}
#define PAGE_UNLOCK_LINE                                                       \
    {.kind = PAGE_FIELD, NULL, N_("Your password"), .name = "present",         \
     .when = "locked", .width = 32, .flags = PAGE_SECRET}
#define PAGE_PASSWORD_LINES(title, condition)                                  \
    {.kind = PAGE_FIELD, NULL, (title), "^{password}^", "own", (condition),    \
     .width = 32, .flags = PAGE_SECRET | PAGE_QUIET},                          \
    {.kind = PAGE_TEXT, N_("~Generated for you. Or type your own.~"), "",      \
     .when = "!own " condition, .indent = 1, .flags = PAGE_EXTRA},             \
    {.kind = PAGE_TEXT,                                                        \
     N_("~Ctrl-T shows it. You also get five words that log you in, so a "     \
        "typing mistake does not lock you out.~"), "",                         \
     .when = "own " condition, .indent = 1, .flags = PAGE_EXTRA}
/* The row that sets "more", which shows the lines that few people need. */
#define PAGE_MORE_LINE(remark, condition)                                      \
    {.kind = PAGE_CHOICE, (remark), N_("More..."), .name = "more",             \
     .when = "!more " condition, .key = KEY_RETURN}
/* clang-format on */

void page_propose_account(struct page *p, const char *user);

/* True while "password" has not come; `again` is called when it has. */
bool page_await_password(struct page *p, void (*again)(struct page *p));

/* False: it is said why not, or Enter is repeated when "password" has come. */
bool page_check_account(struct page *p);

/* CREATE_USER or JOIN: for a new one while "new" is set, else with the value
 * "present" as the password. And what to do when it fails. */
struct command *page_account_command(struct page *p, enum command_kind kind);
void page_account_failed(struct page *p, const struct event *e);

/* ---- The pages ---------------------------------------------------------- */

void page_first(struct ui *ui);
bool page_is_first(struct page *p); /* and nothing is typed into it */
void page_join(struct ui *ui, const char *message, const char *user);
void page_start(struct ui *ui);
void page_login(struct ui *ui, const char *user);
void page_register(struct ui *ui, const char *user, bool then_ask);

/* The top page, for an account, gets the setup's local tracker if it has none.
 */
void page_propose_tracker(struct ui *ui);

void page_note(struct ui *ui, bool then_log_out);
struct page *page_password(struct ui *ui, int64_t bits); /* of COMMAND_PASSWD */
void page_after_spare(struct page *p); /* it is the value "present" */
struct page *page_gone(struct ui *ui);

void page_recover(struct ui *ui); /* the login, from a recovery note */
/* The groups without a tracker are the values "1" to "stranded". */
void page_after_recovery(struct page *p);
/* For each group in which the user has folders that are not shared here. */
void page_folders(struct ui *ui);
/* The same from the menu, which also says that no folder is missing. */
void page_folders_requested(struct ui *ui);
void page_rescue(struct ui *ui, const char *group, const char *helper_line);
void page_help_back(struct ui *ui);

/* `c` is a COMMAND_INVITE. The second turns a page that knows its "group". */
void page_invite(struct ui *ui, struct command *c);
void page_turn_to_invite(struct page *p);

/* The value "line", and its QR code beside the text where that fits, which sets
 * "code"; the code has "short" if that is set. And one of the two on a page of
 * its own. */
void page_draw_line(struct page *p, struct canvas *body, bool has_code);
void page_show_alone(struct page *p, bool as_code);

/* For a terminal that cannot copy: say so, and show `line` alone. */
void page_show_to_select(struct ui *ui, const char *line);

/* After ui_copy(): say `done`, unless the terminal cannot copy. Then `line` is
 * shown alone; NULL if the page shows the text itself. */
void page_say_copied(struct page *p, const char *done, const char *line);

/* A friend is asked to host. Both sides copy the field "message" of an answer,
 * and have the keys l and c for page_show_alone(). */
void page_host_ask(struct ui *ui, const char *group);
bool page_is_host_request(const char *text);
void page_copy_message(struct page *p, const struct event *e);
bool page_line_key(struct page *p, int key);

/* Ask before a COMMAND_LINK is sent; and the ui_reply_cb of a typed one. */
void page_link(struct ui *ui, struct command *c);
void page_link_made(struct ui *ui, struct ui_request *r, struct event *e);

/* The ui_reply_cb of what answers with five numbers; and where they are typed,
 * for a COMMAND_ACCEPT_REQUEST or COMMAND_COMPARE. */
void page_numbers(struct ui *ui, struct ui_request *r, struct event *e);
void page_compare(struct ui *ui, struct command *c);

void page_two_histories(struct ui *ui, const struct row_group *g);
void page_other_tracker(struct ui *ui, const struct row_status *entry);
void page_status(struct ui *ui, struct ui_request *r,
                 struct event *e); /* a ui_reply_cb */
void page_concern(struct ui *ui);  /* what model_concern() names */

#endif /* P2P_TUI_PAGE_H */
