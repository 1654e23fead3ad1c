/* SPDX-License-Identifier: MIT */
/* step_rule_download: starts the download of a rule's request, and records how
 * it has ended. Its public functions are declared in local_copies.h. */
#ifndef P2P_ENGINE_STEP_RULE_DOWNLOAD_H
#define P2P_ENGINE_STEP_RULE_DOWNLOAD_H

struct rule_pass;

void step_rule_download_begin(const struct rule_pass *pass);

#endif /* P2P_ENGINE_STEP_RULE_DOWNLOAD_H */
