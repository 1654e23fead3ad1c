/* SPDX-License-Identifier: MIT */
/* Plays the planner against a model of an item's copies. Requests take turns,
 * and each step has the effect that the engine's would have. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include "engine/sync/local_copies/plan_step.h"
#include "engine/sync/local_copies/plan_target.h"

enum {
    PATHS = 4, /* each holds at most one copy */
    REQUESTS = 3,
    OLD = 1,
    WANTED = 2,
    STEPS_MAX = 40, /* of one request */
    TARGETS = TARGET_EXACT_SECONDARY + 1,
    SEEDS = 1000000,
#ifdef __SANITIZE_ADDRESS__
    STRIDE = 101,
#else
    STRIDE = 1,
#endif
};

enum copy_kind {
    MAIN_COMPLETE,
    MAIN_INCOMPLETE,
    ORIGINAL,
    SECONDARY_COMPLETE,
    SECONDARY_INCOMPLETE,
    COPY_KINDS
};

/* What is under way at a copy. */
enum activity { IDLE, OPENING, GOING, LOCKED, CHECKING, BEING_CREATED };

enum {
    PLAIN_ACTIVITIES = LOCKED + 1,
    DISKS = 3,
    COPY_STATES = 2 * COPY_KINDS * DISKS * PLAIN_ACTIVITIES + 1,
};

struct model_copy {
    uint64_t version; /* 0: there is no copy */
    bool is_main, is_original, is_incomplete, is_open;
    bool is_abandoned, gives_way, has_changed, may_return;
    enum path_verdict verdict;
    enum activity activity;
};

struct model_request {
    struct request_facts facts;
    struct request_progress progress;
    unsigned path, steps;
    int looked, forgotten; /* paths, or -1 */
    bool has_checked_destination, has_compared_paths, has_ended;
};

struct model {
    struct model_copy copies[PATHS];
    struct model_request requests[REQUESTS];
    unsigned request_count;
    bool has_rule; /* for the directory of path 0 */
    enum obstacle disk;
};

static unsigned long taken[STEP_KINDS];
static struct model start; /* of the state that is played */

#define REQUIRE(condition) require(condition, #condition)

static void require(bool holds, const char *condition)
{
    if (holds) {
        return;
    }
    for (unsigned path = 0; path < PATHS; path++) {
        const struct model_copy *c = &start.copies[path];

        print_error("path %u: version %u, main %d, original %d, incomplete %d, "
                    "%s, activity %d\n",
                    path, (unsigned)c->version, c->is_main, c->is_original,
                    c->is_incomplete, path_verdict_word(c->verdict),
                    c->activity);
    }
    for (unsigned n = 0; n < start.request_count; n++) {
        print_error("request: target %d, path %u\n",
                    start.requests[n].facts.target, start.requests[n].path);
    }
    fail_msg("%s, with rule %d", condition, start.has_rule);
}

/* ---- Facts -------------------------------------------------------------- */

static struct copy_facts describe(const struct model *m,
                                  const struct model_request *r, unsigned path)
{
    const struct model_copy *c = &m->copies[path];
    const bool is_there = path == r->path;
    const bool is_chosen = is_there && r->progress.has_path;
    const bool is_created = c->activity == BEING_CREATED;

    return (struct copy_facts){
        .key.copy = {(uint8_t)path},
        .serial = c->version,
        .path = path,
        .is_main = c->is_main,
        .is_incomplete = c->is_incomplete,
        .is_away = c->verdict != PATH_HERE,
        .is_original = c->is_original,
        .is_own_original = c->is_original,
        .is_folder = true,
        .is_of_item = true,
        .has_wanted_version = c->version == r->facts.serial,
        .is_in_destination = is_there,
        .has_file_name = true,
        .has_asked_name = true,
        .is_in_chosen_directory = is_chosen,
        .has_chosen_name = is_chosen,
        .has_asked_chosen_name = is_chosen,
        .was_forgotten = r->forgotten == (int)path,
        .has_rule = m->has_rule,
        .is_outside_rules = m->has_rule && r->path != 0,
        .is_locked = c->activity == LOCKED,
        .is_open = c->is_open || c->activity != IDLE,
        .is_opening = c->activity == OPENING || is_created,
        .is_being_created = is_created,
        .is_checking = c->activity == CHECKING,
        .is_going = c->activity == GOING,
        .is_missing = c->verdict == PATH_DELETED,
        .is_abandoned = c->is_abandoned && c->is_incomplete,
        .gives_way = c->gives_way,
        .has_verdict = r->looked == (int)path || is_created,
        .verdict = c->verdict,
        .has_changed = c->has_changed,
        .shares_disk = true,
        .may_be_main_again = c->may_return};
}

static struct item_facts gather(const struct model *m,
                                const struct model_request *r,
                                struct copy_facts copies[PATHS])
{
    struct item_facts f = {
        .request = r->facts,
        .progress = r->progress,
        .destination = {.is_checked = r->has_checked_destination,
                        .obstacle = m->disk,
                        .is_outside_rules = m->has_rule && r->path != 0},
        .has_open_queries =
            r->facts.target == TARGET_NAMED && !r->has_compared_paths,
        .copies = copies};

    for (unsigned path = 0; path < PATHS; path++) {
        if (m->copies[path].version != 0) {
            copies[f.copy_count++] = describe(m, r, path);
        }
    }
    return f;
}

/* ---- Steps -------------------------------------------------------------- */

/* The event that a step waits for must be one that will come. */
static void wake(struct model_copy *c, enum obstacle obstacle)
{
    REQUIRE((obstacle_type(obstacle)->ends & ENDS_WITH_COPY) != 0);
    switch (obstacle) {
    case OBSTACLE_OPENING:
        REQUIRE(c->activity == OPENING || c->activity == BEING_CREATED);
        break;
    case OBSTACLE_CHECKING:
        REQUIRE(c->activity == CHECKING);
        break;
    case OBSTACLE_OTHER_DOWNLOAD:
        REQUIRE(c->is_incomplete);
        c->is_incomplete = false;
        return;
    case OBSTACLE_CLOSING:
        REQUIRE(c->activity == GOING);
        c->version = 0;
        break;
    case OBSTACLE_LOCKED:
        REQUIRE(c->activity == LOCKED);
        break;
    default:
        REQUIRE(!"the model knows the obstacle");
    }
    c->is_open = true;
    c->activity = IDLE;
}

/* A request that names a path changes the files at no other. */
static void check_files_are_named(const struct model_request *r, unsigned path)
{
    if (r->facts.target != TARGET_ANYWHERE) {
        REQUIRE(path == r->path);
    }
}

static void download(struct model *m, struct model_request *r,
                     const struct copy_step *step)
{
    struct model_copy *c = &m->copies[r->path];

    REQUIRE(step->checks_manifest && r->progress.has_manifest);
    REQUIRE(step->source != NULL || r->progress.has_group);
    if (step->base != NULL) {
        REQUIRE(step->base->path == r->path);
        REQUIRE(!c->is_original || r->facts.options.updates_original);
        REQUIRE(step->is_main == c->is_main);
    } else {
        REQUIRE(c->version == 0 || c->is_main);
    }
    *c =
        (struct model_copy){.version = r->facts.serial,
                            .is_main = step->is_main,
                            .is_original = step->base != NULL && c->is_original,
                            .is_incomplete = true,
                            .activity = BEING_CREATED};
}

/* Only a copy that is missing, or lies at the destination, is forgotten. */
static void forget(struct model_request *r, struct model_copy *c, unsigned path)
{
    REQUIRE(c->verdict != PATH_HERE || path == r->path);
    r->forgotten = (int)path;
    r->looked = -1;
    c->activity = GOING;
}

static void learn(struct model_request *r, struct model_copy *c,
                  enum step_kind kind, unsigned path)
{
    switch (kind) {
    case STEP_OPEN:
        c->is_open = true;
        break;
    case STEP_QUERY_PATHS:
        r->has_compared_paths = true;
        break;
    case STEP_CHECK_PATH:
        r->looked = (int)path;
        r->has_compared_paths = false;
        break;
    case STEP_CHECK_PATH_AGAIN:
        r->progress.absences++;
        r->looked = -1;
        break;
    case STEP_CHECK_DESTINATION:
        r->has_checked_destination = true;
        break;
    case STEP_FETCH_GROUP:
        r->progress.has_group = true;
        break;
    case STEP_TAKE_VERSION:
        r->facts.serial = c->version;
        r->progress.has_manifest = c->is_open || c->activity != IDLE;
        break;
    case STEP_CHOOSE_PATH:
        r->progress.has_path = true;
        break;
    case STEP_FETCH_LINEAGE:
    case STEP_FETCH_MANIFEST:
        r->progress.has_manifest = true;
        break;
    default:
        r->facts.names_file = true;
    }
}

/* Only a request without a destination goes where an older copy lies. */
static void take_path(struct model_request *r, unsigned path)
{
    check_files_are_named(r, path);
    if (path != r->path) {
        r->facts.target = TARGET_NAMED;
        r->has_checked_destination = false;
    }
    r->path = path;
    r->facts.names_file = true;
}

static void take_step(struct model *m, struct model_request *r)
{
    struct copy_facts copies[PATHS];
    const struct item_facts facts = gather(m, r, copies);
    const struct copy_step step = plan_step(&facts);
    const unsigned path = step.copy != NULL ? step.copy->path : r->path;
    struct model_copy *c = &m->copies[path];

    REQUIRE(++r->steps < STEPS_MAX);
    REQUIRE(facts.has_open_queries == (step.kind == STEP_QUERY_PATHS));
    taken[step.kind]++;
    r->progress.role = step.role;
    r->has_ended = step.kind >= STEP_JOIN;
    if (step.kind >= STEP_DEMOTE && step.kind <= STEP_JOIN && !c->is_original) {
        REQUIRE(c->activity != LOCKED);
    }
    if (step.kind == STEP_WAIT) {
        wake(c, step.obstacle);
        r->looked = step.voids_verdict ? -1 : r->looked;
    } else if (step.kind == STEP_TAKE_PATH) {
        take_path(r, path);
    } else if (step.kind < STEP_GIVE_WAY) {
        learn(r, c, step.kind, path);
    } else if (step.kind == STEP_GIVE_WAY) {
        c->gives_way = true;
    } else if (step.kind == STEP_DEMOTE) {
        REQUIRE(c->is_main && !c->is_original);
        c->is_main = false;
    } else if (step.kind == STEP_FORGET) {
        forget(r, c, path);
    } else if (step.kind == STEP_DOWNLOAD) {
        download(m, r, &step);
    } else if (step.kind == STEP_JOIN && r->facts.target != TARGET_MAIN) {
        check_files_are_named(r, path);
    }
}

static void play(struct model *m)
{
    bool is_at_rest = false;

    start = *m;
    while (!is_at_rest) {
        is_at_rest = true;
        for (unsigned n = 0; n < m->request_count; n++) {
            if (!m->requests[n].has_ended) {
                take_step(m, &m->requests[n]);
                is_at_rest = false;
            }
        }
    }
}

/* ---- States ------------------------------------------------------------- */

/* Takes a digit with this base from a number. */
static unsigned draw(uint64_t *number, unsigned base)
{
    const unsigned digit = (unsigned)(*number % base);

    *number /= base;
    return digit;
}

static struct model_copy make_copy(uint64_t state)
{
    static const enum path_verdict disks[DISKS] = {PATH_HERE, PATH_DELETED,
                                                   PATH_DISK_ABSENT};
    struct model_copy c = {0};
    enum copy_kind kind;

    if (state-- == 0) {
        return c;
    }
    kind = draw(&state, COPY_KINDS);
    c.is_main = kind <= ORIGINAL;
    c.is_original = kind == ORIGINAL;
    c.is_incomplete = kind == MAIN_INCOMPLETE || kind == SECONDARY_INCOMPLETE;
    c.version = OLD + draw(&state, 2);
    c.verdict = disks[draw(&state, DISKS)];
    c.activity = draw(&state, PLAIN_ACTIVITIES);
    return c;
}

/* A rule names the file of a copy that it has found. */
static void add_request(struct model *m, enum copy_target target, unsigned path)
{
    const bool is_of_rule = target >= TARGET_MAIN;

    m->requests[m->request_count++] = (struct model_request){
        .facts = {.traits = request_source_traits(is_of_rule ? SOURCE_RULE
                                                             : SOURCE_GET),
                  .target = target,
                  .serial = WANTED,
                  .has_command = !is_of_rule,
                  .is_pinned = is_of_rule,
                  .names_file = is_of_rule && m->copies[path].version != 0},
        .progress.is_listed = true,
        .path = path,
        .looked = -1,
        .forgotten = -1};
}

/* A version has only one main copy. */
static bool is_possible(const struct model *m)
{
    unsigned mains[WANTED + 1] = {0};

    for (unsigned path = 0; path < PATHS; path++) {
        mains[m->copies[path].version] += m->copies[path].is_main;
    }
    return mains[OLD] <= 1 && mains[WANTED] <= 1;
}

static void plan_step_two_requests_and_two_copies(void **state)
{
    const uint64_t requests = 2 * TARGETS;
    const uint64_t count = 2 * requests * requests * COPY_STATES * COPY_STATES;

    (void)state;
    for (uint64_t n = 0; n < count; n += STRIDE) {
        uint64_t rest = n;
        struct model m = {.has_rule = draw(&rest, 2)};

        m.copies[0] = make_copy(draw(&rest, COPY_STATES));
        m.copies[1] = make_copy(draw(&rest, COPY_STATES));
        for (unsigned i = 0; i < 2; i++) {
            const enum copy_target target = draw(&rest, TARGETS);

            add_request(&m, target, 2 * draw(&rest, 2));
        }
        if (is_possible(&m)) {
            play(&m);
        }
    }
}

/* SplitMix64. */
static uint64_t next_random(uint64_t *stream)
{
    uint64_t z = *stream += UINT64_C(0x9e3779b97f4a7c15);

    z = (z ^ z >> 30) * UINT64_C(0xbf58476d1ce4e5b9);
    z = (z ^ z >> 27) * UINT64_C(0x94d049bb133111eb);
    return z ^ z >> 31;
}

static void add_options(struct model_request *r, uint64_t bits)
{
    const bool is_get = r->facts.has_command;

    r->facts.options.adopts = draw(&bits, 4) == 0;
    r->facts.options.updates_original = draw(&bits, 2);
    r->facts.has_selection_changes = draw(&bits, 2);
    r->facts.options.keep = draw(&bits, 8) == 0 ? KEEP_ON : KEEP_UNSET;
    r->facts.has_only = is_get && draw(&bits, 3) == 0;
    r->facts.options.is_interactive = is_get && draw(&bits, 2);
    r->facts.asks_lineage =
        r->facts.target == TARGET_ANYWHERE && draw(&bits, 2);
    r->progress.list_failed = draw(&bits, 8) == 0;
}

static struct model make_model(uint64_t seed)
{
    uint64_t bits = next_random(&seed);
    struct model m = {.has_rule = draw(&bits, 2),
                      .disk = draw(&bits, 8) == 0 ? OBSTACLE_DISK_FULL
                                                  : OBSTACLE_NONE};

    for (unsigned path = 0; path < PATHS - 1; path++) {
        struct model_copy *c = &m.copies[path];

        bits = next_random(&seed);
        *c = make_copy(draw(&bits, 4) == 0 ? 0 : draw(&bits, COPY_STATES));
        c->activity = draw(&bits, 8) == 0 ? CHECKING : c->activity;
        c->is_abandoned = draw(&bits, 2);
        c->has_changed = draw(&bits, 4) == 0;
        c->may_return = draw(&bits, 4) == 0;
    }
    for (unsigned n = 0; n < REQUESTS; n++) {
        enum copy_target target;

        bits = next_random(&seed);
        target = draw(&bits, TARGETS);
        add_request(&m, target, draw(&bits, PATHS));
        add_options(&m.requests[n], bits);
    }
    return m;
}

static void plan_step_seeded_states_with_options(void **state)
{
    (void)state;
    for (uint64_t seed = 0, played = 0; played < SEEDS / STRIDE; seed++) {
        struct model m = make_model(seed);

        if (is_possible(&m)) {
            play(&m);
            played++;
        }
    }
    for (enum step_kind kind = 0; kind < STEP_KINDS; kind++) {
        if (taken[kind] == 0 && kind != STEP_TAKE_CHOSEN_NAME) {
            fail_msg("no state leads to '%s'", plan_step_name(kind));
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(plan_step_two_requests_and_two_copies),
        cmocka_unit_test(plan_step_seeded_states_with_options),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
