/* SPDX-License-Identifier: MIT */
/* transfer_promise: a command that waits for a copy succeeds only if the copy's
 * selection still covers what it asked for.
 *
 * Another request may change that selection during the wait. The selection from
 * before the first such change is the command's "promise". It is kept as words,
 * so it applies to later versions too.
 */
#ifndef P2P_ENGINE_TRANSFER_PROMISE_H
#define P2P_ENGINE_TRANSFER_PROMISE_H

struct bitfield;
struct file_selection;
struct transfer;

/* Sets `*promise` to the selection of `t`, unless it is set already;
 * selection_clear(). */
void transfer_promise_note(struct file_selection **promise,
                           const struct transfer *t);

/* Returns the files that both `a` and `b` select, and the copy does not;
 * bitfield_free(). */
struct bitfield *transfer_promise_unselected(const struct transfer *t,
                                             const struct file_selection *a,
                                             const struct file_selection *b);

/* Returns the error for a command with the words `asked` if `t` no longer
 * selects a file that was promised to it; free(). Otherwise returns NULL, also
 * if `promise` is NULL. */
char *transfer_promise_error(const struct transfer *t,
                             const struct file_selection *promise,
                             const struct file_selection *asked);

#endif /* P2P_ENGINE_TRANSFER_PROMISE_H */
