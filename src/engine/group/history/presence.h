/* SPDX-License-Identifier: MIT */
/* presence: who of a group is online: the lists that the tracker has answered,
 * kept equal by its notice group.presence. So nobody loads them anew because of
 * one member. No I/O.
 */
#ifndef P2P_ENGINE_PRESENCE_H
#define P2P_ENGINE_PRESENCE_H

#include <jansson.h>
#include <stdbool.h>

/* Enter a notice into an answer to group.list or group.members. False when the
 * list is NULL or has nothing of it. */
bool presence_in_groups(json_t *list, json_t *notice);
bool presence_in_members(json_t *list, json_t *notice);

#endif /* P2P_ENGINE_PRESENCE_H */
