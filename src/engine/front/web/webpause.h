/* SPDX-License-Identifier: MIT */
/* webpause: whether a pause keeps an item from a link's guests. Runs on the
 * thread p2p-dl. */
#ifndef P2P_ENGINE_WEBPAUSE_H
#define P2P_ENGINE_WEBPAUSE_H

#include <stdbool.h>

struct catalog_file;
struct core;
struct index_row;

/* Whether this download waits for a pause to end, here or at its seeders. */
bool webpause_stops_download(struct core *c, const struct index_row *row);

/* Whether a pause stops the sending of item `f` of `group`, or the
 * download of what this computer lacks of it. */
bool webpause_stops_item(struct core *c, const char *group,
                         const struct catalog_file *f, bool is_local_link);

#endif /* P2P_ENGINE_WEBPAUSE_H */
