/* SPDX-License-Identifier: MIT */
/* request_options: the options of a download. The request, its queue and the
 * planner all have them in this form. */
#ifndef P2P_ENGINE_REQUEST_OPTIONS_H
#define P2P_ENGINE_REQUEST_OPTIONS_H

#include <stdbool.h>

#include "engine/local/index/kept.h"

struct request_options {
    enum keep_choice keep;
    bool is_sequential;
    bool is_interactive; /* may override an abandoned download */
    bool takes_hidden;   /* consent to dotfiles (hidden_consent.h) */
    bool
        omits_hidden; /* without consent, deliver the rest instead of failing */
    bool adopts;      /* --adopt: build on the files at the path */
    bool updates_original; /* may update the user's own original */
    bool restores; /* download even the files that the user has deleted */
};

#endif /* P2P_ENGINE_REQUEST_OPTIONS_H */
