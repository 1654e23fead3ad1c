/* SPDX-License-Identifier: MIT */
/* Changes, updates, following, copies and the trash on the screen. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "msgq/event.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/screen/screen.h"
#include "tui/setting/setting.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/mem.h"

#define GROUP "dev_team"

enum { MIB = 1024 * 1024 };

static const struct {
    const char *name;
    bool is_original;
    struct row_file file;
} items[] = {
    {"photos", true, {.copies = 3, .files_new = 20, .files_changed = 1}},
    {"recipes",
     false,
     {.copies = 2, .has_update = true, .update_bytes = 2202010}},
    {"songs", false, {.copies = 2, .copies_off = 1, .is_followed = true}},
    {"thesis", true, {.copies = 1, .is_watched = true}},
};

static void add_item(size_t i, struct rows *files, struct rows *transfers)
{
    struct row_file *f = rows_add(files);

    *f = items[i].file;
    f->group = mem_strdup(GROUP);
    f->name = mem_strdup(items[i].name);
    f->publisher = mem_strdup(items[i].is_original ? "alice" : "bob");
    f->hash = mem_printf("%064zu", i);
    f->size = 90 * MIB;
    f->time = FIXTURE_NOW - 3600 * (int64_t)(i + 1);
    f->is_directory = true;
    f->files = f->piece_count = 90;
    f->piece_length = MIB;
    f->seeders = f->copies;
    *(struct row_transfer *)rows_add(transfers) = (struct row_transfer){
        .group = mem_strdup(GROUP),
        .name = mem_strdup(f->name),
        .hash = mem_printf("%064zu", f->has_update ? 99 : i),
        .path = mem_printf("/data/%s", f->name),
        .state = TRANSFER_SHARING,
        .size = f->size,
        .have = f->size,
        .is_original = items[i].is_original,
        .is_only_here = f->copies == 1};
}

static void post_items(struct stage *s)
{
    struct event *files = event_new(EVENT_ROWS), *here = event_new(EVENT_ROWS);

    files->group = mem_strdup(GROUP);
    rows_init(&files->rows, ROWS_FILES);
    rows_init(&here->rows, ROWS_TRANSFERS);
    for (size_t i = 0; i < sizeof(items) / sizeof(items[0]); i++) {
        add_item(i, &files->rows, &here->rows);
    }
    stage_post(s, files);
    stage_post(s, here);
    free(stage_draw(s, 80, 24));
}

static void open_items(struct stage *s, enum glyph_tier tier)
{
    stage_open(s, tier);
    post_items(s);
    stage_key(s, 'g');
}

static void press_on(struct stage *s, const char *name, int key)
{
    main_state_choose_file(screen_ui(s->screen), name);
    stage_key(s, key);
}

/* Answer the command of this kind with one zeroed row, for the caller. */
static struct event *reply_to(struct stage *s, enum command_kind kind,
                              enum rows_kind rows)
{
    struct command *c = stage_take(s, kind);
    struct event *e = event_new(EVENT_REPLY);

    assert_non_null(c);
    e->request = c->request;
    rows_init(&e->rows, rows);
    command_free(c);
    return e;
}

static void rows_look_as_agreed(void **state)
{
    (void)state;
    stage_assert_looks("versions", open_items);
}

static void rest_shows_changes_and_people(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct rows here;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    e->group = mem_strdup(GROUP);
    rows_init(&e->rows, ROWS_FILES);
    rows_init(&here, ROWS_TRANSFERS);
    add_item(2, &e->rows, &here);
    rows_close(&here);
    e->rows.files->holders = mem_strdup("bob");
    e->rows.files->holders_off = mem_strdup("dave");
    e->rows.files->is_version = true;
    stage_post(&s, e);
    main_state_choose_file(screen_ui(s.screen), "songs");
    screen_tick(s.screen, s.now_ms += 60000);
    assert_true(stage_shows(&s, "bob: new version"));
    assert_true(stage_shows(&s, "Not yet  ● carol  ● erin"));
    stage_assert_size(&s, "rest", 80, 24);
    stage_close(&s);
}

static void an_update_has_the_same_counts_in_row_and_pane(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct rows here;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    e->group = mem_strdup(GROUP);
    rows_init(&e->rows, ROWS_FILES);
    rows_init(&here, ROWS_TRANSFERS);
    add_item(1, &e->rows, &here);
    rows_close(&here);
    e->rows.files->update_adds = 3;
    e->rows.files->update_changes = e->rows.files->update_removes = 1;
    stage_post(&s, e);
    e = event_new(EVENT_ROWS);
    rows_init(&e->rows, ROWS_LATELY);
    *(struct row_lately *)rows_add(&e->rows) =
        (struct row_lately){.kind = LATELY_UPDATED,
                            .user = mem_strdup("bob"),
                            .group = mem_strdup(GROUP),
                            .name = mem_strdup("recipes"),
                            .text = mem_strdup(""),
                            .files = 2,
                            .added = 3,
                            .changed = 1,
                            .removed = 1};
    stage_post(&s, e);
    main_state_choose_file(screen_ui(s.screen), "recipes");
    screen_tick(s.screen, s.now_ms += 60000);
    assert_true(stage_shows(&s, "update: +3 ~1 -1"));
    assert_true(
        stage_shows_at(&s, 120, 36, "update: 3 new, 1 changed, 1 removed"));
    assert_true(
        stage_shows_at(&s, 120, 36, "bob: 3 new, 1 changed, 1 removed"));
    stage_close(&s);
}

static void post_newer(struct stage *s, const char *cause)
{
    struct event *e = event_new(EVENT_ROWS);
    struct rows here;

    e->group = mem_strdup(GROUP);
    rows_init(&e->rows, ROWS_FILES);
    rows_init(&here, ROWS_TRANSFERS);
    add_item(1, &e->rows, &here);
    rows_close(&here);
    e->rows.files->holders = mem_strdup("alice");
    e->rows.files->cause = mem_strdup(cause);
    stage_post(s, e);
    main_state_choose_file(screen_ui(s->screen), "recipes");
    screen_tick(s->screen, s->now_ms += 60000);
}

static void only_this_computer_is_behind(void **state)
{
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    post_newer(&s, NULL);
    assert_true(stage_shows(&s, "Not yet  ● you"));
    stage_close(&s);
}

static void an_update_is_offered_only_with_a_login(void **state)
{
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    post_newer(&s, "newer_version");
    assert_true(stage_shows(&s, "Update recipes here?"));
    stage_post(&s, fixture_session(false));
    screen_tick(s.screen, ++s.now_ms);
    assert_false(stage_shows(&s, "Update recipes here?"));
    stage_close(&s);
}

static void one_key_shares_the_changes(void **state)
{
    struct command *c;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    assert_true(stage_shows(&s, "20 new, 1 changed"));
    press_on(&s, "recipes", 'S');
    assert_null(stage_take(&s, COMMAND_UPLOAD_FILE));
    press_on(&s, "photos", 'S');
    c = stage_take(&s, COMMAND_UPLOAD_FILE);
    assert_string_equal(c->path, "/data/photos");
    assert_int_equal(c->options, 0);
    command_free(c);
    stage_close(&s);
}

static void small_pieces_are_told_from_bytes(void **state)
{
    struct event *e = fixture_transfers(0);
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    for (size_t i = 0; i < e->rows.count; i++) {
        e->rows.transfers[i].files = 2845;
        e->rows.transfers[i].piece_count = 3000;
        e->rows.transfers[i].pieces_have = 2700;
    }
    stage_post(&s, e);
    assert_true(stage_shows(&s, "2,700 of 3,000"));
    assert_true(stage_shows(&s, " 62% "));
    stage_close(&s);
}

static void all_here_agrees_with_the_row(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct rows files;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    rows_init(&files, ROWS_FILES);
    rows_init(&e->rows, ROWS_TRANSFERS);
    add_item(0, &files, &e->rows);
    rows_close(&files);
    e->rows.transfers->size = --e->rows.transfers->have;
    stage_post(&s, e);
    assert_true(stage_shows(&s, "99%"));
    assert_false(stage_shows(&s, "✓ complete"));
    stage_close(&s);
}

static void a_decayed_original_is_repaired(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct command *c;
    struct rows files;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    rows_init(&files, ROWS_FILES);
    rows_init(&e->rows, ROWS_TRANSFERS);
    add_item(3, &files, &e->rows);
    rows_close(&files);
    e->rows.transfers->have -= MIB;
    e->rows.transfers->has_decayed = true;
    stage_post(&s, e);
    press_on(&s, "thesis", 'v');
    assert_true(stage_shows(&s, "bit rot"));
    assert_false(stage_shows(&s, "✓ complete"));
    c = stage_take(&s, COMMAND_VERIFY);
    assert_int_equal(c->options, COMMAND_OPTION_REPAIR);
    command_free(c);
    stage_close(&s);
}

static void edit_songs(struct stage *s)
{
    struct event *e = event_new(EVENT_ROWS);
    struct rows files;

    rows_init(&files, ROWS_FILES);
    rows_init(&e->rows, ROWS_TRANSFERS);
    add_item(2, &files, &e->rows);
    rows_close(&files);
    e->rows.transfers->changed = mem_strdup("lyrics.txt\n");
    stage_post(s, e);
    main_state_choose_file(screen_ui(s->screen), "songs");
}

static void a_friend_leaves_warnings_in_sight(void **state)
{
    struct event *e = event_new(EVENT_NOTICE);
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    ui_notice(screen_ui(s.screen), NOTICE_WARNING, "The disk is full");
    e->text = mem_strdup("ben joined");
    e->user = mem_strdup("ben");
    e->group = mem_strdup(GROUP);
    stage_post(&s, e);
    assert_true(stage_shows(&s, "The disk is full"));
    screen_tick(s.screen, s.now_ms += TOAST_WARNING_MS);
    assert_true(stage_shows(&s, "ben joined"));
    edit_songs(&s);
    assert_true(stage_shows(&s, "do not reach the group"));
    stage_close(&s);
}

static void repair_asks_before_it_undoes_an_edit(void **state)
{
    struct command *c;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    edit_songs(&s);
    stage_key(&s, 'v');
    assert_true(stage_shows(&s, "lyrics.txt"));
    stage_key(&s, KEY_RETURN);
    assert_null(stage_take(&s, COMMAND_VERIFY));
    stage_type(&s, "vy");
    c = stage_take(&s, COMMAND_VERIFY);
    assert_int_equal(c->options, COMMAND_OPTION_REPAIR);
    command_free(c);
    stage_close(&s);
}

static void an_edited_copy_is_no_unfinished_download(void **state)
{
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    edit_songs(&s);
    stage_key(&s, 'x');
    assert_true(stage_shows(&s, "( ) Delete from this computer"));
    stage_close(&s);
}

static void a_backlog_shows_with_its_reason(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct rows here;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    e->group = mem_strdup(GROUP);
    rows_init(&e->rows, ROWS_FILES);
    rows_init(&here, ROWS_TRANSFERS);
    add_item(0, &e->rows, &here);
    add_item(3, &e->rows, &here);
    rows_close(&here);
    e->rows.files[0].cause = mem_strdup("other_disk");
    e->rows.files[0].reason = mem_strdup("it is on another disk");
    e->rows.files[1].held_back = mem_strdup("app.log\n");
    e->rows.files[1].reason = mem_strdup("in use: app.log");
    stage_post(&s, e);
    main_state_choose_file(screen_ui(s.screen), "photos");
    assert_true(stage_shows(&s, "stalled"));
    assert_true(stage_shows(&s, "postponed"));
    assert_true(stage_shows(&s, "is on another disk"));
    main_state_choose_file(screen_ui(s.screen), "thesis");
    assert_true(stage_shows(&s, "use: app.log"));
    stage_close(&s);
}

static void enter_lists_changes_and_d_takes_them(void **state)
{
    struct command *c;
    struct event *e;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    assert_true(stage_shows(&s, "update: 2.1 MiB"));
    press_on(&s, "recipes", KEY_RETURN);
    e = reply_to(&s, COMMAND_CHANGES, ROWS_CHANGES);
    *(struct row_change *)rows_add(&e->rows) =
        (struct row_change){.path = mem_strdup("soups/pea.txt"),
                            .kind = CHANGE_RENAMED,
                            .source = CHANGE_IN_NEWEST};
    for (int i = 0; i < 20; i++) {
        *(struct row_change *)rows_add(&e->rows) =
            (struct row_change){.path = mem_printf("%d", i)};
    }
    stage_post(&s, e);
    assert_true(stage_shows(&s, "renamed    soups/pea.txt"));
    assert_true(stage_shows(&s, "in the update"));
    assert_true(stage_shows(&s, "┃ │")); /* more rows follow */
    assert_false(stage_shows(&s, "…┃"));
    stage_key(&s, 'd');
    c = stage_take(&s, COMMAND_DOWNLOAD_FILE);
    assert_string_equal(c->name, "recipes");
    assert_null(c->path);
    command_free(c);
    stage_close(&s);
}

static void press_more(struct stage *s)
{
    assert_false(stage_shows(s, "Size limit"));
    stage_key(s, KEY_BACK_TAB);
    stage_key(s, KEY_BACK_TAB);
    assert_true(stage_shows_at(s, 40, 24, "More"));
    stage_key(s, KEY_RETURN);
}

static void a_folder_is_followed_where_it_lies(void **state)
{
    struct command *c;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    press_on(&s, "recipes", 'F');
    press_more(&s);
    stage_type(&s, "2G\tx");
    stage_key(&s, KEY_RETURN);
    assert_true(stage_shows(&s, "Type a number from 1 on"));
    stage_key(&s, KEY_ERASE);
    stage_type(&s, "3");
    stage_key(&s, KEY_RETURN);
    c = stage_take(&s, COMMAND_FOLLOW);
    assert_string_equal(c->name, "recipes");
    assert_int_equal(strncmp(c->path, "/data", 5), 0);
    assert_int_equal(c->bytes, 2048LL * MIB);
    assert_int_equal(c->number, 3);
    assert_int_equal(c->options, COMMAND_OPTION_EXACT);
    command_free(c);
    stage_close(&s);
}

static void follow_form_sends_keep(void **state)
{
    struct command *c;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    press_on(&s, "recipes", 'F');
    assert_true(stage_shows(&s, "(o) move to trash"));
    stage_key(&s, KEY_ARROW_DOWN);
    stage_key(&s, KEY_ARROW_DOWN);
    stage_key(&s, ' ');
    assert_true(stage_shows_at(&s, 40, 24, "(o) keep"));
    stage_key(&s, KEY_RETURN);
    c = stage_take(&s, COMMAND_FOLLOW);
    assert_true(c->options == (COMMAND_OPTION_KEEP | COMMAND_OPTION_EXACT));
    command_free(c);
    stage_close(&s);
}

static void hidden_names_are_allowed_at_40_columns(void **state)
{
    struct command *c;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    press_on(&s, "recipes", 'F');
    press_more(&s);
    assert_true(stage_shows_at(&s, 40, 24, "[Cancel]"));
    for (int i = 0; i < 5; i++) {
        stage_key(&s, KEY_ARROW_DOWN);
    }
    stage_key(&s, ' ');
    assert_true(stage_shows_at(&s, 40, 24, "skip  (o) download"));
    stage_key(&s, KEY_RETURN);
    c = stage_take(&s, COMMAND_FOLLOW);
    assert_int_equal(c->options, COMMAND_OPTION_HIDDEN | COMMAND_OPTION_EXACT);
    command_free(c);
    stage_close(&s);
}

static void a_rule_is_shown_and_stopped(void **state)
{
    struct command *c;
    struct event *e;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    press_on(&s, "songs", 'F');
    e = reply_to(&s, COMMAND_FOLLOWS, ROWS_FOLLOWS);
    *(struct row_follow *)rows_add(&e->rows) =
        (struct row_follow){.group = mem_strdup(GROUP),
                            .name = mem_strdup("songs"),
                            .label = mem_strdup("songs"),
                            .path = mem_strdup("/data"),
                            .max = 1500LL * MIB,
                            .takes_hidden = true};
    stage_post(&s, e);
    assert_true(stage_shows(&s, "1500M"));
    assert_true(stage_shows(&s, "(o) download"));
    assert_true(stage_shows_at(&s, 40, 24, "[Cancel]"));
    for (int i = 0; i < 10; i++) {
        stage_key(&s, KEY_ARROW_DOWN);
    }
    stage_key(&s, KEY_RETURN);
    c = stage_take(&s, COMMAND_UNFOLLOW);
    assert_string_equal(c->name, "songs");
    command_free(c);
    stage_close(&s);
}

static void following_is_offered_after_joining(void **state)
{
    struct event *e = fixture_groups();
    struct command *c;
    struct stage s;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    assert_false(stage_shows(&s, "F downloads"));
    e->rows.groups[0].role = GROUP_PENDING;
    stage_post(&s, e);
    e = fixture_groups();
    e->rows.groups[0].role = GROUP_MEMBER;
    stage_post(&s, e);
    screen_tick(s.screen, s.now_ms += 60000);
    assert_true(stage_shows(&s, "F downloads a folder or the whole group"));
    stage_key(&s, 'F');
    stage_key(&s, KEY_RETURN);
    c = stage_take(&s, COMMAND_FOLLOW);
    assert_string_equal(c->group, GROUP);
    assert_null(c->name);
    command_free(c);
    stage_close(&s);
}

static void the_last_copy_asks_despite_the_setting(void **state)
{
    struct settings settings;
    struct command *c;
    struct stage s;

    (void)state;
    settings_init(&settings);
    settings_put(&settings, SETTING_ASK_REMOVE, ORIGIN_FILE, "no", NULL);
    stage_open_settings(&s, GLYPH_FULL, &settings);
    post_items(&s);
    stage_type(&s, ":remove songs\r");
    c = stage_take(&s, COMMAND_REMOVE);
    assert_non_null(c);
    command_free(c);
    stage_type(&s, ":remove thesis --delete\r");
    assert_null(stage_take(&s, COMMAND_REMOVE));
    assert_true(stage_shows(&s, "No other computer confirms a copy"));
    assert_true(stage_shows(&s, "this folder of 90 files?"));
    assert_true(stage_shows(&s, "│   /data/thesis"));
    stage_close(&s);
    settings_close(&settings);
}

/* On a full disk, --delete would take it past the trash. */
static void the_last_download_gets_no_delete_option(void **state)
{
    struct event *here = event_new(EVENT_ROWS);
    struct command *c;
    struct rows files;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    rows_init(&files, ROWS_FILES);
    rows_init(&here->rows, ROWS_TRANSFERS);
    add_item(2, &files, &here->rows);
    here->rows.transfers[0].is_only_here = true;
    stage_post(&s, here);
    stage_type(&s, ":remove songs\r");
    assert_true(stage_shows(&s, "stays in the trash"));
    stage_key(&s, KEY_ARROW_DOWN);
    stage_type(&s, "y");
    c = stage_take(&s, COMMAND_REMOVE);
    assert_non_null(c);
    assert_false(command_has(c, COMMAND_OPTION_DELETE_ORIGINAL));
    command_free(c);
    rows_close(&files);
    stage_close(&s);
}

static void leaving_a_group_names_what_is_only_here(void **state)
{
    struct event *e = fixture_groups();
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    e->rows.groups[0].role = GROUP_MEMBER;
    e->rows.groups[0].only_here = 2;
    stage_post(&s, e);
    stage_type(&s, ":leave_group " GROUP "\r");
    assert_true(stage_shows_at(&s, 120, 36, "available only from this"));
    stage_close(&s);
}

static void a_mass_change_is_shown_while_the_engine_lists_it(void **state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    rows_init(&e->rows, ROWS_STATUS);
    *(struct row_status *)rows_add(&e->rows) = (struct row_status){
        .kind = STATUS_FILES_LOST, .message = mem_strdup("7 of the 7 files")};
    stage_post(&s, e);
    screen_tick(s.screen, s.now_ms += 60000);
    assert_true(stage_shows(&s, "have changed.  ! Details"));
    e = event_new(EVENT_ROWS);
    rows_init(&e->rows, ROWS_STATUS);
    stage_post(&s, e);
    assert_false(stage_shows(&s, "have changed"));
    stage_close(&s);
}

static void a_note_is_not_called_well(void **state)
{
    struct event *e;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    stage_type(&s, ":status\r");
    e = reply_to(&s, COMMAND_STATUS, ROWS_STATUS);
    *(struct row_status *)rows_add(&e->rows) = (struct row_status){
        .kind = STATUS_NO_TRACKER, .message = mem_strdup("No answer")};
    stage_post(&s, e);
    assert_true(stage_shows(&s, "Worth knowing"));
    stage_key(&s, KEY_ESCAPE);
    stage_type(&s, ":status\r");
    stage_post(&s, reply_to(&s, COMMAND_STATUS, ROWS_STATUS));
    assert_true(stage_shows(&s, "All is well on this computer"));
    stage_close(&s);
}

static void post_original(struct stage *s, const char *path,
                          enum transfer_state state)
{
    struct event *e = event_new(EVENT_ROWS);
    struct rows files;

    rows_init(&files, ROWS_FILES);
    rows_init(&e->rows, ROWS_TRANSFERS);
    add_item(0, &files, &e->rows);
    mem_set_string(&e->rows.transfers->path, path);
    e->rows.transfers->files = files.files->files;
    e->rows.transfers->state = state;
    stage_post(s, e);
    rows_close(&files);
}

static void a_renamed_folder_shows_both_names(void **state)
{
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    post_original(&s, "/data/photos", TRANSFER_SHARING);
    screen_tick(s.screen, s.now_ms += 60000); /* the band closes */
    assert_false(stage_shows(&s, "Called"));
    post_original(&s, "/data/Nice", TRANSFER_SHARING);
    assert_true(stage_shows(&s, "Called \"Nice\" here"));
    stage_close(&s);
}

static void a_whole_folder_waits_for_no_peer(void **state)
{
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    post_original(&s, "/data/photos", TRANSFER_WAITING);
    assert_true(stage_shows(&s, "waiting"));
    assert_false(stage_shows(&s, "It continues"));
    stage_close(&s);
}

static void a_file_comes_back_from_the_trash(void **state)
{
    struct command *c;
    struct event *e;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    stage_type(&s, ":trash\r");
    e = reply_to(&s, COMMAND_TRASH, ROWS_TRASH);
    for (int day = 2; day > 0; day--) {
        *(struct row_trash *)rows_add(&e->rows) = (struct row_trash){
            .name = mem_strdup("recipes"),
            .path = mem_strdup("/data/recipes/pea.txt"),
            .place = mem_printf("/trash/%d/recipes/pea.txt", day)};
    }
    stage_post(&s, e);
    assert_true(stage_shows(&s, "see Versions"));
    assert_true(stage_shows_at(&s, 40, 12, "pea.txt"));
    stage_type(&s, "j\r\r");
    c = stage_take(&s, COMMAND_RESTORE);
    assert_string_equal(c->path, "/trash/1/recipes/pea.txt");
    assert_string_equal(c->text, "/data/recipes/pea.txt");
    command_free(c);
    stage_close(&s);
}

static void post_inside(struct stage *s, const char *name, bool is_directory)
{
    struct event *e = reply_to(s, COMMAND_CONTENTS, ROWS_CONTENTS);

    *(struct row_file *)rows_add(&e->rows) =
        (struct row_file){.name = mem_strdup(name),
                          .is_directory = is_directory,
                          .is_updated = true};
    stage_post(s, e);
}

static void a_file_comes_back_from_a_version(void **state)
{
    struct command *c;
    struct event *e;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    press_on(&s, "recipes", 'V');
    e = reply_to(&s, COMMAND_VERSIONS, ROWS_VERSIONS);
    for (int i = 0; i < 2; i++) {
        *(struct row_version *)rows_add(&e->rows) = (struct row_version){
            .hash = mem_printf("abc%d", i), .here = HERE_WHOLE};
    }
    stage_post(&s, e);
    assert_true(stage_shows(&s, "whole"));
    stage_type(&s, "j\r");
    post_inside(&s, "soups", true);
    stage_type(&s, "\r");
    post_inside(&s, "pea.txt", false);
    assert_true(stage_shows_at(&s, 40, 12, "* pea.txt"));
    stage_type(&s, "\r");
    c = stage_take(&s, COMMAND_DOWNLOAD_FILE);
    assert_string_equal(c->version, "abc1");
    assert_string_equal(c->only, "soups/pea.txt");
    command_free(c);
    stage_type(&s, "a");
    c = stage_take(&s, COMMAND_DOWNLOAD_FILE);
    assert_null(c->only);
    command_free(c);
    stage_close(&s);
}

static void a_version_shows_untidy_files(void **state)
{
    struct event *e;
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    press_on(&s, "recipes", 'V');
    e = reply_to(&s, COMMAND_VERSIONS, ROWS_VERSIONS);
    *(struct row_version *)rows_add(&e->rows) =
        (struct row_version){.hash = mem_strdup("abcd")};
    stage_post(&s, e);
    stage_key(&s, KEY_RETURN);
    e = reply_to(&s, COMMAND_CONTENTS, ROWS_CONTENTS);
    *(struct row_file *)rows_add(&e->rows) = (struct row_file){
        .name = mem_strdup("caf%E9"), .state = TRANSFER_STOPPED};
    stage_post(&s, e);
    assert_true(stage_shows(&s, "café"));
    assert_true(stage_shows(&s, "100%"));
    stage_key(&s, KEY_ERASE);
    stage_type(&s, "c");
    e = reply_to(&s, COMMAND_CHANGES, ROWS_CHANGES);
    ((struct row_change *)rows_add(&e->rows))->path = mem_strdup("Köln/th\xe9");
    stage_post(&s, e);
    assert_true(stage_shows(&s, "Köln/thé"));
    stage_close(&s);
}

static void a_version_sorts_numbers_by_value(void **state)
{
    (void)state;
    for (int is_changes = 0; is_changes < 2; is_changes++) {
        struct command *c;
        struct event *e;
        struct stage s;

        open_items(&s, GLYPH_FULL);
        press_on(&s, "recipes", 'V');
        e = reply_to(&s, COMMAND_VERSIONS, ROWS_VERSIONS);
        ((struct row_version *)rows_add(&e->rows))->hash = mem_strdup("abc0");
        ((struct row_version *)rows_add(&e->rows))->hash = mem_strdup("abc1");
        stage_post(&s, e);
        stage_type(&s, is_changes ? "c" : "\r");
        e = is_changes ? reply_to(&s, COMMAND_CHANGES, ROWS_CHANGES)
                       : reply_to(&s, COMMAND_CONTENTS, ROWS_CONTENTS);
        for (int i = 0; i < 2; i++) {
            char *name = mem_strdup(i == 0 ? "IMG_10" : "IMG_2");

            if (is_changes) {
                *(struct row_change *)rows_add(&e->rows) =
                    (struct row_change){.path = name, .kind = CHANGE_REMOVED};
            } else {
                ((struct row_file *)rows_add(&e->rows))->name = name;
            }
        }
        stage_post(&s, e);
        stage_key(&s, KEY_RETURN);
        c = stage_take(&s, COMMAND_DOWNLOAD_FILE);
        assert_string_equal(c->only, "IMG_2");
        command_free(c);
        stage_close(&s);
    }
}

static void revert_asks_first(void **state)
{
    (void)state;
    for (int is_marked = 0; is_marked < 2; is_marked++) {
        struct command *c;
        struct event *e;
        struct stage s;

        open_items(&s, GLYPH_FULL);
        press_on(&s, "recipes", 'V');
        e = reply_to(&s, COMMAND_VERSIONS, ROWS_VERSIONS);
        *(struct row_version *)rows_add(&e->rows) =
            (struct row_version){.hash = mem_strdup("abcd"),
                                 .id = mem_strdup(is_marked ? "ab?" : "ab")};
        stage_post(&s, e);
        assert_true(stage_shows(&s, "Changes finds deleted files"));
        stage_type(&s, "r");
        assert_true(stage_shows(&s, "becomes the newest"));
        assert_int_equal(stage_shows(&s, "present key has not"), is_marked);
        s.now_ms += 1000;
        dialog_choose(ui_dialog(screen_ui(s.screen)),
                      is_marked ? "exact" : "watch", "yes");
        stage_type(&s, "y");
        c = stage_take(&s, COMMAND_REVERT);
        assert_int_equal(c->options, is_marked ? COMMAND_OPTION_EXACT
                                               : COMMAND_OPTION_WATCH);
        assert_string_equal(c->version, "abcd");
        assert_null(c->only);
        command_free(c);
        stage_close(&s);
    }
}

static void the_recovery_note_hides_no_news(void **state)
{
    struct event *session = fixture_session(true),
                 *status = event_new(EVENT_ROWS);
    struct stage s;

    (void)state;
    open_items(&s, GLYPH_FULL);
    session->session.has_note = true;
    stage_post(&s, session);
    rows_init(&status->rows, ROWS_STATUS);
    *(struct row_status *)rows_add(&status->rows) = (struct row_status){
        .kind = STATUS_RECOVERY_NOTE, .message = mem_strdup("Write it down")};
    stage_post(&s, status);
    screen_tick(s.screen, s.now_ms += 60000);
    main_state_choose_file(screen_ui(s.screen), "recipes");
    assert_true(stage_shows(&s, "There is a newer version."));
    main_state_choose_file(screen_ui(s.screen), "songs");
    assert_true(stage_shows(&s, "Write down your recovery note"));
    stage_close(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(rows_look_as_agreed),
        cmocka_unit_test(rest_shows_changes_and_people),
        cmocka_unit_test(only_this_computer_is_behind),
        cmocka_unit_test(an_update_is_offered_only_with_a_login),
        cmocka_unit_test(one_key_shares_the_changes),
        cmocka_unit_test(small_pieces_are_told_from_bytes),
        cmocka_unit_test(all_here_agrees_with_the_row),
        cmocka_unit_test(a_decayed_original_is_repaired),
        cmocka_unit_test(a_friend_leaves_warnings_in_sight),
        cmocka_unit_test(repair_asks_before_it_undoes_an_edit),
        cmocka_unit_test(an_edited_copy_is_no_unfinished_download),
        cmocka_unit_test(a_backlog_shows_with_its_reason),
        cmocka_unit_test(enter_lists_changes_and_d_takes_them),
        cmocka_unit_test(a_folder_is_followed_where_it_lies),
        cmocka_unit_test(follow_form_sends_keep),
        cmocka_unit_test(hidden_names_are_allowed_at_40_columns),
        cmocka_unit_test(a_rule_is_shown_and_stopped),
        cmocka_unit_test(following_is_offered_after_joining),
        cmocka_unit_test(the_last_copy_asks_despite_the_setting),
        cmocka_unit_test(an_update_has_the_same_counts_in_row_and_pane),
        cmocka_unit_test(the_last_download_gets_no_delete_option),
        cmocka_unit_test(leaving_a_group_names_what_is_only_here),
        cmocka_unit_test(a_mass_change_is_shown_while_the_engine_lists_it),
        cmocka_unit_test(a_note_is_not_called_well),
        cmocka_unit_test(a_renamed_folder_shows_both_names),
        cmocka_unit_test(a_whole_folder_waits_for_no_peer),
        cmocka_unit_test(a_file_comes_back_from_the_trash),
        cmocka_unit_test(a_file_comes_back_from_a_version),
        cmocka_unit_test(a_version_shows_untidy_files),
        cmocka_unit_test(a_version_sorts_numbers_by_value),
        cmocka_unit_test(revert_asks_first),
        cmocka_unit_test(the_recovery_note_hides_no_news),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests_name("tui/main_versions", tests, NULL, NULL);
}
