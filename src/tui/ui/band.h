/* SPDX-License-Identifier: MIT */
/* band: which file the pieces and peers of the main view tell about, and
 * whether they are open. They are low at rest, open when something has
 * moved for two seconds or was asked for, and close a while after the last
 * byte.
 */
#ifndef P2P_TUI_BAND_H
#define P2P_TUI_BAND_H

#include <stdbool.h>
#include <stdint.h>

struct participant;
struct piecemap;
struct ui;

enum { BAND_CLOSES_MS = 6000 };

/* The lists are made: choose the file, and have the engine watch it. */
void band_follow(struct ui *ui);

void band_open(struct ui *ui); /* at once, and for a while */
void band_tick(struct ui *ui);
int64_t band_due_ms(const struct ui *ui); /* of the next tick, or -1 */

bool band_is_open(const struct ui *ui);
bool band_is_in_use(const struct ui *ui); /* it has the focus */
bool band_is_giving(const struct ui *ui); /* it shows what goes out */

/* The peer under the cursor, or NULL. */
const struct participant *band_peer(const struct ui *ui);

/* The map of its pieces, ready to be drawn now. */
struct piecemap *band_map(struct ui *ui);

#endif /* P2P_TUI_BAND_H */
