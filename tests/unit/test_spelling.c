/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/spelling.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cmocka.h>

#include "util/conf.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/speed.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "util/units.h"

#define NBSP "\xc2\xa0"
#define ACUTE "\xcc\x81"

static void check(char *got, const char *expected)
{
    assert_string_equal(got, expected);
    free(got);
}

static void paths_lose_quotes_and_get_the_home(void **state)
{
    static const char *const cases[][2] = {
        {"'/a b'", "/a b"},
        {"“/a b”", "/a b"},
        {"„/a b“", "/a b"},
        {"«/a»", "/a"},
        {"'/a b'/c", "/a b/c"},
        {"'/a", "/a"},
        {"‘~/Bob’s’", "/h/Bob’s"},
        {"'/boys' room'", "/boys' room"},
        {"~", "/h"},
        {"~/'a b'", "/h/a b"},
        {"$HOME/x", "/h/x"},
        {"${HOME}", "/h"},
        {"'$HOME'/x", "/h/x"},
        {NBSP "/x", "/x"},
        {"$HOMELY", "$HOMELY"},
        {"~$a.docx", "~$a.docx"},
        {"'tis", "'tis"},
        {"/m/'Heroes'", "/m/'Heroes'"},
        {"“a” b", "“a” b"},
        {"", ""},
    };

    (void)state;
    setenv("HOME", "/h", 1);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        check(spelling_path(cases[i][0]), cases[i][1]);
    }
    assert_true(spelling_is_utf8_or_path("/no/Bücher"));
    assert_false(spelling_is_utf8_or_path("/no/B\xfcro"));
}

static void quotes_in_an_existing_name_stay(void **state)
{
    char home[] = "/tmp/p2p-spelling-XXXXXX";
    char *album, *song;

    (void)state;
    assert_non_null(mkdtemp(home));
    album = mem_printf("%s/“Heroes”", home);
    song = mem_printf("%s/new", album);
    assert_int_equal(mkdir(album, 0700), 0);
    setenv("HOME", home, 1);
    check(spelling_path("~/“Heroes”"), album);
    check(spelling_path("~/“Heroes”/new"), song);
    assert_int_equal(chdir(home), 0);
    check(spelling_path("“Heroes”/new"), "“Heroes”/new");
    assert_int_equal(rmdir(album) + chdir("/") + rmdir(home), 0);
    free(album);
    free(song);
}

static void a_host_is_no_invitation(void **state)
{
    (void)state;
    assert_null(contact_find_line("HomeP2P:16666"));
    assert_null(contact_find_line("http://nas-p2p:7000/"));
    assert_null(contact_find_line("p2p:7000,sha256:00"));
    assert_string_equal(contact_find_line("at p2p:7000, P2p:10.0.0.1/abc"),
                        "P2p:10.0.0.1/abc");
}

static void a_configuration_line_may_have_any_blanks(void **state)
{
    static const char text[] = NBSP "Look.Theme" NBSP "=\xa0voilà" NBSP "# x\n"
                                    "dir = '/a #1' # y\n";
    struct conf *c;

    (void)state;
    assert_int_equal(conf_parse("f", text, &c, NULL), 0);
    assert_string_equal(conf_get(c, "Look.Theme"), "voilà");
    assert_string_equal(conf_get(c, "dir"), "'/a #1'");
    conf_free(c);
    check(conf_edit("A" NBSP "= 'x #' # y\n", (const char *[]){"a", NULL},
                    (const char *[]){"z"}, 1),
          "A" NBSP "= z # y\n");
}

static void a_comma_is_decimal_unless_it_is_ambiguous(void **state)
{
    struct speed speed;
    uint64_t bytes;
    struct err e;

    (void)state;
    assert_int_equal(units_parse_size("1,5" NBSP "K", &bytes), 0);
    assert_int_equal(bytes, 1536);
    assert_int_equal(units_parse_size("0,500K", &bytes), 0);
    assert_int_equal(bytes, 512);
    assert_int_equal(units_parse_size("1,500,000", &bytes), 0);
    assert_int_equal(bytes, 1500000);
    assert_int_equal(speed_parse("1,500K", &speed, &e), P2P_EUSAGE);
    assert_non_null(strstr(e.text, "thousands"));
    assert_int_equal(speed_parse("Off", &speed, &e), 0);
}

static void an_address_may_be_pasted(void **state)
{
    struct contact list[CONTACT_LIST_MAX];

    (void)state;
    assert_int_equal(contact_parse_list("a\nHTTP://b:7/\n" NBSP "\n"
                                        "https://[::1]/" NBSP "# x\n",
                                        "f", list, NULL),
                     3);
    assert_int_equal(list[0].port, CONTACT_TRACKER_PORT);
    assert_string_equal(list[1].host, "b");
    assert_int_equal(list[1].port, 7);
    assert_string_equal(list[2].host, "::1");
    assert_int_equal(contact_parse_listen_or("http://[::1]/", 9, list, NULL),
                     0);
    assert_int_equal(list[0].port, 9);
    assert_int_equal(contact_parse("http://b:7", list, NULL), P2P_EINVAL);
}

static enum spelling_fit fit(const char *typed, const char *true_name)
{
    char *standin = name_escape_name(true_name);
    struct spelling_search s;
    enum spelling_fit got;

    spelling_search_init(&s, typed);
    spelling_search_offer(&s, standin, NULL);
    got = s.fit;
    spelling_search_close(&s);
    free(standin);
    return got;
}

static void names_fit_by_degrees(void **state)
{
    char long_name[251] = "";

    (void)state;
    memset(long_name, 'x', sizeof long_name - 1);
    assert_int_equal(fit("a%5Cb", "a\\b"), SPELLING_EXACT);
    assert_int_equal(fit("a\\b", "a\\b"), SPELLING_TRUE_NAME);
    assert_int_equal(fit(long_name, long_name), SPELLING_TRUE_NAME);
    assert_int_equal(fit("Café", "Cafe" ACUTE), SPELLING_SAME_NFC);
    assert_int_equal(fit("Café", "Caf\xe9"), SPELLING_SAME_NFC);
    assert_int_equal(fit("CAFÉ", "Cafe" ACUTE), SPELLING_SAME_KEY);
    assert_int_equal(fit("STRASSE", "Straße"), SPELLING_SAME_KEY);
    assert_int_equal(fit("izmir", "İzmir"), SPELLING_SAME_KEY);
    assert_int_equal(fit("9 am", "9\xe2\x80\xaf"
                                 "AM"),
                     SPELLING_SAME_KEY);
    assert_int_equal(fit("Cafe", "Café"), SPELLING_OTHER);
}

/* A search drops a name by its outline, so that must be the key's outline. */
static void every_character_has_the_outline_of_its_key(void **state)
{
    char of_text[128], of_key[128];

    (void)state;
    for (uint32_t c = 1; c < 0x20000; c += c == 0xd7ff ? 0x801 : 1) {
        char text[8] = "i", *key;

        text_encode(c, text + 1);
        key = spelling_key(text);
        assert_true(spelling_outline(text, of_text, sizeof of_text));
        assert_true(spelling_outline(key, of_key, sizeof of_key));
        assert_string_equal(of_text, of_key);
        free(key);
        key = spelling_loose_key(text);
        assert_true(spelling_outline(key, of_key, sizeof of_key));
        assert_string_equal(of_text, of_key);
        free(key);
    }
    assert_true(spelling_outline("Café_2.JPG", of_text, sizeof of_text));
    assert_string_equal(of_text, "cafe2jpg");
    assert_false(spelling_outline("Caf\xe9", of_text, sizeof of_text));
    assert_false(spelling_outline("0123456789012345678901234567890123456789"
                                  "0123456789012345678901234567890123456789",
                                  of_text, 64));
}

static void only_searches_ignore_strokes_and_ligatures(void **state)
{
    char *key = spelling_loose_key("ŁłØøĐđŒœÆæ Ǿ Þórð Ħ ı Жук");

    (void)state;
    assert_string_equal(key, "llooddoeoeaeae o thord h i жук");
    free(key);
    assert_int_equal(fit("Lodz", "Łodz"), SPELLING_OTHER);
    assert_int_equal(fit("Soren", "Søren"), SPELLING_OTHER);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(paths_lose_quotes_and_get_the_home),
        cmocka_unit_test(quotes_in_an_existing_name_stay),
        cmocka_unit_test(a_host_is_no_invitation),
        cmocka_unit_test(a_configuration_line_may_have_any_blanks),
        cmocka_unit_test(a_comma_is_decimal_unless_it_is_ambiguous),
        cmocka_unit_test(an_address_may_be_pasted),
        cmocka_unit_test(names_fit_by_degrees),
        cmocka_unit_test(only_searches_ignore_strokes_and_ligatures),
        cmocka_unit_test(every_character_has_the_outline_of_its_key),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
