/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/search.h"

#include "tui/ui/main_state.h"
#include "tui/ui/rowset.h"
#include "tui/ui/ui.h"
#include "util/mem.h"
#include "util/text.h"

/* For the parts of the results, and for the reply. */
static void on_results(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct main_search *s = &ui->main->search;

    if (r->id != s->request) {
        return;
    }
    if (e->rows.kind == ROWS_FOUND) {
        rows_move(&s->rows, &e->rows);
    }
    if (e->kind == EVENT_REPLY) {
        s->request = 0;
        mem_set_string(&s->problem, e->code != 0 ? ui_reply_text(e) : e->text);
    }
    if (s->request == 0 || !s->is_repeated) {
        struct event *table = event_new(EVENT_ROWS);

        rows_copy(&table->rows, &s->rows);
        model_apply(&ui->model, table);
    }
}

static void begin(struct ui *ui, bool is_repeated)
{
    struct main_search *s = &ui->main->search;
    struct command *c = command_new(COMMAND_SEARCH, 0);
    struct ui_request *r;

    c->text = mem_strdup(s->text);
    c->options = COMMAND_OPTION_ALL;
    r = ui_send(ui, c, on_results);
    r->on_part = on_results;
    rows_close(&s->rows);
    rows_init(&s->rows, ROWS_FOUND);
    s->request = r->id;
    s->is_repeated = is_repeated;
    s->transfers = rowset_count(ui->model.transfers);
    s->notices = ui->model.notice_next;
}

void search_follow(struct ui *ui)
{
    struct main_search *s = &ui->main->search;
    const char *text = ui->main->news.is_chosen ? ui->main->t.filter : NULL;

    if (ui->main->news.is_chosen && main_state_is_inside(ui)) {
        return; /* the filter is the folder's, and the results wait outside */
    }
    if (text_equal(text, s->text)) {
        /* The rows say what is here, and a download may have begun or ended. */
        if (text != NULL && s->request == 0 &&
            (s->transfers != rowset_count(ui->model.transfers) ||
             s->notices != ui->model.notice_next)) {
            begin(ui, true);
        }
        return;
    }
    if (s->request != 0) {
        struct command *c = command_new(COMMAND_CANCEL, 0);

        c->number = (int64_t)s->request;
        ui_send(ui, c, ui_ignore_reply);
    }
    main_state_close_search(ui->main);
    if (text != NULL) {
        s->text = mem_strdup(text);
        begin(ui, false);
    }
}
