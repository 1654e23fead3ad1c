/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/playback.h"

#include <string.h>
#include <sys/param.h>

#include "engine/core/state/core.h"
#include "engine/front/web/webpage.h"
#include "engine/local/index/index.h"
#include "engine/local/store/content.h"
#include "engine/sync/transfer/transfer_view.h"
#include "msgq/rows.h"
#include "util/bitfield.h"
#include "util/hex.h"
#include "util/text.h"
#include "wire/httpfield.h"
#include "wire/httpreq.h"
#include "wire/manifest.h"

/* A browser's own page for a film that it cannot decode offers no way on. */
bool playback_wants_page(const struct httpreq *r, const char *type)
{
    return webpage_can_play(type) && httpfield_is_browser(r) &&
           r->range[0] == '\0' && strcmp(r->query, "download") != 0 &&
           strcmp(r->query, "play") != 0;
}

/* Players know more formats than browsers, and ask for ranges. */
bool playback_is_player(const struct httpreq *r, const char *type)
{
    if (strcmp(r->query, "download") == 0) {
        return false;
    }
    return webpage_can_play(type) ||
           (text_equal(type, "application/octet-stream") &&
            r->range[0] != '\0');
}

static void tell_screens(struct core *c, const struct manifest *m)
{
    char hash[2 * MANIFEST_HASH + 1];

    if (!c->is_stopping) {
        hex_encode(m->hash, MANIFEST_HASH, hash);
        core_touch_transfer(c, hash);
    }
}

void playback_move(struct core *c, struct playback *p,
                   const struct playback_position *at)
{
    if (p->at.manifest != NULL) {
        LIST_REMOVE(p, link);
    }
    p->at = *at;
    LIST_INSERT_HEAD(&c->playbacks, p, link);
    tell_screens(c, at->manifest);
}

void playback_end(struct core *c, struct playback *p)
{
    if (p->at.manifest != NULL) {
        LIST_REMOVE(p, link);
        tell_screens(c, p->at.manifest);
        p->at.manifest = NULL;
    }
}

/* A player may have several connections. The neediest matters most, and then
 * the one that read last. Returns NULL if nothing plays the item. */
static const struct playback_position *find(const struct core *c,
                                            const uint8_t *hash)
{
    const struct playback_position *found = NULL;
    const struct playback *p;

    LIST_FOREACH(p, &c->playbacks, link)
    {
        if (memcmp(p->at.manifest->hash, hash, MANIFEST_HASH) != 0) {
            continue;
        }
        if (found == NULL || p->at.need > found->need) {
            found = &p->at;
        }
    }
    return found;
}

static uint32_t piece_at(const struct playback_position *at)
{
    return at->file->first_piece +
           (uint32_t)(at->offset / at->manifest->piece_length);
}

/* The offset in the file of the first gap from the position on, or its size. */
static uint64_t playable_end(const struct playback_position *at,
                             const struct index_row *row)
{
    const struct content *content =
        row->transfer != NULL ? transfer_content(row->transfer) : NULL;
    uint32_t gap;
    uint64_t end;

    if (content == NULL) {
        return row->pieces_have == row->piece_count ? at->file->size
                                                    : at->offset;
    }
    gap = bitfield_next_clear(content_verified(content), piece_at(at));
    if (gap == BITFIELD_NONE) {
        return at->file->size;
    }
    end = (uint64_t)(gap - at->file->first_piece) * at->manifest->piece_length;
    return MAX(at->offset, MIN(end, at->file->size));
}

void playback_fill_row(const struct core *c, const struct index_row *row,
                       struct row_transfer *out)
{
    const struct playback_position *at = find(c, row->hash);

    if (at != NULL) {
        out->is_played = true;
        out->player_waits = at->need == PLAYBACK_WAITING;
        out->player_buffers = at->need == PLAYBACK_BUFFERING;
        out->played_piece = piece_at(at);
        out->playable_percent =
            (uint32_t)(playable_end(at, row) * 100 / at->file->size);
    }
}
