/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/sharing.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/rules/rules.h"
#include "engine/local/scan/hash_checkpoint.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "engine/local/scan/rescan.h"
#include "util/buf.h"
#include "util/mem.h"
#include "util/text.h"

const char *sharing_name(const struct sharecmd *s)
{
    return s->item_name != NULL ? s->item_name : s->name;
}

struct item_layout *sharing_layout(const struct sharecmd *s)
{
    return s->has_layout ? layout_ref(s->layout) : layout_original(s->manifest);
}

bool sharing_is_download(const struct index_row *row)
{
    return !row->is_original && row->pending == NULL &&
           (row->is_directory || row->state != INDEX_DAMAGED);
}

bool sharing_is_foreign(const struct index_row *row, const char *group)
{
    return sharing_is_download(row) &&
           !(row->is_shared && strcmp(row->group, group) == 0);
}

char *sharing_list_downloads(const struct core *c, const char *group)
{
    const struct index_row *row;
    size_t cursor = 0;
    struct buf list;
    char *paths;

    buf_init(&list, SIZE_MAX / 2);
    while ((row = index_next_copy(c->index, NULL, &cursor)) != NULL) {
        if (sharing_is_foreign(row, group)) {
            rules_list_download(&list, row);
        }
    }
    (void)buf_append(&list, "", 1);
    paths = mem_dup(buf_head(&list), buf_length(&list));
    buf_close(&list);
    return paths;
}

void sharing_note_enclosing(const struct core *c, const char *path)
{
    char *directory = mem_strdup(path), *name;

    *strrchr(directory, '/') = '\0';
    while ((name = strrchr(directory, '/')) != NULL) {
        const struct index_row *row = NULL;

        *name++ = '\0';
        while ((row = index_at(c->index, *directory != '\0' ? directory : "/",
                               name, row)) != NULL) {
            if (row->is_original ||
                text_equal(row->by, profile_user_id(c->profile))) {
                char *top = mem_join(directory, name);

                rules_note_folder(profile_db(c->profile), top);
                free(top);
            }
        }
    }
    free(directory);
}

static void make_key(const struct sharecmd *s, uint8_t copy[INDEX_HASH])
{
    const struct group *g = group_find(s->core, s->group);
    const char *user = profile_user_id(s->core->profile);
    struct index_row row = {.group_id = g != NULL ? group_roster(g)->group : "",
                            .by = user != NULL ? user : "",
                            .name =
                                s->manifest != NULL ? s->manifest->name : "",
                            .directory = s->directory,
                            .file_name = s->name};

    indexrow_copy_key(&row, copy);
}

void sharing_reserve(struct sharecmd *s, unsigned holds_up)
{
    uint8_t copy[INDEX_HASH];

    make_key(s, copy);
    local_copies_lock_for_share(
        s->core, &s->place, (struct copylock_target){copy, s->name, holds_up});
}

bool sharing_await_writer(struct sharecmd *s, void (*then)(void *sharing))
{
    const struct copylock *writer;
    uint8_t copy[INDEX_HASH];

    make_key(s, copy);
    writer = local_copies_find_writer(s->core, copy, s->request);
    if (writer != NULL) {
        local_copies_lock(s->core, &s->lock,
                          (struct copylock_target){writer->copy, writer->name,
                                                   COPYLOCK_FILES},
                          then, s);
    }
    return writer != NULL;
}

static const struct index_row *find_download(const struct sharecmd *s)
{
    const struct index_row *row = NULL;

    do {
        row = index_at_copy(s->core->index, s->directory, s->name, row);
    } while (row != NULL &&
             (row->state != INDEX_INCOMPLETE || row->transfer == NULL));
    return row;
}

bool sharing_stop_download(struct sharecmd *s, void (*then)(void *sharing))
{
    const struct index_row *row = find_download(s);

    if (row == NULL || s->has_stopped_download) {
        return false;
    }
    s->has_stopped_download = true;
    sharing_reserve(s, COPYLOCK_FILES);
    local_copies_lock(
        s->core, &s->lock,
        (struct copylock_target){row->copy, row->name, COPYLOCK_FILES}, then,
        s);
    return true;
}

void sharing_close_first(struct sharing_first *first)
{
    if (first->leaves_path != NULL) {
        unlink(first->leaves_path);
    }
    manifest_free(first->namesake);
    manifest_free(first->manifest);
    free(first->stamps);
    bitfield_free(first->good);
    free(first->leaves_path);
    free(first->report.left_out);
    free(first->report.lost);
    memset(first, 0, sizeof *first);
}

void sharing_leave_command(struct sharecmd *s)
{
    if (s->task != NULL) {
        task_free(s->task);
        s->task = NULL;
    }
}

/* A failure begins with what the command's earlier steps did, since a revert
 * has changed the files by then. */
static void answer_failure(const struct sharecmd *s, int code, const char *why)
{
    const char *done = task_text(s->core, s->request);
    const char *cause = why != NULL ? why : _(err_text(code));
    char *both = done != NULL ? mem_printf("%s; %s", done, cause) : NULL;
    const char *text = both != NULL ? both : why;

    if (s->remedy != NULL) {
        core_refuse(s->core, s->request, code, text, s->remedy);
    } else {
        core_reply(s->core, s->request, code, text);
    }
    free(both);
}

static void answer(const struct sharecmd *s, int code, const char *text)
{
    const bool is_stopped = code == P2P_ECANCELED && s->task != NULL;

    if (code == 0) {
        core_reply(s->core, s->request, 0, text);
    } else if (is_stopped && s->task->verdict.code != 0) {
        answer_failure(s, s->task->verdict.code, s->task->verdict.text);
    } else if (is_stopped && text == NULL) {
        answer_failure(s, code, _("canceled"));
    } else {
        answer_failure(s, code, text);
    }
}

void sharing_drop(struct sharecmd *s)
{
    local_copies_unlock(&s->lock);
    local_copies_unlock(&s->place);
    sharing_close_first(&s->first);
    free(s->report.left_out);
    free(s->report.lost);
    if (s->leaves_path != NULL) {
        unlink(s->leaves_path); /* already gone if the item was adopted */
    }
    if ((s->has_succeeded || s->is_adopted) && !s->is_served) {
        hash_checkpoint_delete(s->core->state_dir, s->path);
    }
    sharing_leave_command(s);
    map_remove(s->core->shares, &s->request, sizeof s->request);
    if (map_count(s->core->shares) == 0) {
        mem_set_blame(NULL);
    }
    manifest_free(s->manifest);
    manifest_free(s->model);
    manifest_free(s->base);
    manifest_free(s->parent);
    layout_unref(s->layout);
    free(s->stamps);
    bitfield_free(s->good);
    free(s->leaves_path);
    free(s->top);
    map_free(s->only, NULL);
    rescan_free(s->rescan);
    free(s->item_name);
    free(s->group);
    free(s->directory);
    free(s->name);
    free(s->path);
    free(s);
}

void sharing_end(struct sharecmd *s, int code, const char *text)
{
    void (*on_end)(void *arg, int code, const char *text) = s->on_end;
    void *arg = s->arg;
    char why[ERR_TEXT_MAX];

    s->has_succeeded = code == 0;
    if (on_end == NULL) {
        answer(s, code, text);
        sharing_drop(s);
        return;
    }
    snprintf(why, sizeof why, "%s",
             text != NULL ? text
             : code != 0  ? _(err_text(code))
                          : "");
    sharing_drop(s); /* first, because on_end may start the next order */
    on_end(arg, code, why);
}

bool sharing_go_on(struct sharecmd *s)
{
    s->is_looking = false;
    if (s->is_canceled || s->core->is_stopping) {
        sharing_end(s, P2P_ECANCELED, _("canceled"));
        return false;
    }
    return true;
}

void sharing_tell_progress(struct sharecmd *s, enum transfer_state phase,
                           uint64_t done, uint64_t total)
{
    struct event *e;
    int64_t ms;

    if (phase != s->phase) {
        s->phase = phase;
        s->started_ms = loop_now_ms(s->core->loop);
    }
    ms = loop_now_ms(s->core->loop) - s->started_ms;
    s->done = done;
    s->total = total;
    core_stir(s->core);
    if (s->on_end != NULL) {
        return; /* no command waits for it */
    }
    e = event_new(EVENT_PROGRESS);
    e->request = s->request;
    e->name = mem_strdup(sharing_name(s));
    e->progress.phase = phase;
    e->progress.done = done;
    e->progress.total = total;
    e->progress.rate = ms > 0 ? done * 1000 / (uint64_t)ms : 0;
    e->progress.eta = e->progress.rate > 0
                          ? (int64_t)((total - done) / e->progress.rate)
                          : -1;
    core_post(s->core, e);
}
