/* SPDX-License-Identifier: MIT */
/* banner: the first text that an engine sends. Pure.
 *
 *     p2ptui VERSION SUM       SUM is over the names of commands and fields
 *     stays                    or "ends": with the script that started it
 *     provisional=no           or "yes"; see attach_setup.h
 *     KEY=VALUE                each setting that it works with
 */
#ifndef P2P_ATTACH_BANNER_H
#define P2P_ATTACH_BANNER_H

#include <stdbool.h>
#include <stdint.h>

/* `settings` are whole lines. free() it. */
char *banner_make(bool stays, const char *settings);

/* A setting has changed; one that it does not name is passed over. */
void banner_set(char **banner, const char *key, const char *value);

bool banner_is_ours(const char *banner);     /* of this very version */
uint64_t banner_version(const char *banner); /* as package_parse_version() */
bool banner_stays(const char *banner);
bool banner_is_provisional(const char *banner);
void banner_set_provisional(char **banner, bool is_provisional);

/* Those lines of `settings` that it lacks, with commas between; free() it.
 * NULL: none. */
char *banner_lacks(const char *banner, const char *settings);

#endif /* P2P_ATTACH_BANNER_H */
