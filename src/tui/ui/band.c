/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/band.h"

#include <stddef.h>

#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/mem.h"
#include "util/text.h"

enum { BAND_COOLS_MS = 500 /* between two frames while pieces cool down */ };

bool band_is_in_use(const struct ui *ui)
{
    return ui->view_id == VIEW_MAIN && (ui->main->t.focus == MAIN_PIECES ||
                                        ui->main->t.focus == MAIN_PEERS);
}

bool band_is_open(const struct ui *ui)
{
    return band_is_in_use(ui) ||
           (ui->main->band.is_open && ui->main->band.item != NULL);
}

bool band_is_giving(const struct ui *ui)
{
    const struct main_item *item = ui->main->band.item;
    const struct row_transfer *t = item != NULL ? item->transfer : NULL;

    if (t == NULL || !main_item_is_complete(item)) {
        return false;
    }
    for (int i = ROWS_SPARK - 1; i >= 0 && t->rate_up == 0; i--) {
        if (t->spark_down[i] > 0 || t->spark_up[i] > 0) {
            return t->spark_down[i] == 0;
        }
    }
    return true;
}

const struct participant *band_peer(const struct ui *ui)
{
    const struct row_peer *p = tables_chosen(&ui->main->t, MAIN_PEERS);

    return p != NULL && ui->view_id == VIEW_MAIN &&
                   ui->main->t.focus == MAIN_PEERS
               ? people_find(&ui->main->people, p->user)
               : NULL;
}

static bool has_takers(const struct ui *ui)
{
    const struct rows *peers = main_state_peers(ui);

    for (size_t i = 0; i < peers->count; i++) {
        if (peers->peers[i].map != NULL) {
            return band_is_open(ui) && band_is_giving(ui);
        }
    }
    return false;
}

struct piecemap *band_map(struct ui *ui)
{
    struct main_view *v = ui->main;

    v->map.style = (struct grid_style){.people = &v->people,
                                       .only = band_peer(ui),
                                       .takers_ms = ui->peers_ms,
                                       .now_ms = ui->now_ms};
    if (v->band.moves || v->band.due_ms != 0) { /* a frame will end the flash */
        v->map.style.glows = &ui->glows;
    }
    if (v->map.kind == GRID_STATE && has_takers(ui)) {
        v->map.style.takers = main_state_peers(ui);
    }
    return &v->map;
}

/* ---- Which file --------------------------------------------------------- */

static bool is_shown(const struct main_band *b, const struct main_item *item)
{
    return text_equal(b->name, item == NULL ? NULL : item->name) &&
           text_equal(b->group, item == NULL ? NULL : item->group);
}

/* The one that is shown counts twice, or two of a speed would take turns. */
static const struct main_item *find_busiest(const struct ui *ui,
                                            const struct main_item **shown)
{
    const struct main_view *v = ui->main;
    const struct main_item *busiest = NULL;
    const struct row_transfer *t;
    uint64_t most = 0;

    if (v->folder.path != NULL) {
        return main_item_rate(&v->folder.item) > 0 ? &v->folder.item : NULL;
    }
    *shown = main_state_named(ui, v->band.group, v->band.name);
    for (size_t i = 0; (t = model_moving_at(&ui->model, i)) != NULL; i++) {
        uint64_t rate = main_item_rate(&(struct main_item){.transfer = t});
        const struct main_item *item;

        rate *= *shown != NULL && (*shown)->transfer == t ? 2 : 1;
        if (rate > most && (item = main_state_item_of(ui, t)) != NULL) {
            most = rate;
            busiest = item;
        }
    }
    return busiest;
}

static const struct main_item *choose(const struct ui *ui,
                                      const struct main_item *shown,
                                      const struct main_item *busiest)
{
    const struct main_item *chosen = main_state_item(ui);

    shown = ui->main->band.stays && shown != NULL ? shown : chosen;
    if (band_is_in_use(ui)) {
        return shown;
    }
    if (ui->view_id != VIEW_MAIN || !ui->main->band.is_open ||
        (chosen != NULL && chosen->transfer != NULL &&
         (main_item_rate(chosen) > 0 || !main_item_is_complete(chosen)))) {
        return chosen;
    }
    return busiest != NULL ? busiest : shown;
}

/* ---- Open or closed ----------------------------------------------------- */

/* By the engine's history, so that a screen that has just come knows it too. */
static bool has_moved_a_while(const struct row_transfer *t)
{
    const uint64_t *down = t->spark_down + ROWS_SPARK,
                   *up = t->spark_up + ROWS_SPARK;

    return down[-1] + up[-1] > 0 && down[-2] + up[-2] + down[-3] + up[-3] > 0;
}

static void keep_time(struct main_band *b, const struct main_item *busiest,
                      int64_t now_ms)
{
    bool is_over;

    if (busiest != NULL || b->moves) {
        b->moved_ms = now_ms;
    }
    b->moves = busiest != NULL;
    is_over = b->moved_ms == 0 || now_ms - b->moved_ms >= BAND_CLOSES_MS;
    b->is_open =
        !is_over && (b->is_open ||
                     (busiest != NULL && has_moved_a_while(busiest->transfer)));
    b->due_ms = is_over || b->moves ? 0 : now_ms + BAND_COOLS_MS;
}

void band_follow(struct ui *ui)
{
    struct main_view *v = ui->main;
    struct main_band *b = &v->band;
    const struct main_item *shown = NULL, *busiest = find_busiest(ui, &shown);

    keep_time(b, busiest, ui->now_ms);
    b->item = choose(ui, shown, busiest);
    b->stays = true;
    if (!is_shown(b, b->item)) {
        mem_set_string(&b->group, b->item == NULL ? NULL : b->item->group);
        mem_set_string(&b->name, b->item == NULL ? NULL : b->item->name);
        piecemap_reset(&v->map);
        tables_forget(&v->t, MAIN_PEERS);
        tables_refill(ui, &v->t, MAIN_PEERS);
    }
    if (ui->view_id == VIEW_MAIN || ui->view_id == VIEW_DETAIL) {
        ui_watch(ui, b->group != NULL ? b->group : v->group, b->name);
        people_gather(&v->people, main_state_pieces(ui), main_state_peers(ui));
    }
}

void band_open(struct ui *ui)
{
    ui->main->band.is_open = true;
    ui->main->band.due_ms = ui->main->band.moved_ms = ui->now_ms;
}

void band_tick(struct ui *ui)
{
    struct main_band *b = &ui->main->band;
    uint64_t known = b->request;

    for (struct ui_request *r = ui->requests; r != NULL && r->id > known;
         r = r->next) {
        b->request = ui->requests->id;
        if (r->kind == COMMAND_DOWNLOAD_FILE) {
            band_open(ui);
        }
    }
    if (b->due_ms != 0 && ui->now_ms >= b->due_ms) {
        b->due_ms = 0;
        ui->stale = ui->dirty = true;
    }
}

int64_t band_due_ms(const struct ui *ui)
{
    return ui->main->band.due_ms != 0 ? ui->main->band.due_ms : -1;
}
