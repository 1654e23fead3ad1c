/* SPDX-License-Identifier: MIT */
/* lanmsg: histories and files as neighbours tell them, in JSON. No I/O. */
#ifndef P2P_ENGINE_LANMSG_H
#define P2P_ENGINE_LANMSG_H

#include <jansson.h>
#include <stdbool.h>

struct catalog_offer;
struct peermsg_history;

json_t *lanmsg_write_history(const char *group_id,
                             const struct peermsg_history *h);
bool lanmsg_read_history(json_t *params, struct peermsg_history *out);

/* Reading does not check the signature. */
json_t *lanmsg_write_offer(const struct catalog_offer *o);
bool lanmsg_read_offer(json_t *row, struct catalog_offer *out);

/* A member of an object; "" when it is no text. */
const char *lanmsg_text(json_t *object, const char *name);

#endif /* P2P_ENGINE_LANMSG_H */
