/* SPDX-License-Identifier: MIT */
/* hidden_consent: decides which dotfiles need consent before a download.
 *
 * Users do not see such files, and programs take configuration or commands from
 * some of them. So they are downloaded only with consent: a named destination,
 * a yes to the question, or a follow rule with --hidden. Harmless names, such
 * as .nomedia, need no consent, and having them does not count as consent to
 * others.
 */
#ifndef P2P_ENGINE_HIDDEN_CONSENT_H
#define P2P_ENGINE_HIDDEN_CONSENT_H

#include <stdbool.h>

struct file_selection;
struct index_row;
struct manifest;
struct open_request;

/* Whether `m` has a name that needs consent and that `filter` does not
 * exclude. */
bool hidden_consent_needs_consent(const struct manifest *m,
                                  const struct file_selection *filter);

/* Whether the manifest has dotfiles, but the download goes ahead without
 * consent because all of them are harmless or excluded. The copy records that
 * as `lacks_consent`. `older` is the copy to update, or NULL. */
bool hidden_consent_are_unasked(const struct open_request *o,
                                const struct index_row *older);

/* Refuses the download if it would bring dotfiles without the needed consent,
 * and then returns true; `o` may be freed. A command's answer has the first few
 * names in the field "hidden". A follow rule checks its downloads itself. */
bool hidden_consent_refuse(struct open_request *o, const struct manifest *m,
                           const struct index_row *older);

#endif /* P2P_ENGINE_HIDDEN_CONSENT_H */
