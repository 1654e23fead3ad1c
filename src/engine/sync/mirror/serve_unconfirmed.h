/* SPDX-License-Identifier: MIT */
/* serve_unconfirmed: the files that were first published before the tracker
 * could say which others an admin had unpublished (serve_question.h). They are
 * withdrawn if they turn out to be copies of those. Paths are relative to the
 * directory. */
#ifndef P2P_ENGINE_SERVE_UNCONFIRMED_H
#define P2P_ENGINE_SERVE_UNCONFIRMED_H

#include <stdbool.h>

struct mirror;

void serve_unconfirmed_open(struct mirror *s);
void serve_unconfirmed_close(struct mirror *s);

/* Call this before a new file is published. */
void serve_unconfirmed_note(struct mirror *s, const char *path);
bool serve_unconfirmed_has(const struct mirror *s, const char *path);

/* Call this when no step or scan is left. */
void serve_unconfirmed_settle(struct mirror *s);
void serve_unconfirmed_forget(struct mirror *s);

#endif /* P2P_ENGINE_SERVE_UNCONFIRMED_H */
