/* SPDX-License-Identifier: MIT */
/* lookphoto: decodes a JPEG for the TUI's preview in a child process,
 * p2p-thumbnail. Blocks until the child has ended, so it runs on a disk
 * worker. */
#ifndef P2P_ENGINE_LOOKPHOTO_H
#define P2P_ENGINE_LOOKPHOTO_H

#include <stdatomic.h>

struct preview_file;
struct row_look;

/* Set the row's `pixels`, `width` and `height`. Returns 0, P2P_EINVAL if the
 * JPEG is malformed or exceeds a limit, P2P_ECANCELED soon after another thread
 * sets `is_canceled`, or P2P_EIO if reading the file or running the child
 * fails. */
int lookphoto_decode(const struct preview_file *jpeg,
                     const atomic_bool *is_canceled, struct row_look *row);

#endif /* P2P_ENGINE_LOOKPHOTO_H */
