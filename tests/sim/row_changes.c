/* SPDX-License-Identifier: MIT */
/* row_changes: only a step of the owner adds or removes a copy, or changes its
 * path, version, role, pause or selection. The rows are compared before each
 * step, and after each job and timer. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/index.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/step.h"
#include "engine/sync/local_copies/step_active.h"
#include "engine/sync/local_copies/step_forget.h"
#include "engine/sync/local_copies/step_pause.h"
#include "engine/sync/local_copies/step_role.h"
#include "engine/sync/local_copies/step_row.h"
#include "engine/sync/local_copies/step_withdraw.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "sim/sim.h"
#include "util/mem.h"

enum { DEPTH_MAX = 16 };

struct row_state {
    struct index_key key; /* its version and its path */
    char *name;
    bool is_main, is_paused;
};

struct snapshot {
    struct row_state *rows;
    size_t count;
};

static struct snapshot last;
static bool has_loaded;
static char *running[DEPTH_MAX]; /* the item of each step; NULL: any */
static size_t depth;

static bool has_step(const char *name)
{
    for (size_t n = 0; n < depth; n++) {
        if (running[n] == NULL || strcmp(running[n], name) == 0) {
            return true;
        }
    }
    return false;
}

static void require_step(const char *name, const char *change)
{
    if (!has_step(name)) {
        sim_fail("a copy of %s %s outside a step for it", name, change);
    }
}

static struct snapshot take_snapshot(void)
{
    struct snapshot s = {0};
    const struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next_copy(sim_core()->index, NULL, &cursor)) != NULL) {
        if (row->pending == NULL) {
            s.rows = mem_resize(s.rows, s.count + 1, sizeof *s.rows);
            s.rows[s.count++] =
                (struct row_state){row->key, mem_strdup(row->name),
                                   row->role == INDEX_MAIN, row->is_paused};
        }
    }
    return s;
}

static void compare(const struct snapshot *a, const struct snapshot *b,
                    const char *if_missing)
{
    for (size_t n = 0; n < a->count; n++) {
        const struct row_state *row = &a->rows[n];
        size_t other = 0;

        while (other < b->count &&
               !index_key_equal(&b->rows[other].key, &row->key)) {
            other++;
        }
        if (other == b->count) {
            require_step(row->name, if_missing);
        } else if (b->rows[other].is_main != row->is_main) {
            require_step(row->name, "has changed its role");
        } else if (b->rows[other].is_paused != row->is_paused) {
            require_step(row->name, "was paused or resumed");
        }
    }
}

void row_changes_check(void)
{
    struct snapshot now;

    if (!has_loaded || sim_core()->is_stopping) {
        return;
    }
    now = take_snapshot();
    compare(&last, &now, "has gone");
    compare(&now, &last, "has appeared");
    for (size_t n = 0; n < last.count; n++) {
        free(last.rows[n].name);
    }
    free(last.rows);
    last = now;
}

static void begin_step(const char *name)
{
    row_changes_check();
    if (depth == DEPTH_MAX) {
        sim_fail("steps call each other without end");
    }
    running[depth++] = mem_strdup(name);
}

static void end_step(void)
{
    row_changes_check();
    free(running[--depth]);
}

/* ---- The steps ---------------------------------------------------------- */

#define STEP(function, item, parameters, arguments) \
    WRAP(function);                                 \
    void wrap_##function parameters                 \
    {                                               \
        begin_step(item);                           \
        real_##function arguments;                  \
        end_step();                                 \
    }

#define ROW_STEP(function)                                               \
    STEP(function, row->name, (struct core * c, struct index_row * row), \
         (c, row))

#define ADDING_STEP(function)                                      \
    WRAP(function);                                                \
    struct index_row *wrap_##function(struct core *c,              \
                                      const struct index_row *row) \
    {                                                              \
        struct index_row *added;                                   \
                                                                   \
        begin_step(row->name);                                     \
        added = real_##function(c, row);                           \
        end_step();                                                \
        return added;                                              \
    }

#define PLANNED_STEP(function)                                        \
    WRAP(function);                                                   \
    enum step_end wrap_##function(const struct running_step *s)       \
    {                                                                 \
        enum step_end result;                                         \
                                                                      \
        check_no_writer(s);                                           \
        begin_step(s->row != NULL ? s->row->name : s->request->name); \
        result = real_##function(s);                                  \
        end_step();                                                   \
        return result;                                                \
    }

/* An exclusive write is the only step that lasts. A download may wait for it,
 * but changes nothing meanwhile. */
static void check_no_writer(const struct running_step *s)
{
    if (s->row != NULL && local_copies_lock_holder(sim_core(), s->row->copy,
                                                   COPYLOCK_FILES) != NULL) {
        sim_fail("'%s' overlaps a command that writes to %s",
                 plan_step_name(s->plan->kind), s->row->name);
    }
}

/* clang-format off */
PLANNED_STEP(step_change_demote)
PLANNED_STEP(step_change_download)
PLANNED_STEP(step_change_forget)
PLANNED_STEP(step_change_join)
ADDING_STEP(step_row_add)
ADDING_STEP(step_row_add_stored)
ROW_STEP(local_copies_demote)
ROW_STEP(step_pause_note_completed)
ROW_STEP(step_pause_resume_for_repair)
ROW_STEP(step_row_forget_idle)
ROW_STEP(step_row_remove)
STEP(local_copies_pause_copy, transfer_row(t)->name,
     (struct transfer *t, uint64_t request), (t, request))
STEP(local_copies_resume_copy, transfer_row(t)->name,
     (struct transfer *t, uint64_t request), (t, request))
STEP(local_copies_restore_files, row->name, (const struct index_row *row), (row))
STEP(local_copies_set_running, row->name,
     (struct core *c, struct index_row *row, bool runs), (c, row, runs))
STEP(step_pause_unawaited, row->name,
     (struct core *c, const struct index_row *row), (c, row))
STEP(step_role_assign, change.name,
     (struct core *c, struct role_change change), (c, change))
STEP(step_row_set_key, row->name,
     (struct core *c, struct index_row *row, const struct index_key *key),
     (c, row, key))
/* tests/check-objects confines the callers of these three. */
STEP(transfer_update_halt, transfer_row(t)->name, (struct transfer *t), (t))
STEP(transfer_update_retire, row->name,
     (struct core *c, struct index_row *row, bool is_replaced),
     (c, row, is_replaced))
STEP(transfer_refuse_unshared, transfer_row(t)->name, (struct transfer *t), (t))
/* clang-format on */

WRAP(local_copies_load);
void wrap_local_copies_load(struct core *c, unsigned check_days)
{
    real_local_copies_load(c, check_days);
    has_loaded = true;
    running[depth++] = NULL;
    end_step();
}

/* `revert --local` pauses a copy as a part of its exclusive write. */
WRAP(transfer_update_suspend);
void wrap_transfer_update_suspend(struct transfer *t, const char *staging)
{
    if (!transfer_is_locked(t)) {
        sim_fail("a copy is suspended without its lock");
    }
    begin_step(transfer_row(t)->name);
    real_transfer_update_suspend(t, staging);
    end_step();
}

/* ---- Selections, which a row shows only once the copy is open again ----- */

WRAP(transfer_choice_change_filter);
bool wrap_transfer_choice_change_filter(struct transfer *t,
                                        const struct file_selection *changes)
{
    require_step(transfer_row(t)->name, "gets another selection");
    return real_transfer_choice_change_filter(t, changes);
}

WRAP(transfer_choice_narrow);
bool wrap_transfer_choice_narrow(struct transfer *t,
                                 const struct bitfield *files)
{
    require_step(transfer_row(t)->name, "gets a narrower selection");
    return real_transfer_choice_narrow(t, files);
}
