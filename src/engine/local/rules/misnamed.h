/* SPDX-License-Identifier: MIT */
/* misnamed: finds a .p2pignore that was saved in other case, or with the suffix
 * that Notepad appends. */
#ifndef P2P_ENGINE_RULES_MISNAMED_H
#define P2P_ENGINE_RULES_MISNAMED_H

#include "engine/local/rules/rules_internal.h"

/* For a directory without a .p2pignore: returns P2P_EINVAL, with the command
 * that renames it, if it has one under a slightly wrong name. Otherwise 0. */
int misnamed_check(const char *directory, struct err *e);

/* Whether `directory` was read completely, and has no .p2pignore under the
 * right name or a wrong one. */
bool misnamed_finds_no_spelling(const char *directory);

#endif /* P2P_ENGINE_RULES_MISNAMED_H */
