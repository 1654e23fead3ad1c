/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <glob.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/terminal/cell.h"
#include "tui/terminal/key.h"
#include "tui/screen/menu.h"
#include "util/mem.h"

/* Titles begin with different letters, so that Alt and a letter is clear. */
static void menu_letters_are_unique(void **state)
{
    int menu;

    (void)state;
    for (menu = ACTION_MENU_ACCOUNT; menu < ACTION_MENU_COUNT; menu++) {
        const char *title = action_menu_title((enum action_menu)menu);

        assert_int_equal(menu_of_letter(title[0]), menu);
        assert_int_equal(menu_of_letter(title[0] + 32), menu);
    }
    assert_int_equal(menu_of_letter('!'), ACTION_MENU_NONE);
    assert_int_equal(menu_letter("\u8d26\u6237(A)"), 'a');
}

/* Their context, which is for translators, is not shown. */
static void menu_titles_have_no_context(void **state)
{
    (void)state;
    assert_string_equal(action_menu_title(ACTION_MENU_NONE), "");
    assert_string_equal(action_menu_title(ACTION_MENU_HELP), "Help");
    assert_int_equal(menu_bar_width(), 54);
}

/* Left and Right walk through all menus and come round. */
static void menu_key_walks_the_bar(void **state)
{
    struct menu m = {.open = false};
    int i;

    (void)state;
    menu_open(&m, ACTION_MENU_ACCOUNT, NULL);
    for (i = 0; i < 7; i++) {
        assert_null(menu_key(&m, KEY_ARROW_RIGHT));
    }
    assert_int_equal(m.which, ACTION_MENU_ACCOUNT);
    menu_key(&m, KEY_ARROW_LEFT);
    assert_int_equal(m.which, ACTION_MENU_HELP);
    menu_key(&m, KEY_ESCAPE);
    assert_false(m.open);
}

/* Down goes through every entry and comes back to the first. */
static void menu_key_walks_the_entries(void **state)
{
    struct menu m = {.open = false};

    (void)state;
    menu_open(&m, ACTION_MENU_FILE, NULL);
    for (int i = 0; i < m.lists[0].count; i++) {
        assert_ptr_equal(menu_entry(&m), &m.lists[0].items[i]);
        menu_key(&m, KEY_ARROW_DOWN);
    }
    assert_string_equal(menu_key(&m, KEY_RETURN)->id, "file.share");
    assert_false(m.open);
}

/* Right and Enter open a submenu, Left and Esc close only that. */
static void menu_key_walks_the_levels(void **state)
{
    static const int keys[][2] = {{KEY_ARROW_RIGHT, KEY_ARROW_LEFT},
                                  {KEY_RETURN, KEY_ESCAPE}};
    struct menu m = {.open = false};

    (void)state;
    menu_open(&m, ACTION_MENU_FILE, NULL);
    menu_key(&m, KEY_GO_END);
    for (int i = 0; i < 2; i++) {
        assert_null(menu_key(&m, keys[i][0]));
        assert_string_equal(menu_entry(&m)->action->id, "file.info");
        assert_null(menu_key(&m, keys[i][1]));
        assert_string_equal(menu_entry(&m)->label, "More");
        assert_true(m.open);
    }
}

static void menus_have_12_entries_at_most(void **state)
{
    struct menu_list top, inside;

    (void)state;
    for (enum action_menu menu = ACTION_MENU_ACCOUNT; menu < ACTION_MENU_COUNT;
         menu++) {
        assert_in_range(menu_table_list(menu, NULL, NULL, &top), 1, 12);
        for (int i = 0; i < top.count; i++) {
            assert_in_range(
                menu_table_list(menu, top.items[i].submenu, NULL, &inside), 1,
                12);
        }
    }
}

/* A letter that only one entry begins with runs it. */
static void menu_key_jumps(void **state)
{
    struct menu m = {.open = false};
    const struct action *a;

    (void)state;
    menu_open(&m, ACTION_MENU_ACCOUNT, NULL);
    a = menu_key(&m, 's');
    assert_non_null(a);
    assert_string_equal(a->id, "screen.quit_all");
    menu_open(&m, ACTION_MENU_ACCOUNT, NULL);
    assert_null(menu_key(&m, 'l')); /* Log in, Log out */
    assert_true(m.open);
    assert_string_equal(menu_entry(&m)->action->id, "account.logout");
    assert_null(menu_key(&m, '%'));
}

/* Every menu fits into every size without writing outside. */
static void menu_draw_every_size(void **state)
{
    struct menu m = {.open = false};
    struct cells c;
    int width, height, menu;

    (void)state;
    cells_init(&c);
    for (menu = ACTION_MENU_ACCOUNT; menu < ACTION_MENU_COUNT; menu++) {
        menu_open(&m, (enum action_menu)menu, NULL);
        menu_key(&m, KEY_GO_END);
        menu_key(&m, KEY_ARROW_RIGHT);
        for (width = 1; width < 130; width += 3) {
            for (height = 1; height < 40; height += 3) {
                struct canvas all;

                cells_resize(&c, width, height);
                all = canvas_all(&c, GLYPH_FULL);
                menu_draw(&m, &all);
            }
        }
    }
    cells_close(&c);
}

/* Is the entry of the menu itself, not of a submenu? */
static bool is_on_first_level(const struct action *a)
{
    struct menu_list top;

    menu_table_list(a->menu, NULL, NULL, &top);
    for (int i = 0; i < top.count; i++) {
        if (top.items[i].action == a) {
            return true;
        }
    }
    return false;
}

static void menus_keep_expert_entries_in_submenus(void **state)
{
    static const char *const commands[] = {
        "announce", "drop_peer", "pieces", "peers", "picture",    "export",
        "import",   "whoami",    "info",   "serve", "tracker add"};

    (void)state;
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        assert_false(is_on_first_level(action_find_command(commands[i])));
    }
    assert_true(is_on_first_level(action_find_command("share")));
}

/* Does `text` begin with "Entry" or "Submenu > Entry"? */
static bool names_entry(enum action_menu menu, const struct menu_row *submenu,
                        const char *text)
{
    struct menu_list list;

    menu_table_list(menu, submenu, NULL, &list);
    for (const struct menu_item *item = list.items;
         item < list.items + list.count; item++) {
        const char *dots = strstr(item->label, "...");
        size_t length =
            dots != NULL ? (size_t)(dots - item->label) : strlen(item->label);

        if (strncmp(text, item->label, length) == 0 &&
            (strncmp(text + length, " > ", 3) != 0 ||
             (item->submenu != NULL &&
              names_entry(menu, item->submenu, text + length + 3)))) {
            return true;
        }
    }
    return false;
}

/* As one line: wrapped prose and the wrapped strings of a catalog are joined.
 * For free(). */
static char *read_joined(const char *path)
{
    FILE *f = fopen(path, "r");
    char *text = NULL, *to;
    size_t size = 0;

    assert_non_null(f);
    assert_true(getdelim(&text, &size, '\0', f) > 0);
    fclose(f);
    to = text;
    for (const char *from = text; *from != '\0'; from++) {
        if (strncmp(from, "\"\n\"", 3) == 0) {
            from += 2;
        } else if (*from != '\n' && *from != ' ') {
            *to++ = *from;
        } else if (to > text && to[-1] != ' ') {
            *to++ = ' ';
        }
    }
    *to = '\0';
    return text;
}

/* Returns how many paths the file names. */
static int check_paths(const char *file)
{
    char *text = read_joined(file);
    int count = 0;

    for (enum action_menu menu = ACTION_MENU_ACCOUNT; menu < ACTION_MENU_COUNT;
         menu++) {
        char *start = mem_printf("%s > ", action_menu_title(menu));

        for (const char *at = strstr(text, start); at != NULL;
             at = strstr(at + 1, start), count++) {
            if (!names_entry(menu, NULL, at + strlen(start))) {
                fail_msg("%s names no entry: %.60s", file, at);
            }
        }
        free(start);
    }
    free(text);
    return count;
}

/* Such as "File > Restore > Trash". One catalog has every English message, and
 * the Chinese one has no English menu title in its translations. */
static void menus_have_every_path_that_a_text_names(void **state)
{
    static const char *const places[] = {"po/zh_CN.po", "README.md",
                                         "docs/*.md", "man/p2p*"};
    int count = 0;

    (void)state;
    assert_non_null(getenv("srcdir"));
    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        char *pattern = mem_join(getenv("srcdir"), places[i]);
        glob_t found;

        assert_int_equal(glob(pattern, 0, NULL, &found), 0);
        for (size_t k = 0; k < found.gl_pathc; k++) {
            count += check_paths(found.gl_pathv[k]);
        }
        globfree(&found);
        free(pattern);
    }
    assert_true(count >= 10);
}

/* Adds the actions of a list and of its submenus to `found`. */
static void collect(enum action_menu menu, const struct menu_row *submenu,
                    const struct action **found, size_t *count)
{
    struct menu_list list;

    menu_table_list(menu, submenu, NULL, &list);
    for (int i = 0; i < list.count; i++) {
        const struct action *a = list.items[i].action;

        if (a == NULL) {
            collect(menu, list.items[i].submenu, found, count);
            continue;
        }
        for (size_t k = 0; k < *count; k++) {
            if (found[k] == a || strcmp(found[k]->label, a->label) == 0) {
                fail_msg("%s is in two menus", a->label);
            }
        }
        found[(*count)++] = a;
    }
}

static void menus_list_no_action_twice(void **state)
{
    const struct action **found = mem_calloc(action_count(), sizeof(*found));
    size_t count = 0, listed = 0;

    (void)state;
    for (enum action_menu menu = ACTION_MENU_ACCOUNT; menu < ACTION_MENU_COUNT;
         menu++) {
        collect(menu, NULL, found, &count);
    }
    for (size_t i = 0; i < action_count(); i++) {
        listed += action_at(i)->menu != ACTION_MENU_NONE &&
                  !action_at(i)->has_no_entry;
    }
    assert_int_equal(count, listed);
    free(found);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(menu_letters_are_unique),
        cmocka_unit_test(menu_titles_have_no_context),
        cmocka_unit_test(menu_key_walks_the_bar),
        cmocka_unit_test(menu_key_walks_the_entries),
        cmocka_unit_test(menu_key_walks_the_levels),
        cmocka_unit_test(menus_have_12_entries_at_most),
        cmocka_unit_test(menu_key_jumps),
        cmocka_unit_test(menu_draw_every_size),
        cmocka_unit_test(menus_keep_expert_entries_in_submenus),
        cmocka_unit_test(menus_have_every_path_that_a_text_names),
        cmocka_unit_test(menus_list_no_action_twice),
    };

    setlocale(LC_ALL, "C.UTF-8");
    return cmocka_run_group_tests_name("tui/menu", tests, NULL, NULL);
}
