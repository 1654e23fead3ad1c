/* SPDX-License-Identifier: MIT */
/* invitecmd: making, listing and ending invitations, and coming in with one.
 * The secret of a line is kept nowhere, and sent to nobody.
 */
#ifndef P2P_ENGINE_INVITECMD_H
#define P2P_ENGINE_INVITECMD_H

struct core;
struct err;
struct errand;
struct invitation;
struct command;
struct rows;

/* `own` is the line of a tracker at this computer, or NULL: friends reach that
 * one at other addresses than we do. `reach` has the fields that say who can.
 * `answer` gets the errand with the rows of the invitation, and ends it. */
void invitecmd_make(struct core *c, const struct command *command,
                    const struct invitation *own, const struct rows *reach,
                    void (*answer)(struct errand *e));

/* The sentence that ends all advice about a tracker that friends cannot reach.
 */
const char *invitecmd_ways_out(void);

/* What is said of a line that works by its name in the DHT. */
const char *invitecmd_dht_news(void);

void invitecmd_list(struct core *c, const struct command *command);
void invitecmd_end(struct core *c, const struct command *command);

/* Look at where a line leads, or join. Joining with a tracker's address makes
 * an account there; looking at one is refused with the remedy "sign_up". */
void invitecmd_follow(struct core *c, const struct command *command);

/* The invitation in a message, which may be NULL. */
int invitecmd_read(const char *text, struct invitation *out, struct err *e);

#endif /* P2P_ENGINE_INVITECMD_H */
