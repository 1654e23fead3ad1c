/* SPDX-License-Identifier: MIT */
/* serve_question: asks the tracker whether an admin has unpublished served
 * files while this computer could not hear of it. New files wait for the
 * answer, since they may be copies of those. */
#ifndef P2P_ENGINE_SERVE_QUESTION_H
#define P2P_ENGINE_SERVE_QUESTION_H

struct mirror;

/* Call this after a scan has been compared, before its steps start. If the
 * tracker cannot answer, only the files of serve_duplicates.h wait. */
void serve_question_ask(struct mirror *s);
void serve_question_stop(struct mirror *s);

#endif /* P2P_ENGINE_SERVE_QUESTION_H */
