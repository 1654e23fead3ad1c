/* SPDX-License-Identifier: MIT */
/* groupfile: what the profile keeps of a group, in groups/USER_ID/GROUP_ID/.
 *
 *   history   an entry a line: its signature and its lines, with tabs between
 *   notes     JSON: what only this computer knows of the group
 *
 * Both are written at once, so that kill -9 loses nothing; a worker waits for
 * the disk.
 */
#ifndef P2P_ENGINE_GROUPFILE_H
#define P2P_ENGINE_GROUPFILE_H

#include <jansson.h>
#include <stdint.h>

struct disk_port;
struct err;
struct history;

/* As much of it as is whole; NULL when there is none. */
struct history *groupfile_load_history(const char *dir);

/* The file has the entries before `from`; the rest is replaced. */
int groupfile_save_history(struct disk_port *port, const char *dir,
                           const struct history *h, uint32_t from,
                           struct err *e);

json_t *groupfile_load_notes(const char *dir); /* an object in any case */
int groupfile_save_notes(struct disk_port *port, const char *dir,
                         const json_t *notes, struct err *e);

#endif /* P2P_ENGINE_GROUPFILE_H */
