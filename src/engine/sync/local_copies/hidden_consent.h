/* SPDX-License-Identifier: MIT */
/* hidden_consent: asks for consent before `get` downloads hidden files
 * (hidden_path.h). A named destination gives it, or a yes to the question.
 * Dotfiles that need none do not count as consent to others. A rule without
 * --hidden leaves such files out instead (request_selection.h). */
#ifndef P2P_ENGINE_HIDDEN_CONSENT_H
#define P2P_ENGINE_HIDDEN_CONSENT_H

#include <stdbool.h>

struct index_row;
struct manifest;
struct open_request;

/* Whether the manifest has dotfiles, but the download goes ahead without
 * consent because all of them are harmless or excluded. The copy records that
 * as `lacks_consent`. `older` is the copy to update, or NULL. */
bool hidden_consent_are_unasked(const struct open_request *o,
                                const struct index_row *older);

/* Refuses the download if it would bring dotfiles without the needed consent,
 * and then returns true; `o` may be freed. A command's answer has the first few
 * names in the field "hidden". A rule's download is never refused. */
bool hidden_consent_refuse(struct open_request *o, const struct manifest *m,
                           const struct index_row *older);

#endif /* P2P_ENGINE_HIDDEN_CONSENT_H */
