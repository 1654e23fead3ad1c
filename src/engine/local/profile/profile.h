/* SPDX-License-Identifier: MIT */
/* profile: one identity's state directory: lock, the account, groups,
 * and the pins of trackers. Secrets are 0600 in a 0700 directory.
 *
 *   lock            held while a p2ptui uses the profile
 *   format          the version of all files here (upgrade/upgrade.h)
 *   account         see engine/local/profile/identity.h
 *   last-user       the name alone, kept after a logout
 *   trackers        HOST:PORT sha256:PIN, one a line: the trackers in use
 *   added-trackers  the same form: trackers that the user added by a command
 *   known-trackers  the same form: every pin ever seen (trust on first use)
 *   port            where members connected to last, for the next start
 *   computer        the lasting id of this computer
 *   status          see msgq/status.h
 *   groups/ID/GID/  see engine/local/profile/groupfile.h
 *   profile.db      see engine/local/index/profiledb.h
 *
 * The small files stay files, so that the pins outlive a lost database. That
 * has a copy of each, which restores a damaged one.
 */
#ifndef P2P_ENGINE_PROFILE_H
#define P2P_ENGINE_PROFILE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct profile;
struct profiledb;
struct card;
struct contact;
struct deposit;
struct identity;
struct key;
struct err;

/* Open (and make) the state directory and lock it. P2P_EBUSY with a sentence
 * when another process uses it, P2P_ENOTSUP when its format is newer. */
int profile_open(const char *state_dir, struct profile **out, struct err *e);
void profile_close(struct profile *p); /* NULL is allowed. */

/* Call this before a file is deleted whose contents are now in the database. */
void profile_keep_db(struct profile *p);
/* Close it after a failed upgrade. A database that was made for the upgrade is
 * deleted, with the format number, unless profile_keep_db() was called. */
void profile_abandon(struct profile *p);

const char *profile_dir(const struct profile *p);
struct profiledb *profile_db(const struct profile *p);

/* Who is logged in; NULL when nobody is. Borrowed until the loop runs on. */
const char *profile_user(const struct profile *p);
const char *profile_user_id(const struct profile *p);
const struct card *profile_card(const struct profile *p);
const char *profile_card_signature(const struct profile *p);
const struct key *profile_key(const struct profile *p);
/* The member key of an earlier card, or of the present one; else NULL. */
const struct key *profile_earlier_key(const struct profile *p, uint32_t number);
/* NULL too when the account is not at the tracker with this pin (hex). */
const struct deposit *profile_deposit(const struct profile *p, const char *pin);

/* The account that was here last, also after a logout; or NULL. */
const struct identity *profile_identity(const struct profile *p);
/* Takes `i` when it could be written; else nothing has changed. */
int profile_set_identity(struct profile *p, struct identity *i, struct err *e);

/* The tracker with `pin` has this card of the account. One of a newer password
 * ends the login. */
void profile_settle(struct profile *p, const char *pin,
                    const struct deposit *theirs);

/* Have the account at one more tracker without the password: the key logs in
 * there, and the next new password goes there, too. */
int profile_add_tracker(struct profile *p, const char *pin, struct err *e);

/* The next password goes to this tracker, whatever its kind. */
void profile_trust_tracker(struct profile *p, const char *pin);

/* The kept copy of five words, or NULL. */
const char *profile_note(const struct profile *p);
int profile_drop_note(struct profile *p, struct err *e);

/* Refused while the kept copy is all there is of the password. */
int profile_may_log_out(const struct profile *p, struct err *e);
int profile_log_out(struct profile *p, struct err *e);

/* Trackers of the last login, for when none are named: returns how many were
 * written to `out` (at most CONTACT_LIST_MAX). */
int profile_trackers(const struct profile *p, struct contact *out);
int profile_save_trackers(struct profile *p, const struct contact *list,
                          size_t count, struct err *e);

/* The same for those that the user added; an empty list removes the file. */
int profile_added_trackers(const struct profile *p, struct contact *out);
int profile_save_added_trackers(struct profile *p, const struct contact *list,
                                size_t count, struct err *e);

/* Take a tracker out of both lists. */
int profile_forget_tracker(struct profile *p, const struct contact *c,
                           struct err *e);

/* The pin remembered for HOST:PORT: true and 32 bytes. */
bool profile_find_pin(const struct profile *p, const struct contact *c,
                      uint8_t pin[32]);
int profile_add_pin(struct profile *p, const struct contact *c,
                    const uint8_t pin[32], struct err *e);

/* The port that members know this computer by; 0 when there is none. */
uint16_t profile_port(const struct profile *p);
int profile_save_port(struct profile *p, uint16_t port, struct err *e);

/* 16 hexadecimal digits that tell this profile from the account's others. */
const char *profile_computer(struct profile *p);

/* Its name for people; not stored. NULL and "" stand for the host name. */
void profile_set_computer_name(struct profile *p, const char *name);
const char *profile_computer_name(struct profile *p);

/* Write private text (mode 0600) to an absolute path. */
int profile_write_private(const char *path, const char *text, struct err *e);

#endif /* P2P_ENGINE_PROFILE_H */
