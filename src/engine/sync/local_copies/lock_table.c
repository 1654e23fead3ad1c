/* SPDX-License-Identifier: MIT */
/* One list has the locks of all copies. It is short, since only commands enter
 * it, and transfers do not. copy_lock.h has the rules. */
#include "config.h"

#include "engine/sync/local_copies/lock_table.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/local/disk/copyowner.h"
#include "engine/local/disk/xattr_tag.h"
#include "net/loop.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/log.h"

struct copylocks {
    TAILQ_HEAD(, copylock) queue;
    uint64_t departures; /* from the queue, which invalidate a walk */
    struct timer *grant;
    const struct copylocks_ops *ops;
    struct core *core;
};

/* A key is the item's, and then the place's. */
static bool is_same_place(const uint8_t *a, const uint8_t *b)
{
    return memcmp(a + XATTR_TAG_ITEM, b + XATTR_TAG_ITEM,
                  INDEX_HASH - XATTR_TAG_ITEM) == 0;
}

static bool overlaps(const struct copylock *l, const uint8_t *copy,
                     unsigned scope)
{
    const unsigned both =
        l->scope & scope & ~(unsigned)(COPYLOCK_RECORD | COPYLOCK_UPDATE);
    const size_t size = both == COPYLOCK_FILES ? INDEX_HASH : XATTR_TAG_ITEM;

    if (both == COPYLOCK_SHARING) {
        return is_same_place(l->copy, copy);
    }
    return both != 0 && memcmp(l->copy, copy, size) == 0;
}

static bool holds_up(const struct copylock *share, const uint8_t *copy,
                     unsigned scope)
{
    const unsigned both = share->holds_up & scope;

    /* The copy at a share's place may be of another author or name. */
    if (share->holds_up == COPYLOCK_FILES || (both & COPYLOCK_RECORD) != 0) {
        return overlaps(share, copy, COPYLOCK_SHARING);
    }
    return both != 0 && memcmp(share->copy, copy, INDEX_HASH) == 0;
}

/* The share that a writer of `copy` must wait for, or NULL. */
static struct copylock *find_share(const struct copylocks *all,
                                   const uint8_t *copy, unsigned scope)
{
    struct copylock *l;

    TAILQ_FOREACH(l, &all->queue, link)
    {
        if (holds_up(l, copy, scope)) {
            break;
        }
    }
    return l;
}

/* Only shares ask without a task. */
static struct copylock *find_awaited(const struct copylock *l)
{
    return !l->is_held && l->task != NULL
               ? find_share(l->all, l->copy, l->scope)
               : NULL;
}

/* A request that waits for a share is passed, since that share may ask too. */
static const struct copylock *find_from(const struct copylock *l,
                                        const uint8_t *copy, unsigned scope)
{
    while (l != NULL &&
           (!overlaps(l, copy, scope) || find_awaited(l) != NULL)) {
        l = TAILQ_NEXT(l, link);
    }
    return l;
}

const struct copylock *copylocks_holder(const struct copylocks *all,
                                        const uint8_t copy[INDEX_HASH],
                                        unsigned scope)
{
    const struct copylock *l = find_from(TAILQ_FIRST(&all->queue), copy, scope);

    while (l != NULL && !l->is_held) {
        l = find_from(TAILQ_NEXT(l, link), copy, scope);
    }
    return l;
}

bool copylocks_is_wanted(const struct copylocks *all,
                         const uint8_t copy[INDEX_HASH], unsigned scope)
{
    return find_from(TAILQ_FIRST(&all->queue), copy, scope) != NULL;
}

/* Whether a share or a holder is in the way; a command is told which. */
static bool must_wait(struct copylocks *all, struct copylock *share,
                      const struct copylock *holder, uint64_t request)
{
    if (share != NULL) {
        share->is_awaited = true;
        task_tell_wait(
            all->core, request,
            mem_printf(_("Waiting for the sharing of %s"), share->name));
        if (request != 0 && share->give_way != NULL) {
            (void)share->give_way(share->arg);
        }
    } else if (holder != NULL) {
        task_tell_wait(
            all->core, request,
            mem_printf(_("Waiting for another command that changes %s"),
                       holder->name));
    }
    return share != NULL || holder != NULL;
}

bool copylocks_is_blocked(const struct copylocks *all,
                          const uint8_t copy[INDEX_HASH], unsigned scope)
{
    return find_share(all, copy, scope) != NULL ||
           copylocks_holder(all, copy, scope) != NULL ||
           copylocks_is_wanted(all, copy, scope);
}

bool copylocks_may_write(struct copylocks *all, const uint8_t copy[INDEX_HASH],
                         unsigned scope, uint64_t request)
{
    return !must_wait(all, find_share(all, copy, scope),
                      copylocks_holder(all, copy, scope), request) &&
           !copylocks_is_wanted(all, copy, scope);
}

const struct copylock *copylocks_find_writer(struct copylocks *all,
                                             const uint8_t copy[INDEX_HASH],
                                             uint64_t request)
{
    const struct copylock *l;

    TAILQ_FOREACH(l, &all->queue, link)
    {
        const bool writes = l->is_held && (l->scope & COPYLOCK_FILES) != 0;
        const bool is_other =
            l->task != NULL && l->task->command->request != request;

        if (writes && is_other && is_same_place(l->copy, copy)) {
            break;
        }
    }
    return must_wait(all, NULL, l, request) ? l : NULL;
}

void copylocks_wake(struct copylocks *all)
{
    if (!TAILQ_EMPTY(&all->queue) && !timer_is_running(all->grant)) {
        timer_start(all->grant, 0);
    }
}

static void trace_lock(const struct copylock *l, const char *what)
{
    log_trace("lock", "%s: %s", l->name != NULL ? l->name : "a copy", what);
}

static void set_held(struct copylock *l, bool is_held)
{
    if (l->is_held != is_held && (l->scope & COPYLOCK_FILES) != 0) {
        copyowner_set(l->copy, is_held ? l->arg : NULL);
    }
    if (l->is_held != is_held) {
        trace_lock(l, is_held ? "acquired" : "released");
    }
    l->is_held = is_held;
}

/* A transfer that yields may answer commands, and so free `l`. */
static void try_to_grant(struct copylocks *all, struct copylock *l)
{
    const uint64_t departures = all->departures;
    struct copylock asked = *l;

    asked.name = mem_strdup(l->name);
    if (all->ops->yield(all->core, &asked) && departures == all->departures) {
        set_held(l, true);
        if (l->task == NULL || task_resume(l->task, 0, NULL)) {
            l->on_held(l->arg);
        }
    }
    free(asked.name);
}

static void on_grant(void *locks)
{
    struct copylocks *all = locks;
    const uint64_t departures = all->departures;
    struct copylock *l;

    TAILQ_FOREACH(l, &all->queue, link)
    {
        if (!l->is_held &&
            !must_wait(all, find_awaited(l),
                       copylocks_holder(all, l->copy, l->scope),
                       l->task != NULL ? l->task->command->request : 0) &&
            find_from(TAILQ_FIRST(&all->queue), l->copy, l->scope) == l) {
            try_to_grant(all, l);
        }
        if (departures != all->departures) {
            return; /* that release has started the timer again */
        }
    }
}

/* Those who waited for `l` look again. */
static void resume(struct copylocks *all, const struct copylock *l)
{
    copylocks_wake(all);
    if (all->ops != NULL) {
        all->ops->resume(all->core, l);
    }
}

void copylock_release(struct copylock *l)
{
    struct copylocks *all = l->all;
    const struct copylock released = *l;

    if (all != NULL) {
        set_held(l, false);
        TAILQ_REMOVE(&all->queue, l, link);
        *l = (struct copylock){.needs_transfer = l->needs_transfer};
        all->departures++;
        resume(all, &released);
        free(released.name);
    }
}

/* The target may point into a row, which the release could remove. */
static void enqueue(struct copylocks *all, struct copylock *l,
                    struct copylock_target target)
{
    struct copylock next = {
        .needs_transfer = l->needs_transfer, .scope = target.scope, .all = all};

    memcpy(next.copy, target.copy, INDEX_HASH);
    if (l->scope != next.scope || memcmp(l->copy, next.copy, INDEX_HASH) != 0) {
        next.name = mem_strdup(target.name);
        copylock_release(l);
        *l = next;
        TAILQ_INSERT_TAIL(&all->queue, l, link);
    }
}

void copylock_take(struct copylocks *all, struct copylock *l,
                   struct copylock_target target, void (*on_held)(void *arg),
                   void *arg)
{
    enqueue(all, l, target);
    set_held(l, false);
    trace_lock(l, "waiting for its lock");
    l->on_held = on_held;
    l->arg = arg;
    copylocks_wake(all);
}

void copylock_await(struct copylocks *all, struct copylock *l,
                    struct copylock_target target, struct task *t,
                    void (*next)(void *task))
{
    copylock_take(all, l, target, next, t);
    l->task = t;
    task_await(t);
}

void copylock_share(struct copylocks *all, struct copylock *l,
                    struct copylock_target target)
{
    const struct copylock before = *l;

    if (l->all == NULL) {
        TAILQ_INSERT_TAIL(&all->queue, l, link);
    }
    l->all = all;
    l->scope = COPYLOCK_SHARING;
    l->holds_up = target.scope;
    memcpy(l->copy, target.copy, INDEX_HASH);
    mem_set_string(&l->name, target.name);
    set_held(l, true);
    if (before.is_awaited) {
        resume(all, &before);
    }
}

bool copylock_try(struct copylocks *all, struct copylock *l,
                  struct copylock_target target)
{
    if (!copylocks_is_wanted(all, target.copy, target.scope)) {
        enqueue(all, l, target);
        set_held(l, true);
    }
    return l->is_held;
}

struct copylocks *copylocks_new(struct core *c, const struct copylocks_ops *ops)
{
    struct copylocks *all = mem_calloc(1, sizeof *all);

    TAILQ_INIT(&all->queue);
    all->grant = timer_new(c->loop, on_grant, all);
    all->ops = ops;
    all->core = c;
    return all;
}

void copylocks_free(struct copylocks *all)
{
    all->ops = NULL;
    while (!TAILQ_EMPTY(&all->queue)) {
        copylock_release(TAILQ_FIRST(&all->queue));
    }
    timer_free(all->grant);
    free(all);
}
