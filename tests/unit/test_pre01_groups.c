/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>

#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/upgrade/pre01_groups.h"
#include "engine/upgrade/pre01_profile.h"
#include "lib/corelab.h"
#include "lib/people.h"
#include "trust/lines.h"
#include "util/fd.h"
#include "util/mem.h"

#define OLD_USER "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
#define OLD_GROUP "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"
#define OTHER_GROUP "cccccccccccccccccccccccccccccccc"
#define OTHER_PIN \
    "2222222222222222222222222222222222222222222222222222222222222222"

/* anna is logged in. She is in "lab", which eve made for OLD_GROUP. */
static struct corelab lab;
static struct person *anna, *eve;
static struct group *group;
static unsigned carried;

// NOLINTNEXTLINE(*-reserved-identifier,cert-dcl*): the linker wants the name
void __wrap_pre01_items_carry(struct core *c, const char *old_dir,
                              const char *old_user_id, const char *old_group_id,
                              struct group *g);
void __wrap_pre01_items_carry(struct core *c, const char *old_dir,
                              const char *old_user_id, const char *old_group_id,
                              struct group *g)
{
    (void)c;
    (void)old_dir;
    (void)old_group_id;
    assert_string_equal(old_user_id, OLD_USER);
    assert_ptr_equal(g, group);
    carried++;
}

static void on_group(struct core *c, struct group *g)
{
    (void)c;
    (void)g;
}

static void on_joined(struct core *c, const char *name)
{
    (void)c;
    (void)name;
}

static int set_up(void **state)
{
    struct history *h = history_new();
    char random[ENTRY_HASH_SIZE];

    (void)state;
    corelab_init(&lab);
    lab.core.disk = disk_new(1);
    lab.core.port = disk_port_new(lab.core.disk, lab.core.loop);
    lab.core.on_group = on_group;
    lab.core.on_group_joined = on_joined;
    anna = person_new("anna");
    eve = person_new("eve");
    lines_hash("successor of " OLD_GROUP, random);
    random[ROSTER_RANDOM_SIZE - 1] = '\0';
    assert_int_equal(people_act(h, eve->key, ENTRY_CREATE, "lab",
                                eve->card_base64, eve->signature,
                                "cm9vdA==", random, NULL),
                     0);
    assert_int_equal(people_add(h, eve->key, anna, "member"), 0);
    group_load_all(&lab.core);
    group = group_adopt(&lab.core, CORELAB_PIN, h);
    assert_non_null(group);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    group_forget_all(&lab.core);
    disk_port_free(lab.core.port);
    disk_free(lab.core.disk);
    corelab_close(&lab);
    person_free(eve);
    person_free(anna);
    return 0;
}

/* Does "lab" get the items of this old group, of the tracker with this pin? */
static bool gets_items(const char *pin, const char *name, const char *old_id)
{
    char *dir = mem_printf("%s/" PRE01_PROFILE_DIR, lab.core.state_dir);
    char *path = mem_printf("%s/carried-%s", dir, anna->card.id);
    json_t *kept =
        json_pack("{s:s,s:s,s:[{s:s,s:s}]}", "pin", pin, "old_user_id",
                  OLD_USER, "groups", "group", name, "old_group_id", old_id);

    assert_int_equal(fd_make_dirs(dir), 0);
    assert_int_equal(json_dump_file(kept, path, 0), 0);
    carried = 0;
    pre01_groups_carry(&lab.core, group);
    json_decref(kept);
    free(path);
    free(dir);
    return carried > 0;
}

static void the_successor_gets_the_items(void **state)
{
    (void)state;
    assert_true(gets_items(CORELAB_PIN, "lab", OLD_GROUP));
}

static void a_group_at_another_tracker_gets_none(void **state)
{
    (void)state;
    assert_false(gets_items(OTHER_PIN, "lab", OLD_GROUP));
}

static void a_group_of_another_name_gets_none(void **state)
{
    (void)state;
    assert_false(gets_items(CORELAB_PIN, "den", OLD_GROUP));
}

static void a_group_made_for_another_gets_none(void **state)
{
    (void)state;
    assert_false(gets_items(CORELAB_PIN, "lab", OTHER_GROUP));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_successor_gets_the_items),
        cmocka_unit_test(a_group_at_another_tracker_gets_none),
        cmocka_unit_test(a_group_of_another_name_gets_none),
        cmocka_unit_test(a_group_made_for_another_gets_none),
    };

    return cmocka_run_group_tests_name("engine/pre01_groups", tests, set_up,
                                       tear_down);
}
