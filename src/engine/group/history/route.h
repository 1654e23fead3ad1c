/* SPDX-License-Identifier: MIT */
/* route: which tracker a group's name means.
 *
 * Trackers know nothing of each other, so two may have a group of one name.
 * Everywhere in this program a group goes by a label: its name, or NAME@HOST
 * when that is needed to tell it from another. Only trackers hear the name.
 */
#ifndef P2P_ENGINE_ROUTE_H
#define P2P_ENGINE_ROUTE_H

#include "engine/core/session/session.h"
#include "util/text.h"
#include "util/package.h"

struct core;
struct group;

struct route {
    char pin[SESSION_PIN_SIZE]; /* "": the primary */
    char
        name[TEXT_NAME_MAX + 1]; /* there; "" when the label has no valid one */
};

/* Of a group of mine; else by its HOST; else, also for NULL, the primary. */
struct route route_of(const struct core *c, const char *label);

/* My group of this name at this tracker, or NULL. */
struct group *route_group(const struct core *c, const char *pin,
                          const char *name);

/* Put the label in place of the name, in what that tracker has sent. */
void route_relabel(const struct core *c, const char *pin, json_t *object);

/* Am I logged in there? What is its time? */
bool route_is_open(const struct core *c, const char *label);
int64_t route_time(const struct core *c, const char *label);

/* It has neither answered nor failed since the start, so it is not away. */
bool route_is_connecting(const struct core *c, const char *label);

/* I am logged in there, but at a member of a cluster that has no majority. */
bool route_is_read_only(const struct core *c, const char *label);

/* Open, and not read-only. Otherwise members pass changes on themselves. */
bool route_is_writable(const struct core *c, const char *label);

/* Whether a change that failed with `code` only waits for a writable tracker.
 */
bool route_must_defer(const struct core *c, const char *label, int code);

/* Why it is not open: never NULL, and borrowed until the loop runs on. */
const char *route_absence(const struct core *c, const char *label);

/* The same for a caller that has not waited for it: it may be connecting. */
const char *route_state_text(const struct core *c, const char *label);

/* uplink_heard_ms() of the address of that tracker that was heard last. */
int64_t route_heard_ms(const struct core *c, const char *label);

/* The user on whose computer the tracker with this pin runs, or NULL. */
const char *route_owner(const struct core *c, const char *pin);

/* As session_call() and session_write(); a parameter "group" becomes the name.
 */
void route_call(const struct core *c, const char *label, const char *method,
                json_t *params, session_answer_cb cb, void *arg);
void route_write(const struct core *c, const char *label, const char *method,
                 json_t *params, session_answer_cb cb, void *arg);

#endif /* P2P_ENGINE_ROUTE_H */
