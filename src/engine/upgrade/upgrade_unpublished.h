/* SPDX-License-Identifier: MIT */
/* upgrade_unpublished: converts the rows in which 0.10 stored the unpublished
 * files (store/unpublished.h). The first scan samples them. */
#ifndef P2P_ENGINE_UPGRADE_UNPUBLISHED_H
#define P2P_ENGINE_UPGRADE_UNPUBLISHED_H

struct err;
struct profile;

int upgrade_unpublished_convert(struct profile *p, struct err *e);

#endif /* P2P_ENGINE_UPGRADE_UNPUBLISHED_H */
