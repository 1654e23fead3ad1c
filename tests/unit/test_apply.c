/* SPDX-License-Identifier: MIT */
/* Updates of real directories. A tree is written as "PATH=CONTENT ...", where
 * the content "/" is an empty directory and "@PATH" a link. */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <cmocka.h>

#include "../lib/sample.h"
#include "crypto/merkle.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/exclusion.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/rules/rules.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/removal.h"
#include "engine/local/update/apply.h"
#include "engine/local/update/diff.h"
#include "engine/local/update/leftovers.h"
#include "engine/local/update/plan.h"
#include "engine/local/trash/trash.h"
#include "msgq/rows.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { ENTRIES = 64, TEXT = 4096, SEEDS = 300, DAY = 86400 };
#define STAGING "top.3fa9c1d2.part"
#define NOON 1700049600
#define KEPT " (my changes 2023-11-15)"

static char *state, *home;
static struct profiledb *db;
static struct item_record *held;
static char notice[TEXT];
static size_t built_count;
static int renames_left = -1; /* then all fail, as after a crash */
static bool lacks_exchange, refuses_unlink;
static int renames;        /* that were tried */
static int failing_rename; /* this one fails, as on a full disk */

/* The paths that must exist after every rename and unlink. */
static char *lasting[ENTRIES];
static size_t lasting_count;
static bool follows_links;
static char vanished[TEXT]; /* one that did not */

static int check_lasting(long result)
{
    const int number = errno;
    const int flags = follows_links ? 0 : AT_SYMLINK_NOFOLLOW;
    struct stat status;

    for (size_t i = 0; i < lasting_count; i++) {
        if (fstatat(AT_FDCWD, lasting[i], &status, flags) < 0) {
            snprintf(vanished, sizeof vanished, "%s", lasting[i]);
        }
    }
    errno = number;
    return (int)result;
}

int unlinkat(int dir, const char *path, int flags)
{
    if (refuses_unlink) {
        errno = EIO;
        return -1;
    }
    return check_lasting(syscall(SYS_unlinkat, dir, path, flags));
}

int renameat(int from_dir, const char *from, int to_dir, const char *to)
{
    return check_lasting(syscall(SYS_renameat2, from_dir, from, to_dir, to, 0));
}

int renameat2(int from_dir, const char *from, int to_dir, const char *to,
              unsigned flags)
{
    if (++renames == failing_rename) {
        errno = ENOSPC;
        return -1;
    }
    if (renames_left == 0 || (lacks_exchange && flags == RENAME_EXCHANGE)) {
        errno = renames_left == 0 ? EIO : EINVAL;
        return -1;
    }
    renames_left -= renames_left > 0;
    return check_lasting(
        syscall(SYS_renameat2, from_dir, from, to_dir, to, flags));
}

static const char *at(const char *path)
{
    static char paths[4][TEXT];
    static unsigned next;
    char *one = paths[next++ % 4];

    snprintf(one, TEXT, "%s/%s", home, path);
    return one;
}

static struct storage_stamp stamp_of(const char *path)
{
    struct storage_stamp stamp;
    struct stat status;

    assert_int_equal(lstat(at(path), &status), 0);
    storage_make_stamp(&status, &stamp);
    return stamp;
}

static void write_file(const char *path, const char *content)
{
    int dir = open(home, O_PATH);
    int parent = beneath_open_parent(dir, path, true, &path);
    int fd = openat(parent, path, O_WRONLY | O_CREAT | O_TRUNC, 0644);

    assert_int_equal(fd_write_all(fd, content, strlen(content)), 0);
    close(fd);
    close(parent);
    close(dir);
}

static char *found[ENTRIES];
static size_t found_count, found_cut;

static int add_found(const char *path, const struct stat *status, int kind,
                     struct FTW *where)
{
    char text[TEXT] = "/";
    int fd;

    if (where->level == 0) {
        return 0;
    }
    if (kind == FTW_SL) {
        text[0] = '@';
        assert_true(readlink(path, text + 1, TEXT - 2) > 0);
    } else if (kind == FTW_F) {
        fd = open(path, O_RDONLY);
        text[0] = '\0';
        assert_int_equal(read(fd, text, TEXT - 1), status->st_size);
        close(fd);
    } else if (found_count > 0 && /* not empty */
               strncmp(found[found_count - 1], path + found_cut,
                       strlen(path + found_cut)) == 0 &&
               found[found_count - 1][strlen(path + found_cut)] == '/') {
        return 0;
    }
    assert_true(found_count < ENTRIES);
    found[found_count++] = mem_printf("%s=%s", path + found_cut, text);
    return 0;
}

static int by_text(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static const char *tree_at(const char *top)
{
    static char text[TEXT];
    size_t length = 0;

    found_count = 0;
    found_cut = strlen(top) + 1;
    assert_int_equal(nftw(top, add_found, 8, FTW_PHYS | FTW_DEPTH), 0);
    qsort((void *)found, found_count, sizeof *found, by_text);
    text[0] = '\0';
    for (size_t i = 0; i < found_count; i++) {
        length += (size_t)snprintf(text + length, TEXT - length, "%s%s",
                                   i > 0 ? " " : "", found[i]);
        free(found[i]);
    }
    return text;
}
#define assert_tree(text) assert_string_equal(tree_at(at("top")), text)

/* The contents of the tree's files, by their roots. */
static char contents[ENTRIES * 2][16];
static size_t content_count;

static const char *content_of(const struct manifest_file *f)
{
    uint8_t root[32];

    for (size_t i = 0; i < content_count && f->size > 0; i++) {
        sha256_digest(contents[i], strlen(contents[i]), root);
        if (memcmp(root, f->root, sizeof root) == 0) {
            return contents[i];
        }
    }
    return "";
}

static struct item_record *record_with(struct manifest *m)
{
    struct item_record *r = mem_calloc(1, sizeof *r);

    *r = (struct item_record){.group = mem_strdup("club"),
                              .name = mem_strdup("top"),
                              .directory = mem_strdup(home),
                              .file_name = mem_strdup("top"),
                              .staging = mem_strdup(STAGING),
                              .manifest = m};
    return r;
}

/* A content that begins with '!' is that of a program with another date. */
static struct item_record *record_of(const char *tree)
{
    static const struct manifest_hasher hasher = {sha256_digest,
                                                  merkle_file_root};
    struct manifest_source_file files[ENTRIES] = {0};
    struct manifest_source source = {.name = "top",
                                     .is_directory = tree[0] != '=',
                                     .piece_length = MANIFEST_PIECE_MIN,
                                     .files = files};
    char *copy = mem_strdup(tree), *rest = copy, *word;
    struct manifest *m;

    while ((word = strsep(&rest, " ")) != NULL) {
        struct manifest_source_file *f = &files[source.file_count++];

        f->path = strsep(&word, "=");
        f->is_directory = *word == '/';
        f->link = *word == '@' ? word + 1 : NULL;
        if (f->link == NULL && !f->is_directory) {
            f->is_executable = *word == '!';
            word += f->is_executable;
            f->has_mtime = true;
            f->mtime = NOON - f->is_executable;
            f->size = strlen(word);
            f->piece_count = f->size > 0;
            sha256_digest(word, f->size, f->root);
            snprintf(contents[content_count++], sizeof *contents, "%s", word);
        }
    }
    assert_int_equal(manifest_build(&source, &hasher, &m, NULL), 0);
    free(copy);
    return record_with(m);
}

/* Build what is missing, except files with the content "none". */
static struct storage_stamp *build(const struct apply_task *t)
{
    const struct manifest *m = t->new->manifest;
    struct storage_stamp *built = mem_calloc(m->file_count + 1, sizeof *built);
    struct apply_result result;

    assert_int_equal(apply_survey(t, &result, NULL), 0);
    built_count = 0;
    for (uint32_t i = 0; i < m->file_count; i++) {
        char *path = m->is_directory
                         ? mem_printf(STAGING "/%s", m->files[i].path)
                         : mem_strdup(STAGING);

        if (bitfield_test(result.missing, i) &&
            strcmp(content_of(&m->files[i]), "none") != 0) {
            write_file(path, content_of(&m->files[i]));
            built[i] = stamp_of(path);
            built_count++;
        }
        free(path);
    }
    apply_result_free(&result);
    return built;
}

enum { FOLLOWS = 1, REPAIRS = 2 };

/* The number of missing files, or a code. */
static int update(const char *tree, int how)
{
    struct item_record *new = record_of(tree);
    const struct apply_task t = {db,   held, new, how != FOLLOWS,
                                 NULL, NULL, NULL};
    struct storage_stamp *built;
    struct apply_result result;
    int rv;

    new->is_original = held->is_original;
    new->mode = how == FOLLOWS   ? ITEM_FOLLOW
                : how == REPAIRS ? ITEM_REPAIR
                                 : ITEM_FETCH;
    built = build(&t);
    rv = apply_update(&t, built, &result, NULL);
    free(built);
    rv = rv == 0 ? (int)bitfield_count(result.missing) : rv;
    snprintf(notice, TEXT, "%s", result.notice != NULL ? result.notice : "");
    if (rv == 0) {
        new->complete = true;
        new->stamps = result.stamps;
        new->good = result.good;
        result.stamps = NULL;
        result.good = NULL;
        item_base_drop(db, held);
    }
    item_record_free(rv == 0 ? held : new);
    held = rv == 0 ? new : held;
    apply_result_free(&result);
    return rv;
}

static void download(const char *tree)
{
    item_record_free(held);
    sample_remove(mem_strdup(home));
    assert_int_equal(mkdir(home, 0700), 0);
    content_count = 0;
    held = record_of("nothing=0");
    assert_int_equal(update(tree, 0), 0);
}

static const char *trash_tree(void)
{
    static char text[TEXT];
    struct rows rows;
    size_t length = 0;

    trash_list(db, &rows);
    text[0] = '\0';
    for (size_t i = 0; i < rows.count; i++) {
        const struct row_trash *row = rows_at(&rows, i);

        length += (size_t)snprintf(text + length, TEXT - length, "%s%s",
                                   i > 0 ? " " : "", row->path + strlen(home));
    }
    rows_close(&rows);
    return text;
}

static int restore(const char *path, const char *to)
{
    struct trash_choice c;
    int rv = trash_choose(db, at(path), to ? at(to) : NULL, &c, NULL);

    rv = rv < 0 ? rv : trash_restore(db, c.files, c.count, NULL);
    trash_choice_close(&c);
    return rv;
}

static int set_up(void **unused)
{
    (void)unused;
    setenv("TZ", "UTC", 1);
    renames_left = -1;
    failing_rename = 0;
    lacks_exchange = false;
    state = sample_directory();
    home = sample_directory();
    return profiledb_open(state, &db, NULL);
}

static int tear_down(void **unused)
{
    (void)unused;
    clock_thaw();
    item_record_free(held);
    held = NULL;
    profiledb_close(db);
    sample_remove(state);
    sample_remove(home);
    return 0;
}

static void set_day(int day)
{
    clock_freeze(clock_now_us(), NOON + (int64_t)day * DAY);
    for (int start = 0; start < 2; start++) { /* so that the day is believed */
        trash_start(db, false);
        trash_expire(db);
    }
}

static void rule_3_replaced_files_go_to_the_trash(void **unused)
{
    (void)unused;
    set_day(0);
    download("a=1 b=22 d/e=333 d/f=4");
    assert_int_equal(update("a=5 b=22", 0), 0);
    set_day(10);
    assert_int_equal(update("a=66 b=22", 0), 0);
    assert_string_equal(trash_tree(), "/top/a /top/a /top/d/e /top/d/f");
    assert_int_equal(trash_size(db, home), 6);
    assert_int_equal(trash_size(db, state), 0);
    assert_int_equal(restore("top/a", NULL), P2P_EEXIST);
    assert_int_equal(restore("top/b", NULL), P2P_ENOENT);
    assert_int_equal(restore("top/a", "top/was"), 0);
    assert_int_equal(restore("top/d/", NULL), 0);
    assert_tree("a=66 b=22 d/e=333 d/f=4 was=5");
    assert_int_equal(update("a=7 b=22", 0), 0);
    trash_make_room(db, NULL, home, 1);
    assert_int_equal(trash_size(db, home), 3);
    trash_set_yielding(true);
    trash_make_room(db, home, NULL, 1);
    assert_int_equal(trash_size(db, home), 2);
    trash_set_yielding(false);
    set_day(39);
    assert_string_equal(trash_tree(), "/top/a");
    set_day(40);
    assert_string_equal(trash_tree(), "");
}

static void rule_3_trash_is_never_shared(void **unused)
{
    struct rules *rules;

    (void)unused;
    write_file(EXCLUSION_TRASH "/x/a", "1");
    write_file(EXCLUSION_FILE, "!" EXCLUSION_TRASH "\n");
    rules = rules_load(home, &(struct rules_setup){.keeps_litter = true});
    assert_int_not_equal(rules_ask_path(rules, "d/" EXCLUSION_TRASH "/a"),
                         LEFTOUT_NONE);
    rules_free(rules);
    assert_int_equal(exclusion_check_place(at(EXCLUSION_TRASH "/x/a"), NULL),
                     P2P_EINVAL);
}

static void rule_4_only_our_files(void **unused)
{
    struct storage_stamp before;

    (void)unused;
    set_day(0);
    download("a=1 b=2 d/e=3 g/h=4 k=5");
    write_file("top/d/mine", "m");
    write_file("top/g/mine", "n");
    write_file("top/new", "o");
    write_file("top/same", "7");
    /* Other content behind a stamp that is only assumed. */
    write_file("top/b", "p");
    held->stamps[1] = stamp_of("top/b");
    held->stamps[1].ctime_ns = held->stamps[0].ctime_ns = 0;
    before = stamp_of("top/k");
    assert_int_equal(update("a=8 b=9 g=6 k=5 new/x=6 same=7", 0), 0);
    assert_tree("a=8 b" KEPT "=p b=9 d/mine=m g" KEPT "/mine=n g=6 k=5 new" KEPT
                "=o new/x=6 same=7");
    assert_int_equal(stamp_of("top/k").ctime_ns, before.ctime_ns);
}

static void rule_4_own_file_with_the_name_of_the_part(void **unused)
{
    (void)unused;
    download("a=1 b=2");
    write_file("top.part/b", "my");
    assert_int_equal(update("b=2", 0), 0);
    assert_string_equal(tree_at(home), "top.part/b=my top/b=2");
    download("=1");
    write_file("top.part", "my");
    assert_int_equal(update("=!1", 0), 0);
    assert_string_equal(tree_at(home), "top.part=my top=1");
}

/* The first edit is in the trash, or in the staging, when the repair is cut. */
static void rule_5_two_edits_around_a_cut_repair(void **unused)
{
    (void)unused;
    for (int i = 0; i < 2; i++) {
        set_day(40 * i);
        lacks_exchange = i == 0;
        download("a=1 b=2");
        write_file("top/a", "first");
        renames_left = 1;
        assert_true(update("a=1 b=2", REPAIRS) < 0);
        renames_left = -1;
        write_file("top/a", "second");
        clock_freeze(clock_now_us(), clock_wall() + 1);
        assert_int_equal(update("a=1 b=2", REPAIRS), 0);
        assert_int_equal(restore("top/a", "was1"), 0);
        assert_int_equal(restore("top/a", "was2"), i == 0 ? P2P_ENOENT : 0);
        assert_string_equal(tree_at(home),
                            i == 0 ? "top/a" KEPT "=second top/a=1 top/b=2 "
                                     "was1=first"
                                   : "top/a=1 top/b=2 was1=second was2=first");
    }
}

/* Removing the update would delete the staging. */
static void rule_5_edit_returns_when_the_trash_is_full(void **unused)
{
    (void)unused;
    download("a=1");
    write_file("top/a", "mine");
    failing_rename = renames + 2;
    assert_true(update("a=1", REPAIRS) < 0);
    assert_string_equal(tree_at(home), STAGING "/a=1 top/a=mine");
}

/* The download rescues any staged file that it has not written. */
static void old_file_keeps_its_proof_after_a_failed_undo(void **unused)
{
    (void)unused;
    set_day(0);
    download("a=1 b=2");
    renames_left = 1;
    assert_true(update("a=3 b=2", FOLLOWS) < 0);
    renames_left = -1;
    assert_int_equal(leftovers_rescue(db, held, STAGING "/a"), 0);
    write_file(STAGING "/a", "3");
    assert_int_equal(update("a=3 b=2", FOLLOWS), 0);
    assert_tree("a=3 b=2");
    assert_int_equal(restore("top/a", "was"), 0);
    assert_string_equal(tree_at(home), "top/a=3 top/b=2 was=1");
}

static void failed_plan_does_not_grow(void **unused)
{
    struct buf done;

    (void)unused;
    download("a=1 b=2");
    renames_left = 1;
    assert_true(update("a=1 b=2 c=3 d=4", 0) < 0);
    buf_init(&done, 100 * TEXT);
    for (int i = 0; i < 100; i++) {
        plan_resume_all(db);
    }
    renames_left = -1;
    plan_resume_all(db);
    assert_tree("a=1 b=2 c=3 d=4");
    assert_int_equal(plan_load_done(db, held, &done, NULL), 0);
    assert_in_range(buf_length(&done), 1, 400);
    buf_close(&done);
}

static void move_and_swap_take_one_rename(void **unused)
{
    (void)unused;
    download("a=1 b=2 d/c=3");
    renames = 0;
    assert_int_equal(update("a=2 b=1 e/f=3", FOLLOWS), 0);
    assert_int_equal(renames, 2);
    assert_tree("a=2 b=1 e/f=3");
}

/* Returns '/' if the tree has a directory at `path`, '@' for a link, 'f' for a
 * file, or else 0. */
static int type_in(const char *tree, const char *path)
{
    const size_t length = strlen(path);

    for (const char *entry = tree; *entry != '\0';) {
        const char *rest = entry + length;

        if (strncmp(entry, path, length) == 0 && *rest == '/') {
            return '/';
        }
        if (strncmp(entry, path, length) == 0 && *rest == '=') {
            return rest[1] == '/' || rest[1] == '@' ? rest[1] : 'f';
        }
        entry += strcspn(entry, " ");
        entry += *entry == ' ';
    }
    return 0;
}

/* Watch the paths that have the same type in both trees. */
static void begin_watch(const char *old, const char *new)
{
    const char *entry = old;

    for (const char *end = old; *end != '\0'; end++) {
        entry = *end == ' ' ? end + 1 : entry;
        if ((*end == '/' || *end == '=') && end <= strchr(entry, '=')) {
            char *path = mem_strndup(entry, (size_t)(end - entry));

            if (type_in(new, path) != 0 &&
                type_in(new, path) == type_in(old, path)) {
                assert_true(lasting_count < ENTRIES);
                lasting[lasting_count++] = mem_printf("%s/top/%s", home, path);
            }
            free(path);
        }
    }
    vanished[0] = '\0';
}

static void end_watch(void)
{
    while (lasting_count > 0) {
        free(lasting[--lasting_count]);
    }
    assert_string_equal(vanished, "");
}

static void update_under_watch(const char *old, const char *new)
{
    download(old);
    begin_watch(old, new);
    assert_int_equal(update(new, FOLLOWS), 0);
    end_watch();
}

static void changed_link_always_has_a_target(void **unused)
{
    (void)unused;
    lacks_exchange = true;
    follows_links = true;
    update_under_watch("a=@r/1 r/1/x=1", "a=@r/2 r/2/x=2");
    assert_tree("a=@r/2 r/2/x=2");
    assert_string_equal(trash_tree(), "/top/a /top/r/1/x");
    update_under_watch("a=@b b=1", "a=@c c=/ d=2");
    assert_tree("a=@c c=/ d=2");
    follows_links = false;
}

static void changed_link_of_the_user_stays(void **unused)
{
    (void)unused;
    set_day(0);
    download("a=@b b=1 c=2");
    assert_int_equal(unlink(at("top/a")) | symlink("mine", at("top/a")), 0);
    begin_watch("a=@b", "a=@c");
    assert_int_equal(update("a=@c b=1 c=2", FOLLOWS), 0);
    end_watch();
    assert_tree("a" KEPT "=@mine a=@c b=1 c=2");
}

static void edit_a(void)
{
    download("a=1 b=2");
    write_file("top/a", "mine");
}

/* The new file is built, or moves there. */
static void name_of_an_edited_file_is_never_free(void **unused)
{
    static const char *const versions[] = {"a=3 b=2", "a=2"};

    (void)unused;
    set_day(0);
    for (size_t i = 0; i < sizeof versions / sizeof *versions; i++) {
        char *result = mem_printf("a" KEPT "=mine %s", versions[i]);

        edit_a();
        begin_watch("a=1 b=2", versions[i]);
        assert_int_equal(update(versions[i], FOLLOWS), 0);
        end_watch();
        assert_tree(result);
        lacks_exchange = true;
        edit_a();
        assert_int_equal(update(versions[i], FOLLOWS), 0);
        lacks_exchange = false;
        assert_tree(result);
        for (int cut = 0; cut < 3; cut++) { /* a crash at each step */
            edit_a();
            renames_left = cut;
            refuses_unlink = true;
            (void)update(versions[i], FOLLOWS);
            refuses_unlink = false;
            renames_left = -1;
            plan_resume_all(db);
            assert_tree(result);
            item_base_drop(db, held);
        }
        free(result);
    }
}

static void shifted_names_are_never_free(void **unused)
{
    static const struct {
        const char *new;
        size_t built;
    } shifts[] = {{"a=4 b=1 c=2 d=3", 1},
                  {"a=2 b=3 c=4", 1},
                  {"b=1 c=2", 0},
                  {"a=3 b=1 c=2", 1}};

    (void)unused;
    for (size_t i = 0; i < sizeof shifts / sizeof *shifts; i++) {
        update_under_watch("a=1 b=2 c=3", shifts[i].new);
        assert_tree(shifts[i].new);
        assert_int_equal(built_count, shifts[i].built);
        for (int cut = 0; cut < 8; cut++) {
            download("a=1 b=2 c=3");
            renames_left = cut;
            (void)update(shifts[i].new, FOLLOWS);
            renames_left = -1;
            plan_resume_all(db);
            assert_tree(shifts[i].new);
            item_base_drop(db, held);
        }
    }
}

static void rule_5_changed_files_stay(void **unused)
{
    (void)unused;
    set_day(0);
    download("a.txt=1 b=2 c=3 d=4 e=5 f=6");
    write_file("top/a.txt", "my");
    write_file("top/b", "own");
    write_file("top/c", "too");
    write_file("top/d", "and");
    assert_int_equal(unlink(at("top/e")) | unlink(at("top/f")), 0);
    assert_int_equal(update("a.txt=7 b=2 e=8 f=6 moved=4", FOLLOWS), 0);
    assert_tree("a" KEPT ".txt=my a.txt=7 b=own c=too d=and moved=4");
    assert_non_null(strstr(notice, "top/a" KEPT ".txt"));
    write_file("top/a.txt", "again");
    assert_int_equal(update("a.txt=9 b=2 e=8 f=6 moved=4", 0), 0);
    assert_tree("a (my changes 2023-11-15 2).txt=again a" KEPT
                ".txt=my a.txt=9 b=own c=too d=and e=8 f=6 moved=4");
    assert_string_equal(trash_tree(), "");
    assert_int_equal(update("a.txt=9 b=2 e=8 f=6 moved=4", REPAIRS), 0);
    assert_string_equal(trash_tree(), "/top/b");
}

static void rule_8_nothing_through_a_link(void **unused)
{
    uint64_t inode;

    (void)unused;
    set_day(0);
    download("Case=1 d/a=2 d/b=3 f=4");
    inode = stamp_of("top/Case").inode;
    assert_int_equal(mkdir(at("out"), 0700) | rename(at("top/d"), at("out/d")) |
                         rename(at("top/f"), at("out/f")),
                     0);
    assert_int_equal(
        symlink("../out/d", at("top/d")) | symlink("../out/f", at("top/f")), 0);
    assert_int_equal(update("case=1 d/a=5 f=6", 0), 0);
    assert_tree("case=1 d" KEPT "=@../out/d d/a=5 f" KEPT "=@../out/f f=6");
    assert_string_equal(tree_at(at("out")), "d/a=2 d/b=3 f=4");
    assert_int_equal(stamp_of("top/case").inode, inode);
}

static void update_sets_dates_and_modes(void **unused)
{
    (void)unused;
    download("a=1 b=2");
    assert_int_equal(update("a=!1 c=!2", 0), 0);
    assert_int_equal(built_count, 0);
    assert_int_equal(access(at("top/a"), X_OK) | access(at("top/c"), X_OK), 0);
    assert_int_equal(stamp_of("top/a").mtime_ns, (NOON - 1) * 1000000000LL);
    assert_int_equal(held->stamps[1].ctime_ns, stamp_of("top/c").ctime_ns);
}

static void update_between_file_and_folder(void **unused)
{
    (void)unused;
    download("=1");
    assert_int_equal(update("=2", 0), 0);
    assert_string_equal(tree_at(home), "top=2");
    assert_int_equal(update("d/a=2", 0), 0);
    assert_string_equal(tree_at(home), "top/d/a=2");
    assert_int_equal(update("=3", 0), 0);
    assert_string_equal(tree_at(home), "top=3");
}

static void update_with_missing_files(void **unused)
{
    (void)unused;
    download("a=1 b=2 c=3 d=4");
    assert_int_equal(update("a=5 b=none e=4 f=6 g=7", 0), 1);
    assert_tree("a=5 b=2 c=3 e=4 f=6 g=7");
    assert_int_equal(update("a=8 b=9 e=4 h=6", FOLLOWS), 0);
    assert_int_equal(built_count, 2);
    assert_tree("a=8 b=9 e=4 h=6");
}

static void original_moved_during_its_update(void **unused)
{
    struct item_record *new;
    struct apply_result result;

    (void)unused;
    download("a=1");
    held->is_original = true;
    assert_int_equal(update("a=1 b=2 c=none", FOLLOWS), 1);
    assert_int_equal(rename(at("top"), at("moved")), 0);
    new = record_of("a=1 b=2 c=3");
    new->is_original = true;
    new->mode = ITEM_FOLLOW;
    assert_int_equal(
        apply_survey(&(struct apply_task){.db = db, .old = held, .new = new},
                     &result, NULL),
        P2P_ENOENT);
    apply_result_free(&result);
    item_record_free(new);
}

static void survey_hashes_a_large_file(void **unused)
{
    struct apply_result result;
    struct apply_task t = {.db = db};

    (void)unused;
    t.old = t.new = held = record_with(sample_single("top", 1300000, 65536));
    sample_write(home, "top", 1300000);
    assert_int_equal(apply_survey(&t, &result, NULL), 0);
    assert_true(bitfield_test(result.in_place, 0));
    apply_result_free(&result);
}

/* Few names and contents, so that they swap and collide. Sorted. */
static char *random_tree(unsigned *seed)
{
    static const char *const values[] = {"1", "2", "3", "4", "5", "",
                                         "/", "6", "7", "1", "2"};
    char *text = mem_strdup(""), *longer;

    for (const char *a = "abcd"; *a != '\0'; a++) {
        int shape = rand_r(seed) % 6;

        for (const char *b = "xyz"; *b != '\0' && shape > 0; b++) {
            const char *value = values[rand_r(seed) % 11];

            longer = shape == 1  ? mem_printf("%s%c=@z%s ", text, *a,
                                             *value == '1' ? "z" : "")
                     : shape < 4 ? mem_printf("%s%c=%s ", text, *a, value)
                     : rand_r(seed) % 2
                         ? mem_printf("%s%c/%c=%s ", text, *a, *b, value)
                         : mem_printf("%s%c/%c/q=%s ", text, *a, *b, value);
            free(text);
            text = longer;
            shape = shape < 4 ? 0 : shape;
        }
    }
    longer = mem_printf("%sz=z", text);
    free(text);
    return longer;
}

static void update_of_random_trees(void **unused)
{
    (void)unused;
    for (unsigned number = 0; number < SEEDS; number++) {
        unsigned seed = number;
        char *old = random_tree(&seed), *new = random_tree(&seed);
        char *newer = random_tree(&seed);
        bool skips = number % 3 == 0, is_cut = number % 4 != 0;
        struct item_record *next;
        struct diff *d;

        lacks_exchange = number % 5 == 0;
        download(old);
        assert_tree(old);
        next = record_of(new);
        d = diff_new(held->manifest, next->manifest);
        begin_watch(lacks_exchange ? "" : old, new);
        renames_left = is_cut ? rand_r(&seed) % 10 : -1;
        if (update(new, 0) == 0) {
            end_watch();
            assert_int_equal(built_count,
                             d->files[DIFF_NEW] + d->files[DIFF_CHANGED]);
        } else {
            renames_left = rand_r(&seed) % 4;
            plan_resume_all(db);
            renames_left = -1;
            plan_resume_all(db);
            end_watch();
            assert_tree(new);
            removal_delete_scratch(at(STAGING));
            assert_int_equal(update(skips ? newer : new, FOLLOWS), 0);
            mem_set_string(&new, skips ? newer : new);
        }
        renames_left = -1;
        assert_tree(new);
        assert_null(held->good);
        assert_string_equal(notice, "");
        diff_free(d);
        item_record_free(next);
        free(old);
        free(new);
        free(newer);
    }
    lacks_exchange = false;
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(rule_3_replaced_files_go_to_the_trash),
        TEST(rule_3_trash_is_never_shared),
        TEST(rule_4_only_our_files),
        TEST(rule_4_own_file_with_the_name_of_the_part),
        TEST(rule_5_changed_files_stay),
        TEST(rule_5_two_edits_around_a_cut_repair),
        TEST(rule_5_edit_returns_when_the_trash_is_full),
        TEST(old_file_keeps_its_proof_after_a_failed_undo),
        TEST(failed_plan_does_not_grow),
        TEST(move_and_swap_take_one_rename),
        TEST(changed_link_always_has_a_target),
        TEST(changed_link_of_the_user_stays),
        TEST(name_of_an_edited_file_is_never_free),
        TEST(shifted_names_are_never_free),
        TEST(rule_8_nothing_through_a_link),
        TEST(update_sets_dates_and_modes),
        TEST(update_between_file_and_folder),
        TEST(update_with_missing_files),
        TEST(original_moved_during_its_update),
        TEST(survey_hashes_a_large_file),
        TEST(update_of_random_trees),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
