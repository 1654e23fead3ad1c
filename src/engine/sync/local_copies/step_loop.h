/* SPDX-License-Identifier: MIT */
/* step_loop: advances a download request whose file list has been looked up. It
 * gathers the facts, asks the planner, takes the step, and repeats. */
#ifndef P2P_ENGINE_STEP_LOOP_H
#define P2P_ENGINE_STEP_LOOP_H

struct group;
struct open_request;

/* Runs until a step has to wait. `ready` is the request's group if group_need()
 * has just delivered it, otherwise NULL. May free `o`. */
void step_loop_run(struct open_request *o, const struct group *ready);

#endif /* P2P_ENGINE_STEP_LOOP_H */
