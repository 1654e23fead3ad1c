/* SPDX-License-Identifier: MIT */
/* othercopy: before `remove` deletes a version, asks the tracker whether
 * another computer that was seen within a week has it. */
#ifndef P2P_ENGINE_OTHERCOPY_H
#define P2P_ENGINE_OTHERCOPY_H

struct core;
struct transfer;

/* Delay the removal of `t` until the answer has come. Without an answer, the
 * copy counts as the last one. */
void othercopy_ask(struct core *c, struct transfer *t);

#endif /* P2P_ENGINE_OTHERCOPY_H */
