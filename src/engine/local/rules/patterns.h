/* SPDX-License-Identifier: MIT */
/* patterns: reads the .p2pignore files of a folder. */
#ifndef P2P_ENGINE_RULES_PATTERNS_H
#define P2P_ENGINE_RULES_PATTERNS_H

#include "engine/local/rules/rules_internal.h"

/* Read the top's .p2pignore. */
void patterns_open(struct rules *r);

/* Read the .p2pignore of `d`, unless that is done. Returns `d`. */
struct rules_directory *patterns_load(struct rules *r,
                                      struct rules_directory *d);

/* Whether a '!' line that was written on this computer, in the directories
 * above `path`, names the entry. */
bool patterns_name(struct rules *r, const char *path, bool is_directory);

/* Whether a line in those directories excludes the entry. Records nothing. */
bool patterns_exclude(struct rules *r, const char *path, bool is_directory);

/* Whether a '!' line that was written here matches `path`, while none of
 * its file matches the path `other`. */
bool patterns_include_only(struct rules *r, const char *path, const char *other,
                           bool is_directory);

/* Whether `d` or a directory above it has an unusable nested .p2pignore. */
bool patterns_are_frozen(struct rules *r, struct rules_directory *d);

/* Whether `path` is a .p2pignore that this scan of a watch publishes although
 * its name is hidden, since the user's other computers need the patterns. */
bool patterns_are_for_watch(struct rules *r, const char *path);

/* Set r->err if a last text must stand in for the .p2pignore of `d` or of a
 * directory above it, but is unknown. */
void patterns_check_last_texts(struct rules *r,
                               const struct rules_directory *d);

/* Set r->err if `path` is a nested .p2pignore that ransomware has encrypted and
 * renamed. */
void patterns_check_renamed(struct rules *r, const char *path);

#endif /* P2P_ENGINE_RULES_PATTERNS_H */
