/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/path_check/path_query.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/place.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"

enum query_kind {
    QUERY_EXISTS,
    QUERY_IS_MISSING,
    QUERY_IS_SAME,
    QUERY_IS_ON_DISK_OF,
    QUERY_HAS_MARK,
};

struct path_query {
    enum query_kind kind;
    char *path, *operand;
    bool is_answered, answer;
};

struct query_job {
    struct path_queries *all;
    struct profiledb *db;
    void (*done)(void *arg);
    void *arg;
};

static void query_free(void *query)
{
    struct path_query *q = query;

    free(q->path);
    free(q->operand);
    free(q);
}

void path_queries_clear(struct path_queries *all)
{
    if (all->known != NULL) {
        map_free(all->known, query_free);
    }
    *all = (struct path_queries){0};
}

/* ---- On a worker --------------------------------------------------------- */

static bool has_mark(const char *path, const char *item_hex)
{
    const int dir = open(path, O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    char found_hex[2 * XATTR_TAG_ITEM + 1] = "";
    struct xattr_tag found;

    if (dir >= 0 && xattr_tag_read(dir, ".", &found)) {
        hex_encode(found.item, XATTR_TAG_ITEM, found_hex);
    }
    fd_close(dir);
    return strcmp(found_hex, item_hex) == 0;
}

static bool read_answer(const struct path_query *q, struct profiledb *db)
{
    switch (q->kind) {
    case QUERY_EXISTS:
        return place_exists(q->path, q->operand);
    case QUERY_IS_MISSING:
        return place_is_missing(db, q->path, q->operand, NULL);
    case QUERY_IS_SAME:
        return place_is_same(q->path, q->operand);
    case QUERY_IS_ON_DISK_OF:
        return place_is_on_disk_of(q->path, q->operand);
    case QUERY_HAS_MARK:
        break;
    }
    return has_mark(q->path, q->operand);
}

static void answer_work(void *job)
{
    const struct query_job *j = job;
    struct path_query *q;

    for (size_t at = 0;
         (q = map_next(j->all->known, &at, NULL, NULL)) != NULL;) {
        if (!q->is_answered) {
            q->answer = read_answer(q, j->db);
            q->is_answered = true;
        }
    }
}

/* ---- On the loop --------------------------------------------------------- */

static void answer_done(void *job)
{
    struct query_job *j = job;

    j->all->are_open = false;
    j->done(j->arg);
    free(j);
}

void path_queries_answer(struct path_queries *all, struct core *c,
                         void (*done)(void *arg), void *arg)
{
    const struct query_job j = {all, profile_db(c->profile), done, arg};

    disk_submit(c->port, &(struct disk_job){.work = answer_work,
                                            .done = answer_done,
                                            .drop = answer_done,
                                            .arg = mem_dup(&j, sizeof j),
                                            .class = DISK_NORMAL});
}

static bool ask(struct path_queries *all, enum query_kind kind,
                const char *path, const char *operand)
{
    char *key =
        mem_printf("%d %zu %s%s", (int)kind, strlen(path), path, operand);
    struct path_query *q;

    if (all->known == NULL) {
        all->known = map_new();
    }
    q = map_get_text(all->known, key);
    if (q == NULL) {
        q = mem_calloc(1, sizeof *q);
        q->kind = kind;
        q->path = mem_strdup(path);
        q->operand = mem_strdup(operand);
        (void)map_put_text(all->known, key, q);
        all->are_open = true;
    }
    free(key);
    return q->answer;
}

bool path_query_exists(struct path_queries *all, const char *directory,
                       const char *name)
{
    return ask(all, QUERY_EXISTS, directory, name);
}

bool path_query_is_missing(struct path_queries *all, const char *directory,
                           const char *name)
{
    return ask(all, QUERY_IS_MISSING, directory, name);
}

bool path_query_is_same(struct path_queries *all, const char *a, const char *b)
{
    return place_is_spelled_alike(a, b) || ask(all, QUERY_IS_SAME, a, b);
}

bool path_query_is_on_disk_of(struct path_queries *all, const char *path,
                              const char *other)
{
    return ask(all, QUERY_IS_ON_DISK_OF, path, other);
}

bool path_query_has_mark(struct path_queries *all, const char *path,
                         const uint8_t item[XATTR_TAG_ITEM])
{
    char item_hex[2 * XATTR_TAG_ITEM + 1];

    hex_encode(item, XATTR_TAG_ITEM, item_hex);
    return ask(all, QUERY_HAS_MARK, path, item_hex);
}
