/* SPDX-License-Identifier: MIT */
/* rpc_fakes: what costs time in a tracker, replaced for fuzz_rpc: threads,
 * the database and signatures. It defines the functions of
 * tracker/store/worker.h, tracker/store/writer.h and tracker/store/reader.h;
 * the linker takes those of the libraries only where there are none. */
#ifndef P2P_TESTS_RPC_FAKES_H
#define P2P_TESTS_RPC_FAKES_H

#include <stdbool.h>

struct registry;

/* What has been written since writer_new(), manifests included. */
const struct registry *fakes_written(void);

/* What was written until now stays when fakes_undo() takes the rest back, also
 * out of `r`. */
void fakes_keep(void);
bool fakes_has_changed(void);
void fakes_undo(struct registry *r);

#endif /* P2P_TESTS_RPC_FAKES_H */
