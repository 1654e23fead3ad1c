/* SPDX-License-Identifier: MIT */
/* name_fold: former names of what name_escape.h now has. */
#ifndef P2P_UTIL_NAME_FOLD_H
#define P2P_UTIL_NAME_FOLD_H

#include "util/name_escape.h"

#define NAME_FOLD_SEPARATOR NAME_ESCAPE_SLASH
#define name_fold_flat name_escape_flat

#endif /* P2P_UTIL_NAME_FOLD_H */
