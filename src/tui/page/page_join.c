/* SPDX-License-Identifier: MIT */
/* The first page, and the invitation that is pasted into it. */
#include "config.h"

#include "tui/page/page.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/setting/pathname.h"
#include "tui/terminal/key.h"
#include "tui/ui/argument.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/view/adopt.h"
#include "tui/widget/dialog.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum {
    JOIN_AGAIN_MS = 5000,   /* after a tracker did not answer */
    JOIN_ARRIVAL_MS = 2000, /* while our own tracker lacks the group */
};

static const struct page_table first_page;

/* ---- Keeping it for the next start -------------------------------------- */

static bool keep(struct page *p)
{
    const char *path = p->ui->setup->invitation_path,
               *line = page_get(p, "message");

    return path != NULL && fd_replace_file(path, line, strlen(line), 0600) == 0;
}

/* Another one that is kept stays. */
static void forget(struct page *p)
{
    const char *path = p->ui->setup->invitation_path;
    uint8_t *kept = NULL;

    if (path != NULL && fd_read_file(path, EDIT_MAX, &kept, NULL) == 0 &&
        strcmp((char *)kept, page_get(p, "message")) == 0) {
        unlink(path);
    }
    mem_free_secret((char *)kept);
}

static void turn_to_first(struct page *p)
{
    page_set(p, "message", "");
    page_turn(p, &first_page);
}

static bool put_off(struct page *p, int key)
{
    const char *said;

    if (key != KEY_ESCAPE) {
        return false;
    }
    if (p->dialog->busy && page_has(p, "group")) {
        return true; /* Enter was pressed, and cannot be taken back */
    }
    said = keep(p) ? _("Your invitation is kept for the next start.")
                   : _("Paste the invitation again when you want to join.");
    if (page_has(p, "me")) {
        ui_notice(p->ui, NOTICE_INFO, "%s", said);
    } else {
        page_say(page_open(p->ui, &first_page), NOTICE_INFO, "%s", said);
    }
    page_close(p);
    return true;
}

/* ---- The invitation ----------------------------------------------------- */

static const struct page_line join_lines[] = {
    {.kind = PAGE_TEXT, N_("*{by}* invites you to *{group}*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "~{people}~"},
    {.kind = PAGE_TEXT, "~{disclosure}~", .when = "disclosure"},
    {.kind = PAGE_BLANK},
    PAGE_NAME_LINE(28, "new"),
    {.kind = PAGE_TEXT,
     N_("You join as *{me}*, at the tracker {host}."),
     .when = "!new"},
    PAGE_UNLOCK_LINE,
    {.kind = PAGE_BLANK},
    {.kind = PAGE_CHECK,
     "{newest}  ~{size}~",
     N_("Download now"),
     .name = "load",
     .when = "newest"},
    {.kind = PAGE_FIELD,
     "~{room}~",
     N_("Save in"),
     .name = "folder",
     .when = "newest",
     .width = 36,
     .flags = PAGE_PATH | PAGE_QUIET},
    {.kind = PAGE_CHECK,
     N_("all files and changes"),
     N_("Auto-download"),
     .name = "follow"},
    {.kind = PAGE_BLANK},
    PAGE_MORE_LINE(N_(" ~password~"), "new"),
    PAGE_PASSWORD_LINES(N_("Your password"), "new more"),
    {.kind = PAGE_BLANK, .when = "new"},
    {.kind = PAGE_TEXT,
     N_("~Names prove nothing: join only if you know the sender.~")},
    {.kind = PAGE_KEYS, N_("Enter Join  F2 Join, auto-download  Esc Not now")},
    {.kind = PAGE_HELP,
     N_("Enter joins, from every field. Tab goes to the next, and Space "
        "switches [x]. Esc keeps the invitation for the next start.\n\nOnce "
        "you join, the group sees your name and which of its files you have, "
        "and nothing else on this computer. Nobody outside the group can read "
        "the files.")},
    {.kind = PAGE_END},
};

/* A rule would leave an item with hidden names out, so it replaces no download
 * that was asked for. */
static void follow_group(struct page *p)
{
    struct command *c = page_command(p, COMMAND_FOLLOW, NULL);

    c->path = pathname_absolute(page_get(p, "folder"));
    ui_send(p->ui, c, NULL);
}

static void on_joined(struct page *p, const struct event *e)
{
    struct ui *ui = p->ui;

    forget(p);
    page_take(p, &e->rows);
    mem_set_string(&ui->new_group, page_get(p, "group"));
    ui_refresh(ui, COMMAND_LIST_GROUPS, NULL);
    if (page_has(p, "newest") &&
        strcmp(page_get(p, "folder"), page_get(p, "usual")) != 0) {
        page_give(p, "folder", pathname_absolute(page_get(p, "folder")));
        adopt_change(ui, SETTING_DOWNLOAD_DIR, page_get(p, "folder"));
    }
    if (page_has(p, "load")) {
        struct command *c = page_command(p, COMMAND_DOWNLOAD_FILE, NULL);
        char *folder = pathname_absolute(page_get(p, "folder"));

        c->name = mem_strdup(page_get(p, "newest"));
        c->options = COMMAND_OPTION_LATEST;
        c->path = mem_printf("%s/", folder);
        ui_send(ui, c, NULL);
        mem_set_string(&ui->first_file, page_get(p, "newest"));
        free(folder);
    }
    if (page_has(p, "follow")) {
        follow_group(p);
    }
    page_forget_notices(p);
    if (model_has_note(&ui->model)) {
        ui_notice(ui, NOTICE_DONE, "%s",
                  _("You are in. Press w for your recovery note."));
    } else {
        ui_notice(ui, NOTICE_DONE, "%s", ui_reply_text(e));
    }
    page_close_below(p);
    page_close(p);
}

static void join(struct page *p)
{
    if (page_check_account(p) &&
        page_needs(p, "folder", _("Type the folder for downloads."))) {
        struct command *c = page_account_command(p, COMMAND_JOIN);

        c->text = mem_strdup(page_get(p, "message"));
        page_send(p, c, on_joined, page_account_failed);
    }
}

static bool join_key(struct page *p, int key)
{
    if (key != KEY_F1 + 1) {
        return put_off(p, key);
    }
    page_set_flag(p, "follow", true);
    join(p);
    return true;
}

/* The tracker is that of the invitation, and the room that of the usual folder.
 */
static void describe(struct page *p)
{
    page_give(p, "host", newcomer_tracker(page_get(p, "tracker")));
    if (strcmp(page_get(p, "folder"), page_get(p, "usual")) != 0) {
        page_set(p, "room", "");
    }
}

static void propose_download(struct page *p)
{
    const struct event *rates = p->ui->model.rates;
    const char *folder =
        p->ui->setup->download_dir != NULL ? p->ui->setup->download_dir : ".";
    uint64_t size = (uint64_t)page_number(p, "newest_size");
    uint64_t room = rates != NULL ? rates->disk_free : 0;
    int rv = room > 0 ? 0 : fd_free_space(folder, &room);
    char text[UNITS_TEXT];

    if (rv == 0) {
        page_give(p, "room", mem_printf(_("%s free"), units_size(room, text)));
    }
    page_give(p, "folder", wording_path(folder));
    page_set(p, "usual", page_get(p, "folder"));
    page_set(p, "size", units_size(size, text));
    page_set_flag(p, "load",
                  page_has(p, "newest") &&
                      (rv == P2P_ENOTSUP || size <= room / 2));
}

static void on_looked_at(struct page *p, const struct event *e)
{
    static const struct page_table table = {
        join_lines, .enter = join, .key = join_key, .update = describe};

    page_take(p, &e->rows);
    page_give(p, "people", newcomer_people(&e->rows));
    propose_download(p);
    page_set_flag(p, "new", !page_has(p, "me"));
    page_turn(p, &table);
}

/* ---- Looking at it ------------------------------------------------------ */

static const struct page_line wait_lines[] = {
    {.kind = PAGE_TEXT, N_("*Opening your invitation*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("{silence} Your invitation is kept, and p2ptui keeps trying."),
     .when = "silence"},
    {.kind = PAGE_TEXT, "~{disclosure}~", .when = "disclosure"},
    {.kind = PAGE_TEXT, "{step}", .when = "step"},
    {.kind = PAGE_KEYS, N_("Esc Not now")},
    {.kind = PAGE_END},
};

static void hear_step(struct page *p, const struct event *e)
{
    if (rows_value(&e->rows, "step") != NULL) {
        page_set(p, "step", e->text);
    } else if (rows_value(&e->rows, "disclosure") != NULL) {
        page_set(p, "disclosure", e->text);
    }
}

/* The message names a tracker: make an account there, then list its groups. */
static void open_tracker(struct page *p)
{
    struct page *form;

    forget(p);
    if (page_has(p, "me")) {
        turn_to_first(p);
        page_focus(p, "groups");
        page_say(p, NOTICE_ASK, "%s",
                 _("That is a tracker's address. If you have an account there, "
                   "choose \"Ask to join\". Otherwise ask a member for an "
                   "invitation."));
        return;
    }
    page_register(p->ui, NULL, true);
    form = page_of(ui_dialog(p->ui));
    page_set(form, "address", page_get(p, "message"));
    page_focus(form, "user");
    turn_to_first(p);
}

static void on_refused(struct page *p, const struct event *e)
{
    page_set(p, "step", "");
    if (e->code == P2P_ENOTRACKER || e->code == P2P_ETIMEDOUT) {
        keep(p);
        page_set(p, "silence", ui_reply_text(e));
        p->due_ms = p->ui->now_ms + JOIN_AGAIN_MS;
    } else if (text_equal(rows_value(&e->rows, "remedy"), "sign_up")) {
        open_tracker(p);
    } else if (e->code != P2P_ECANCELED) {
        forget(p);
        turn_to_first(p);
        page_complain(p, e);
    }
}

static void look(struct page *p)
{
    struct command *c = command_new(COMMAND_INVITATION, 0);

    c->text = mem_strdup(page_get(p, "message"));
    page_send(p, c, on_looked_at, on_refused);
}

/* ---- A request to host the group, which is an invitation too ------------- */

static const struct page_line hosting_lines[] = {
    {.kind = PAGE_TEXT, N_("*Send this reply*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_DONE,
     N_("Copied. If not, press l. Paste it into a message to the friend who "
        "asked."),
     .when = "!uncopied"},
    {.kind = PAGE_TEXT,
     N_("This terminal cannot copy. Press l, select the text, and send it "
        "where you usually write to each other."),
     .when = "uncopied"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "^{line}^"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Leave this computer on. When your friend has pasted the reply, the "
        "group appears here, and you can join it.")},
    {.kind = PAGE_TEXT, "~{dht_news}~", .when = "dht_news"},
    {.kind = PAGE_KEYS, N_("l Text only  c QR code  Esc Later")},
    {.kind = PAGE_END},
};

static void on_arrived(struct page *p, const struct event *e)
{
    forget(p);
    page_set(p, "message", page_get(p, "invitation"));
    on_looked_at(p, e);
}

static void on_not_arrived(struct page *p, const struct event *e)
{
    if (e->code == P2P_ENOENT) {
        p->due_ms = p->ui->now_ms + JOIN_ARRIVAL_MS;
    } else {
        on_refused(p, e);
    }
}

static void look_for_group(struct page *p)
{
    struct command *c = command_new(COMMAND_INVITATION, 0);

    c->text = mem_strdup(page_get(p, "invitation"));
    page_send(p, c, on_arrived, on_not_arrived);
}

static bool hosting_key(struct page *p, int key)
{
    return page_line_key(p, key) || put_off(p, key);
}

static void on_hosting(struct page *p, const struct event *e)
{
    static const struct page_table table = {
        hosting_lines, .is_copied_from = true, .key = hosting_key,
        .wake = look_for_group};

    keep(p);
    page_set(p, "line", rows_value(&e->rows, "line"));
    page_set(p, "invitation", rows_value(&e->rows, "invitation"));
    page_set(p, "dht_news", rows_value(&e->rows, "dht_news"));
    page_copy_message(p, e);
    page_turn(p, &table);
    look_for_group(p);
}

static const struct page_line request_lines[] = {
    {.kind = PAGE_TEXT, N_("*A friend asks you to host a group*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Its members would find each other at a tracker on this computer, "
        "while it is on. The group stays your friend's, and you can join it.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("~p2ptui asks your router to open a port. Members who cannot connect "
        "directly use up to 1 MiB/s of your bandwidth. The menu Network stops "
        "the tracker.~")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("Host it"), .keys = "^F2^", .key = KEY_F1 + 1},
    {.kind = PAGE_SAYS, N_("Agree only if you know who sent this.")},
    {.kind = PAGE_KEYS, N_("F2 Host it  Esc No")},
    {.kind = PAGE_END},
};

/* No letter, and not Enter alone: the rest of the message may arrive as keys.
 */
static bool request_key(struct page *p, int key)
{
    if (key == KEY_F1 + 1) {
        struct command *c = command_new(COMMAND_HOST_FOR, 0);

        c->text = mem_strdup(page_get(p, "message"));
        page_send(p, c, on_hosting, NULL);
    } else if (key == KEY_ESCAPE && !p->dialog->busy) {
        forget(p);
        turn_to_first(p);
    }
    return key != KEY_ARROW_UP && key != KEY_ARROW_DOWN && key != KEY_RETURN;
}

/* ---- Opening a message -------------------------------------------------- */

/* Take "HOST[:PORT]" as the message. A bare word is more likely a mistake. */
static bool take_address(struct page *p, const char *text)
{
    static const char blanks[] = " \t\r\n";
    const char *start = text + strspn(text, blanks);
    const char *end = start + strcspn(start, blanks);
    char *word = mem_strndup(start, (size_t)(end - start));
    struct contact c;
    const bool is_address =
        end[strspn(end, blanks)] == '\0' && contact_find_line(word) == NULL &&
        (strpbrk(word, ".:") != NULL || strcmp(word, "localhost") == 0) &&
        !argument_is_invitation(word) &&
        contact_parse_tracker(word, &c, NULL) == 0;

    if (is_address) {
        page_set(p, "message", word);
    }
    mem_free_secret(word);
    return is_address;
}

/* What stands before the line may be longer than a field. */
static bool open_message(struct page *p, const char *text)
{
    static const struct page_table table = {wait_lines, .key = put_off,
                                            .wake = look, .hear = hear_step};
    static const struct page_table request = {request_lines,
                                              .key = request_key};
    const char *line = contact_find_line(text);
    const bool is_request = page_is_host_request(text);

    if (take_address(p, text)) {
        open_tracker(p);
        return true;
    }
    page_give(p, "message",
              mem_printf("%s%.*s", is_request ? COMMAND_HOST_REQUEST " " : "",
                         EDIT_MAX / 2, line != NULL ? line : text));
    page_turn(p, is_request ? &request : &table);
    page_set(p, "may_quit", "");
    page_set(p, "silence", "");
    if (!page_has(p, "me")) {
        page_propose_account(p,
                             page_has(p, "user") ? page_get(p, "user") : NULL);
    }
    if (!is_request) {
        look(p);
    }
    return true;
}

/* ---- The first page ----------------------------------------------------- */

static const struct page_line first_lines[] = {
    {.kind = PAGE_TEXT, N_("*Share files with people you know.*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Paste an invitation or a tracker's address here:"),
     .when = "!me"},
    {.kind = PAGE_TEXT, N_("Paste an invitation here:"), .when = "me"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD,
     .empty = N_("  ~Ctrl+Shift+V~"),
     .name = "message",
     .width = 68,
     .flags = PAGE_SHY},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("No invitation?")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_CHOICE,
     N_("~and invite friends~"),
     N_("Start a group"),
     .name = "start",
     .keys = "^s^",
     .key = 's'},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_CHOICE,
     N_("~see which groups there are~"),
     N_("Ask to join"),
     .name = "groups",
     .when = "me",
     .keys = "^a^",
     .key = 'a'},
    {.kind = PAGE_CHOICE,
     N_("~I have an account~"),
     N_("Log in"),
     .name = "login",
     .when = "!me",
     .keys = "^l^",
     .key = 'l'},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_CHOICE,
     N_("~I have a recovery note~"),
     N_("Computer lost"),
     .name = "recover",
     .when = "!me",
     .keys = "^r^",
     .key = 'r'},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_CHOICE,
     N_("~an offline demo~"),
     N_("Look around"),
     .name = "demo",
     .when = "!me !host",
     .keys = "^d^",
     .key = 'd'},
    {.kind = PAGE_CHOICE,
     N_("~a group at {host}~"),
     N_("Ask to join"),
     .name = "ask",
     .when = "host !me",
     .keys = "^a^",
     .key = 'a'},
    {.kind = PAGE_TEXT, "~{disclosure}~", .when = "disclosure"},
    {.kind = PAGE_SAYS, N_("Tracker: {problem}"), .when = "host problem"},
    {.kind = PAGE_KEYS, N_("Enter Open  Ctrl-U Clear"), .when = "message"},
    {.kind = PAGE_KEYS, N_("{up}{down} Choose  Esc Back"), .when = "me"},
    {.kind = PAGE_KEYS, N_("{up}{down} Choose")},
    {.kind = PAGE_HELP,
     N_("An invitation is a message with a long code that begins with "
        "\"p2p:\". Copy all of the message, and paste it here: with "
        "Ctrl+Shift+V, Shift+Insert, or the menu of your terminal. You see "
        "the group before you join.\n\nEsc leads to the menus.")},
    {.kind = PAGE_END},
};

static void look_around(struct page *p)
{
    if (p->ui->setup->has_demo) {
        p->ui->wants_demo = true;
        ui_quit(p->ui);
    } else {
        page_say(p, NOTICE_WARNING, "%s", _("The demo is not installed."));
    }
}

static bool first_key(struct page *p, int key)
{
    if (key == 's') {
        page_start(p->ui);
        return true;
    }
    if (page_has(p, "me")) {
        if (key == 'a') {
            p->ui->wants_action = "group.join";
            page_close(p);
        }
        return key == 'a';
    }
    if (key == 'l') {
        page_login(p->ui, NULL);
    } else if (key == 'r') {
        page_recover(p->ui);
    } else if (key == 'a' && page_has(p, "host")) {
        page_register(p->ui, NULL, true);
        page_propose_tracker(p->ui);
    } else if (key == 'd' && !page_has(p, "host")) {
        look_around(p);
    } else if (key == 'q') {
        ui_quit(p->ui);
    } else {
        return false;
    }
    return true;
}

static void open_typed(struct page *p)
{
    if (page_needs(p, "message",
                   _("Paste the invitation, or press s to start a group."))) {
        open_message(p, page_get(p, "message"));
    }
}

static void update_first(struct page *p)
{
    const struct event *s = p->ui->model.session;

    if (!page_has(p, "host")) {
        page_set(p, "host", p->ui->setup->local_tracker);
    }
    page_set(p, "problem", s != NULL ? s->session.problem : NULL);
    page_set_flag(p, "may_quit", !page_has(p, "me") && !page_has(p, "message"));
}

static const struct page_table first_page = {
    first_lines,      .is_copied_from = true, .enter = open_typed,
    .key = first_key, .paste = open_message,  .update = update_first};

void page_first(struct ui *ui)
{
    page_open(ui, &first_page);
}

bool page_is_first(struct page *p)
{
    return p != NULL && p->table == &first_page && !page_has(p, "message");
}

void page_join(struct ui *ui, const char *message, const char *user)
{
    struct page *p = page_open(ui, &first_page);

    page_set(p, "user", user);
    if (message != NULL) {
        open_message(p, message);
    }
}
