/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/form/sharing.h"

#include <stdlib.h>
#include <string.h>

#include "tui/widget/dialog.h"
#include "tui/setting/pathname.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"

static void item_close(struct sharing_item *item)
{
    free(item->path);
    free(item->group);
    free(item->as);
    rows_close(&item->fields);
    free(item->problem);
}

void sharing_free(struct sharing *s)
{
    size_t i;

    if (s == NULL) {
        return;
    }
    for (i = 0; i < s->count; i++) {
        item_close(&s->items[i]);
    }
    free(s->items);
    free(s);
}

static bool is_open(const struct sharing_item *item)
{
    return item->state == SHARING_WAITS || item->state == SHARING_HASHING;
}

bool sharing_is_running(const struct sharing *s)
{
    size_t i;

    for (i = 0; s != NULL && i < s->count; i++) {
        if (is_open(&s->items[i])) {
            return true;
        }
    }
    return false;
}

struct sharing_item *sharing_add(struct ui *ui, const char *path,
                                 const char *group, int64_t piece_length,
                                 uint64_t size, bool is_directory)
{
    struct sharing *s = ui->sharing;
    struct sharing_item *item;

    if (s != NULL && s->dialog == NULL && !sharing_is_running(s)) {
        sharing_free(s);
        s = NULL;
    }
    if (s == NULL) {
        s = mem_calloc(1, sizeof(*s));
        ui->sharing = s;
    }
    if (s->dialog != NULL && s->items[s->row].state == SHARING_FAILED) {
        /* The way out of a failure takes the place of its row. */
        item_close(&s->items[s->row]);
        memmove(&s->items[s->row], &s->items[s->row + 1],
                (--s->count - s->row) * sizeof(s->items[0]));
    }
    s->items = mem_resize(s->items, s->count + 1, sizeof(s->items[0]));
    item = &s->items[s->count++];
    memset(item, 0, sizeof(*item));
    item->path = mem_strdup(path);
    item->group = mem_strdup(group);
    item->piece_length = piece_length;
    item->size = size;
    item->is_directory = is_directory;
    return item;
}

/* ---- What is known ---------------------------------------------------- */

static const struct ui_request *request_of(const struct ui *ui,
                                           const struct sharing_item *item)
{
    const struct ui_request *r;

    if (item->state != SHARING_HASHING) {
        return NULL;
    }
    for (r = ui->requests; r != NULL && r->id != item->request; r = r->next) {
    }
    return r;
}

uint64_t sharing_done(const struct ui *ui, const struct sharing_item *item,
                      uint64_t *rate, int64_t *eta)
{
    const struct ui_request *r = request_of(ui, item);

    *rate = 0;
    *eta = -1;
    if (item->state == SHARING_DONE) {
        return item->size;
    }
    if (r == NULL || !r->has_progress) {
        return 0;
    }
    *rate = r->progress.rate;
    *eta = r->progress.eta;
    return r->progress.done;
}

/* What a directory holds is known once the engine has looked. */
static uint64_t size_of(const struct ui *ui, const struct sharing_item *item)
{
    const struct ui_request *r = request_of(ui, item);

    return r != NULL && r->has_progress ? r->progress.total : item->size;
}

void sharing_sum(const struct ui *ui, struct sharing_total *out)
{
    const struct sharing *s = ui->sharing;
    size_t i;

    memset(out, 0, sizeof(*out));
    for (i = 0; s != NULL && i < s->count; i++) {
        const struct sharing_item *item = &s->items[i];
        uint64_t rate;
        int64_t eta;

        if (item->state == SHARING_FAILED || item->state == SHARING_SKIPPED) {
            out->failed += item->state == SHARING_FAILED;
            continue;
        }
        out->done += sharing_done(ui, item, &rate, &eta);
        out->size += size_of(ui, item);
        out->rate += rate;
        out->running += item->state == SHARING_HASHING;
        out->shared += item->state == SHARING_DONE;
    }
    out->eta =
        out->rate == 0 ? -1 : (int64_t)((out->size - out->done) / out->rate);
}

/* ---- Answers ---------------------------------------------------------- */

static struct sharing_item *item_of(struct sharing *s, uint64_t request)
{
    size_t i;

    for (i = 0; s != NULL && i < s->count; i++) {
        if (s->items[i].state == SHARING_HASHING &&
            s->items[i].request == request) {
            return &s->items[i];
        }
    }
    return NULL;
}

const char *sharing_problem(const struct sharing_item *item)
{
    size_t length = strlen(item->path);
    const char *why = item->problem;

    if (why != NULL && strncmp(why, item->path, length) == 0 &&
        rows_value(&item->fields, "private") == NULL) {
        why += length + strspn(why + length, ": ");
    }
    return why;
}

static struct command *command_of(const struct sharing_item *item)
{
    struct command *c = command_new(COMMAND_UPLOAD_FILE, 0);

    c->path = mem_strdup(item->path);
    c->group = mem_strdup(item->group);
    c->as = mem_strdup(item->as);
    c->number = item->piece_length;
    c->options = item->options | (item->keeps_litter ? COMMAND_OPTION_ALL : 0);
    return c;
}

void sharing_explain(struct ui *ui, size_t index)
{
    const struct sharing_item *item = &ui->sharing->items[index];
    struct ui_request r = {.id = item->request,
                           .kind = COMMAND_UPLOAD_FILE,
                           .again = command_of(item)};
    struct event e = {
        .code = item->code, .text = item->problem, .rows = item->fields};
    char *title = mem_printf(_("Cannot share %s"), pathname_base(item->path));

    ui->refuse(ui, &r, &e, title);
    command_free(r.again);
    free(title);
}

/* The first one that failed is the one to read about. */
static void show_failure(struct sharing *s)
{
    size_t i;

    for (i = 0; i < s->count; i++) {
        if (s->items[i].state == SHARING_FAILED) {
            s->row = i;
            return;
        }
    }
}

static void say_shared(struct ui *ui, const struct sharing *s)
{
    const struct sharing_item *first = &s->items[0];
    const char *name = pathname_base(first->path);

    if (s->count == 1 && first->as != NULL && strcmp(first->as, name) != 0) {
        ui_notice(ui, NOTICE_DONE, _("\"%s\" is shared with %s as \"%s\""),
                  name, first->group, first->as);
        return;
    }
    if (s->count == 1 && first->is_directory) {
        ui_notice(ui, NOTICE_DONE, _("%s is shared with %s"), name,
                  first->group);
        return;
    }
    ui_notice(ui, NOTICE_DONE,
              ngettext("%zu item is shared with %s",
                       "%zu items are shared with %s", (unsigned long)s->count),
              s->count, s->items[0].group);
}

/* All has gone well: nothing is left to read in the dialog. */
static void finish(struct ui *ui, struct sharing *s)
{
    struct sharing_total total;

    sharing_sum(ui, &total);
    if (s->dialog != NULL && s->count == 1 && total.failed == 1) {
        ui_close(ui, s->dialog);
        sharing_explain(ui, 0);
    } else if (s->dialog != NULL && total.shared == s->count) {
        say_shared(ui, s);
        ui_close(ui, s->dialog);
    } else if (s->dialog != NULL) {
        dialog_set_note(s->dialog, NULL);
        dialog_set_title(s->dialog, NULL, NULL);
        show_failure(s);
        s->dialog->on_change(s->dialog);
    }
}

static void measure(struct ui *ui, const struct ui_request *r)
{
    struct sharing_total total;

    sharing_sum(ui, &total);
    if (r->has_progress && r->progress.total >= SHARING_MEASURED &&
        total.rate > 0) {
        ui->hash_rate = total.rate;
    }
}

/* Of thousands of files not each one asks for the whole list again: one
 * question at a time, and a last one in the end. */
static void refresh_files(struct ui *ui, const char *group, bool last)
{
    const struct ui_request *r;

    for (r = ui->requests; r != NULL && !last; r = r->next) {
        if (r->kind == COMMAND_LIST_FILES && text_equal(r->group, group)) {
            return;
        }
    }
    ui_refresh(ui, COMMAND_LIST_FILES, group);
}

/* The group keeps the name of a folder that was renamed here. */
static void note_name(struct sharing_item *item, const struct rows *answer)
{
    const char *known = answer->kind == ROWS_TRANSFERS && answer->count == 1
                            ? answer->transfers->item_name
                            : NULL;
    const char *name = pathname_base(item->path);

    if (known != NULL && strcmp(known, name) != 0 &&
        !name_escape_matches(known, name)) {
        mem_set_string(&item->as, known);
    }
}

static void on_shared(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct sharing *s = ui->sharing;
    struct sharing_item *item = item_of(s, r->id);

    if (item == NULL) {
        return;
    }
    measure(ui, r);
    if (e->code == 0) {
        item->size = size_of(ui, item);
        item->state = SHARING_DONE;
        note_name(item, &e->rows);
    } else if (e->code == P2P_ECANCELED) {
        item->state = SHARING_SKIPPED;
    } else {
        item->state = SHARING_FAILED;
        item->code = e->code;
        rows_copy(&item->fields, &e->rows);
        item->problem = mem_strdup(ui_reply_text(e));
        if (s->dialog == NULL) {
            ui_notice(ui, NOTICE_ERROR, _("%s: %s"), pathname_base(item->path),
                      item->problem);
        }
    }
    sharing_start(ui);
    if (item->state == SHARING_DONE) {
        refresh_files(ui, item->group, !sharing_is_running(s));
    }
    if (!sharing_is_running(s)) {
        finish(ui, s);
    }
}

/* ---- Start and skip --------------------------------------------------- */

static void send_item(struct ui *ui, struct sharing_item *item)
{
    struct ui_request *r;

    item->state = SHARING_FAILED;
    r = ui_send(ui, command_of(item), on_shared);
    if (r != NULL) {
        item->state = SHARING_HASHING;
        item->request = r->id;
    }
}

void sharing_start(struct ui *ui)
{
    struct sharing *s = ui->sharing;
    struct sharing_total total;
    size_t i;

    sharing_sum(ui, &total);
    for (i = 0; s != NULL && i < s->count && total.running < SHARING_AT_ONCE;
         i++) {
        if (s->items[i].state == SHARING_WAITS) {
            send_item(ui, &s->items[i]);
            total.running += s->items[i].state == SHARING_HASHING;
        }
    }
}

void sharing_hand_over(struct ui *ui)
{
    for (size_t i = 0; ui->sharing != NULL && i < ui->sharing->count; i++) {
        if (ui->sharing->items[i].state == SHARING_WAITS) {
            send_item(ui, &ui->sharing->items[i]);
        }
    }
}

void sharing_skip(struct ui *ui, size_t index)
{
    struct sharing_item *item = &ui->sharing->items[index];
    struct command *c;

    if (item->state == SHARING_WAITS) {
        item->state = SHARING_SKIPPED;
    } else if (item->state == SHARING_HASHING) {
        c = command_new(COMMAND_CANCEL, 0);
        c->number = (int64_t)item->request;
        ui_send(ui, c, ui_ignore_reply);
    }
}

void sharing_skip_all(struct ui *ui)
{
    size_t i;

    /* First those that wait, so that none of them takes a free place. */
    for (i = 0; i < ui->sharing->count; i++) {
        if (ui->sharing->items[i].state == SHARING_WAITS) {
            sharing_skip(ui, i);
        }
    }
    for (i = 0; i < ui->sharing->count; i++) {
        sharing_skip(ui, i);
    }
}
