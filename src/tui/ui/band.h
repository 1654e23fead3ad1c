/* SPDX-License-Identifier: MIT */
/* band: which file the panes Pieces and Peers of the main view show. That is
 * the file under the cursor, or the busiest transfer if the cursor is on no
 * file.
 */
#ifndef P2P_TUI_BAND_H
#define P2P_TUI_BAND_H

#include <stdbool.h>
#include <stdint.h>

struct participant;
struct piecemap;
struct ui;

/* For so long after the last byte a transfer is still shown as one, so that a
 * short stall does not change the panes. */
enum { BAND_LINGERS_MS = 6000 };

/* The lists are made: choose the file, and have the engine watch it. */
void band_follow(struct ui *ui);

/* Select the file of this name once it is listed, unless a key comes first. */
void band_await(struct ui *ui, const char *name);

void band_tick(struct ui *ui);
int64_t band_due_ms(const struct ui *ui); /* of the next tick, or -1 */

bool band_is_live(const struct ui *ui);   /* it shows a transfer's peers */
bool band_is_in_use(const struct ui *ui); /* it has the focus */
bool band_is_giving(const struct ui *ui); /* it shows what goes out */

/* The peer under the cursor, or NULL. */
const struct participant *band_peer(const struct ui *ui);

/* The map of its pieces, ready to be drawn now. */
struct piecemap *band_map(struct ui *ui);

#endif /* P2P_TUI_BAND_H */
