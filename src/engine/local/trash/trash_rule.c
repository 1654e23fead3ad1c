/* SPDX-License-Identifier: MIT */
/* trash_rule: decides whether a file may be deleted, and deletes it. Nothing
 * else deletes a file from the trash. Declared in trash_internal.h. */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/guard.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/masschange_store.h"
#include "engine/local/store/item.h"
#include "engine/local/store/removal.h"
#include "engine/local/trash/trash.h"
#include "engine/local/trash/trash_clock.h"
#include "engine/local/trash/trash_internal.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    LAST_COPY_S = TRASH_LAST_COPY_DAYS * 86400,
    UNDO_RUN_S = 30, /* for an `undo` that began at the last moment */
};

/* An item's latest mass change. The fields are as in struct masschange_row. */
struct trash_alarm {
    bool is_open; /* and it holds files */
    int64_t released, released_before;
    /* The roots of the last good version. NULL if they cannot be read: then any
     * file may be among them. */
    struct map *roots;
};

static struct trash_alarm *load_alarm(struct profiledb *db,
                                      const struct listing *item)
{
    struct trash_alarm *alarm = mem_calloc(1, sizeof *alarm);
    struct masschange_row row;

    if (!masschange_store_load(db, item, &row)) {
        alarm->is_open = true;
        return alarm;
    }
    alarm->is_open = masschange_store_holds(&row);
    alarm->released = row.released;
    alarm->released_before = row.released_before;
    if (row.is_open || row.released != 0) {
        alarm->roots = masschange_store_load_roots(db, item);
    }
    return alarm;
}

static const struct trash_alarm *find_alarm(const struct open_bin *o,
                                            struct map *alarms)
{
    struct listing item = {0};
    struct trash_alarm *alarm;
    char *key;

    if (o->proof->group_id != NULL && o->proof->by != NULL) {
        (void)snprintf(item.group, sizeof item.group, "%s", o->proof->group_id);
        (void)snprintf(item.by, sizeof item.by, "%s", o->proof->by);
    }
    (void)snprintf(item.name, sizeof item.name, "%s", o->bin->name);
    key = mem_printf("%s/%s/%s", item.group, item.by, item.name);
    alarm = map_get_text(alarms, key);
    if (alarm == NULL) {
        alarm = load_alarm(o->db, &item);
        (void)map_put_text(alarms, key, alarm);
    }
    free(key);
    return alarm;
}

static void free_alarm(void *arg)
{
    struct trash_alarm *alarm = arg;

    map_free(alarm->roots, NULL);
    free(alarm);
}

void trash_free_alarms(struct map *alarms)
{
    map_free(alarms, free_alarm);
}

static int64_t undo_deadline(const struct trash_proof *proof)
{
    return proof->removed_ms / 1000 + REMOVAL_KEEP_S;
}

static bool can_undo(const struct open_bin *o, const uint8_t copy[INDEX_HASH])
{
    struct index_key key = {0};

    memcpy(key.copy, copy, INDEX_HASH);
    return clock_wall() < undo_deadline(o->proof) + UNDO_RUN_S &&
           item_find_aside(o->db, &key) == o->proof->removed_ms;
}

struct open_bin trash_open_bin(struct profiledb *db, struct bin *b,
                               struct map *alarms)
{
    struct open_bin o = {
        .db = db,
        .bin = b,
        .proof = trash_proof_load(db, b->group, b->name, b->place),
        .fd = open(b->place, O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC),
        .is_in_use = trash_is_in_use(db, b),
        .has_ctimes = guard_is_native(b->place)};
    uint8_t copy[INDEX_HASH];
    char *name = trash_proof_find_copy(o.proof, b->name, copy);

    o.keep_end = name != NULL ? kept_end_time(db, copy) : 0;
    o.awaits_undo = b->is_confirmed && name != NULL && can_undo(&o, copy);
    o.alarm = find_alarm(&o, alarms);
    if (o.fd >= 0 && !o.is_in_use) {
        trash_proof_decide_keep(o.proof, o.fd);
    }
    free(name);
    return o;
}

void trash_close_bin(struct open_bin *o)
{
    const bool is_pruned = o->has_deleted && access(o->bin->place, F_OK) < 0;

    if (o->proof->has_changed && !is_pruned) {
        trash_proof_save(o->db, o->bin->group, o->bin->name, o->proof);
    }
    trash_proof_free(o->proof);
    fd_close(o->fd);
}

static bool is_last_good(const struct trash_alarm *alarm,
                         const struct proof_entry *entry)
{
    return alarm->roots == NULL ||
           map_get(alarm->roots, entry->root, MASSCHANGE_STORE_ROOT) != NULL;
}

/* The period of a file begins when it arrives, or when its last hold ends. */
static int64_t period_start(const struct open_bin *o,
                            const struct proof_entry *entry)
{
    int64_t start = o->bin->time_ms / 1000;

    if (entry->keep != PROOF_KEEP_NO) {
        start = MAX(start, o->keep_end);
    }
    if (is_last_good(o->alarm, entry)) {
        start = MAX(start, o->alarm->released);
    }
    /* The roots of an earlier alarm are gone, so any file may have been held.
     */
    return MAX(start, o->alarm->released_before);
}

struct trash_verdict trash_judge(struct open_bin *o, const char *path,
                                 enum proof_rigor rigor)
{
    struct proof_entry *entry = map_get_text(o->proof->entries, path);

    if (entry == NULL ||
        !trash_proof_check(o->db, o->proof, o->fd, entry, rigor)) {
        return (struct trash_verdict){.retention = TRASH_OWN_WORK};
    }
    if (o->bin->is_confirmed) {
        return (struct trash_verdict){true, TRASH_EXPIRES,
                                      undo_deadline(o->proof)};
    }
    if (entry->keep != PROOF_KEEP_NO && o->keep_end == 0) {
        return (struct trash_verdict){.retention = TRASH_ARCHIVED};
    }
    if (o->alarm->is_open && is_last_good(o->alarm, entry)) {
        return (struct trash_verdict){.retention = TRASH_LAST_GOOD};
    }
    if (o->proof->removed_ms != 0) {
        return (struct trash_verdict){true, TRASH_LAST_COPY,
                                      period_start(o, entry) +
                                          MAX(trash_period(), LAST_COPY_S)};
    }
    return (struct trash_verdict){true, TRASH_EXPIRES,
                                  period_start(o, entry) + trash_period()};
}

bool trash_is_spared(struct trash_verdict verdict)
{
    return !verdict.may_delete || verdict.retention == TRASH_LAST_COPY;
}

/* Whether `cause` chooses a file that may be deleted. */
static bool is_chosen(const struct open_bin *o, struct trash_verdict verdict,
                      enum trash_cause cause)
{
    const int64_t now = trash_clock_agreed();

    if (cause == TRASH_FOR_UNDO) {
        return true;
    }
    if (cause == TRASH_FOR_EMPTY) {
        return !trash_is_spared(verdict);
    }
    if (o->bin->is_confirmed) {
        return !o->awaits_undo;
    }
    if (verdict.retention == TRASH_LAST_COPY &&
        now < o->bin->time_ms / 1000 + LAST_COPY_S) {
        return false;
    }
    return cause == TRASH_FOR_SPACE || trash_keeps_nothing() ||
           now >= verdict.until;
}

/* The first verdict is cheap, so that only chosen files are ever hashed. */
static bool is_allowed(struct open_bin *o, const char *path,
                       enum trash_cause cause)
{
    const struct trash_verdict first = trash_judge(o, path, PROOF_BY_MTIME);

    if (!first.may_delete || !is_chosen(o, first, cause)) {
        return false;
    }
    return trash_judge(o, path, o->has_ctimes ? PROOF_BY_CTIME : PROOF_BY_HASH)
        .may_delete;
}

int trash_delete(struct open_bin *o, const char *path, enum trash_cause cause,
                 struct err *e)
{
    const char *last;
    int parent, rv = 1;

    if (o->is_in_use) {
        return err_set(e, P2P_EBUSY, _("an interrupted update still needs %s"),
                       o->bin->place);
    }
    if (cause != TRASH_FOR_EMPTY_ALL && !is_allowed(o, path, cause)) {
        return 0;
    }
    parent = beneath_open_parent(o->fd, path, false, &last);
    if (parent < 0 || unlinkat(parent, last, 0) < 0) {
        rv = err_set_errno(e, errno, _("cannot delete %s/%s"), o->bin->place,
                           path);
    }
    fd_close(parent);
    o->has_deleted |= rv > 0;
    return rv;
}
