/* SPDX-License-Identifier: MIT */
/* conditions: what "expect", "until" and "kill when" can ask. Only "copy PATH
 * is WORD" looks into the engine, so no story has to change with its
 * structures. */
#include "config.h"

#include <fcntl.h>
#include <ftw.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/rows.h"
#include "sim/story/play.h"
#include "util/mem.h"

enum { WALK_FDS = 16, SEARCHED_FDS = 256 };

/* ---- The engine's copies ------------------------------------------------ */

static bool is_known(const struct index_row *row)
{
    return row->pending == NULL;
}

static bool is_main(const struct index_row *row)
{
    return is_known(row) && row->role == INDEX_MAIN;
}

static bool is_secondary(const struct index_row *row)
{
    return is_known(row) && row->role == INDEX_FURTHER;
}

static bool is_original(const struct index_row *row)
{
    return row->is_original;
}

static bool is_partial(const struct index_row *row)
{
    return row->is_partial;
}

static bool is_unfinished(const struct index_row *row)
{
    return is_known(row) && row->state == INDEX_INCOMPLETE;
}

static bool is_being_created(const struct index_row *row)
{
    return row->transfer != NULL && transfer_is_being_created(row->transfer);
}

static bool is_opening(const struct index_row *row)
{
    return row->transfer != NULL && transfer_is_opening(row->transfer);
}

static bool is_stalled(const struct index_row *row)
{
    return row->transfer != NULL && transfer_is_stalled(row->transfer);
}

static bool is_being_removed(const struct index_row *row)
{
    return transfer_is_going(row->transfer);
}

static bool is_being_shared(const struct index_row *row)
{
    return sharing_is_at(sim_core(), row);
}

static bool is_locked(const struct index_row *row)
{
    return local_copies_lock_holder(sim_core(), row->copy, COPYLOCK_FILES) !=
           NULL;
}

static bool is_awaited(const struct index_row *row)
{
    return !is_locked(row) &&
           local_copies_is_lock_wanted(sim_core(), row->copy, COPYLOCK_FILES);
}

static const struct {
    const char *word;
    bool (*test)(const struct index_row *row);
} properties[] = {
    {"known", is_known},
    {"main", is_main},
    {"secondary", is_secondary},
    {"original", is_original},
    {"partial", is_partial}, /* it has a selection */
    {"unfinished", is_unfinished},
    {"being-created", is_being_created},
    {"opening", is_opening},
    {"stalled", is_stalled}, /* nobody has what it lacks */
    {"being-removed", is_being_removed},
    {"being-shared", is_being_shared},
    {"awaited", is_awaited}, /* a command waits for its lock */
    {"locked", is_locked},   /* a command may write its files */
};

static bool is_shown_as(const struct index_row *row, enum transfer_state state)
{
    struct rows rows;
    struct row_transfer *shown;
    bool is;

    rows_init(&rows, ROWS_TRANSFERS);
    shown = rows_add(&rows);
    transfer_row_fill(sim_core(), row, shown);
    is = shown->state == state;
    rows_close(&rows);
    return is;
}

/* `row` may be NULL, so that a wrong word fails also without a copy. */
static bool has_property(const struct index_row *row, const char *word)
{
    for (size_t i = 0; i < sizeof properties / sizeof *properties; i++) {
        if (strcmp(word, properties[i].word) == 0) {
            return row != NULL && properties[i].test(row);
        }
    }
    for (enum transfer_state state = 0; state <= TRANSFER_OLDER; state++) {
        if (strcmp(word, transfer_state_word(state)) == 0) {
            return row != NULL && is_shown_as(row, state);
        }
    }
    sim_fail("a copy cannot be '%s'", word);
}

/* During an update a path has two rows, and either will do. */
static bool test_copy(const char *path, const struct phrase *p)
{
    const struct index_row *row;
    size_t cursor = 0;
    bool holds = has_property(NULL, p->words[1]);

    while (!holds &&
           (row = index_next_copy(sim_core()->index, NULL, &cursor)) != NULL) {
        char *top = mem_join(row->directory, row->file_name);

        holds = strcmp(top, path) == 0 && has_property(row, p->words[1]);
        free(top);
    }
    return holds;
}

/* ---- Files -------------------------------------------------------------- */

static const int *contents_of(int64_t version)
{
    if (version >= world->version_count) {
        sim_fail("v%ld is not published", (long)version);
    }
    return world->versions[version].contents;
}

static int content_of(int64_t version, const char *path)
{
    const int content = contents_of(version)[changes_find_path(path)];

    if (content == CONTENT_NONE) {
        sim_fail("v%ld has no file %s", (long)version, path);
    }
    return content;
}

static bool test_exists(const char *path, const struct phrase *p)
{
    (void)p;
    return access(path, F_OK) == 0;
}

static bool test_mine(const char *path, const struct phrase *p)
{
    const int content = places_read_content(path);

    (void)p;
    return content > CONTENT_EMPTY && world->is_own[content];
}

static bool test_open(const char *path, const struct phrase *p)
{
    struct stat file, opened;
    bool is = false;

    (void)p;
    if (stat(path, &file) < 0) {
        return false;
    }
    for (int fd = 0; fd < SEARCHED_FDS && !is; fd++) {
        is = fstat(fd, &opened) == 0 && opened.st_dev == file.st_dev &&
             opened.st_ino == file.st_ino &&
             (fcntl(fd, F_GETFL) & O_ACCMODE) != O_RDONLY;
    }
    return is;
}

static bool test_version(const char *path, const struct phrase *p)
{
    const char *inside = strstr(p->words[0], SIM_ITEM "/");
    const int *contents = contents_of(p->values[1]);
    size_t files = 0;
    bool is = true;

    if (p->words[2] != NULL || inside != NULL) {
        return places_read_content(path) ==
               content_of(p->values[1], p->words[2] != NULL
                                            ? p->words[2]
                                            : inside + sizeof SIM_ITEM);
    }
    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        if (contents[i] != CONTENT_NONE) {
            is &= place_content(path, i) == contents[i];
            files++;
        }
    }
    return is && places_count_files(path) == files;
}

static bool test_files(const char *path, const struct phrase *p)
{
    bool has = places_count_files(path) == p->count - 1;

    for (size_t i = 1; i < p->count; i++) {
        char *file = mem_join(path, p->words[i]);

        has &= places_read_content(file) != CONTENT_NONE;
        free(file);
    }
    return has;
}

/* The conditions whose first word is a path. */
static bool (*const path_tests[CONDITION_KINDS])(const char *path,
                                                 const struct phrase *p) = {
    [CONDITION_EXISTS] = test_exists,      [CONDITION_IS_MINE] = test_mine,
    [CONDITION_IS_VERSION] = test_version, [CONDITION_HAS_FILES] = test_files,
    [CONDITION_COPY] = test_copy,          [CONDITION_IS_OPEN] = test_open,
};

static bool test(const struct phrase *p)
{
    char *path;
    bool holds;

    switch (p->kind) {
    case CONDITION_OPEN:
        return sim_is_open(act_find_request(p->words[0]));
    case CONDITION_HELD:
        return holds_has_caught((enum hold)p->values[0]);
    case CONDITION_NEWEST:
        return p->values[0] + 1 == world->version_count;
    case CONDITION_TRASH:
        return archive_is_in_trash(content_of(p->values[0], p->words[1]));
    case CONDITION_NOTICE:
        return sim_has_notice(p->words[0]);
    case CONDITION_VERDICT:
        return verdicts_are_only(p->words[0]);
    case CONDITION_STATUS:
        return sim_status_has(strcmp(p->words[0], "note") != 0,
                              strcmp(p->words[0], "problem") != 0, p->words[1]);
    default:
        path = story_path(p->words[0]);
        holds = path_tests[p->kind](path, p);
        free(path);
        return holds;
    }
}

bool condition_holds(const struct story_act *a)
{
    return test(&a->parts[0]) != a->is_negated;
}

static int trace_file(const char *path, const struct stat *status, int kind,
                      struct FTW *where)
{
    (void)status, (void)where;
    if (kind == FTW_F && place_of(path) < SIM_PLACES) {
        sim_trace("file %s = %d", path, places_read_content(path));
    }
    return 0;
}

void condition_explain(const struct story_act *a)
{
    sim_trace_rows();
    if (a->parts[0].kind == CONDITION_STATUS) {
        sim_status_trace();
    } else {
        (void)nftw(world->root, trace_file, WALK_FDS, FTW_PHYS);
    }
}
