/* SPDX-License-Identifier: MIT */
/* copy_answer: the answers of `copies` and `wait`. Their rows are the computers
 * that have an item. This file adds the members who have no such row. */
#ifndef P2P_ENGINE_COPY_ANSWER_H
#define P2P_ENGINE_COPY_ANSWER_H

struct rows;
struct task;

/* Both functions answer the command and free the task. The content of `copies`
 * is moved into the answer. */

/* `copies` is in the order of `files`, the ROWS_FILES that were looked up. */
void copy_answer_list(struct task *t, struct rows *copies,
                      const struct rows *files);

/* `text` is NULL if `code` is 0. */
void copy_answer_wait(struct task *t, int code, const char *text,
                      struct rows *copies);

#endif /* P2P_ENGINE_COPY_ANSWER_H */
