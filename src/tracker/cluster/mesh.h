/* SPDX-License-Identifier: MIT */
/* mesh: the connections between the members of a cluster.
 *
 * They go to the port of the clients, and both ends prove the tracker's own
 * key. Each carries packets one way, with their length before them. There is
 * one for each member and lane. What cannot be sent
 * now is dropped.
 */
#ifndef P2P_TRACKER_MESH_H
#define P2P_TRACKER_MESH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tracker/cluster/packet.h"

struct conn;
struct keys;
struct loop;
struct mesh;

typedef void (*mesh_packet_cb)(void *arg, const struct packet *p);

struct mesh *mesh_new(struct loop *l, const struct keys *keys,
                      mesh_packet_cb cb, void *arg);
void mesh_free(struct mesh *m);

void mesh_send(struct mesh *m, const char *address, const uint8_t *bytes,
               size_t size, enum packet_lane lane);

/* Take a connection that has just opened, if the key that it proved is ours. */
bool mesh_adopt(struct mesh *m, struct conn *conn, const char *key);

#endif /* P2P_TRACKER_MESH_H */
