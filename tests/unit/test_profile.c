/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>

#include <cmocka.h>

#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "crypto/cert.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "lib/sample.h"
#include "lib/signin.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

struct fixture {
    char *parent;
    char *dir; /* does not exist at first */
    struct profile *p;
    mode_t umask;
};

static void open_it(struct fixture *f)
{
    struct err e = {0};

    assert_int_equal(profile_open(f->dir, &f->p, &e), 0);
}

static void open_again(struct fixture *f)
{
    profile_close(f->p);
    f->p = NULL;
    open_it(f);
}

static int set_up(void **state)
{
    struct fixture *f = mem_calloc(1, sizeof *f);

    f->umask = umask(0); /* modes must not depend on it */
    f->parent = sample_directory();
    f->dir = mem_printf("%s/state/p2ptui/default", f->parent);
    open_it(f);
    *state = f;
    return 0;
}

static int tear_down(void **state)
{
    struct fixture *f = *state;

    profile_close(f->p);
    umask(f->umask);
    free(f->dir);
    sample_remove(f->parent);
    free(f);
    return 0;
}

static unsigned mode_of(const struct fixture *f, const char *name)
{
    char *path = mem_printf("%s/%s", f->dir, name);
    struct stat st;

    assert_int_equal(stat(path, &st), 0);
    free(path);
    return st.st_mode & 0777;
}

static const uint8_t some_pin[32] = {7};

static void log_in(struct fixture *f)
{
    assert_int_equal(signin(f->p, "anna", some_pin), 0);
}

static struct contact contact_of(const char *text)
{
    struct contact c;
    struct err e = {0};

    assert_int_equal(contact_parse(text, &c, &e), 0);
    return c;
}

/* ---- The directory ------------------------------------------------------- */

/* All that is secret is for its owner alone, whatever the umask. */
static void profile_open_private(void **state)
{
    struct fixture *f = *state;
    struct contact c = contact_of("tracker.example:16666");
    uint8_t pin[32] = {1};
    struct err e = {0};

    log_in(f);
    assert_int_equal(profile_add_pin(f->p, &c, pin, &e), 0);
    assert_int_equal(profile_save_trackers(f->p, &c, 1, &e), 0);
    assert_int_equal(mode_of(f, "."), 0700);
    assert_int_equal(mode_of(f, "lock"), 0600);
    assert_int_equal(mode_of(f, "account"), 0600);
    assert_int_equal(mode_of(f, "known-trackers"), 0600);
    assert_int_equal(mode_of(f, "trackers"), 0600);
}

/* A directory that somebody opened up is closed again. */
static void profile_open_loose_directory(void **state)
{
    struct fixture *f = *state;

    assert_int_equal(chmod(f->dir, 0755), 0);
    open_again(f);
    assert_int_equal(mode_of(f, "."), 0700);
}

/* One process per profile: the second is refused and told what to do, and the
 * lock ends with the first. */
static void profile_open_twice(void **state)
{
    struct fixture *f = *state;
    struct profile *second = NULL;
    struct err e = {0};

    assert_int_equal(profile_open(f->dir, &second, &e), P2P_EBUSY);
    assert_null(second);
    assert_non_null(strstr(e.text, f->dir));
    assert_non_null(strstr(e.text, "--profile"));
    open_again(f);
}

/* A place where nothing can be made is named. */
static void profile_open_impossible(void **state)
{
    struct fixture *f = *state;
    char *path = mem_printf("%s/lock/below", f->dir);
    struct profile *second = NULL;
    struct err e = {0};

    assert_true(profile_open(path, &second, &e) < 0);
    assert_null(second);
    assert_non_null(strstr(e.text, path));
    free(path);
}

/* ---- The login ----------------------------------------------------------- */

/* A login lasts over a restart, with a name of any letters and all its keys. */
static void profile_set_identity_lasts(void **state)
{
    struct fixture *f = *state;
    struct identity *i = identity_new();
    struct card first = signin_deposit(i, "\"o'\\x", 1, some_pin)->card;
    struct card third = signin_deposit(i, "\"o'\\x", 3, some_pin)->card;
    char key[PUBKEY_SIZE];

    assert_int_equal(profile_set_identity(f->p, i, NULL), 0);
    open_again(f);
    assert_string_equal(profile_user(f->p), first.name);
    assert_string_equal(profile_user_id(f->p), first.id);
    pubkey_of(profile_key(f->p), key);
    assert_string_equal(key, third.key);
    pubkey_of(profile_earlier_key(f->p, 1), key);
    assert_string_equal(key, first.key);
    assert_null(profile_earlier_key(f->p, 0));
    assert_null(profile_earlier_key(f->p, 4));
}

/* Not while the account would be lost by it. */
static void profile_log_out_after_the_note(void **state)
{
    struct fixture *f = *state;
    struct identity *i = identity_new();

    signin_deposit(i, "anna", 1, some_pin);
    words_make(some_pin, i->note);
    assert_int_equal(profile_set_identity(f->p, i, NULL), 0);
    open_again(f);
    assert_int_equal(profile_log_out(f->p, NULL), P2P_EACCES);
    assert_int_equal(profile_drop_note(f->p, NULL), 0);
    open_again(f);
    assert_null(profile_note(f->p));
    assert_non_null(profile_key(f->p));
    assert_int_equal(profile_log_out(f->p, NULL), 0);
    assert_null(profile_key(f->p));
    open_again(f);
    assert_null(profile_user(f->p));
}

static void assert_refused_with(struct fixture *f, const char *name,
                                const char *text, const char *said)
{
    char *path = mem_printf("%s/%s", f->dir, name);
    struct err e = {0};

    profile_close(f->p);
    f->p = NULL;
    assert_int_equal(profile_write_private(path, text, &e), 0);
    assert_true(profile_open(f->dir, &f->p, &e) < 0);
    assert_non_null(strstr(e.text, said));
    assert_non_null(strstr(e.text, f->dir));
    free(path);
}

static void profile_open_damaged(void **state)
{
    struct fixture *f = *state;

    assert_refused_with(f, "account", "", "damaged");
    assert_refused_with(f, "account", "{\"keys\":[1]}", "damaged");
    assert_refused_with(f, "account", "{\"trackers\":{\"a\":{}}}", "damaged");
}

/* The file may hold a newer number, so it must not count as missing. */
static void profile_open_unreadable_format(void **state)
{
    struct fixture *f = *state;
    char *path = mem_printf("%s/format", f->dir);
    struct err e = {0};

    /* It cannot be read, even by root, but it could be replaced. */
    assert_int_equal(symlink(".", path), 0);
    assert_true(profiledb_write_format(profile_db(f->p), &e) < 0);
    profile_close(f->p);
    f->p = NULL;
    assert_true(profile_open(f->dir, &f->p, &e) < 0);
    assert_non_null(strstr(e.text, "cannot read"));
    free(path);
}

/* When the disk takes nothing the login of before stays whole. */
static void profile_set_identity_no_room(void **state)
{
    struct fixture *f = *state;
    char *path = mem_printf("%s/account", f->dir);

    log_in(f);
    /* A directory in the way stands for a disk that refuses, also for root. */
    assert_int_equal(unlink(path), 0);
    assert_int_equal(mkdir(path, 0700), 0);
    assert_true(signin(f->p, "bert", some_pin) < 0);
    assert_true(profile_log_out(f->p, NULL) < 0);
    assert_string_equal(profile_user(f->p), "anna");
    free(path);
}

/* ---- Trackers ------------------------------------------------------------ */

/* Pins are kept by address and replaced, not doubled. */
static void profile_add_pin_replaces(void **state)
{
    struct fixture *f = *state;
    struct contact c = contact_of("[::1]:7000");
    struct contact other = contact_of("[::1]:7001");
    uint8_t one[32] = {1}, two[32] = {2}, found[32];
    char *path = mem_printf("%s/known-trackers", f->dir);
    struct err e = {0};
    struct stat st;

    assert_false(profile_find_pin(f->p, &c, found));
    assert_int_equal(profile_add_pin(f->p, &c, one, &e), 0);
    assert_int_equal(stat(path, &st), 0);
    assert_int_equal(profile_add_pin(f->p, &c, two, &e), 0);
    open_again(f);
    assert_true(profile_find_pin(f->p, &c, found));
    assert_memory_equal(found, two, sizeof two);
    assert_false(profile_find_pin(f->p, &other, found));
    free(path);
}

/* Both changes keep the size of the file. */
static void profile_open_tells_edit_from_damage(void **state)
{
    static const struct {
        const char *text;
        unsigned port;
    } cases[] = {{"7001\n", 7000},
                 {"7\xff\xff"
                  "0\n",
                  7000},
                 {"7003\n", 7003}};
    struct fixture *f = *state;
    char *path = mem_printf("%s/port", f->dir);

    assert_int_equal(profile_save_port(f->p, 7000, &(struct err){0}), 0);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        assert_int_equal(fd_replace_file(path, cases[i].text, 5, 0600), 0);
        open_again(f);
        assert_int_equal(profile_port(f->p), cases[i].port);
    }
    free(path);
}

/* The trackers of the last time come back in their order, with their pins. */
static void profile_save_trackers_lasts(void **state)
{
    struct fixture *f = *state;
    struct contact list[2] = {contact_of("b.example:1"),
                              contact_of("[2001:db8::1]:65535")};
    struct contact *out = mem_calloc(CONTACT_LIST_MAX, sizeof *out);
    struct err e = {0};

    assert_int_equal(profile_trackers(f->p, out), 0);
    list[1].has_pin = true;
    memset(list[1].pin, 7, sizeof list[1].pin);
    assert_int_equal(profile_save_trackers(f->p, list, 2, &e), 0);
    open_again(f);
    assert_int_equal(profile_trackers(f->p, out), 2);
    assert_string_equal(out[0].host, "b.example");
    assert_false(out[0].has_pin);
    assert_string_equal(out[1].host, "2001:db8::1");
    assert_int_equal(out[1].port, 65535);
    assert_memory_equal(out[1].pin, list[1].pin, sizeof list[1].pin);
    free(out);
}

/* ---- Groups -------------------------------------------------------------- */

/* What the user adds lasts beside the trackers of the login, and is forgotten
 * in both places; an empty list is no error. */
static void profile_added_trackers_last(void **state)
{
    struct fixture *f = *state;
    struct contact list[3] = {0}, read[CONTACT_LIST_MAX];
    struct err e = {0};
    int i;

    for (i = 0; i < 3; i++) {
        snprintf(list[i].host, sizeof list[i].host, "t%d.example", i);
        list[i].port = 16666;
    }
    assert_int_equal(profile_added_trackers(f->p, read), 0);
    assert_int_equal(profile_save_trackers(f->p, list, 2, &e), 0);
    assert_int_equal(profile_save_added_trackers(f->p, list + 1, 2, &e), 0);
    open_again(f);
    assert_int_equal(profile_added_trackers(f->p, read), 2);
    assert_string_equal(read[0].host, "t1.example");
    assert_int_equal(profile_forget_tracker(f->p, &list[1], &e), 0);
    assert_int_equal(profile_trackers(f->p, read), 1);
    assert_string_equal(read[0].host, "t0.example");
    assert_int_equal(profile_added_trackers(f->p, read), 1);
    assert_string_equal(read[0].host, "t2.example");
    assert_int_equal(profile_forget_tracker(f->p, &list[0], &e), 0);
    assert_int_equal(profile_forget_tracker(f->p, &list[2], &e), 0);
    open_again(f);
    assert_int_equal(profile_trackers(f->p, read), 0);
    assert_int_equal(profile_added_trackers(f->p, read), 0);
}

/* The port of the last run lasts; a damaged file is no port. */
static void profile_save_port_lasts(void **state)
{
    static const char *const bad[] = {"",     "x\n",  "70000\n",
                                      "-5\n", "7 \n", "7"};
    struct fixture *f = *state;
    struct err e = {0};
    char *path;

    assert_int_equal(profile_port(f->p), 0);
    assert_int_equal(profile_save_port(f->p, 65535, &e), 0);
    open_again(f);
    assert_int_equal(profile_port(f->p), 65535);
    path = mem_printf("%s/port", profile_dir(f->p));
    for (size_t i = 0; i < sizeof bad / sizeof bad[0]; i++) {
        assert_int_equal(profile_write_private(path, bad[i], &e), 0);
        assert_int_equal(profile_port(f->p), 0);
    }
    free(path);
}

int main(void)
{
#define T(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        T(profile_open_private),        T(profile_open_loose_directory),
        T(profile_open_twice),          T(profile_open_impossible),
        T(profile_set_identity_lasts),  T(profile_log_out_after_the_note),
        T(profile_open_damaged),        T(profile_set_identity_no_room),
        T(profile_add_pin_replaces),    T(profile_open_tells_edit_from_damage),
        T(profile_save_trackers_lasts), T(profile_added_trackers_last),
        T(profile_save_port_lasts),     T(profile_open_unreadable_format),
    };
#undef T

    return cmocka_run_group_tests_name("engine/profile", tests, NULL, NULL);
}
