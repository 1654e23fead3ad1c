/* SPDX-License-Identifier: MIT */
/* hub: the engine runs in this process. It has one link, which the hub shares
 * between the front end here and its guests, who come through the socket.
 *
 * Answers go to who asked, notices to all, tables to screens. When a script
 * ends whose engine has guests, what they have begun is finished, and they are
 * told to go on elsewhere: EVENT_STOPPED with P2P_EAGAIN.
 */
#ifndef P2P_ATTACH_HUB_H
#define P2P_ATTACH_HUB_H

struct attach_setup;
struct err;
struct front;
struct hub;

/* Start the engine and listen. 0 or the code of setup->start(). */
int hub_new(const struct attach_setup *setup, struct front *front,
            struct hub **out, struct err *e);

/* Until the engine has ended and the profile is free; releases the hub. */
void hub_run(struct hub *h);

#endif /* P2P_ATTACH_HUB_H */
