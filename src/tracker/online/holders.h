/* SPDX-License-Identifier: MIT */
/* holders: how many entries of the swarms each user has, and who has clearly
 * more than another: that one gives way when there is no room for all.
 */
#ifndef P2P_TRACKER_HOLDERS_H
#define P2P_TRACKER_HOLDERS_H

#include <stddef.h>
#include <sys/queue.h>

struct holders;
struct owner;

enum { HOLDERS_USER_ID = 33 /* digits with their NUL */ };

struct holder {
    char user_id[HOLDERS_USER_ID];
    size_t count; /* entries */
    unsigned sessions;
    LIST_HEAD(, owner) owners; /* his sessions; the caller's */
    TAILQ_ENTRY(holder) equal; /* among those who have about as many */
};

struct holders *holders_new(void); /* Never NULL. */
void holders_free(struct holders *h);
struct holder *holders_find(const struct holders *h, const char *user_id);

/* One more session of a user, or one less; the last one ends the holder, who
 * has no entries then. */
struct holder *holders_enter(struct holders *h, const char *user_id);
void holders_leave(struct holders *h, struct holder *u);

/* He has so many entries now. */
void holders_set(struct holders *h, struct holder *u, size_t count);

/* Somebody who has the most, if that is clearly more than `than` has (up to
 * twice as many are equals); else NULL. Of equals each has his turn. */
struct holder *holders_largest(struct holders *h, const struct holder *than);

#endif /* P2P_TRACKER_HOLDERS_H */
