/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/session/entries.h"
#include "engine/front/command/groupcmd.h"
#include "engine/front/command/grouplist.h"
#include "engine/front/command/requestcmd.h"
#include "engine/group/history/act.h"
#include "engine/group/history/group.h"
#include "engine/group/history/hostline.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/membership.h"
#include "lib/corelab.h"
#include "lib/people.h"
#include "net/loop.h"
#include "trust/chronicle.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

enum { WAITS = 1, AT_FIRST = 4 /* entries */ };

/* olga owns "lab"; anna, who is logged in, is an admin, and bob a member. */
static struct corelab lab;
static struct person *olga, *anna, *bob, *eve;
static struct history *tracker;
static struct group *group;
static int outcome;

static void on_end(void *arg, int code, const char *text, struct group *g)
{
    (void)arg;
    (void)text;
    (void)g;
    assert_int_equal(outcome, WAITS);
    outcome = code;
}

static struct history *first_of(const struct history *h, uint32_t count)
{
    struct history *copy = history_new();

    for (uint32_t i = 0; i < count; i++) {
        assert_int_equal(history_read(copy, h->entries[i]->text,
                                      h->entries[i]->signature, NULL),
                         0);
    }
    return copy;
}

static void on_idle(void *arg)
{
    loop_stop(arg);
}

static void run_workers(void)
{
    if (disk_pending(lab.core.port) > 0) {
        loop_run(lab.core.loop, "test");
    }
}

/* Answer the question for entries with those of `h`. */
static void show(const struct history *h)
{
    uint32_t all = h->roster->count;
    uint32_t from = (uint32_t)core_json_integer(
        corelab_call(&lab, "group.entries")->params, "from");
    uint32_t count = from < all ? all - from : 0;
    json_t *result =
        entries_pack(h->roster->group, from, h->entries + all - count, &count);

    json_object_set_new(result, "count", json_integer(all));
    corelab_answer(&lab, "group.entries", 0, result);
    run_workers();
}

/* What an honest tracker makes of the entry that is written. */
static int apply_write(void)
{
    const char *text, *signature;

    assert_int_equal(json_unpack(corelab_call(&lab, "group.write")->params,
                                 "{s:[{s:s,s:s}]}", "entries", "text", &text,
                                 "signature", &signature),
                     0);
    return history_read(tracker, text, signature, NULL);
}

static void answer_write(int expected)
{
    assert_int_equal(apply_write(), expected);
    corelab_answer(&lab, "group.write", expected, NULL);
}

static void sync_with(const struct history *h)
{
    outcome = WAITS;
    group_sync(group, on_end, NULL);
    show(h);
}

static void restart(void)
{
    group_forget_all(&lab.core);
    group_load_all(&lab.core);
    group = group_find(&lab.core, "lab");
}

static bool is_served(const struct person *p)
{
    return membership_find(group_membership(group), p->card.key) != NULL;
}

static void remove_by_owner(struct history *h, const struct person *p)
{
    assert_int_equal(people_act(h, olga->key, ENTRY_REMOVE, p->card.id, NULL),
                     0);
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
    (void)state;
    corelab_init(&lab);
    lab.core.disk = disk_new(1);
    lab.core.port = disk_port_new(lab.core.disk, lab.core.loop);
    lab.core.on_group = on_group;
    lab.core.on_group_joined = on_joined;
    disk_port_on_idle(lab.core.port, on_idle, lab.core.loop);
    olga = person_new("olga");
    anna = person_new("anna");
    bob = person_new("bob");
    eve = person_new("eve");
    tracker = history_new();
    people_create(tracker, olga);
    people_add(tracker, olga->key, anna, "member");
    people_add(tracker, olga->key, bob, "member");
    people_act(tracker, olga->key, ENTRY_ROLE, anna->card.id, "admin", NULL);
    group_load_all(&lab.core);
    group = group_adopt(&lab.core, CORELAB_PIN, first_of(tracker, AT_FIRST));
    outcome = WAITS;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    group_forget_all(&lab.core);
    disk_port_free(lab.core.port);
    disk_free(lab.core.disk);
    corelab_close(&lab);
    history_free(tracker);
    person_free(olga);
    person_free(anna);
    person_free(bob);
    person_free(eve);
    return 0;
}

/* ---- Keeping ----------------------------------------------------------- */

static void group_need_works_without_a_tracker(void **state)
{
    (void)state;
    remove_by_owner(tracker, bob);
    sync_with(tracker);
    restart();
    outcome = WAITS;
    group_need(&lab.core, "lab", on_end, NULL);
    assert_int_equal(outcome, 0);
    assert_true(is_served(olga));
    assert_false(is_served(bob));
}

static void group_load_mends_a_damaged_end(void **state)
{
    char *path =
        mem_printf("%s/groups/%s/history", lab.directory, group_key(group));
    int fd = open(path, O_WRONLY);

    (void)state;
    /* Still an entry that the rules allow, but not the one that was signed. */
    assert_true(lseek(fd, -6, SEEK_END) > 0);
    assert_int_equal(write(fd, "reader\nhalf", 11), 11);
    close(fd);
    free(path);
    restart();
    assert_int_equal(group_roster(group)->count, AT_FIRST - 1);
    sync_with(tracker);
    restart();
    assert_int_equal(group_me(group)->role, ROSTER_ADMIN);
}

/* The last entry is lost: it has removed bob. */
static void lose_removal(void)
{
    char *path =
        mem_printf("%s/groups/%s/history", lab.directory, group_key(group));
    int fd;

    remove_by_owner(tracker, bob);
    sync_with(tracker);
    fd = open(path, O_WRONLY);
    assert_true(lseek(fd, -6, SEEK_END) > 0);
    assert_int_equal(write(fd, "?", 1), 1);
    close(fd);
    free(path);
    restart();
    assert_true(group_is_damaged(group));
}

static void group_need_takes_no_older_history_for_a_damaged_one(void **state)
{
    struct history *old = first_of(tracker, AT_FIRST);

    (void)state;
    lose_removal();
    outcome = WAITS;
    group_need(&lab.core, "lab", on_end, NULL);
    show(old);
    assert_int_equal(outcome, P2P_EIO);
    outcome = WAITS;
    group_need(&lab.core, "lab", on_end, NULL);
    show(tracker);
    assert_int_equal(outcome, 0);
    assert_false(is_served(bob));
    history_free(old);
}

static void group_offer_puts_nothing_in_the_place_of_lost_entries(void **state)
{
    const struct entry *removal;
    struct entry *entry;

    (void)state;
    person_new_password(bob);
    entry = people_entry(tracker, bob->key, ENTRY_CARD, bob->card_base64,
                         bob->signature, NULL);
    lose_removal();
    assert_int_equal(group_offer(group, "bob", AT_FIRST, &entry, 1), 0);
    assert_true(group_is_damaged(group));
    removal = tracker->entries[AT_FIRST];
    assert_int_equal(
        entry_read(removal->text, removal->signature, &entry, NULL), 0);
    assert_int_equal(group_offer(group, "olga", AT_FIRST, &entry, 1), 0);
    restart();
    assert_false(group_is_damaged(group) || is_served(bob));
}

static void group_load_finds_a_damaged_suspension(void **state)
{
    (void)state;
    assert_true(group_suspend(group, "bob"));
    restart();
    assert_false(group_is_damaged(group) || is_served(bob));
    profiledb_put(profile_db(lab.core.profile), PROFILEDB_NOTES,
                  group_key(group), strlen(group_key(group)), "{\"susp", 6);
    for (int i = 0; i < 2; i++) {
        restart();
        group_set_note(group, "group", "hidden", "yes");
        assert_true(group_is_damaged(group));
    }
    sync_with(tracker);
    restart();
    assert_false(group_is_damaged(group));
}

static void group_need_remembers_my_removal(void **state)
{
    struct history *old = first_of(tracker, AT_FIRST);

    (void)state;
    remove_by_owner(tracker, anna);
    sync_with(tracker);
    assert_int_equal(lab.groups_lost, 1);
    restart();
    outcome = WAITS;
    group_need(&lab.core, "lab", on_end, NULL);
    show(old);
    corelab_answer(&lab, "group.list", 0, json_object());
    assert_int_equal(outcome, P2P_EACCES);
    history_free(old);
}

static void group_sync_takes_no_answer_for_a_removal(void **state)
{
    (void)state;
    group_sync(group, on_end, NULL);
    corelab_answer(&lab, "group.entries", P2P_EACCES, NULL);
    assert_int_equal(outcome, P2P_EACCES);
    assert_non_null(group_find(&lab.core, "lab"));
}

static void group_sync_tells_of_an_older_state_once(void **state)
{
    struct history *old = first_of(tracker, AT_FIRST - 1);

    (void)state;
    for (int i = 0; i < 3; i++) {
        sync_with(old);
        corelab_answer(&lab, "group.write", 0, NULL);
    }
    corelab_assert_waits(&lab, 1); /* which reads what was told */
    assert_int_equal(lab.notices, 1);
    sync_with(tracker);
    sync_with(old);
    corelab_answer(&lab, "group.write", 0, NULL);
    corelab_assert_waits(&lab, 1);
    assert_int_equal(lab.notices, 2);
    history_free(old);
}

static void group_push_of_a_silent_tracker_holds_no_other(void **state)
{
    json_t *notice = json_pack("{s:s,s:i,s:s,s:s}", "group_id", eve->card.id,
                               "number", 1, "text", "", "signature", "");

    (void)state;
    group_push(&lab.core, tracker->roster->head, notice);
    group_push(&lab.core, tracker->roster->head, notice);
    assert_int_equal(lab.call_count, 1);
    group_push(&lab.core, CORELAB_PIN, notice);
    assert_int_equal(lab.call_count, 2);
    json_decref(notice);
}

static void group_forget_all_tells_who_waits(void **state)
{
    (void)state;
    group_sync(group, on_end, NULL);
    corelab_answer(&lab, "group.entries", 0, json_object());
    group_forget_all(&lab.core); /* a worker has the page */
    run_workers();
    assert_int_equal(outcome, P2P_ECANCELED);
}

/* ---- Two histories ----------------------------------------------------- */

static void group_offer_is_no_way_round_a_removal(void **state)
{
    struct entry *entry;

    (void)state;
    person_new_password(bob);
    entry = people_entry(tracker, bob->key, ENTRY_CARD, bob->card_base64,
                         bob->signature, NULL);
    remove_by_owner(tracker, bob);
    assert_int_equal(group_offer(group, "bob", AT_FIRST, &entry, 1), 0);
    assert_true(is_served(bob));
    show(tracker);
    assert_true(group_is_parted(group));
    restart();
    assert_false(is_served(bob));
    assert_string_equal(group_quarrel(group), tracker->roster->head);
}

static void group_sync_follows_a_settle_not_a_length(void **state)
{
    struct history *other = first_of(tracker, AT_FIRST);

    (void)state;
    remove_by_owner(tracker, bob);
    sync_with(tracker);
    people_add(other, olga->key, eve, "member");
    people_act(other, olga->key, ENTRY_ROLE, eve->card.id, "admin", NULL);
    sync_with(other);
    assert_int_equal(outcome, P2P_EVERIFY);
    assert_false(is_served(eve));
    people_act(other, olga->master, ENTRY_SETTLE, tracker->roster->head, NULL);
    sync_with(other);
    assert_int_equal(outcome, 0);
    restart();
    assert_true(is_served(eve));
    assert_false(is_served(bob)); /* a removal outlasts its history */
    assert_null(group_quarrel(group));
    history_free(other);
}

/* ---- Acting ------------------------------------------------------------ */

static void make_bob_a_reader(void)
{
    act_start(group,
              &(struct act_order){.act = ENTRY_ROLE,
                                  .argument = {bob->card.id, "reader"},
                                  .about = bob->card.id},
              on_end, NULL);
}

static void act_start_signs_anew_behind_another(void **state)
{
    const struct deed *d;

    (void)state;
    people_add(tracker, olga->key, eve, "member");
    make_bob_a_reader();
    assert_int_equal(group_roster(group)->count, AT_FIRST);
    answer_write(P2P_EAGAIN);
    show(tracker);
    answer_write(0);
    assert_int_equal(outcome, 0);
    d = chronicle_last(group_chronicle(group), bob->card.id);
    assert_string_equal(d->entry->hash, tracker->roster->head);
    assert_string_equal(d->by->name, "anna");
}

static void act_start_stops_when_the_person_changed(void **state)
{
    (void)state;
    remove_by_owner(tracker, bob);
    make_bob_a_reader();
    answer_write(P2P_EAGAIN);
    show(tracker);
    assert_int_equal(outcome, P2P_EAGAIN);
    assert_int_equal(lab.call_count, 0);
}

static void act_start_finds_its_entry_after_a_lost_answer(void **state)
{
    (void)state;
    make_bob_a_reader();
    assert_int_equal(apply_write(), 0);
    remove_by_owner(tracker, bob);
    corelab_answer(&lab, "group.write", P2P_ETIMEDOUT, NULL);
    show(tracker);
    assert_int_equal(outcome, 0);
    assert_int_equal(lab.call_count, 0);
}

static void act_start_is_not_sent_round_in_circles(void **state)
{
    (void)state;
    make_bob_a_reader();
    corelab_answer(&lab, "group.write", P2P_EAGAIN, NULL);
    show(tracker);
    assert_int_equal(outcome, P2P_EAGAIN);
}

/* ---- Commands ---------------------------------------------------------- */

static char name[] = "lab", other_name[] = "club", blank[] = " lab",
            owner[] = "olga";

static void commands_refuse_before_they_sign(void **state)
{
    (void)state;
    groupcmd_create(&lab.core, &(struct command){.request = 1, .group = blank});
    corelab_assert_reply(&lab, 1, P2P_EINVAL);
    groupcmd_remove_member(&lab.core,
                           &(struct command){.request = 2, .group = name});
    show(tracker);
    corelab_assert_reply(&lab, 2, P2P_EUSAGE);
    groupcmd_remove_member(
        &lab.core,
        &(struct command){.request = 3, .group = name, .user = owner});
    show(tracker);
    corelab_assert_reply(&lab, 3, P2P_EACCES);
    assert_int_equal(lab.call_count, 0);
}

static void requestcmd_join_consents_to_no_other_group(void **state)
{
    (void)state;
    requestcmd_join(&lab.core,
                    &(struct command){.request = 1, .group = other_name});
    show(tracker);
    corelab_assert_reply(&lab, 1, P2P_EVERIFY);
}

static void grouplist_members_believes_only_who_is_online(void **state)
{
    const struct rows *rows = &lab.replies[1].rows;

    (void)state;
    lab.core.is_watched = true;
    core_meet_front(&lab.core, 1)->watch = 1;
    lab.core.lists = grouplist_new(&lab.core);
    grouplist_members(&lab.core,
                      &(struct command){.request = 1, .group = name});
    show(tracker);
    corelab_answer(&lab, "group.members", 0,
                   json_pack("{s:[{s:s,s:s,s:b},{s:s}]}", "members", "user_id",
                             bob->card.id, "role", "owner", "online", 1,
                             "user_id", eve->card.id));
    corelab_assert_reply(&lab, 1, 0);
    assert_int_equal(rows->count, 3);
    assert_int_equal(rows->members[2].role, GROUP_MEMBER);
    assert_true(rows->members[2].online);
    grouplist_free(lab.core.lists);
}

static bool is_offered(const struct person *by, const char *offer)
{
    json_t *answer = json_pack("{s:{s:s}}", "offers", by->card.id, offer);
    char line[INVITATION_MAX];
    bool is_found = hostline_find(group, answer, NULL, line) != NULL;

    json_decref(answer);
    return is_found;
}

static void hostline_find_takes_only_what_that_member_signed(void **state)
{
    struct invitation own = {.tracker_count = 1, .is_tracker = true};
    char *offer, *longer;

    (void)state;
    assert_int_equal(contact_parse_tracker("a.example", own.trackers, NULL), 0);
    offer = hostline_sign(&lab.core, &own);
    assert_true(is_offered(anna, offer));
    assert_false(is_offered(bob, offer));
    assert_false(is_offered(eve, offer));
    longer = mem_printf("%0*d%s", INVITATION_MAX, 0, offer);
    assert_false(is_offered(anna, longer));
    for (char *at = offer, *space = strchr(offer, ' '); at <= space + 1; at++) {
        char was = *at;

        *at = '\0';
        assert_false(is_offered(anna, offer));
        *at = was == 'b' ? 'c' : 'b';
        assert_false(is_offered(anna, offer));
        *at = was;
    }
    free(longer);
    free(offer);
}

#define IN_LAB(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)

static void assert_label(const char *pin, const char *said, const char *label)
{
    json_t *push = json_pack("{s:s}", "group", said);

    route_relabel(&lab.core, pin, push);
    assert_string_equal(json_string_value(json_object_get(push, "group")),
                        label);
    json_decref(push);
}

/* What one tracker says is never taken for news of a group at another. */
static void route_keeps_namesakes_apart(void **state)
{
    struct history *h = history_new();

    (void)state;
    assert_label(CORELAB_PIN, "lab", "lab");
    assert_label("other", "lab", "lab@elsewhere");
    people_create(h, anna);
    group_adopt(&lab.core, "other", h);
    assert_label(CORELAB_PIN, "lab@elsewhere", "lab@elsewhere@localhost");
    group_forget_all(&lab.core);
    group_load_all(&lab.core);
    assert_string_equal(group_pin(group_find(&lab.core, "lab")), CORELAB_PIN);
    route_call(&lab.core, "lab@elsewhere", "item.list",
               json_pack("{s:s}", "group", "lab@elsewhere"), NULL, NULL);
    assert_string_equal(lab.pin, "other");
    assert_string_equal(json_string_value(json_object_get(
                            corelab_call(&lab, "item.list")->params, "group")),
                        "lab");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        IN_LAB(route_keeps_namesakes_apart),
        IN_LAB(group_need_works_without_a_tracker),
        IN_LAB(group_load_mends_a_damaged_end),
        IN_LAB(group_need_takes_no_older_history_for_a_damaged_one),
        IN_LAB(group_offer_puts_nothing_in_the_place_of_lost_entries),
        IN_LAB(group_load_finds_a_damaged_suspension),
        IN_LAB(group_need_remembers_my_removal),
        IN_LAB(group_sync_takes_no_answer_for_a_removal),
        IN_LAB(group_sync_tells_of_an_older_state_once),
        IN_LAB(group_push_of_a_silent_tracker_holds_no_other),
        IN_LAB(group_forget_all_tells_who_waits),
        IN_LAB(group_offer_is_no_way_round_a_removal),
        IN_LAB(group_sync_follows_a_settle_not_a_length),
        IN_LAB(act_start_signs_anew_behind_another),
        IN_LAB(act_start_stops_when_the_person_changed),
        IN_LAB(act_start_finds_its_entry_after_a_lost_answer),
        IN_LAB(act_start_is_not_sent_round_in_circles),
        IN_LAB(commands_refuse_before_they_sign),
        IN_LAB(requestcmd_join_consents_to_no_other_group),
        IN_LAB(hostline_find_takes_only_what_that_member_signed),
        IN_LAB(grouplist_members_believes_only_who_is_online),
    };

    return cmocka_run_group_tests_name("engine/group", tests, NULL, NULL);
}
