/* SPDX-License-Identifier: MIT */
/* step_admit: checks a rule's download against the rule's terms, once its
 * manifest is known and before anything is written. It reserves the exact cost,
 * and prepares the path. */
#ifndef P2P_ENGINE_STEP_ADMIT_H
#define P2P_ENGINE_STEP_ADMIT_H

struct file_selection;
struct index_row;
struct manifest;
struct open_request;

/* `base` is the copy to update, or NULL. The attempt goes on when it has its
 * path. Otherwise the request is refused, and may be freed. */
void step_admit(struct open_request *o, struct index_row *base);

/* Add the manifest, and what `filter` excludes of it, to the rule's totals. */
void step_admit_tally(struct open_request *o,
                      const struct file_selection *filter,
                      const struct manifest *m);

#endif /* P2P_ENGINE_STEP_ADMIT_H */
