/* SPDX-License-Identifier: MIT */
/* ui: what all parts of the screen share: the model, the requests under way,
 * the open dialogs and the notice shown. Runs on the screen's thread alone.
 */
#ifndef P2P_TUI_UI_H
#define P2P_TUI_UI_H

#include <stdbool.h>
#include <stdint.h>

#include "msgq/command.h"
#include "tui/terminal/cell.h"
#include "tui/ui/model.h"
#include "tui/widget/grid.h"
#include "tui/widget/toast.h"
#include "tui/ui/view.h"
#include "util/speed.h"

struct dialog;
struct link;
struct main_view;
struct sharing;
struct tui_setup;
struct ui;

enum {
    UI_DIALOGS = 8, /* open at the same time, one over the other */
};

/* Pages of the help; none is no wish. */
enum help_page { HELP_NONE, HELP_KEYS, HELP_COMMON, HELP_COMMANDS, HELP_SIGNS };

/* What needs the terminal itself. */
enum {
    UI_REPAINT = 1 << 0,
    UI_SUSPEND = 1 << 1,
    UI_MOUSE = 1 << 2,  /* on or off */
    UI_MANUAL = 1 << 3, /* man(1) with our page */
    UI_EDIT = 1 << 4,   /* the configuration file in the user's editor */
};

/* The answer to a request. `e` is the EVENT_REPLY, still owned by the
 * caller. */
struct ui_request;
typedef void ui_reply_cb(struct ui *ui, struct ui_request *r, struct event *e);

/* The commands of one action on many files (batch.h). */
struct ui_batch {
    struct ui_batch *next;     /* older */
    struct command **commands; /* owned from `sent` on */
    size_t count, sent, answered, failed;
    char *cause; /* of the first failure */
};

struct ui_request {
    struct ui_request *next;
    uint64_t id;
    enum command_kind kind;
    char *user, *group, *name; /* owned; of the command, or NULL */
    struct command *again; /* owned; for when the password is needed, or NULL */
    unsigned long keys;    /* pressed when it was sent */
    int64_t sent_ms;
    struct dialog *dialog; /* waits for it; NULL when closed meanwhile */
    ui_reply_cb *on_reply;
    ui_reply_cb *on_part;   /* for rows that precede the reply; or NULL */
    struct ui_batch *batch; /* that it is part of, or NULL */
    bool has_progress;
    struct event_progress progress;
};

/* See limitline.h. */
struct ui_limits {
    bool is_open;
    enum speed_direction chosen;
    struct speed now[SPEED_DIRECTIONS], before[SPEED_DIRECTIONS];
};

/* Good news about single files that follow each other closely. */
struct ui_run {
    size_t count, folded; /* all, and those that `line` stands for */
    int64_t last_ms;
    const struct model_notice *line;
};

struct ui {
    struct model model;
    struct link *link;
    const struct tui_setup *setup;
    enum glyph_tier tier;
    int adopted_chars, adopted_grid; /* choices of these settings, to see when
                                        they change */
    struct toast toast;
    struct ui_run run;
    struct ui_limits limits;
    struct grid_glows glows;     /* of the model's pieces */
    int64_t pieces_ms, peers_ms; /* when those were told */
    char *visited;               /* the group whose files were shown; or NULL */
    struct dialog *dialogs[UI_DIALOGS]; /* owned; the last is on top */
    int dialog_count;
    unsigned long dialogs_opened;
    struct ui_request *requests;
    struct ui_batch *batches; /* owned; newest first */
    struct command **unsent;  /* owned; from unsent_first on they wait until the
                                 engine has room */
    size_t unsent_first, unsent_count;
    const struct view_ops *view;                  /* shown now; see views.h */
    enum view_id view_id, view_before;            /* before: where q leads */
    void *view_state[VIEW_COUNT];                 /* owned by the views */
    struct main_view *main;                       /* the main view's */
    ui_reply_cb *answered;                        /* perform_answered() */
    void (*update)(struct ui *ui);                /* views_update() */
    void (*show)(struct ui *ui, enum view_id id); /* views_show() */
    /* form_error(), whose ways out lead back to its callers */
    void (*refuse)(struct ui *ui, const struct ui_request *r,
                   const struct event *e, const char *title);
    /* itemname_in(), which needs the main view; or NULL */
    char *(*name_in)(const struct ui *ui, const char *text, const char *group,
                     const char *name);
    char *find_text;         /* owned; looked for last, or NULL */
    char *group, *name;      /* what the engine watches for us; NULL allowed */
    char *first_file;        /* loaded with an invitation; or NULL */
    char *new_group;         /* made here: chosen once it is listed; or NULL */
    char *joined;            /* the group that was joined last; or NULL */
    struct sharing *sharing; /* owned by the screen; files on their
                                way, or NULL */
    unsigned long keys;      /* pressed so far */
    char *share_path;        /* where files were chosen last; NULL: nowhere */
    struct map *behind;  /* form_turn.c: item -> command, nameless once asked */
    struct map *joining; /* likewise, until its download is complete */
    uint64_t hash_rate;  /* bytes per second, measured; 0: not yet */
    bool watches_takers; /* and who takes from us */
    int64_t now_ms;      /* of this turn, monotonic */
    int64_t frozen_wall; /* 0, or the time that is shown instead of now */
    bool has_parts;      /* of a table have come (msgq/rowfeed.h) */
    bool login_offered;
    bool stale;       /* the model has changed: call update() before a look */
    bool dirty;       /* draw when the frame limit allows */
    bool urgent;      /* draw at once: a key was pressed */
    bool wants_quit;  /* COMMAND_QUIT was sent */
    bool ends_engine; /* with it, also one that would run on */
    bool stopped;     /* the engine has ended */
    unsigned wishes;  /* UI_... bits, for who has the terminal */
    enum help_page wants_help;
    char *wants_word;              /* owned; what ":help WORD" asks about */
    const char *wants_action;      /* its id: as if its key were pressed */
    struct command *wants_command; /* owned; for the form of its action */
    char *wants_line;              /* owned; as if it were typed */
    const char *wants_prompt;      /* open the command line with this command */
    char *wants_copy;              /* owned; for the terminal's clipboard */
    const char *copy_name;         /* is said in its place, if it is a secret */
    bool cannot_copy;              /* no way to the clipboard is known */
    bool wants_demo;               /* after the end */
    char *wants_call; /* owned; somebody waits, or something failed: call the
                         user, who may look elsewhere */
};

struct ui *ui_new(struct link *link, const struct tui_setup *setup,
                  enum glyph_tier tier);
void ui_free(struct ui *ui);

/* Takes `c` and numbers it. `on_reply` NULL: it is said how that went. Returns
 * the request. */
struct ui_request *ui_send(struct ui *ui, struct command *c,
                           ui_reply_cb *on_reply);

/* The oldest with commands left, or NULL: a pause must not overtake the resume
 * before it. */
struct ui_batch *ui_unsent_batch(const struct ui *ui);
void ui_end_batch(struct ui *ui, struct ui_batch *b);

/* The link may have room again. */
void ui_send_waiting(struct ui *ui);

/* Takes `e`. */
void ui_event(struct ui *ui, struct event *e);

/* What a request is about, for sentences; borrowed. NULL: nothing by name. */
const char *ui_subject(const struct ui_request *r);

/* The sentence of a reply for people. */
const char *ui_reply_text(const struct event *e);

/* A ui_reply_cb for what only fails when more follows anyway. */
void ui_ignore_reply(struct ui *ui, struct ui_request *r, struct event *e);

/* Ask for rows again; the answer is shown in the view. */
void ui_refresh(struct ui *ui, enum command_kind kind, const char *group);

/* Ask the engine to report on this from now on, and for what is known. */
void ui_watch(struct ui *ui, const char *group, const char *name);

/* The files of this group are shown (NULL: of none); those of the group before
 * are new no more. */
void ui_visit(struct ui *ui, const char *group);

/* And on who takes what from this computer, or no longer. */
void ui_watch_takers(struct ui *ui, bool on);

/* And on the trackers with their figures, or no longer. */
void ui_watch_trackers(struct ui *ui, bool on);

/* Takes `d`. */
void ui_open(struct ui *ui, struct dialog *d);
void ui_close(struct ui *ui, struct dialog *d);
struct dialog *ui_dialog(const struct ui *ui); /* on top, or NULL */

void ui_notice(struct ui *ui, enum notice_level level, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* The same, of a group (NULL allowed), where it is history. */
void ui_notice_about(struct ui *ui, enum notice_level level, const char *group,
                     const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Something failed: the notice that announced it is no longer true. */
void ui_withdraw_info(struct ui *ui);

int64_t ui_wall(const struct ui *ui); /* seconds since 1970, to be shown */

/* Put `text` where the terminal keeps copied text; a notice says how that
 * went. */
void ui_copy(struct ui *ui, const char *text);

/* Does the engine stay when this screen is left? */
bool ui_runs_on(const struct ui *ui);

/* Leave, when the engine knows it or has ended; the second call leaves now. */
void ui_quit(struct ui *ui);

#endif /* P2P_TUI_UI_H */
