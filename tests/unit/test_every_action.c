/* SPDX-License-Identifier: MIT */
/* The completeness test: every action of the table is reached by its keys, by
 * its menu entry and by its command, and something happens each time. What has
 * no entry or no command says here why; what TUI programs of this kind offer
 * and this one does not yet, too.
 */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "msgq/event.h"
#include "msgq/link.h"
#include "tests/tui/files.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tests/tui/trackers.h"
#include "tui/command/action.h"
#include "tui/view/adopt.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/command/lineparse.h"
#include "tui/ui/main_state.h"
#include "tui/screen/help.h"
#include "tui/screen/menu.h"
#include "tui/command/perform.h"
#include "tui/command/usage.h"
#include "tui/screen/screen.h"
#include "tui/setting/options.h"
#include "tui/setting/setting.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/mem.h"

static char scratch[64];
static struct settings settings;
static struct stage s;

/* ---- Where actions are done -------------------------------------------- */

static void choose(const char *file)
{
    main_state_choose_file(screen_ui(s.screen), file);
}

static void at_loading(void)
{
    choose("debian-12.11-netinst.iso");
}

static void at_shared(void)
{
    choose("design-notes.pdf");
}

static void at_missing(void)
{
    choose("team-offsite.mkv");
}

static void at_look(void)
{
    at_shared();
    stage_key(&s, KEY_RETURN);
}

static void at_offer(void)
{
    at_missing();
    stage_key(&s, KEY_RETURN);
}

static void at_photo(void)
{
    struct event *e = event_new(EVENT_REPLY);
    struct command *c;

    stage_type(&s, ":look dev_team design-notes.pdf 1.jpg");
    stage_key(&s, KEY_RETURN);
    c = stage_take(&s, COMMAND_LOOK);
    e->request = c->request;
    rows_init(&e->rows, ROWS_LOOKS);
    *(struct row_look *)rows_add(&e->rows) = (struct row_look){
        .size = 1, .kind = LOOK_HEX, .text = mem_strdup("0000  ff\n")};
    stage_post(&s, e);
    command_free(c);
}

static void at_pieces(void)
{
    stage_key(&s, KEY_TAB);
}

static void at_peers(void)
{
    stage_key(&s, KEY_TAB);
    stage_key(&s, KEY_TAB);
}

static void at_groups(void)
{
    stage_key(&s, '3');
    stage_answer_all(&s);
}

/* Of a group that somebody else owns. */
static void at_joined_group(void)
{
    stage_key(&s, KEY_BACK_TAB);
    stage_key(&s, KEY_ARROW_DOWN);
}

static void at_requests(void)
{
    at_groups();
    stage_key(&s, KEY_TAB);
}

static void at_member(void)
{
    at_requests();
    stage_key(&s, KEY_TAB);
    stage_key(&s, KEY_ARROW_DOWN);
    stage_key(&s, KEY_ARROW_DOWN);
}

static void at_transfers(void)
{
    stage_key(&s, '2');
    stage_post(&s, fixture_all_transfers(0));
    stage_post(&s, fixture_takers());
}

static void at_paused(void)
{
    at_transfers();
    stage_key(&s, KEY_TAB);
    stage_key(&s, KEY_ARROW_DOWN);
}

static void at_failed(void)
{
    struct event *e = fixture_transfers(0);

    e->rows.transfers[0].state = TRANSFER_FAILED;
    stage_post(&s, e);
}

/* Of an original that is kept up to date, or not. */
static void at_original(bool is_watched)
{
    struct event *files = fixture_files(), *here = fixture_transfers(0);

    for (size_t i = 0; i < files->rows.count; i++) {
        files->rows.files[i].is_watched = is_watched;
    }
    for (size_t i = 0; i < here->rows.count; i++) {
        here->rows.transfers[i].is_original = true;
        mem_set_string(&here->rows.transfers[i].path, "/data/notes");
    }
    stage_post(&s, files);
    stage_post(&s, here);
    at_shared();
}

static void at_watched(void)
{
    at_original(true);
}

static void at_unwatched(void)
{
    at_original(false);
}

static void at_additions(void)
{
    struct event *files = fixture_files();

    for (size_t i = 0; i < files->rows.count; i++) {
        files->rows.files[i].files_own = 1;
        files->rows.files[i].can_take = true;
    }
    stage_post(&s, files);
    at_shared();
}

static void at_takers(void)
{
    at_transfers();
    stage_key(&s, KEY_ARROW_DOWN);
    stage_key(&s, KEY_ARROW_DOWN);
}

static void at_log(void)
{
    stage_key(&s, '5');
}

static void at_trackers(void)
{
    stage_key(&s, '4');
    stage_answer_all(&s);
    stage_post(&s, fixture_failover(12));
}

static void at_setting(void)
{
    stage_key(&s, '6');
    stage_key(&s, KEY_TAB);
}

static void at_worries(void)
{
    struct event *e = fixture_group_notice(NOTICE_DONE, 0, "bob is in.");

    e->user = mem_strdup("bob");
    fixture_post_worries(s.link);
    stage_post(&s, e);
}

static void at_news(void)
{
    struct event *e = event_new(EVENT_ROWS);

    rows_init(&e->rows, ROWS_NEWS);
    stage_post(&s, e);
    stage_type(&s, ":news");
    stage_key(&s, KEY_RETURN);
}

static void (*const places[])(void) = {
    at_loading,      at_shared,    at_missing, at_pieces,    at_peers,
    at_groups,       at_requests,  at_member,  at_transfers, at_takers,
    at_joined_group, at_log,       at_setting, at_paused,    at_trackers,
    at_worries,      at_look,      at_news,    at_failed,    at_watched,
    at_unwatched,    at_additions, at_photo,   at_offer,
};

static void open_at(void (*place)(void))
{
    static struct options options;

    settings_init(&settings);
    settings.path = mem_printf("%s/p2ptui.conf", scratch);
    files_slice(0);
    stage_open_settings(&s, GLYPH_FULL, &settings);
    s.setup.files = &files_source;
    s.setup.home = "/home/alice";
    options.state_dir = scratch;
    s.setup.options = &options;
    place();
    stage_answer_all(&s);
}

static void close_it(void)
{
    stage_close(&s);
    adopt_everywhere(NULL);
    unlink(settings.path);
    settings_close(&settings);
}

/* ---- What happened ------------------------------------------------------ */

static bool has_wish(const struct ui *ui)
{
    return ui->wishes != 0 || ui->wants_copy != NULL;
}

/* A command was sent, the screen is asked for something, or shows something
 * else than before; no error. */
static bool has_effect(const char *before)
{
    const struct ui *ui = screen_ui(s.screen);
    struct command *c = link_take(s.link);
    bool effect = c != NULL || has_wish(ui);
    char *after = stage_draw(&s, 120, 36);

    effect = effect || strcmp(before, after) != 0;
    if (ui->toast.text != NULL && ui->toast.level == NOTICE_ERROR) {
        print_error("%s\n", ui->toast.text);
        effect = false;
    }
    free(after);
    command_free(c);
    return effect;
}

static bool is_possible(const struct action *a)
{
    const struct ui *ui = screen_ui(s.screen);

    return (a->contexts & tables_contexts(ui)) != 0 &&
           perform_why_not(ui, a) == NULL;
}

/* Is there a place where the action can be done and `way` does it? */
static bool works(const struct action *a,
                  void (*way)(const struct action *a, const void *arg),
                  const void *arg)
{
    bool done = false;
    size_t i;

    for (i = 0; i < sizeof(places) / sizeof(places[0]) && !done; i++) {
        open_at(places[i]);
        if (is_possible(a)) {
            char *before = stage_draw(&s, 120, 36);

            way(a, arg);
            done = has_effect(before);
            free(before);
        }
        close_it();
    }
    return done;
}

/* ---- Keys ---------------------------------------------------------------- */

static void by_key(const struct action *a, const void *key)
{
    (void)a;
    stage_key(&s, *(const int *)key);
}

static void every_action_by_its_keys(void **state)
{
    size_t i, length;
    const char *name;

    (void)state;
    for (i = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);

        for (name = a->key; name != NULL && *name != '\0'; name += length) {
            int key;

            name += strspn(name, " ");
            length = strcspn(name, " ");
            key = key_from_name(name, length);
            assert_int_not_equal(key, KEY_NONE);
            if (!works(a, by_key, &key)) {
                fail_msg("%s: %.*s does nothing", a->id, (int)length, name);
            }
        }
    }
}

/* What cannot be taken back by another key. */
static bool is_heavy(enum command_kind kind)
{
    static const enum command_kind heavy[] = {
        COMMAND_REMOVE,         COMMAND_FORGET,        COMMAND_STOP_SHARE,
        COMMAND_UNPUBLISH,      COMMAND_LEAVE_GROUP,   COMMAND_DELETE_GROUP,
        COMMAND_REJECT_REQUEST, COMMAND_REMOVE_MEMBER, COMMAND_TRANSFER_GROUP,
        COMMAND_DROP_PEER,      COMMAND_CLEAR,         COMMAND_SETTLE,
        COMMAND_UNINVITE,       COMMAND_LOGOUT,        COMMAND_QUIT,
        COMMAND_UNLINK};
    size_t i;

    for (i = 0; i < sizeof(heavy) / sizeof(heavy[0]); i++) {
        if (heavy[i] == kind) {
            return true;
        }
    }
    return false;
}

static void assert_nothing_heavy(const char *what)
{
    struct command *c;

    for (c = link_take(s.link); c != NULL; c = link_take(s.link)) {
        if (is_heavy(c->kind)) {
            fail_msg("%s sends %s", what, command_kind_name(c->kind));
        }
        command_free(c);
    }
    assert_false(screen_ui(s.screen)->wants_quit);
}

/* The key that starts something heavy never confirms it, nor does Enter, and
 * Esc never does anything but close: also for who holds a key down. */
static void no_key_confirms_itself(void **state)
{
    static const int after[] = {0, KEY_RETURN, KEY_ESCAPE};
    size_t place, k;
    int key, i;

    (void)state;
    for (place = 0; place < sizeof(places) / sizeof(places[0]); place++) {
        for (key = '!'; key <= '~'; key++) {
            char what[32];

            snprintf(what, sizeof(what), "place %zu, key %c", place, key);
            open_at(places[place]);
            for (k = 0; k < sizeof(after) / sizeof(after[0]); k++) {
                stage_key(&s, key);
                for (i = 0; i < 3; i++) {
                    stage_key(&s, after[k] == 0 ? key : after[k]);
                }
                stage_key(&s, KEY_ESCAPE);
                stage_key(&s, KEY_ESCAPE);
                assert_nothing_heavy(what);
            }
            close_it();
        }
    }
}

/* ---- Menus --------------------------------------------------------------- */

/* Without an entry, and why. */
static const struct {
    const char *id, *why;
} not_in_menu[] = {
    {"group.open", "opening a row is Enter everywhere"},
    {"news.seen_all", "is named in the line of keys of what is new"},
    {"group.list", "\"Groups\" shows them"},
    {"group.mine", "the pane Groups shows them"},
    {"file.list", "the pane Files shows them"},
    {"file.mine", "\"Transfers\" shows them"},
    {"file.download_shown", "\"Download\" does it"},
    {"help.commands", "\"All commands\" lists them too"},
    {"news.list", "is the first row of the pane Groups"},
    {"news.lately", "is a pane below what is new"},
    {"news.pieces", "the pane Pieces shows it"},
    {"transfer.list", "\"Transfers\" shows them"},
    {"transfer.peers", "the pane Peers shows them"},
    {"transfer.limit_list", "the status line shows the limits in force"},
    {"tracker.list", "\"Trackers\" shows them"},
    {"tracker.events", "is a pane of \"Trackers\""},
    {"view.redraw", "is for a garbled screen, where no menu can be read"},
    {"group.use", "on the screen the chosen group is the one in use"},
    {"account.concern", "the line below names its key while it has a use"},
    {"news.dismiss", "the list of problems has a button"},
    {"account.replace", "\"A computer is gone...\" leads there"},
    {"account.revoke", "\"Your computers\" has the button"},
    {"host.for", "the message is pasted, like an invitation"},
    {"group.uninvite", "\"Open invitations\" has the button"},
    {"group.numbers", "\"Compare numbers...\" shows one's own"},
    {"file.back", "is named in the line of keys while it has a use"},
    {"file.bytes", "the preview of a binary file names its key"},
    {"photo.next", "is named in the line of keys beside a photo"},
    {"photo.before", "is named in the line of keys beside a photo"},
    {"file.contents", "\"Look inside\" does it for a folder"},
    {"transfer.resume", "\"Pause or resume\" does it for what rests"},
    {"transfer.pieces_of", "has the entry of transfer.pieces"},
    {"transfer.zoom_in", "is about the cursor, which an open menu hides"},
    {"transfer.zoom_out", "is about the cursor, which an open menu hides"},
    {"transfer.locate", "needs the number of a piece: it is typed"},
    {"transfer.limit_down", "\"Speed limits...\" does it"},
    {"transfer.limit_up", "\"Speed limits...\" does it"},
    {"transfer.priority", "\"More important\" does it"},
    {"transfer.queue", "\"More important\" does it"},
    {"transfer.forget", "is a choice of \"Stop or remove...\""},
    {"transfer.remove", "is a choice of \"Stop or remove...\""},
    {"file.unpublish", "is a choice of \"Stop or remove...\""},
    {"file.unserve", "is a choice of \"Stop or remove...\""},
    {"file.unfollow", "\"Auto-download...\" has the button"},
    {"link.end", "\"Links\" has the button"},
    {"file.revert", "\"Versions\" has the button"},
    {"file.restore", "\"Trash\" has the button"},
    {"file.wait", "is for scripts; the screen has the column Copies"},
    {"tracker.details", "opening a row is Enter everywhere"},
    {"tracker.copy", "\"Copy name, hash...\" does it for a tracker"},
    {"view.notice", "opening a row is Enter everywhere"},
    {"view.write_log", "is named in the line of keys of the log"},
    {"view.show", "each view has an entry of its own"},
    {"view.pane_before", "\"Next pane\" comes round"},
    {"view.find_next", "\"Find...\" goes on with what was looked for"},
    {"view.find_before", "\"Find...\" comes round"},
    {"view.sort_next", "\"Sort by...\" has every column"},
    {"view.sort_before", "\"Sort by...\" has every column"},
    {"setting.change", "is named in the line of keys of the settings"},
    {"setting.default", "is named in the line of keys of the settings"},
    {"setting.set", "\"Settings\" does it"},
    {"setting.unset", "\"Settings\" does it"},
    {"setting.edit", "is named in the line of keys of the settings"},
};

static const char *why_not_in_menu(const char *id)
{
    size_t i;

    for (i = 0; i < sizeof(not_in_menu) / sizeof(not_in_menu[0]); i++) {
        if (strcmp(not_in_menu[i].id, id) == 0) {
            return not_in_menu[i].why;
        }
    }
    return NULL;
}

static void click(const char *label)
{
    free(stage_draw(&s, 120, 36));
    for (int y = 0; y < 36; y++) {
        for (int x = 0; x < 120; x++) {
            const struct menu *m = screen_menu(s.screen);
            struct hit hit = hits_at(&s.cells.hits, x, y);

            if (hit.kind == HIT_ENTRY && hit.target == m->level &&
                strcmp(m->lists[m->level].items[hit.row].label, label) == 0) {
                screen_click(s.screen, &s.cells, x, y, s.now_ms);
                return;
            }
        }
    }
    fail_msg("%s cannot be clicked", label);
}

static void take_entry(bool by_mouse)
{
    if (by_mouse) {
        click(menu_entry(screen_menu(s.screen))->label);
    } else {
        stage_key(&s, KEY_RETURN);
    }
}

/* Down through the open list and its submenus, to the entry of `a`. */
static bool walk_to(const struct action *a, bool by_mouse)
{
    const struct menu *m = screen_menu(s.screen);

    for (int i = m->lists[m->level].count; i > 0; i--) {
        if (menu_entry(m)->action == a) {
            return true;
        }
        if (menu_entry(m)->submenu != NULL) {
            take_entry(by_mouse);
            if (walk_to(a, by_mouse)) {
                return true;
            }
            stage_key(&s, KEY_ESCAPE);
        }
        stage_key(&s, KEY_ARROW_DOWN);
    }
    return false;
}

static void by_menu(const struct action *a, const void *by_mouse)
{
    struct event_session *now = &screen_ui(s.screen)->model.session->session;

    now->hosts = a->kind == COMMAND_HOST_STOP;
    now->can_undo = true;
    stage_key(&s, KEY_ALT + (int)menu_letter(action_menu_title(a->menu)));
    if (!walk_to(a, by_mouse != NULL)) {
        fail_msg("%s is not in its menu", a->id);
    }
    take_entry(by_mouse != NULL);
}

/* What cannot be done is not listed, and a login is not offered first. */
static void menus_list_what_applies(void **state)
{
    (void)state;
    open_at(at_shared);
    stage_key(&s, KEY_ALT + 'a');
    assert_false(stage_shows(&s, "Log in"));
    assert_true(stage_shows(&s, "Log out"));
    stage_key(&s, KEY_ESCAPE);
    stage_key(&s, KEY_ALT + 'f');
    assert_false(walk_to(action_find("file.download"), false));
    assert_true(walk_to(action_find("file.open"), false));
    stage_key(&s, KEY_ESCAPE);
    stage_post(&s, fixture_session(false));
    stage_key(&s, KEY_ESCAPE); /* the page for logging in */
    stage_key(&s, KEY_ALT + 'a');
    assert_string_equal(menu_entry(screen_menu(s.screen))->label, "Log in...");
    assert_false(stage_shows(&s, "Log out"));
    close_it();
}

static void every_action_by_its_menu(void **state)
{
    size_t i;

    (void)state;
    for (i = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);
        const char *why = why_not_in_menu(a->id);
        bool has_entry = a->menu != ACTION_MENU_NONE && !a->has_no_entry;

        if (!has_entry && why == NULL) {
            fail_msg("%s has no entry and no reason", a->id);
        } else if (has_entry && why != NULL) {
            fail_msg("%s has an entry and a reason to have none", a->id);
        } else if (why == NULL &&
                   !(works(a, by_menu, NULL) && works(a, by_menu, "mouse"))) {
            fail_msg("%s: its entry does nothing", a->id);
        }
    }
}

static bool sends(enum command_kind kind)
{
    struct command *c = stage_take(&s, kind);
    const bool is_sent = c != NULL;

    command_free(c);
    return is_sent;
}

/* With m, the arrows and Enter only. */
static void open_help_page(const char *id)
{
    stage_key(&s, 'm');
    while (screen_menu(s.screen)->which != ACTION_MENU_HELP) {
        stage_key(&s, KEY_ARROW_LEFT);
    }
    assert_true(walk_to(action_find(id), false));
    stage_key(&s, KEY_RETURN);
}

/* Whether Down leads to a line of that page at which Enter runs `a`. */
static bool is_in_help(const struct action *a, enum help_page page)
{
    struct help h = {0};
    bool is_found = false;
    int before;

    help_open(&h, page, tables_contexts(screen_ui(s.screen)), GLYPH_FULL);
    do {
        before = h.list.row;
        is_found = help_key(&h, KEY_RETURN) == a;
        help_key(&h, KEY_ARROW_DOWN);
    } while (!is_found && h.list.row != before);
    help_close(&h);
    return is_found;
}

/* An action without an entry is run from the list of keys or of commands. */
static void every_action_by_the_arrows(void **state)
{
    (void)state;
    for (size_t i = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);
        bool is_reached = why_not_in_menu(a->id) == NULL;

        for (size_t k = 0; k < sizeof places / sizeof *places && !is_reached;
             k++) {
            open_at(places[k]);
            is_reached =
                is_in_help(a, HELP_COMMANDS) || is_in_help(a, HELP_KEYS);
            close_it();
        }
        if (!is_reached) {
            fail_msg("%s cannot be reached with the arrows", a->id);
        }
    }
    open_at(at_shared);
    open_help_page("help.keys");
    assert_true(stage_shows(&s, "Help: keys"));
    stage_key(&s, KEY_ESCAPE);
    open_help_page("help.all");
    for (size_t i = 0; action_at(i) != action_find("transfer.limit_list");
         i++) {
        if (action_at(i)->command != NULL && usage_is_everyday(action_at(i))) {
            stage_key(&s, KEY_ARROW_DOWN);
        }
    }
    stage_key(&s, KEY_RETURN);
    assert_true(sends(COMMAND_LIMITS));
    close_it();
}

/* ---- Commands ------------------------------------------------------------ */

/* Without a command: the line that does the same, or why there is none. */
static const struct {
    const char *id, *line, *why;
} not_typed[] = {
    {"group.open", "list_files dev_team", NULL},
    {"account.help_back", "host start", NULL},
    {"account.stolen", "passwd --stolen", NULL},
    {"account.folders", NULL, "is a page; \"revert\" restores each folder"},
    {"file.download_to", "download_file dev_team team-offsite.mkv ./x", NULL},
    {"file.download_shown", "download_file dev_team team-offsite.mkv", NULL},
    {"file.publish", "upload_file ./x dev_team", NULL},
    {"file.watch", "upload_file ./x dev_team --watch", NULL},
    {"file.play", "link dev_team team-offsite.mkv --local", NULL},
    {"link.phone", "link dev_team photos --home --upload --qr", NULL},
    {"file.repair", "verify design-notes.pdf --repair", NULL},
    {"transfer.more", "priority design-notes.pdf 2", NULL},
    {"transfer.less", "priority design-notes.pdf 1", NULL},
    {"transfer.limits", "limit up 1M", NULL},
    {"file.back", NULL, "is about the cursor"},
    {"file.bytes", NULL, "is about the preview; \"look\" prints the bytes"},
    {"photo.next", NULL, "is about the cursor"},
    {"photo.before", NULL, "is about the cursor"},
    {"transfer.pause_all", "pause", NULL},
    {"tracker.details", NULL, "is about the cursor; \"trackers\" lists all"},
    {"news.seen_all", "seen", NULL},
    {"tracker.copy", "copy", NULL},
    {"transfer.pieces_of", "picture", NULL},
    {"view.notice", NULL, "is about the cursor in the log"},
    {"transfer.zoom_in", NULL, "is about the cursor in the pieces"},
    {"transfer.zoom_out", NULL, "is about the cursor in the pieces"},
    {"view.main", "view main", NULL},
    {"view.transfers", "view transfers", NULL},
    {"view.groups", "view groups", NULL},
    {"view.cluster", "view cluster", NULL},
    {"setting.change", "set look.theme dark", NULL},
    {"setting.default", "unset look.theme", NULL},
    {"view.next_pane", NULL, "is about the focus of the screen"},
    {"view.pane_before", NULL, "is about the focus of the screen"},
    {"view.zoom", NULL, "is about the focus of the screen"},
    {"view.find_next", "find notes", NULL},
    {"view.find_before", "find notes", NULL},
    {"view.sort_next", "sort", NULL},
    {"view.sort_before", "sort", NULL},
    {"view.reverse", "sort", NULL},
    {"view.characters", "set look.chars basic", NULL},
    {"view.reader", "set look.plain yes", NULL},
    {"help.keys", "help keys", NULL},
    {"help.all", "help all", NULL},
    {"help.signs", "help signs", NULL},
};

/* A word for each argument that a command may name. */
static const struct {
    const char *argument, *word;
} words[] = {
    {"GROUP", "dev_team"},
    {"FILE", "design-notes.pdf"},
    {"USER", "bob"},
    {"PASSWORD", "hunter22"},
    {"NEW_PASSWORD", "abc45"},
    {"MESSAGE", "hello"},
    {"REASON", "no"},
    {"ROLE", "reader"},
    {"PATH", NULL},
    {"DIRECTORY", NULL},
    {"TO", "./x"},
    {"PIECE_SIZE", "512K"},
    {"RATE", "1M"},
    {"N", "3"},
    {"PLACE", "0"},
    {"--user=USER", "--user bob"},
    {"--hours=HOURS", "--hours 8-18"},
    {"PIECE", "3"},
    {"PICTURE", "copies"},
    {"TEXT", "notes"},
    {"VIEW", "log"},
    {"KEY", "look.theme"},
    {"VALUE", "dark"},
    {"THEME", "dark"},
    {"COMMAND", "login"},
    {"ADDRESS", "home.example"},
    {"SPEED", "off"},
    {"HOST:PORT", "t9:7070"},
    {"HOST", "t9:7070"},
    {"--delete", "--delete"},
    {"--hidden", "--hidden"},
    {"INSIDE", "a.txt"},
    {"--only=INSIDE", "--only a.txt"},
    {"--exclude=PATTERN", "--exclude b.txt"},
    {"--sequential", "--sequential"},
    {"--off", "--off"},
    {"--all", "--all"},
    {"--watch", "--watch"},
    {"--replace", "--replace"},
    {"--repair", "--repair"},
    {"--at=PATH", "--at ./x"},
    {"--once", "--once"},
    {"--empty", "--empty"},
    {"--adopt", "--adopt"},
    {"--keep", "--keep"},
    {"--no-keep", "--no-keep"},
    {"--fresh", "--fresh"},
    {"--as=NAME", "--as b.txt"},
    {"VERSION", "3d"},
    {"--version=VERSION", "--version 3d"},
    {"--into=DIRECTORY", "--into ./x"},
    {"--max=SIZE", "--max 1G"},
    {"--copies=N", "--copies 3"},
    {"NEW_PATH", "./x"},
    {"--stolen", "--stolen"},
    {"--note", "--note"},
    {"--upgrade", "--upgrade"},
    {"--qr", "--qr"},
    {"--local", "--local"},
    {"--home", "--home"},
    {"--exact", "--exact"},
    {"--force", "--force"},
    {"--partial", "--partial"},
    {"--continue", "--continue"},
    {"--alive", "--alive"},
    {"--metrics", "--metrics"},
    {"--inside", "--inside"},
    {"--upload", "--upload=1G"},
    {"--role=ROLE", "--role reader"},
    {"--uses=N", "--uses 5"},
    {"--for=TIME", "--for=30d"},
    {"INVITATION", FIXTURE_LINE},
    {"ON_OR_OFF", "off"},
    {"WORD", "tugad"},
    {"NUMBERS", FIXTURE_NUMBERS},
    {"ID", "7f3a9010"},
    {"DATA", "./x"},
};

static const char *word_for(const char *argument, size_t length)
{
    static char path[96];
    size_t i;

    for (i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        if (strlen(words[i].argument) == length &&
            memcmp(words[i].argument, argument, length) == 0) {
            snprintf(path, sizeof(path), "%s/new", scratch);
            return words[i].word == NULL ? path : words[i].word;
        }
    }
    fail_msg("no word for %.*s", (int)length, argument);
    return NULL;
}

/* "[GROUP] FILE [TO]" becomes a line that has all of them. */
static char *line_of(const struct action *a)
{
    char *line = mem_strdup(a->command);
    const char *at = a->arguments;

    while (*at != '\0') {
        size_t length;
        char *longer;

        at += strspn(at, " [");
        length = strcspn(at, "]. [");
        longer = mem_printf("%s %s", line, word_for(at, length));
        free(line);
        line = longer;
        at += strcspn(at, " ");
    }
    return line;
}

static void by_line(const struct action *a, const void *line)
{
    (void)a;
    stage_key(&s, ':');
    stage_type(&s, line);
    stage_key(&s, KEY_RETURN);
}

static void assert_parses(const struct action *a, const char *line)
{
    struct lineparse p;
    struct err e = {.code = 0};

    if (lineparse_line(line, NULL, &p, &e) < 0) {
        fail_msg("%s: %s", line, e.text);
    }
    assert_ptr_equal(p.action, a);
    lineparse_close(&p);
}

static const char *line_instead(const struct action *a)
{
    size_t i;

    for (i = 0; i < sizeof(not_typed) / sizeof(not_typed[0]); i++) {
        if (strcmp(not_typed[i].id, a->id) == 0) {
            assert_true((not_typed[i].line == NULL) ==
                        (not_typed[i].why != NULL));
            return not_typed[i].line == NULL ? "" : not_typed[i].line;
        }
    }
    return NULL;
}

static void every_action_by_its_command(void **state)
{
    size_t i;

    (void)state;
    for (i = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);
        const char *instead = line_instead(a);
        char *line = NULL;

        if (a->command != NULL) {
            assert_null(instead);
            line = line_of(a);
            assert_parses(a, line);
        } else if (instead == NULL) {
            fail_msg("%s has no command and no reason", a->id);
        } else {
            line = mem_strdup(instead);
        }
        if (line[0] != '\0' && !works(a, by_line, line)) {
            fail_msg("%s: \":%s\" does nothing", a->id, line);
        }
        free(line);
    }
}

/* ---- The entries that were agreed on ------------------------------------- */

/* Each entry that the menus are to have: the action behind it, or what the
 * engine lacks for it. */
static const struct {
    const char *entry, *id, *lacks;
} agreed[] = {
    {"Log in...", "account.login", NULL},
    {"Create account...", "account.create", NULL},
    {"Change password...", "account.password", NULL},
    {"Account and keys", "account.show", NULL},
    {"Use an invitation...", "account.join", NULL},
    {"Log out", "account.logout", NULL},
    {"Settings", "view.settings", NULL}, /* one entry, in View */
    {"To the shell", "screen.suspend", NULL},
    {"Stop sharing and quit", "screen.quit_all", NULL},
    {"All groups", "group.list", NULL},
    {"My groups", "group.mine", NULL},
    {"Create...", "group.create", NULL},
    {"Ask to join...", "group.join", NULL},
    {"Invite somebody...", "group.invite", NULL},
    {"Requests", "group.requests", NULL},
    {"Accept...", "group.accept", NULL},
    {"Accept marked", "group.accept_all", NULL},
    {"Reject...", "group.reject", NULL},
    {"Members", "group.members", NULL},
    {"Remove member...", "group.remove_member", NULL},
    {"Hand over...", "group.transfer", NULL},
    {"Leave...", "group.leave", NULL},
    {"Delete...", "group.delete", NULL},
    {"Share files...", "file.share", NULL},
    {"Download", "file.download", NULL},
    {"Download to...", "file.download_to", NULL},
    {"Details", "file.info", NULL},
    {"Files of the group", "file.list", NULL},
    {"My shared files", "file.mine", NULL},
    {"Stop or remove...", "file.stop", NULL},
    {"Verify again", "file.verify", NULL},
    {"Copy name, hash...", "file.copy", NULL},
    {"All transfers", "transfer.list", NULL},
    {"Pause or resume", "transfer.pause", NULL},
    {"Pause all", "transfer.pause_all", NULL},
    {"More important", "transfer.more", NULL},
    {"Less important", "transfer.less", NULL},
    {"Speed limits...", "transfer.limits", NULL},
    {"Ask for peers now", "transfer.announce", NULL},
    {"Next view of pieces", "transfer.pieces", NULL},
    {"Peers", "transfer.peers", NULL},
    {"Drop this peer...", "transfer.drop_peer", NULL},
    {"Clear finished...", "transfer.clear", NULL},
    {"Home", "view.main", NULL},
    {"Transfers", "view.transfers", NULL},
    {"Groups", "view.groups", NULL},
    {"Trackers", "view.cluster", NULL},
    {"Log", "view.log", NULL},
    {"Next pane", "view.next_pane", NULL},
    {"This pane alone", "view.zoom", NULL},
    {"Find...", "view.find", NULL},
    {"Filter...", "view.filter", NULL},
    {"Sort by...", "view.sort", NULL},
    {"Reverse order", "view.reverse", NULL},
    {"Theme...", "setting.theme", NULL},
    {"Characters...", "view.characters", NULL},
    {"Mouse on or off", "view.mouse", NULL},
    {"Screen reader mode", "view.reader", NULL},
    {"Draw again", "view.redraw", NULL},
    {"Trackers", "tracker.list", NULL},
    {"Use this tracker", "tracker.use", NULL},
    {"Add a tracker...", "tracker.add", NULL},
    {"Forget a tracker...", "tracker.forget", NULL},
    {"Try again now", "tracker.retry", NULL},
    {"Certificate", "tracker.cert", NULL},
    {"Events", "tracker.events", NULL},
    {"Keys here", "help.keys", NULL},
    {"Manual", "help.manual", NULL},
    {"All commands", "help.all", NULL},
    {"Signs and colours", "help.signs", NULL},
    {"First steps again", "help.wizard", NULL},
    {"Report a problem...", "help.report", NULL},
    {"About", "help.version", NULL},
};

/* Nothing that was agreed on is lost, and what waits for the engine is not
 * there, rather than dead. */
static void every_entry_that_was_agreed_on(void **state)
{
    size_t i, k;

    (void)state;
    for (i = 0; i < sizeof(agreed) / sizeof(agreed[0]); i++) {
        const struct action *a =
            agreed[i].id == NULL ? NULL : action_find(agreed[i].id);

        if (agreed[i].id == NULL) {
            assert_non_null(agreed[i].lacks);
            for (k = 0; k < action_count(); k++) {
                assert_string_not_equal(action_at(k)->label, agreed[i].entry);
            }
            continue;
        }
        if (a == NULL) {
            fail_msg("%s is gone", agreed[i].id);
        }
        assert_string_equal(a->label, agreed[i].entry);
        assert_int_not_equal(a->menu, ACTION_MENU_NONE);
    }
}

/* A sentence that says what it does, for the menu, the help and the pages. */
static void every_action_has_a_sentence(void **state)
{
    size_t i, k;

    (void)state;
    for (i = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);

        assert_true(strlen(a->help) > 10);
        assert_true(draw_wrapped_lines(38, a->help) <= 2); /* of 40 columns */
        assert_true(a->help[strlen(a->help) - 1] != '.');
        for (k = 0; k < i; k++) {
            if (strcmp(a->help, action_at(k)->help) == 0) {
                fail_msg("%s and %s say the same", a->id, action_at(k)->id);
            }
        }
    }
}

static int make_scratch(void **state)
{
    (void)state;
    snprintf(scratch, sizeof(scratch), "/tmp/p2p-test-action-XXXXXX");
    if (mkdtemp(scratch) == NULL) {
        return -1;
    }
    return setenv("HOME", scratch, 1);
}

static int remove_scratch(void **state)
{
    char *log = mem_printf("%s/new", scratch);

    (void)state;
    unlink(log); /* write_log wrote it */
    free(log);
    return rmdir(scratch);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_action_by_its_keys),
        cmocka_unit_test(no_key_confirms_itself),
        cmocka_unit_test(every_action_by_its_menu),
        cmocka_unit_test(every_action_by_the_arrows),
        cmocka_unit_test(menus_list_what_applies),
        cmocka_unit_test(every_action_by_its_command),
        cmocka_unit_test(every_entry_that_was_agreed_on),
        cmocka_unit_test(every_action_has_a_sentence),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests_name("tui/every_action", tests, make_scratch,
                                       remove_scratch);
}
