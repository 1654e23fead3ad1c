/* SPDX-License-Identifier: MIT */
/* serials: the newest version that was seen of each person's file in a group.
 *
 * Old signatures stay good, so a tracker could offer last year's file as the
 * present one. Each name has a row in profile.db; those of a group are read at
 * the first question about it.
 */
#ifndef P2P_ENGINE_SERIALS_H
#define P2P_ENGINE_SERIALS_H

#include <stdbool.h>
#include <stdint.h>

struct listing;
struct profiledb;
struct serials;

enum { SERIALS_MAX = 1000000 /* names of a group that are remembered */ };

/* For group_key(). Never NULL. */
struct serials *serials_open(struct profiledb *db, const char *group_key);
void serials_free(struct serials *s); /* NULL is allowed. */

/* For the `by` and `name` of a listing; 0 when none was seen. */
uint64_t serials_newest(const struct serials *s, const struct listing *l);

/* Was this very version withdrawn from this computer? */
bool serials_is_withdrawn(const struct serials *s, const struct listing *l);
bool serials_has_withdrawn(const struct serials *s); /* any */

/* What is older than the newest changes nothing. */
void serials_note(struct serials *s, const struct listing *l,
                  bool is_withdrawn);

/* A version that was seen is gone while the tracker does not list it. Unlike a
 * withdrawal that can be taken back: the tracker may only have lost it. */
bool serials_is_gone(const struct serials *s, const struct listing *l);
void serials_set_gone(struct serials *s, const struct listing *l, bool is_gone);

/* The same for all that a whole list lacks; `l` has `by` and `name`. */
void serials_sweep(struct serials *s,
                   bool (*is_listed)(void *arg, const struct listing *l),
                   void *arg);

#endif /* P2P_ENGINE_SERIALS_H */
