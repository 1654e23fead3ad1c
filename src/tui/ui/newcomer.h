/* SPDX-License-Identifier: MIT */
/* newcomer: what is proposed and said in the first minute, with a screen or
 * without. Each text is new memory; free() it. */
#ifndef P2P_TUI_NEWCOMER_H
#define P2P_TUI_NEWCOMER_H

#include <stdbool.h>
#include <stdint.h>

struct rows;
struct settings;

/* The login name, unless many computers have that one; else "". */
char *newcomer_name(void);
char *newcomer_next_name(const char *taken); /* "maria2", then "maria3" */

/* "4 people: alice, ... They share 34 files." of COMMAND_INVITATION. */
char *newcomer_people(const struct rows *invitation);

/* May a file be loaded unasked? Not if it takes over half of the room. */
bool newcomer_has_room(const char *folder, uint64_t size);

/* COMMAND_OPTION_ bits of a first share: a folder is kept up to date. */
int64_t newcomer_share_options(const char *path);

char *newcomer_tracker(const char *address); /* without the usual port */
char *newcomer_day(int64_t seconds);         /* "24 December" */

/* The tracker at `address` (or NULL) for the top line. "" if that would tell
 * nothing: a DHT name, or a private address, which may be another home's. */
char *newcomer_tracker_label(const char *address);

/* The tracker of a recovery note, as another computer finds it: its
 * addresses, with blanks between them. */
struct rows;
char *newcomer_note_tracker(const struct rows *note);

/* What speaks against this password at `tracker`; NULL: nothing. */
char *newcomer_weakness(const char *password, const char *tracker);

/* A typed tracker; of a line, whose code may be a secret, the first address. */
char *newcomer_named_tracker(const char *text);

/* Whether this build can use the DHT; true until it is set. */
void newcomer_set_dht_supported(bool is_supported);

/* False if the build cannot, if net.dht is off, or if that is unset while
 * net.router is off. */
bool newcomer_may_use_dht(const struct settings *s);

#endif /* P2P_TUI_NEWCOMER_H */
