/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/band.h"

#include <stddef.h>
#include <stdlib.h>

#include "tui/ui/main_state.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "util/mem.h"
#include "util/text.h"

enum { BAND_COOLS_MS = 500 /* between two frames while pieces cool down */ };

bool band_is_in_use(const struct ui *ui)
{
    return ui->view_id == VIEW_MAIN && (ui->main->t.focus == MAIN_PIECES ||
                                        ui->main->t.focus == MAIN_PEERS);
}

bool band_is_live(const struct ui *ui)
{
    return band_is_in_use(ui) || ui->main->band.is_live;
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
            return band_is_live(ui) && band_is_giving(ui);
        }
    }
    return false;
}

struct piecemap *band_map(struct ui *ui)
{
    struct main_view *v = ui->main;
    const struct row_transfer *t =
        v->band.item != NULL ? v->band.item->transfer : NULL;

    v->map.is_played = t != NULL && t->is_played;
    if (v->map.is_played) {
        v->map.player_waits = t->player_waits;
        v->map.played_piece = t->played_piece;
    }
    v->map.style = (struct grid_style){.people = &v->people,
                                       .only = band_peer(ui),
                                       .takers_ms = ui->peers_ms,
                                       .now_ms = ui->now_ms};
    if (v->band.is_live) { /* a frame will end the flash */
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
                                            const struct main_item *shown)
{
    const struct main_item *busiest = NULL;
    const struct row_transfer *t;
    uint64_t most = 0;

    for (size_t i = 0; (t = model_moving_at(&ui->model, i)) != NULL; i++) {
        uint64_t rate = main_item_rate(&(struct main_item){.transfer = t});
        const struct main_item *item;

        rate *= shown != NULL && shown->transfer == t ? 2 : 1;
        if (rate > most && (item = main_state_item_of(ui, t)) != NULL) {
            most = rate;
            busiest = item;
        }
    }
    return busiest;
}

static const struct main_item *choose(const struct ui *ui)
{
    const struct main_band *b = &ui->main->band;
    const struct main_item *selected = main_state_item(ui), *shown, *busiest;

    if (ui->view_id != VIEW_MAIN || main_state_is_inside(ui)) {
        return selected;
    }
    shown = main_state_named(ui, b->group, b->name);
    if (band_is_in_use(ui) && b->stays && shown != NULL) {
        return shown; /* the keys of these panes must not change their file */
    }
    if (selected != NULL && ui->main->t.focus != MAIN_GROUPS) {
        return selected;
    }
    busiest = find_busiest(ui, shown);
    if (busiest != NULL) {
        return busiest;
    }
    return b->is_live && shown != NULL ? shown : selected;
}

void band_await(struct ui *ui, const char *name)
{
    mem_set_string(&ui->main->band.awaited, name);
    ui->main->band.keys = ui->keys;
}

/* A recording has no keys, and the pieces of only one file at a time. */
static void follow_recording(struct ui *ui)
{
    struct main_band *b = &ui->main->band;
    const struct event *e = ui->model.pieces;

    if (ui->setup->is_demo && e != NULL && !text_equal(e->name, b->recorded)) {
        mem_set_string(&b->recorded, e->name);
        band_await(ui, e->name);
    }
}

static void select_awaited(struct ui *ui)
{
    struct main_band *b = &ui->main->band;
    char *name = b->awaited;

    if (name == NULL || b->keys != ui->keys) {
        mem_set_string(&b->awaited, NULL);
    } else if (!main_state_is_inside(ui) &&
               main_state_named(ui, ui->main->group, name) != NULL) {
        b->awaited = NULL; /* selecting calls band_follow() again */
        main_state_choose_file(ui, name);
        free(name);
    }
}

static void keep_time(struct main_band *b, int64_t now_ms)
{
    const bool moves = b->item != NULL && main_item_rate(b->item) > 0;
    bool lingers;

    if (moves || b->moves) {
        b->moved_ms = now_ms;
    }
    lingers =
        !moves && b->moved_ms != 0 && now_ms - b->moved_ms < BAND_LINGERS_MS;
    b->moves = moves;
    b->is_live = moves || lingers;
    b->due_ms = lingers ? now_ms + BAND_COOLS_MS : 0;
}

void band_follow(struct ui *ui)
{
    struct main_view *v = ui->main;
    struct main_band *b = &v->band;

    follow_recording(ui);
    select_awaited(ui);
    b->item = choose(ui);
    b->stays = true;
    if (!is_shown(b, b->item)) {
        mem_set_string(&b->group, b->item == NULL ? NULL : b->item->group);
        mem_set_string(&b->name, b->item == NULL ? NULL : b->item->name);
        b->moves = false;
        b->moved_ms = 0;
        piecemap_reset(&v->map);
        tables_forget(&v->t, MAIN_PEERS);
        tables_refill(ui, &v->t, MAIN_PEERS);
    }
    keep_time(b, ui->now_ms);
    if (ui->view_id == VIEW_MAIN || ui->view_id == VIEW_DETAIL) {
        ui_watch(ui, b->group != NULL ? b->group : v->group, b->name);
        people_gather(&v->people, main_state_pieces(ui), main_state_peers(ui));
    }
}

void band_tick(struct ui *ui)
{
    struct main_band *b = &ui->main->band;

    if (b->due_ms != 0 && ui->now_ms >= b->due_ms) {
        b->due_ms = 0;
        ui->stale = ui->dirty = true;
    }
}

int64_t band_due_ms(const struct ui *ui)
{
    return ui->main->band.due_ms != 0 ? ui->main->band.due_ms : -1;
}
