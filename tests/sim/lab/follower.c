/* SPDX-License-Identifier: MIT */
/* follower: the invariants "overdue" and "healthy". Each check notes what the
 * archive lacks. Such a lag ends when a piece of that content arrives, or when
 * the archive has caught up. */
#include "config.h"

#include "msgq/status.h"
#include "sim/lab/lab.h"

enum { HOUR_MS = 3600 * 1000 };

static const struct destination *archive(void)
{
    return &lab->destinations[LAB_ARCHIVE];
}

static path_set find_missing(void)
{
    if (lab->is_filed_away) {
        return 0;
    }
    return destinations_lacked(LAB_ARCHIVE);
}

bool follower_is_current(void)
{
    return lab->trouble == TROUBLE_NONE &&
           lab->current_version == world->version_count;
}

static bool is_lacked_in(const struct lag *lag, int content)
{
    const int *then = world->versions[lag->version].contents;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        if ((lag->lacked & lab_path(i)) != 0 && then[i] == content) {
            return true;
        }
    }
    return false;
}

/* A new file may have the content of one that is no longer selected. That is no
 * progress of the backlog. */
void follower_note_piece(int content)
{
    const path_set wanted = destinations_lacked(LAB_ARCHIVE);
    unsigned kept = 0;

    for (unsigned n = 0; n < lab->lag_count; n++) {
        struct lag backlog = lab->lags[n];

        backlog.lacked &= backlog.missing | wanted;
        if (!is_lacked_in(&backlog, content)) {
            lab->lags[kept++] = lab->lags[n];
        }
    }
    lab->lag_count = kept;
}

/* A clock is stored once an hour. One that began within the last hour begins
 * again after a kill, with the data that is missing by then. */
void follower_note_kill(void)
{
    lab->kills++;
    while (lab->lag_count > 0 &&
           world->now_ms - lab->lags[lab->lag_count - 1].since_ms < HOUR_MS) {
        lab->lag_count--;
    }
}

/* Whether the file at `path` is still missing in every revision since the lag
 * began. */
static bool has_no_revision(const struct lag *lag, unsigned path)
{
    for (unsigned v = lag->version; v < world->version_count; v++) {
        const int content = world->versions[v].contents[path];

        if (content == CONTENT_NONE || content == archive()->files.at[path]) {
            return false;
        }
    }
    return true;
}

/* The lag's files that are still missing, perhaps under other names. */
static path_set find_overdue(const struct lag *lag, path_set missing)
{
    const struct lag wanted = {.version = lag->version, .lacked = lag->missing};
    path_set overdue = 0;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        const bool was_missing = (lag->missing & lab_path(i)) != 0;

        if ((was_missing && has_no_revision(lag, i)) ||
            is_lacked_in(&wanted, study_newest()[i])) {
            overdue |= lab_path(i);
        }
    }
    return overdue & missing;
}

/* The engine notices a change on disk only after the next jump of the clock,
 * and a kill may lose the last jump. */
static void check_overdue(path_set missing, bool has_problem)
{
    for (unsigned n = 0; n < lab->lag_count; n++) {
        const struct lag *lag = &lab->lags[n];
        const int64_t grace_ms =
            (1 + lab->kills - lag->kills) * LAB_SLICE_MS + HOUR_MS;
        const int64_t age_ms = world->now_ms - lag->since_ms;
        const path_set overdue = age_ms >= STATUS_PATIENCE_MS + grace_ms
                                     ? find_overdue(lag, missing)
                                     : 0;

        if (overdue == 0) {
            continue;
        }
        if (!has_problem) {
            lab_fail("overdue", "%s, %s is missing for %d hours; status is 0",
                     troubles_name(), files_first(overdue),
                     (int)(age_ms / HOUR_MS));
        }
        troubles_count_overdue();
        return;
    }
}

/* A slow download that gains on the author is healthy, however long it takes.
 */
static bool may_be_overdue(void)
{
    return lab->trouble != TROUBLE_SLOW && lab->lag_count > 0 &&
           world->now_ms - lab->lags[0].since_ms >=
               STATUS_PATIENCE_MS - LAB_SLICE_MS;
}

/* The link is too slow for the dump, so pieces arrive and yet no revision does.
 */
static bool is_losing_race(void)
{
    return lab->trouble == TROUBLE_DUMP &&
           world->now_ms - lab->complete_ms >= STATUS_PATIENCE_MS;
}

/* Data that arrives a second time is no progress. Otherwise a program that
 * deletes partial data every night would stop the archive unnoticed. */
static bool is_refetching(void)
{
    return lab->trouble == TROUBLE_SLOW && lab->refetch.is_on &&
           world->now_ms - lab->refetch.since_ms >=
               STATUS_PATIENCE_MS - LAB_SLICE_MS;
}

static bool may_have_strays(void)
{
    bool may = false;

    for (unsigned n = 0; n < LAB_DESTINATIONS; n++) {
        may |= world->now_ms < lab->destinations[n].strays_until_ms;
    }
    return may;
}

static bool is_emptied(void)
{
    return world->is_folder && archive()->files.count == 0 &&
           archive()->deleted != 0;
}

static void check_healthy(const char *problem)
{
    if (troubles_affect_disk() || may_be_overdue() || may_have_strays() ||
        is_emptied() || is_losing_race() || is_refetching()) {
        return;
    }
    if (problem != NULL) {
        lab_fail("healthy", "%s, status has a problem: %s", troubles_name(),
                 problem);
    }
    counters_add(
        lab->trouble == TROUBLE_SLOW ? COUNT_HEALTHY_SLOW : COUNT_HEALTHY, 1);
}

static void note_lag(path_set missing)
{
    const path_set lacked = files_lacked(&archive()->files, archive()->named);

    if (lacked == 0 || (missing == 0 && lab->trouble == TROUBLE_NONE)) {
        lab->lag_count = 0;
    } else if (lab->lag_count < LAB_LAGS) {
        lab->lags[lab->lag_count++] =
            (struct lag){.since_ms = world->now_ms,
                         .version = world->version_count - 1,
                         .kills = lab->kills,
                         .lacked = lacked,
                         .missing = missing};
    }
}

void follower_check(void)
{
    const path_set missing = find_missing();
    const char *problem = sim_status_problem();

    if (missing != 0 && lab->trouble == TROUBLE_NONE && !is_emptied()) {
        lab_fail("complete", "the archive lacks %s, though nothing is wrong",
                 files_first(missing));
    }
    if (lab->trouble == TROUBLE_NONE && destinations_has_strays(LAB_ARCHIVE)) {
        if (problem == NULL) {
            lab_fail("complete", "a word of the archive has lost its files, "
                                 "and status is 0");
        }
        counters_add(COUNT_STRAYS, 1);
    }
    if (missing == 0 && lab->trouble == TROUBLE_NONE) {
        lab->current_version = world->version_count;
    }
    if (missing == 0) {
        lab->complete_ms = world->now_ms;
    }
    note_lag(missing);
    check_overdue(missing, problem != NULL);
    check_healthy(problem);
}
